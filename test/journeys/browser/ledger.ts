/** Tabs that play the ledger game, and a check of everything that any of them has shown. */
import { build } from "esbuild"
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Namespace } from "../nat/namespace.ts"
import { complete, root } from "../process/commands.ts"
import { eventually, node, program, temporaryDirectory } from "../process/nodes.ts"
import { cached } from "./buildCache.ts"
import { configure, startBrowser, type Tab, type TabOptions, timeouts } from "./tabs.ts"

const gameFileOf = (name: string): string => join(import.meta.dirname, "fixture", name, "game.js")

export const ledgerFile = gameFileOf("ledger")

const writeSite = async (file: string, site: string): Promise<void> => {
  const app = temporaryDirectory()
  const entryPoints = [join(file, "../app.js")]
  await build({ entryPoints, outdir: app, bundle: true, splitting: true, minify: true, format: "esm" })
  writeFileSync(
    join(app, "index.html"),
    `<!doctype html><link rel="icon" href="data:,"><script type="module" src="app.js"></script>`
  )
  await complete(root, node, program, "build", file, "--app", app, "--out", site)
}

/** Returns the directory of a site whose players meet at these relays. */
export const buildFixture = async (name: string, ...relays: ReadonlyArray<string>): Promise<string> => {
  const site = temporaryDirectory()
  await cached(name, site, () => writeSite(gameFileOf(name), site))
  configure(site, { relays, timeouts })
  return site
}

export const buildLedger = (...relays: ReadonlyArray<string>): Promise<string> => buildFixture("ledger", ...relays)

export interface Seen {
  readonly tick: number
  readonly hash: number
  /** The inputs and actions applied so far, and those among them that had been applied before. */
  readonly count: number
  readonly repeats: number
  /** How often this player's client has sent its held input again. */
  readonly restated: number
  /** How often the open page has seen its own seat go away since the previous view. */
  readonly absences: number
  /** How often the open page has begun to reconnect so far. */
  readonly reconnects: number
  readonly epoch: number
  readonly hosts: boolean
  readonly seat: number
  readonly atMs: number
}

export interface Viewer {
  /** Every view, across reloads and restarts. */
  readonly seen: Array<Seen>
  readonly tab?: Tab | undefined
}

export interface Player extends Viewer {
  tab: Tab
}

export const latest = ({ seen }: Viewer): Seen => seen.at(-1)!

export const until = (what: string, holds: () => boolean): Promise<true> =>
  eventually(what, async () => holds() || null, {
    everyMs: 20,
    timeoutMs: Number(process.env["TAB_PATIENCE_MS"] ?? 120_000)
  })

/** Waits until all the players have seen more inputs applied, in one epoch. */
export const playing = async (players: ReadonlyArray<Viewer>): Promise<void> => {
  const count = Math.max(0, ...players.map(({ seen }) => seen.at(-1)?.count ?? 0)) + 20
  await until(
    "everyone to play",
    () =>
      players.every((one) =>
        one.seen.length > 0 && latest(one).count > count && latest(one).epoch === latest(players[0]!).epoch
      )
  )
}

export const hostOf = async <A extends Viewer>(players: ReadonlyArray<A>): Promise<A> => {
  await until("one host", () => players.filter((one) => latest(one).hosts).length === 1)
  return players.find((one) => latest(one).hosts)!
}

export interface PlayerOptions extends TabOptions {
  /**
   * How many views the page logs at a time. The debugging protocol cannot keep up with a message per view from many
   * tabs, and its backlog also holds up new tabs. A tab that closes loses its unlogged views, so the default is 1.
   */
  readonly viewsPerLog?: number
}

/** Opens a player's tab. With `player`, that player returns. */
export const startPlayers = async (machine?: Namespace): Promise<
  (url: string, options?: PlayerOptions, player?: Player) => Promise<Player>
> => {
  const open = await startBrowser(machine)
  return async (url, { viewsPerLog = 1, ...options } = {}, player) => {
    const seen = player?.seen ?? []
    const tab = await open(url, {
      ...options,
      prepare: async (page) => {
        await options.prepare?.(page)
        await page.addInitScript(`globalThis.viewsPerLog = ${viewsPerLog}`)
        page.on("console", (line) => {
          if (line.type() !== "debug") console.log(line.text())
          else for (const view of line.text().split("\n")) seen.push(JSON.parse(view))
        })
      }
    })
    return player === undefined ? { tab, seen } : Object.assign(player, { tab })
  }
}

/** The longest gap between two of a player's views since a moment. */
export const longestGapMs = ({ seen }: Viewer, sinceMs: number): number =>
  seen.reduce((most, { atMs }, at) => atMs > sinceMs && at > 0 ? Math.max(most, atMs - seen[at - 1]!.atMs) : most, 0)

/**
 * A view acknowledges every input in it, so all views must belong to one history. A client sends its held input
 * again only after its seat has gone away while it was playing, or after a reconnect that its page was told of.
 */
export const checkHistory = (players: ReadonlyArray<Viewer>): void => {
  const hashes = new Map<number, number>()
  for (const { seen, tab } of players) {
    assert.deepEqual(tab?.errors ?? [], [])
    const absences = seen.reduce((sum, one) => sum + one.absences, 0)
    const { reconnects = 0, restated = 0 } = seen.at(-1) ?? {}
    assert.ok(
      restated <= absences + reconnects,
      `a held input was applied ${restated} more times, after ${absences} absences and ${reconnects} reconnects`
    )
    for (const [at, { count, hash, repeats, seat, tick }] of seen.entries()) {
      const before = seen[at - 1] ?? seen[0]!
      assert.ok(tick >= before.tick, `the clock went back from ${before.tick} to ${tick}`)
      assert.ok(count >= before.count, `inputs were lost at tick ${tick}`)
      assert.equal(hash, hashes.get(count) ?? hash, `two players saw different inputs up to tick ${tick}`)
      assert.equal(repeats, 0, `an input was applied twice by tick ${tick}`)
      assert.equal(seat, before.seat, `a player's seat changed at tick ${tick}`)
      hashes.set(count, hash)
    }
  }
}
