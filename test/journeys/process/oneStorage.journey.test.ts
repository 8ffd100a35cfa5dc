/** Rooms, players and replays are one storage: backups, moves and the checks at a start cover all three. */
import { Effect } from "effect"
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, expect, test } from "vitest"
import { headerOf } from "../../../src/programs/host/backend/BackupFile.ts"
import { isOvertaken } from "../../../src/programs/host/backend/EarlierBackups.ts"
import { dice } from "../../layers/server/storage/journals.ts"
import { slow } from "../../setup/slow.ts"
import { soaked } from "../../setup/soak.ts"
import { atFirst, type Market, market, storages, traders } from "./market.ts"
import { eventually, run, sleep, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, session } from "./postgres.ts"

const win = async (servers: Market, account: string, room: string): Promise<void> => {
  const client = await servers.join(account, room)
  await client.moves.win()
  client.close()
  await eventually("the saved win", async () => (await servers.savedOf(account))?.wins || null)
}

describe.skipIf(!hasPostgres).each(storages)("%s (skipped without PostgreSQL)", (storage) => {
  const inItsSuite = storage === "SQLite" ? test : slow(test)

  inItsSuite("every restore conserves gold and swords, although backups are taken during trade and kills", async () => {
    const source = await market(storage)
    const count = storage === "SQLite" ? 1 : 2
    for (let at = 0; at < count; at++) await source.start({ at })
    const roomNames = ["north", "south", "east"]
    const rooms = await Promise.all(roomNames.map((room, at) => source.join(`p${at}`, room)))
    const draw = dice(1)
    const acknowledged = { trades: 0, gems: 0 }
    const end = new AbortController()
    const trading = rooms.map(async (room) => {
      for (; !end.signal.aborted; await sleep(5)) {
        if (room.view.asked - room.view.done > 8) continue
        const trade = { buyer: draw(traders), seller: draw(traders), price: 1 + draw(60) }
        await room.moves.trade(trade).then(() => acknowledged.trades++, () => {})
      }
    })
    const buying = (async () => {
      for (; !end.signal.aborted; await sleep(10)) {
        const response = await source.buyGem("p0", `gem${acknowledged.gems}`, draw(count)).catch(() => null)
        if (response?.ok) acknowledged.gems++
      }
    })()

    const backups: Array<{ file: string; trades: number; gems: number }> = []
    for (let round = 0; round < soaked(2, 12); round++) {
      const { trades } = acknowledged
      await eventually("more trade", async () => acknowledged.trades > trades + 30 || null, { timeoutMs: 120_000 })
      const before = { ...acknowledged, file: join(temporaryDirectory(), "market.backup") }
      const at = round % count
      const killed = sleep(round % 2 === 0 ? 0 : 300 + draw(1_000)).then(async () => {
        await source.servers[at]!.kill()
        await source.start({ at })
      })
      // A command that finds no server gives up, so the first round backs up what the kill has left.
      if (round % 2 === 0) await killed
      let saved = await source.command("backup", before.file)
      await killed
      if (saved.code !== 0) {
        assert.deepEqual(readdirSync(join(before.file, "..")), [], "a failed backup leaves nothing")
        saved = await source.command("backup", before.file)
      }
      assert.equal(saved.code, 0, saved.stderr)
      backups.push(before)
    }
    end.abort()
    await Promise.all([...trading, buying])
    for (const room of rooms) room.close()
    await Promise.all(source.servers.map((server) => server.kill()))

    for (const [at, { file, gems, trades }] of backups.entries()) {
      const target = await market(at === 0 ? storage : "SQLite")
      await target.start()
      assert.equal((await target.command("restore", file)).code, 0)
      const states = await eventually("the waiting trades", async () => {
        const all = await Promise.all(roomNames.map(async (room) => (await target.backend.read(room)).state))
        return all.every(({ asked, done }) => asked === done) ? all : null
      }, { timeoutMs: 120_000 })
      const all = await Promise.all(Array.from({ length: traders }, (_, who) => target.savedOf(`p${who}`)))
      const sumOf = (what: "gold" | "swords") => all.reduce((sum, one) => sum + (one ?? atFirst)[what], 0)
      assert.deepEqual([sumOf("gold"), sumOf("swords")], [traders * atFirst.gold, traders * atFirst.swords])
      assert.isAtLeast(states.reduce((sum, { asked }) => sum + asked, 0), trades)
      assert.isAtLeast(all[0].gems, gems)
      await target.servers[0]!.kill()
    }
  })

  test("a server cannot forget its players by accident, and a move takes everything along", async () => {
    const source = await market(storage)
    await source.start()
    await win(source, "ada", "first")
    await win(source, "bo", "second")
    const [replay] = await source.replaysOf("ada")
    await source.stop()

    expect(await source.refusal({ hooks: "neither" })).toMatch(
      /served with guests and onAuth.*--server.*--without guests,onAuth/
    )
    expect(await source.refusal({ hooks: "guests", args: ["--without", "guests"] })).toMatch(/--without onAuth/)
    expect(await source.refusal({ rules: "name: \"bazaar\"" })).toMatch(
      /replays of the game "market".*--new-game bazaar/
    )
    const rehearse = (convert: string) =>
      run([
        "rehearse",
        ...source.place,
        "--game",
        source.fileOf(`version: 2, migrations: { 1: (old) => old }, ${convert}`)
      ])
    expect(await rehearse("replays: { keepMs: 1000, convert: { view: () => { throw new Error(\"old\") } } }"))
      .toMatchObject({ code: 1, stdout: expect.stringMatching(/2 replays from other versions, 0 .* and 2 would fail/) })

    // The commands need no accounts.
    const file = join(temporaryDirectory(), "market.backup")
    await source.start({ hooks: "neither", args: ["--without", "guests,onAuth"] })
    expect(await source.backend.erase("nobody", { dryRun: true })).not.toHaveProperty("isPlayer")
    expect(await source.backend.erase("bo", { force: true })).toMatchObject({ isPlayer: true })
    expect((await source.command("backup", file)).stdout).toMatch(/data of 1 player\.\nIt leaves out 1 replay\./)
    await source.stop()

    await source.start()
    expect(await source.savedOf("bo")).toBeNull()
    // No runner reaches this gateway's routes.
    const shop = storage === "SQLite" ? 0 : 1
    if (shop === 1) {
      expect(await source.refusal({ at: shop, command: "gateway", hooks: "guests" })).toMatch(
        /onAuth, which this gateway/
      )
      await source.start({ at: shop, command: "gateway" })
    }
    expect((await source.buyGem("ada", "early", shop)).status).toBe(200)
    expect((await source.command("backup", file, "--stop")).stdout).toMatch(/also has 1 replay\.\nPlay stays stopped/)
    expect(await (await source.buyGem("ada", "late", shop)).text()).toMatch(/stopped by "hostless backup --stop"/)
    expect((await source.command("backup", file)).stdout, "a scheduled backup").toMatch(/also has 1 replay\.\n$/)

    const target = await market(storage === "SQLite" ? "PostgreSQL" : "SQLite")
    await target.start()
    const good = readFileSync(file, "utf8")
    const [, kept] = /another storage.* kept as (.*)\.$/m.exec((await target.command("backup", file)).stdout)!
    expect(readFileSync(kept!, "utf8")).toBe(good)
    expect(await target.command("restore", kept!)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("1 replay")
    })
    expect(await (await target.buyGem("ada", "early")).json()).toMatchObject({ saved: { gems: 1, wins: 1 } })
    expect(await target.replaysOf("ada")).toEqual([replay])
    // Nothing but an interrupted restore may write into a storage that is in use.
    await target.buyGem("ada", "since")
    expect((await target.command("restore", kept!, "--continue")).stdout).toMatch(/already been restored/)
    expect((await target.command("restore", file, "--continue")).stderr).toMatch(/nothing to continue/)
    // The restore has made it another storage, but only once.
    for (const _ of [1, 2]) await target.command("backup", file)
    expect(readdirSync(join(file, ".."))).toHaveLength(3)

    await source.stop()
    await source.start()
    expect((await source.buyGem("ada", "after a restart")).status).toBe(200)
  })

  slow(test)("the data of an earlier release shows how its players have signed in", async () => {
    const servers = await market(storage)
    await servers.start()
    await win(servers, "ada", "first")
    await servers.stop()
    if (servers.database !== null) {
      const sql = await session(servers.database.url)
      await sql("UPDATE hostless_registry SET registry = registry - 'signIns' - 'id' WHERE cluster LIKE 'market/%'")
    } else {
      const name = readdirSync(servers.dataDir).find((one) => one.endsWith(".sqlite"))!
      using database = new (await import("node:sqlite")).DatabaseSync(join(servers.dataDir, name))
      database.exec("update registry set json = json_remove(json, '$.signIns', '$.id')")
    }
    expect(await servers.refusal({ hooks: "guests" })).toMatch(/served with onAuth/)
    await servers.start()
  })
})

