/** `hostless backup` and `hostless restore`, as an operator uses them. */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { WebStorage } from "../evenings/Browser.ts"
import { run, sleep, temporaryDirectory } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { setup, withToken } from "./setups.ts"

test.skipIf(!hasPostgres)("a game moves from the embedded storage to PostgreSQL (skipped without it)", async () => {
  const [source, target] = [await setup("one server"), await setup("PostgreSQL")]
  const directory = temporaryDirectory()
  const file = join(directory, "rooms.backup")
  const restore = (path: string, url = target.url) => run(["restore", path, "--url", url], withToken)
  await Promise.all([source.start(), target.start()])
  const browser = new WebStorage()
  await (await source.join("bo", "table")).send("first" as never)
  const before = await source.join("ada", "table", 1, browser)
  await before.send("second" as never)

  const refused = await run(["backup", file, "--url", source.url], { GAME_BACKEND_TOKEN: "wrong".repeat(8) })
  assert.match(refused.stderr, /backend token is wrong/)
  assert.deepEqual([refused.code, readdirSync(directory)], [1, []])
  assert.match((await run(["backup", file, "--stop", "--url", source.url], withToken)).stdout, /Saved 1 room in/)
  assert.equal(statSync(file).mode & 0o777, 0o600)
  const late = before.send("too late" as never).then(() => "acknowledged", () => "failed")

  const text = readFileSync(file, "utf8")
  const damaged = [[text.slice(0, -40), /incomplete/], [text.replace("table", "cable"), /checksum/]] as const
  for (const [at, [contents, problem]] of damaged.entries()) {
    writeFileSync(`${file}${at}`, contents)
    assert.match((await restore(`${file}${at}`)).stderr, problem)
  }
  assert.match((await restore(file, source.url)).stderr, /already have rooms, such as "table".*Nothing was changed/)
  assert.isEmpty((await target.backend.list()).rooms)
  before.close()
  assert.equal(await late, "failed")

  assert.include(await restore(file), { code: 0, stdout: `Restored 1 room from ${file}.\n` })
  const ada = await target.join("ada", "table", 1, browser)
  let notices = 0
  ada.onRollback(() => notices++)
  await ada.send("third" as never)
  await sleep(1_000)
  assert.deepEqual([ada.seat, ada.view, notices], [2, ["first", "second", "third"], 0])
})
