/** A player of the ledger game at home, in a browser tab or through a Node process. */
import { Redacted } from "effect"
import { join } from "node:path"
import { createInterface } from "node:readline"
import * as Invitation from "../../src/protocol/Invitation.ts"
import type { Status } from "../../src/protocol/Status.ts"
import { ledgerFile, type Player, playing, type Seen, startPlayers, type Viewer } from "../browser/ledger.ts"
import { node, type Run, temporaryDirectory } from "../process/nodes.ts"
import type { Home } from "./internet.ts"

export const kinds = ["tab", "process"] as const
export type Kind = typeof kinds[number]

export interface Resident extends Viewer {
  readonly home: Home
  /** Starts a game on the site at this URL. Returns its link once the game runs. */
  readonly start: (site: string) => Promise<string>
  /** Opens a link, without waiting for the game. A player who has been in that game returns to their seat. */
  readonly join: (link: string) => Promise<void>
  readonly close: () => Promise<void>
  /** Returns a function that kills the tab or process at once, and resolves when it is gone. */
  readonly prepareKill: () => Promise<() => Promise<void>>
}

export interface InTab extends Resident {
  readonly kind: "tab"
}

export interface InProcess extends Resident {
  readonly kind: "process"
  readonly run: Run
  readonly status: () => Promise<Status>
}

const inTab = async (home: Home): Promise<InTab> => {
  const open = await startPlayers(home.machine)
  const player = { seen: [] as Array<Seen> } as Player
  const join = async (link: string) => void await open(link, {}, player)
  return Object.assign(player, {
    kind: "tab" as const,
    home,
    join,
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

const inProcess = (home: Home): InProcess => {
  const directories = new Map<string, string>()
  let [run, client, page] = [] as unknown as [Run, Run, string]
  const launch = async (link: string, ...args: ReadonlyArray<string>): Promise<void> => {
    const directory = directories.get(link) ?? temporaryDirectory()
    directories.set(link, directory)
    const storage = ["--data-dir", join(directory, "data")]
    run = home.machine.hostless(["play", ledgerFile, "--headless", "--join", link, ...storage, ...args])
    page = await run.firstLine()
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
  const self: InProcess = {
    kind: "process",
    home,
    seen: [],
    get run() {
      return run
    },
    status: async () => {
      const curl = home.machine.start("curl", "--silent", new URL("api/status", page).href)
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

export type AnyResident = InTab | InProcess

export const residentOf = async (kind: Kind, home: Home): Promise<AnyResident> =>
  kind === "tab" ? inTab(home) : inProcess(home)
