/** The `party` template on three servers with its server file and the default timeouts, as in docs/ship-a-game.md. */
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { eventually, Lan, node, RealNode } from "../process/nodes.ts"
import { hasPostgres } from "../process/postgres.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { partyBackend } from "./partyBackend.ts"
import { enter, phoneSize, playParty, tvSize } from "./partyTemplate.ts"
import { installScripted } from "./scriptedTemplates.ts"

const key = "0123456789abcdef0123456789abcdef"

describe.skipIf(findChromium() === null || !hasPostgres)(
  "the party template on servers (needs Chromium and PostgreSQL)",
  () => {
    const browser = browsing()

    test("the drawing outlives its server, and the result reaches the leaderboard", async () => {
      const project = await installScripted("party")
      writeFileSync(join(project, ".env.production"), `VITE_TOKEN_URL=/token\nVITE_GAME_KEY=${key}\n`)
      const [{ database, env, nodes, sql, url }] = await Promise.all([
        partyBackend(),
        complete(project, "npm", "run", "build")
      ])
      const lan = new Lan()
      const files = Object.entries({ game: "dist-node/main.js", app: "dist" })
        .flatMap(([flag, path]) => [`--${flag}`, join(project, path)])
      const start = (name: string, address = lan.nextAddress()) => {
        const place = ["--name", name, "--ip", address, "--http-port", "8080", "--cluster", lan.cluster]
        const args = ["serve", ...files, ...place, "--share", "--origin", url, "--trust-proxy"]
        const settings = { ...env, GAME_KEY: key, GAME_STORAGE: database }
        return new RealNode(name, address, args, settings, [node, join(project, "node_modules/.bin/hostless")]).up()
      }
      nodes.push(...await Promise.all(["one", "two", "three"].map((name) => start(name))))
      for (const { address } of nodes) {
        await eventually("a ready server", async () => (await fetch(`http://${address}:8080/ready`)).ok || null)
      }

      const errors: Array<Array<string>> = []
      const open = async (who: string, link = url) => {
        const value = who.toLowerCase()
        const cookie = {
          name: "user",
          value,
          domain: "localhost",
          path: "/",
          expires: -1,
          httpOnly: true,
          secure: false
        }
        // The TV and Bo are guests.
        const storageState = {
          cookies: who === "TV" || who === "Bo" ? [] : [{ ...cookie, sameSite: "Lax" as const }],
          origins: []
        }
        const screen = who === "TV" ? { viewport: tvSize } : { viewport: phoneSize, hasTouch: true, isMobile: true }
        const opened = await browser.open(link, { ...screen, storageState })
        errors.push(opened.errors)
        return opened.page
      }
      const forger = await open("forger")
      await enter(forger, "Eve", "K7M-4QX")
      await forger.getByText("Please sign in to play.").waitFor()
      await forger.close()
      const scores = await playParty({
        open,
        needsAdmission: false,
        kill: (host, tv) => nodes.find(({ name }) => name === host)!.kill().then(() => tv)
      })

      const best = scores[0]!.points
      const expected = scores.map(({ name, points }) => (
        { name, saved: { games: 1, wins: Number(points === best && best > scores.at(-1)!.points), points } }
      ))
      const settled = await eventually("the result", async () => {
        const rows = await sql("SELECT name, saved::json FROM hostless_players WHERE saved IS NOT NULL")
        return rows.length === scores.length ? rows : null
      })
      assert.deepEqual(new Set(settled), new Set(expected))
      assert.deepEqual(errors.flat().filter((error) => !/net::ERR_|WebSocket connection|status of 401/.test(error)), [])
    })
  }
)
