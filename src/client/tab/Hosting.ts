/** The body of `host`, which loads it on demand. */
import type { AnyGame } from "../../games/Game.ts"
import { prepare } from "../../games/Prepare.ts"
import { ClientError } from "../ClientError.ts"
import { connectIn } from "../connect.ts"
import type { HostOptions, TabRoom } from "../host.ts"
import type { Announce } from "../News.ts"
import { roomIn } from "../RoomLink.ts"
import * as Link from "./Link.ts"
import type { Absence, SiteSettings } from "./NodeInTab.ts"
import { browserPage, type Page } from "./Page.ts"
import * as PlainPrompt from "./PlainPrompt.ts"
import { loadShell } from "./SiteFolder.ts"
import { readSite, siteWorker } from "./SiteSettings.ts"
import * as Tabs from "./Tabs.ts"

/** What the site provides where the app's options are silent. */
export interface Defaults extends SiteSettings {
  readonly worker: () => Worker
  readonly onAbsence: (absence: Absence | null) => void
  readonly announce?: Announce | undefined
}

const cancelled = (): ClientError => new ClientError("cancelled", "The connection attempt was cancelled.")

export const hostIn = async <G extends AnyGame>(
  page: Page,
  options: HostOptions<G>,
  site: Defaults
): Promise<TabRoom<G>> => {
  const { link = page.url(), onAbsence = site.onAbsence, onStatus, signal } = options
  if (signal?.aborted) throw cancelled()
  const text = options.link === undefined ? Link.joinIn(link!) : link
  const { node, release } = await Tabs.open(page, {
    invitation: text === null ? null : Link.parse(text),
    relays: options.relays ?? site.relays,
    iceServers: options.iceServers ?? site.iceServers,
    turnCredentials: options.turnCredentials ?? site.turnCredentials,
    relayOnly: options.relayOnly ?? site.relayOnly,
    timeouts: site.timeouts,
    worker: options.worker ?? site.worker
  })
  const stopAsking = node.onAbsence(onAbsence)
  const end = (): void => {
    stopAsking()
    release()
  }
  try {
    if (signal?.aborted) throw cancelled()
    const recover = async (): Promise<void> => {
      const { isDone, text } = await node.recover()
      if (!isDone) throw new ClientError("invalid", text)
    }
    node.onStatus((status) => onStatus?.(status.stage === "no-majority" ? { ...status, recover } : status))
    await new Promise<void>((resolve, reject) => {
      signal?.addEventListener("abort", () => reject(cancelled()))
      node.until((stage) => stage === "playing").then(resolve, reject)
    })
    const ending = new AbortController()
    if (signal?.aborted) throw cancelled()
    signal?.addEventListener("abort", () => ending.abort())
    void node.ended.then(() => ending.abort())
    const tab = { node, invitedRoom: roomIn(link), announce: site.announce }
    const room = await connectIn({ ...options, signal: ending.signal }, tab, page.clock)
    room.subscribe(() => room.connection.status === "closed" && end())
    return room
  } catch (error) {
    end()
    throw error
  }
}

/** `folder` is the result of `siteFolder`. */
export const hostInBrowser = async <G extends AnyGame>(
  options: HostOptions<G>,
  folder: string | null
): Promise<TabRoom<G>> => {
  await prepare(options.game)
  const site: Defaults = folder === null
    ? { relays: [], iceServers: [], timeouts: {}, worker: options.worker!, onAbsence: PlainPrompt.ask }
    : {
      ...await readSite(folder),
      worker: () => siteWorker(folder),
      onAbsence: (absence) => void loadShell(folder).then(({ ask }) => ask(absence), () => PlainPrompt.ask(absence)),
      announce: (rollback) => void loadShell(folder).then(({ announce }) => announce(rollback))
    }
  return hostIn(browserPage(), options, site)
}
