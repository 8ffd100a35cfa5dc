import * as Fs from "node:fs"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { assert, it } from "vitest"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { StorageDatabase } from "../../../../src/layers/consensus/storage/StorageDatabase.ts"
import { inDirectory } from "./inDirectory.ts"

const secret = "ada@example.com"
const hardState = { term: 1, vote: null, commit: 0 }
const entryAt = (index: number, text: string) => ({ _tag: "command", index, term: 1, data: Buffer.from(text) }) as const

const hasSecret = (directory: string): boolean =>
  Fs.readdirSync(directory).some((name) => Fs.readFileSync(join(directory, name)).includes(secret))

/** Writes the secret into entries of many sizes, and replaces them with a snapshot. */
const compacted = (directory: string, scrubs: boolean): StorageDatabase => {
  const database = new StorageDatabase(directory)
  const entries = Array.from({ length: 100 }, (_, at) => entryAt(at + 1, secret.repeat(1 + 7 * at)))
  database.write([{ hardState, snapshot: null, keepTo: 0, entries: [...entries, entryAt(101, "kept")] }])
  const snapshot = { index: 100, term: 1, configuration: initial([]), data: new Uint8Array(9_000) }
  database.write([{ hardState, snapshot, keepTo: 101, entries: [], scrubs }])
  database.write([{ hardState, snapshot: null, keepTo: 101, entries: [entryAt(102, "later")] }])
  return database
}

const reopen = (directory: string): void => {
  const database = new StorageDatabase(directory)
  assert.isFalse(hasSecret(directory))
  assert.deepEqual(database.load()!.entries.map(({ index }) => index), [101, 102])
  database.close()
}

it("a scrub leaves nothing of the replaced entries in the open files", () =>
  inDirectory((directory) => {
    const database = compacted(directory, true)
    assert.isFalse(hasSecret(directory))
    database.close()
    reopen(directory)
  }))

it("a scrub that a crash has prevented is done at the next start", () =>
  inDirectory((directory) => {
    compacted(directory, false).close()
    const raw = new DatabaseSync(join(directory, "raft.sqlite"))
    raw.exec("pragma locking_mode = exclusive; create table scrub (id integer primary key)")
    raw.close()
    assert.isTrue(hasSecret(directory))
    reopen(directory)
  }))