slow(test)("a running backup delays an erasure's bytes, and no move", async () => {
  const servers = await market("SQLite")
  const account = "an-account-to-erase"
  const holders = () =>
    readdirSync(servers.dataDir).map((name) => join(servers.dataDir, name))
      .filter((path) => statSync(path).isFile() && readFileSync(path).includes(account))
  await servers.start()
  await servers.buyGem(account, "one")
  const { snapshot } = await servers.call("backup-begin", {})
  const { goneAtMs } = await servers.backend.erase(account)
  expect(goneAtMs! - Date.now()).toBeGreaterThan(3_000_000)
  await win(servers, "ada", "first")
  const { page } = await servers.call("backup", { snapshot, store: "players", after: "2", purpose: "backup" })
  expect(page.lines.map((line: string) => JSON.parse(line).account)).toEqual([account])
  expect(holders()).not.toEqual([])
  await servers.call("backup-end", { snapshot })
  expect(holders()).toEqual([])
})

slow(test)("a server that has lost its disk does not replace the good backup", async () => {
  const servers = await market("SQLite")
  const file = join(temporaryDirectory(), "market.backup")
  const saved: Array<string> = []
  for (const account of ["ada", "bo", "cy"]) {
    await servers.start()
    await servers.buyGem(account, "one")
    await servers.command("backup", file)
    saved.push(readFileSync(file, "utf8"))
    await servers.servers[0]!.kill()
    rmSync(servers.dataDir, { recursive: true })
    mkdirSync(servers.dataDir)
  }
  const directory = join(file, "..")
  assert.sameMembers(readdirSync(directory).map((name) => readFileSync(join(directory, name), "utf8")), saved)
})

