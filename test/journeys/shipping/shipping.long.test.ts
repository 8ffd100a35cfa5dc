/** Follows docs/ship-a-game.md, with real Caddy, PgBouncer and PostgreSQL. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import { describe, test } from "vitest"
import { findChromium } from "../browser/chromium.ts"
import { edit } from "../browser/templateProject.ts"
import { isRootWith } from "../process/commands.ts"
import { eventually, sleep, temporaryDirectory } from "../process/nodes.ts"
import { hasPostgres } from "../process/postgres.ts"
import { builder } from "./dockerfile.ts"
import { createProject } from "./guide.ts"
import { startPlatform } from "./platform.ts"
import { startCrowd, startPhone } from "./players.ts"

const canRun = isRootWith("ip", "iptables", "caddy", "pgbouncer", "curl") && hasPostgres && findChromium() !== null

/** A token's minute, and some more for the servers' tolerance of clock skew. */
const tokenLifeMs = 75_000

describe.skipIf(!canRun)("the shipping guide (needs root, Caddy, PgBouncer, PostgreSQL and Chromium)", () => {
  test("forty players play through three deploys and a new signing key", { timeout: 1_800_000 }, async () => {
    const project = await createProject()
    const build = builder(project)
    const changed = (file: string, from: string, to: string) => {
      edit(join(project, file), from, to)
      return build()
    }
    const first = await build()
    const newPage = await changed("src/Turn.tsx", "What is it?", "Any idea?")
    const newRules = await changed("settings.ts", "guessPoints: 100", "guessPoints: 110")
    const newVersion = await changed("game.ts", "version: 1,", "version: 2, migrations: { 1: (old) => old },")

    const { home, route, sql, start, stop, tellProvider } = await startPlatform()
    let servers = await Promise.all([start(first), start(first)])
    route(servers)
    const crowd = await startCrowd(home, first)
    const phone = await startPhone(home, await crowd.ask("table", 7))
    for (let table = 0; table < 4; table++) await crowd.ask("table", 8)
    await crowd.ask("visit")
    const play = async (after: string) => {
      await crowd.moves()
      await phone.move()
      console.log(`${new Date().toISOString()} Everybody plays after ${after}.`)
    }
    await play("the start")

    for (const [at, old] of servers.entries()) {
      const next = await start(newPage)
      route([...servers, next])
      await phone.page.reload()
      await stop(old)
      servers[at] = next
    }
    await play("a new page, one server at a time")

    tellProvider("rotate")
    await sleep(tokenLifeMs)
    tellProvider("retire")
    await play("a new signing key")

    for (const [image, isApart] of [[newRules, true], [newVersion, false]] as const) {
      const [old, options] = [servers, { apartFrom: isApart ? servers : [] }]
      servers = await Promise.all([start(image, options), start(image, options)])
      await crowd.publish(image)
      route([...old, ...servers])
      await sleep(5_000)
      await Promise.all(old.map(stop))
      await play(isApart ? "edited rules, on servers that cannot reach the old ones" : "a new version")
    }
    await phone.page.getByPlaceholder("Any idea?").waitFor()

    const { pages, players } = await crowd.finish()
    assert.equal(players.length, 39)
    assert.ok(pages > 50, `${pages} pages`)
    const all = (field: string): Array<number> => players.flatMap((player: never) => player[field])
    const [moves, interrupted] = [all("acknowledged").length, all("interrupted").length]
    console.log({ pages, moves, interrupted, longestMs: Math.max(...all("longestMs")) })
    await crowd.ask("leave")
    await eventually(
      "Ada's result",
      async () => sql("SELECT saved::json->>'games' FROM hostless_players WHERE account = 'ada'") === "1" || null
    )
  })

  test("one machine keeps its match on a volume, through a stop and a kill", { timeout: 900_000 }, async () => {
    const [project, volume] = [await createProject(), temporaryDirectory()]
    const [image, { home, route, start, stop }] = [await builder(project)(), await startPlatform()]
    let server = await start(image, { volume })
    route([server])
    const crowd = await startCrowd(home, image)
    await crowd.ask("table", 3)
    await crowd.moves()
    for (const end of [() => stop(server), () => server.kill()]) {
      await end()
      route([server = await start(image, { volume })])
      await crowd.moves()
    }
    await crowd.finish()
  })
})
