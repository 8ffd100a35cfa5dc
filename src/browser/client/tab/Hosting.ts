/** The body of `host`, which loads it on demand. */
import { problemOfReplicas } from "../../../core/tab/ReplicaCount.ts"
import { toolsOf } from "../../../games/ClientTools.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { roomIn } from "../../../protocol/RoomLink.ts"
import { nameOf } from "../../../protocol/Text.ts"
import { ClientError } from "../ClientError.ts"
import { connectIn } from "../connect.ts"
import type { HostOptions, TabRoom } from "../HostOptions.ts"
import type { Announce } from "../RoomNotices.ts"
import { absenceWords } from "./AbsenceWords.ts"
import { errorOf, joinByCode } from "./CodeJoin.ts"
import { type CodePlace, offerWhile } from "./CodeOffer.ts"
import type { StartWorker } from "./EarlyWorker.ts"
import * as Link from "./Link.ts"
import { browserPage, type Page } from "./Page.ts"
import { loadShell, withFaultNotice } from "./SiteFolder.ts"
import { readSite, type SiteSettings, siteWorker } from "./SiteSettings.ts"
import * as Tabs from "./Tabs.ts"
import type { Absence } from "./TabStatus.ts"

let dialog: HTMLDialogElement | null = null

/** Asks about absent players in a page that has no shell and does not ask by itself. */
const askInPlainDialog = (absence: Absence | null): void => {
  dialog?.remove()
  if (absence === null) return
  const words = absenceWords(absence.names)
  const part = (tag: string, textContent: string) => Object.assign(document.createElement(tag), { textContent })
  const button = part("button", words.continue)
  button.addEventListener("click", absence.continueWithout)
  dialog = Object.assign(document.createElement("dialog"), { tabIndex: -1 })
  dialog.style.cssText = "margin:auto;padding:24px;max-width:min(26em,80vw);border-radius:12px;font:16px/1.5 system-ui"
  dialog.addEventListener("cancel", (event) => event.preventDefault())
  dialog.append(part("h2", words.title), part("p", words.because), part("p", words.warning), button)
  document.body.append(dialog)
  dialog.showModal()
  // A stray key must not make the choice.
  dialog.focus()
}

/** What the site provides where the app's options are silent. */
export interface Defaults extends SiteSettings {
  readonly worker: StartWorker
  readonly onAbsence: (absence: Absence | null) => void
  readonly announce?: Announce | undefined
}

/**
 * The outdated tabs of a party stop together, and the host goes last. It would otherwise hand over to one of them, whose
 * ticks could end with it before it has a link to the updated tab.
 */
const outdatedHostMs = 500

const cancelled = (): ClientError => new ClientError("cancelled", "The connection attempt was cancelled.")

const linkByCode = async (place: CodePlace, { code, link, onCheck, signal }: HostOptions, name: string | null) => {
  if (typeof code !== "string" || typeof onCheck !== "function" || link != null) {
    throw new ClientError("invalid", "To join by code, give host() the code as text and onCheck, but no link.")
  }
  const result = await joinByCode(place, { code, name, onCheck, signal })
  if (typeof result === "string") throw errorOf(result)
  return result.fragment
}

export const hostIn = async <G extends AnyGame>(
  page: Page,
  options: HostOptions<G>,
  site: Defaults
): Promise<TabRoom<G>> => {
  const { onAbsence = site.onAbsence, onStatus, relays = site.relays, replicas = site.replicas, signal } = options
  const problem = problemOfReplicas(replicas, options.game)
  if (problem !== null) {
    const setting = options.replicas === undefined ? "\"replicas\" in hostless.json" : "The option replicas"
    throw new ClientError("invalid", `${setting} ${problem}`)
  }
  if (signal?.aborted) throw cancelled()
  const name = nameOf(options.name ?? "", 24) || null
  const place = { page, relays, game: options.game.name }
  const link = options.resume !== undefined
    ? await Tabs.linkOfSaved(page, options.resume)
    : options.code === undefined
    ? options.link
    : await linkByCode(place, options as HostOptions, name)
  const invitedRoom = roomIn(link === undefined ? page.url() : link)
  const { node, release, retain } = await Tabs.open(page, {
    found: link === undefined ? Link.ofPage(page) : link === null ? null : Link.parse(link),
    relays,
    iceServers: options.iceServers ?? site.iceServers,
    turnCredentials: options.turnCredentials ?? site.turnCredentials,
    relayOnly: options.relayOnly ?? site.relayOnly,
    replicas,
    timeouts: site.timeouts,
    worker: options.worker ?? site.worker
  })
  if (name !== null) node.introduce({ name })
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
    const tab = { node, retain, invitedRoom, announce: site.announce, offerCode: offerWhile(place, node.ended) }
    const room = await connectIn({ ...options, signal: ending.signal }, tab, page.clock)
    room.subscribe(() => {
      const { host, node: own, status } = room.connection
      if (status === "outdated" && host === own) page.clock.after(outdatedHostMs, end)
      else if (status === "outdated" || status === "closed") end()
    })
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
  await toolsOf(options.game).rules?.prepare(options.game)
  const site: Defaults = folder === null
    ? { relays: [], iceServers: [], timeouts: {}, worker: options.worker!, onAbsence: askInPlainDialog }
    : {
      ...await readSite(folder),
      worker: (needsEngine) => siteWorker(folder, needsEngine),
      onAbsence: (absence) => void loadShell(folder).then(({ ask }) => ask(absence), () => askInPlainDialog(absence)),
      announce: (rollback) => void loadShell(folder).then(({ announce }) => announce(rollback))
    }
  return withFaultNotice(await hostIn(browserPage(), options, site))
}
