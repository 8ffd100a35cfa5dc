/** Saved data on real servers: crashes, routes, backups, `rehearse` and `erase`. */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { authHeaders, type GameRoom, loadLeaderboard, loadPlayer } from "../../../dist/browser/client/index.js"
import { connectRooms } from "../../../dist/server/index.js"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { soaked } from "../../setup/soak.ts"
import { eventually, figure, run, sleep } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { deployment, rulesWith, withToken } from "./rememberedGame.ts"

const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> =>
  eventually(what, async () => await holds() || null, { everyMs: 20, timeoutMs: 60_000 })

const begin = async (pages: ReadonlyArray<GameRoom>): Promise<void> => {
  for (const page of pages) page.setReady()
  await until("play", () => pages.every(({ match }) => match!.stage === "playing"))
}

const names = ["Ada", "Bo", "Cy", "Di"]
/** When a server is killed: from before the move is stored until after its result is settled. */
const killDelaysMs = soaked([0, 8, 32, 98], [0, 2, 8, 18, 32, 50, 72, 98])
const rounds = killDelaysMs.length

test.skipIf(!hasPostgres).for(["SQLite", "PostgreSQL"] as const)(
  "every player's wins equal the matches that they won, although servers are killed as matches end: %s",
  { timeout: 300_000 },
  async (storage) => {
    const { enter, optionsOf, servers, start } = await deployment(storage, storage === "SQLite" ? 1 : 2)
    // Everybody plays three matches at once, each in a tab of its own.
    const pairs = names.flatMap((one, at) => names.slice(at + 1).map((other) => [one, other]))
    const tables = await Promise.all(pairs.map((pair) =>
      Promise.all(pair.map(async (name) => {
        const { authorization } = await authHeaders(optionsOf(name))
        return enter(name, {
          room: pair.join("-"),
          storage: new WebStorage(),
          token: authorization.slice("Bearer ".length)
        })
      }))
    ))
    const wins = new Map(names.map((name) => [name, 0]))
    for (const [round, killDelayMs] of killDelaysMs.entries()) {
      await begin(tables.flat())
      const moves = tables.map((table, at) => table[Number((at + round) % 3 === 0)]!.moves["win"]!())
      await sleep(killDelayMs)
      const at = round % servers.length
      servers[at]!.signal("SIGKILL")
      await servers[at]!.ended
      await start(at)
      await Promise.all(moves)
      await until("the results", () => tables.flat().every(({ match }) => match!.stage === "over"))
      for (const { players, result } of tables.map(([page]) => page!)) {
        const { name } = players.find(({ seat }) => seat === result!.winner)!
        wins.set(name, wins.get(name)! + 1)
      }
    }
    // A match begins only once its room's earlier results are settled.
    await begin(tables.flat())
    await sleep(2_000)
    const saved = await Promise.all(names.map(async (name) => (await loadPlayer(optionsOf(name))).saved))
    expect(saved).toEqual(names.map((name) => ({ wins: wins.get(name), games: 3 * rounds })))
    figure(`${storage}: matches settled through ${rounds} kills, with the wins ${[...wins.values()]}`, 6 * rounds, "")
  }
)

test.skipIf(!hasPostgres)("routes, rehearse, a move to PostgreSQL and erase", { timeout: 300_000 }, async () => {
  const source = await deployment("SQLite")
  const pages = await Promise.all(["Ada", "Bo"].map((name) => source.enter(name, { quickMatch: true })))
  await begin(pages)
  await pages[0]!.moves["win"]!()
  await until("the result", async () => (await loadPlayer(source.optionsOf("Ada"))).rating > 1_000)
  for (const page of pages) page.leave()

  const headers = await authHeaders(source.optionsOf("Ada"))
  const ask = async ({ servers }: typeof source, path: string, init: RequestInit = {}): Promise<string> => {
    const response = await fetch(`${servers[0]!.url}/api/game${path}`, { headers, ...init })
    return `${response.status} ${await response.text()}`.trim()
  }
  const { id } = JSON.parse((await ask(source, "/me")).slice(4))
  expect(id).toMatch(/^guest:/)
  expect(await ask(source, "/me", { headers: { authorization: `Bearer not-${id}` } })).toBe("200 null")
  expect(await ask(source, "/me", { method: "POST" })).toBe("405")
  expect(await ask(source, "/broken")).toBe("500 The route has failed. See the server's log.")
  const spend = (at: typeof source, key: string) => ask(at, `/spend/${key}`, { method: "PUT", body: "1" })
  expect(await spend(source, "one")).toMatch(/^200 .*"wins":0/)
  expect([await spend(source, "one"), await spend(source, "two")]).toEqual([
    expect.stringMatching(/^200/),
    "409 refused"
  ])

  const backup = join(source.project, "game.backup")
  expect((await run(["backup", backup, "--url", source.servers[0]!.url], withToken)).stdout).toMatch(
    /data of 2 players/
  )
  const target = await deployment("PostgreSQL", 1, source.browsers)
  for (const more of [[], ["--continue"]]) {
    expect(await run(["restore", backup, ...more, "--url", target.servers[0]!.url], withToken)).toMatchObject({
      code: 0
    })
  }
  expect(await spend(target, "one")).toMatch(/^200 .*"wins":0/)
  const board = (at: typeof source) => loadLeaderboard({ ...at.optionsOf("Ada"), board: "rating", aroundMe: true })
  expect(await board(target)).toEqual(await board(source))
  expect((await board(target)).entries.map(({ isOwn, name }) => [name, isOwn])).toEqual([["Ada", true], ["Bo", false]])

  const changed =
    "Saved: Schema.Struct({ wins: Schema.Int, games: Schema.Int, coins: Schema.Int }), savedDefaults: { wins: 0, games: 0, coins: 0 },"
  for (const at of [source, target]) {
    const rehearse = (name: string, more: string) => {
      writeFileSync(join(at.project, name), rulesWith(more))
      return run(["rehearse", "--game", join(at.project, name), "--cluster", at.cluster, ...at.place])
    }
    expect(await rehearse("a.mjs", changed)).toMatchObject({ code: 1, stdout: expect.stringContaining("2 would fail") })
    expect(await rehearse("b.mjs", `${changed} savedMigrations: [(old) => ({ ...old, coins: 0 })]`))
      .toMatchObject({ code: 0, stdout: expect.stringContaining("0 would fail") })
    await connectRooms({ url: at.servers[0]!.url, token: withToken.GAME_BACKEND_TOKEN }).erase(id, { force: true })
    const { entries } = await loadLeaderboard({ ...at.optionsOf("Bo"), board: "wins" })
    expect(entries.map(({ name }) => name)).toEqual(["Bo"])
  }
  const files = readdirSync(source.dataDir, { recursive: true, encoding: "utf8" }).map((name) =>
    join(source.dataDir, name)
  )
  expect(files.filter((file) => statSync(file).isFile() && readFileSync(file).includes(id))).toEqual([])
})
