/** The requests that the thread of a Raft storage answers. */
import { dirname } from "node:path"
import { deserialize } from "node:v8"
import type { Stored } from "../../../core/raft/Entry.ts"
import type { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import { StorageDatabase } from "./StorageDatabase.ts"
import { Refusal, Unwritten } from "./StorageRefusal.ts"

export type Outcome =
  | { readonly _tag: "loaded"; readonly stored: Stored | null }
  | { readonly _tag: "written" }
  /** See `Unwritten`. */
  | { readonly _tag: "unwritten"; readonly problem: string; readonly detail: string }
  | { readonly _tag: "refused"; readonly reason: RaftStorageError["reason"]; readonly detail: string }
  /** A bug in the caller or in the storage. */
  | { readonly _tag: "broken"; readonly detail: string }

export type Operations = ReturnType<typeof open>["operations"]

const outcomeOf = (error: unknown): Outcome =>
  error instanceof Unwritten
    ? { _tag: "unwritten", problem: error.message, detail: error.refusal.message }
    : error instanceof Refusal
    ? { _tag: "refused", reason: error.reason, detail: error.message }
    : { _tag: "broken", detail: error instanceof Error ? error.stack ?? error.message : String(error) }

/** `file` is the database in the storage's directory. */
export const open = (file: string) => {
  let database: StorageDatabase | null = null
  /** Once a request has been refused or has broken, so is every later one. */
  let failure: Outcome | null = null
  let writtenBytes = 0

  const attempt = (use: (opened: StorageDatabase) => Outcome): Outcome => {
    if (failure !== null) return failure
    try {
      database ??= new StorageDatabase(dirname(file))
      return use(database)
    } catch (error) {
      const outcome = outcomeOf(error)
      if (outcome._tag !== "unwritten") failure = outcome
      return outcome
    }
  }

  const operations = {
    load: (): Outcome => attempt((opened) => ({ _tag: "loaded", stored: opened.load() })),
    /** Takes a list of writes, serialised by `node:v8`. */
    write: (writes: Uint8Array): Outcome =>
      attempt((opened) => {
        writtenBytes = writes.length
        opened.write(deserialize(writes))
        return { _tag: "written" }
      }),
    close: (): void => database?.close()
  }
  const maintain = (): void => {
    if (failure === null) database?.maintain(writtenBytes)
  }
  return { operations, maintain }
}
