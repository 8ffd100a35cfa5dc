import { Effect } from "effect"
import { existsSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { setImmediate } from "node:timers/promises"
import { assert, it, onTestFinished } from "vitest"
import { SqliteFile } from "../../../../../src/layers/server/storage/embedded/SqliteFile.ts"
import { copyOf } from "../../../../../src/layers/sqlite/SqliteCopy.ts"

const schema = `
  create table counters (count integer, padding blob);
  with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 500)
  insert into counters select 0, zeroblob(3000) from numbers`

/** Each commit raises two counters that are far apart in the file. */
const countsIn = (file: SqliteFile): ReadonlyArray<number> =>
  file.all<{ count: number }>("select count from counters where rowid in (1, 500)").map(({ count }) => count)

it("a copy has every earlier commit, and no part of another, while commits and checkpoints continue", async () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const file = new SqliteFile(join(directory, "rooms.sqlite"), 1, schema)
  file.prepare()

  // The checkpoint falls on each step of the copy in turn.
  for (let checkpointAt = 0; checkpointAt < 24; checkpointAt++) {
    const [before] = countsIn(file)
    let isCopied = false
    const read = Effect.map(copyOf(file.path), (path) => {
      isCopied = true
      const copy = new SqliteFile(path, 1, schema)
      const counts = countsIn(copy)
      copy.close()
      return { counts, path }
    })
    const copying = Effect.runPromise(Effect.scoped(read))
    // oxlint-disable-next-line no-unmodified-loop-condition -- the copy sets it
    for (let commits = 0; !isCopied && commits < 40; commits++) {
      file.transaction(() => file.run("update counters set count = count + 1 where rowid in (1, 500)"))
      if (commits === checkpointAt >> 1) file[checkpointAt % 2 === 0 ? "checkpoint" : "scrub"]()
      await setImmediate()
    }
    const { counts: [first, last], path } = await copying
    assert.equal(first, last)
    assert.isAtLeast(first!, before!)
    assert.isFalse(existsSync(path))
  }
  file.close()
})
