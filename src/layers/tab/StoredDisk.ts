/** The journal's `Disk` in a `Store`. Each append is one entry, under the file's name and its offset. */
import { Clock, Effect } from "effect"
import { joined } from "../../protocol/Bytes.ts"
import { JournalError } from "../../services/storage/Journal.ts"
import type { Disk, FileInfo } from "../peer/journal/Disk.ts"
import { numbered, put, removeAll, type Store } from "./Store.ts"

interface Piece {
  readonly name: string
  readonly bytes: Uint8Array
  readonly atMs: number
}

const root = "journal/"
const prefixOf = (name: string): string => `${root}${name}/`

const orFail = Effect.mapError(({ message }: Error) => new JournalError({ reason: "disk", detail: message }))

export const make = Effect.fnUntraced(function*(store: Store): Effect.fn.Return<Disk, JournalError> {
  const pieces = (prefix: string) =>
    Effect.map(orFail(store.read(prefix)), (entries) => entries.map(([, piece]) => piece as Piece))
  const files = new Map<string, FileInfo>()
  const sizeOf = (name: string): number => files.get(name)?.bytes ?? 0
  const note = ({ atMs, bytes, name }: Piece): void =>
    void files.set(name, { name, atMs, bytes: sizeOf(name) + bytes.length })
  for (const piece of yield* pieces(root)) note(piece)

  return {
    place: "the browser's storage",
    list: Effect.sync(() => [...files.values()]),
    read: (name) => Effect.map(pieces(prefixOf(name)), (all) => joined(all.map(({ bytes }) => bytes))),
    append: (name, bytes) =>
      Effect.uninterruptible(Effect.gen(function*() {
        // Without the copy, the whole buffer behind the bytes would be stored.
        const piece: Piece = { name, bytes: new Uint8Array(bytes), atMs: yield* Clock.currentTimeMillis }
        yield* orFail(store.write([put(numbered(prefixOf(name), sizeOf(name)), piece)], false))
        note(piece)
      })),
    // The store has one log, so a synced write also syncs those before it.
    sync: (name) => orFail(store.write([put("synced", name)], true)),
    close: () => Effect.void,
    remove: (name) =>
      Effect.uninterruptible(
        Effect.map(orFail(store.write([removeAll(prefixOf(name))], true)), () => void files.delete(name))
      )
  }
})
