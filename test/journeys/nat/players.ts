/** A player of the ledger game at home, in a browser tab or through a Node process. */
import { Redacted } from "effect"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { onTestFailed } from "vitest"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import {
  ledgerFile,
  type Player,
  type PlayerOptions,
  playing,
  type Seen,
  startPlayers,
  type Viewer
} from "../browser/ledger.ts"
import { eventually, node, type Run, temporaryDirectory } from "../process/nodes.ts"
import type { Home } from "./internet.ts"

export const kinds = ["tab", "process"] as const
export type Kind = typeof kinds[number]

/** What a tab or a process reports about its connections. */
export type Report = Pick<Status, "routes" | "diagnoses">

export interface Resident extends Viewer {
  readonly kind: Kind
  readonly home: Home
  readonly report: () => Promise<Report>
  /** What a process has logged since its last start. A tab has no log. */
  readonly log?: () => string
  /** Starts a game on the site at this URL. Returns its link once the game runs. */
  readonly start: (site: string) => Promise<string>
  /** Opens a link, without waiting for the game. A player who has been in that game returns to their seat. */
  readonly join: (link: string) => Promise<void>
  readonly close: () => Promise<void>
  /** Returns a function that kills the tab or process at once, and resolves when it is gone. */
  readonly prepareKill: () => Promise<() => Promise<void>>
}

export const inTab = async (home: Home, options: PlayerOptions = {}): Promise<Resident> => {
  const open = await startPlayers(home.machine)
  const player = { seen: [] as Array<Seen> } as Player
  const join = async (link: string) => void await open(link, options, player)
  return Object.assign(player, {
    kind: "tab" as const,
    home,
    join,
    report: () => player.tab.page.evaluate<Report>("window.tabStatus ?? {}"),
    start: async (site: string) => {
      await join(site)
      await playing([player])
      return player.tab.page.url()
    },
    close: () => player.tab.page.close(),
    prepareKill: async () => {
      const pid = await player.tab.pid()
      return () => {
        process.kill(pid, "SIGKILL")
        return player.tab.page.close()
      }
    }
  })
}

const logBytesMax = 6_000

const inProcess = (home: Home): Resident => {
  const directories = new Map<string, string>()
  let [run, client, page] = [] as unknown as [Run, Run, string]
  const launch = async (link: string, ...args: ReadonlyArray<string>): Promise<void> => {
    const directory = directories.get(link) ?? temporaryDirectory()
    directories.set(link, directory)
    const usual = ["--headless", "--log-level", "info", "--data-dir", join(directory, "data")]
    const launched = run = home.machine.hostless(["play", ledgerFile, "--join", link, ...usual, ...args])
    onTestFailed(() => console.log(`A process (${home.nat}) logged:\n${launched.stderr.slice(-logBytesMax)}`))
    page = await run.ownerLink()
    // A busy process may take longer to answer than a client waits.
    await self.report()
    client = home.machine.start(node, join(ledgerFile, "../client.js"), page, join(directory, "seat.json"))
    createInterface(client.child.stdout!).on("line", (line) => {
      self.seen.push(JSON.parse(line))
      client.stdout = ""
    })
  }
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    run.signal(signal)
    await Promise.all([client.kill(), run.end()])
  }
  const self: Resident = {
    kind: "process",
    home,
    seen: [],
    log: () => run.stderr,
    report: async () => {
      const curl = home.machine.start(
        "curl",
        "--silent",
        "--header",
        `hostless-key:${page.split("key=")[1]}`,
        new URL("api/status", page).href
      )
      await curl.ended
      return JSON.parse(curl.stdout)
    },
    start: async (site) => {
      const link = `${site}#join=${Redacted.value(Invitation.create())}`
      await launch(link, "--private")
      await playing([self])
      return link
    },
    join: (link) => launch(link),
    close: () => end("SIGTERM"),
    prepareKill: async () => () => end("SIGKILL")
  }
  return self
}

export const residentOf = async (kind: Kind, home: Home): Promise<Resident> =>
  kind === "tab" ? inTab(home) : inProcess(home)

/** The routes to a player's peers, sorted. */
const routesOf = async ({ report }: Resident): Promise<string> =>
  ((await report()).routes?.peers ?? []).flatMap(({ route }) => route ?? []).sort().join(" ")

export const untilRoutes = (player: Resident, routes: string): Promise<true> =>
  eventually(`the routes "${routes}"`, async () => await routesOf(player) === routes || null, { timeoutMs: 40_000 })
