/** `hostless backup` and `hostless restore`, as an operator uses them. */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { slow } from "../../setup/slow.ts"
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
  await (await source.join("bo", "table")).moves.play("first")
  const before = await source.join("ada", "table", 1, browser)
  await before.moves.play("second")

  const refused = await run(["backup", file, "--url", source.url], { GAME_BACKEND_TOKEN: "wrong".repeat(8) })
  assert.match(refused.stderr, /backend token is wrong.*GAME_BACKEND_TOKEN/)
  assert.deepEqual([refused.code, readdirSync(directory)], [1, []])
  assert.match((await run(["backup", file, "--stop", "--url", source.url], withToken)).stdout, /Saved 1 room in/)
  assert.equal(statSync(file).mode & 0o777, 0o600)
  const late = before.moves.play("too late").then(() => "acknowledged", () => "failed")
  assert.match(await source.join("cy", "table", 1, undefined, 3_000).then(() => "joined", String), /Play is paused/)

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
  const again = await run(["restore", file, "--continue", "--url", target.url], withToken)
  assert.match(again.stdout, /already been restored.*Nothing was changed/)
  const ada = await target.join("ada", "table", 1, browser)
  let notices = 0
  ada.onRollback(() => notices++)
  await ada.moves.play("third")
  await sleep(1_000)
  assert.deepEqual([ada.seat, ada.view, notices], [2, ["first", "second", "third"], 0])
})

slow(test)("a backup that lacks a room does not replace one that has it", async () => {
  const servers = await setup("three servers")
  const file = join(temporaryDirectory(), "rooms.backup")
  const backup = () => run(["backup", file, "--url", servers.url], withToken)
  await servers.start()
  const ada = await servers.join("ada", "table")
  await ada.moves.play("first")
  assert.equal((await backup()).code, 0)
  const complete = readFileSync(file, "utf8")
  await servers.kill()
  ada.close()

  await servers.start(3)
  const journal = join(servers.disks[0]!, "data", "journal", "moves")
  for (const name of readdirSync(journal).filter((one) => one.endsWith(".aside"))) {
    const bytes = readFileSync(join(journal, name))
    writeFileSync(join(journal, name), bytes.fill(1, bytes.length >> 1, (bytes.length >> 1) + 8))
  }
  const { code, stderr, stdout } = await backup()
  assert.match(stderr, /lacks .* cannot be read.*\.aside: .*is damaged/s)
  assert.include(stdout, `in ${file}.incomplete.`)
  assert.deepEqual([code, readFileSync(file, "utf8")], [1, complete])
})

slow(test)(
  "a backup holds the matches that a new version has given up, and keeps the earlier version's backup",
  async () => {
    const servers = await setup("one server")
    const directory = temporaryDirectory()
    const file = join(directory, "rooms.backup")
    const backup = () => run(["backup", file, "--url", servers.url], withToken)
    await servers.start()
    const ada = await servers.join("ada", "table")
    await ada.moves.play("first")
    ada.close()
    await backup()
    assert.include(await backup(), { code: 0, stderr: "" })
    assert.deepEqual(readdirSync(directory), ["rooms.backup"])
    const complete = readFileSync(file, "utf8")

    await servers.stop()
    await servers.start(3)
    assert.match((await backup()).stdout, /includes 1 room that .* set aside.*kept as .*rooms\.backup\.v1/s)
    await backup()
    assert.include(readFileSync(file, "utf8"), `"version":1,"id":"table"`)
    assert.equal(readFileSync(`${file}.v1`, "utf8"), complete)
    assert.deepEqual(readdirSync(directory).sort(), ["rooms.backup", "rooms.backup.v1"])
  }
)
