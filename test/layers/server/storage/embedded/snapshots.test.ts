import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it, onTestFinished } from "vitest"
import { SqliteFile } from "../../../../../src/layers/server/storage/embedded/SqliteFile.ts"
import { queryFromOutside } from "./neighbours.ts"

it("a snapshot sees the commits before it and no others, and closing it keeps the file locked", () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const file = new SqliteFile(join(directory, "rooms.sqlite"), 1, "create table numbers (n integer, padding blob)")
  file.prepare()
  const add = (): void => void file.transaction(() => file.run("insert into numbers values (1, zeroblob(3000))"))
  const countIn = (source: Pick<SqliteFile, "all">): number =>
    source.all("select n from numbers where n = ?", [1]).length

  for (const before of [() => {}, () => file.checkpoint(), () => file.scrub()]) {
    add()
    before()
    const count = countIn(file)
    const first = file.openSnapshot()
    add()
    const second = file.openSnapshot()
    for (let left = 10; left > 0; left--) add()
    assert.deepEqual([first, second, file].map(countIn), [count, count + 1, count + 11])
    assert.throws(() => first.all("delete from numbers"), /readonly/)
    first.close()
    assert.isTrue(file.hasSnapshots)
    assert.throws(() => file.checkpoint(), /another connection is reading it/)
    assert.equal(countIn(second), count + 1)
    second.close()
    assert.isFalse(file.hasSnapshots)
  }
  assert.equal(queryFromOutside(file.path), "database is locked")
  file.openSnapshot()
  file.close()
  assert.equal(queryFromOutside(file.path), "ok")
})