slow(test)("a server that returns with an older copy of its disk does not replace the newer backup", async () => {
  const servers = await market("SQLite")
  const [directory, copy] = [temporaryDirectory(), temporaryDirectory()]
  const backUp = () => servers.command("backup", join(directory, "market.backup"))
  await servers.start()
  await backUp()
  // Like a snapshot of the volume, while the same process goes on running.
  servers.servers[0]!.signal("SIGSTOP")
  cpSync(servers.dataDir, copy, { recursive: true, filter: (path) => !statSync(path).isSocket() })
  servers.servers[0]!.signal("SIGCONT")
  await servers.buyGem("ada", "one")
  await backUp()
  await servers.servers[0]!.kill()
  await servers.start()
  await backUp()
  expect(readdirSync(directory)).toHaveLength(1)
  await servers.servers[0]!.kill()

  rmSync(servers.dataDir, { recursive: true })
  cpSync(copy, servers.dataDir, { recursive: true })
  await servers.start()
  const [, kept] = /older copy.* kept as (.*)\.$/m.exec((await backUp()).stdout)!
  expect(readFileSync(kept!, "utf8")).toContain("\"ada\"")
  await backUp()
  expect(readdirSync(directory)).toHaveLength(2)
})

slow(test)(
  "a restore refuses servers with players' data, and names the players that the rules cannot read",
  async () => {
    const [source, used, changed] = [await market("SQLite"), await market("SQLite"), await market("SQLite")]
    const file = join(temporaryDirectory(), "market.backup")
    await source.start()
    await source.buyGem("ada", "one")
    await source.command("backup", file)
    await source.stop()

    await used.start()
    await used.buyGem("ada", "early")
    expect((await used.command("restore", file)).stderr).toMatch(/data of players, such as "ada".*Nothing was changed/)
    await used.stop()

    await changed.start({
      rules: "Saved: Schema.Struct({ wins: Schema.Int, keys: Schema.Int }), savedDefaults: { wins: 0, keys: 0 }"
    })
    expect(await changed.command("restore", file))
      .toMatchObject({ code: 1, stderr: expect.stringMatching(/Restored but unreadable.*1 player, such as "ada"/) })
  }
)

slow(test)("a damaged file of replays is reported, and does not keep a backup from being renewed", async () => {
  const servers = await market("SQLite")
  const file = join(temporaryDirectory(), "market.backup")
  await servers.start()
  await win(servers, "ada", "first")
  await servers.command("backup", file)
  await servers.stop()
  const replays = readdirSync(servers.dataDir).find((name) => name.endsWith(".replays"))!
  writeFileSync(join(servers.dataDir, replays), Buffer.alloc(4_096, 1), { flag: "r+" })
  await servers.start()
  await servers.buyGem("bo", "one")
  expect(await servers.command("backup", file))
    .toMatchObject({ code: 1, stderr: expect.stringMatching(/holds only replays.*move it away/) })
  expect(readFileSync(file, "utf8")).toContain("\"bo\"")
})

slow(test)("of two backups that overlap, the one that began first yields", async () => {
  const servers = await market("SQLite")
  const [first, second] = ["first", "second"].map((name) => join(temporaryDirectory(), name))
  await servers.start()
  for (const file of [first!, second!]) await servers.command("backup", file)
  const yields = (own: string, found: string, changes = {}) =>
    Effect.runPromise(Effect.flatMap(headerOf(own), (header) => isOvertaken(found, { ...header!, ...changes })))
  expect(await yields(first!, second!)).toBe(true)
  expect(await yields(second!, first!)).toBe(false)
  expect(await yields(first!, second!, { origins: ["another storage"] })).toBe(false)
})
