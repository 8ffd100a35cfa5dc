/**
 * The shell of a site that `hostless build` writes: it offers to start a game, shows the invitation, and explains the
 * progress of joining. The built-in page and `connect` load it on demand.
 */
import { Either, Redacted } from "effect"
import * as InvitationLink from "../../protocol/InvitationLink.ts"
import { roomIn } from "../../protocol/RoomLink.ts"
import { parseCode } from "../../protocol/Unlisted.ts"
import { ClientError } from "../client/ClientError.ts"
import { errorOf, joinByCode } from "../client/tab/CodeJoin.ts"
import { type CodePlace, offerWhile } from "../client/tab/CodeOffer.ts"
import { type EarlyWorker, startEarly } from "../client/tab/EarlyWorker.ts"
import * as Link from "../client/tab/Link.ts"
import type { NodeInTab } from "../client/tab/NodeInTab.ts"
import { browserPage, hasWebRtc, type Page } from "../client/tab/Page.ts"
import { type Entry, type Shell, siteFolder } from "../client/tab/SiteFolder.ts"
import { readSite, siteWorker } from "../client/tab/SiteSettings.ts"
import * as Tabs from "../client/tab/Tabs.ts"
import { TabStore } from "../client/TabStore.ts"
import * as cards from "./cards.ts"
import { button } from "./elements.ts"
import { Following } from "./Following.ts"
import { Notices } from "./Notices.ts"
import { type Card, Overlay } from "./Overlay.ts"
import { PlayerName } from "./PlayerName.ts"
import { StartScreen } from "./StartScreen.ts"
import { words } from "./words.ts"

/**
 * Joins by a code that an app has asked for on its own screen. Resolves to the fragment of the game's link, or to null
 * if this page has joined with that code before a reload. With `isRunning`, the page has a node already, and cannot
 * start another.
 */
const linkOfCode = async (
  place: CodePlace & { readonly page: Page },
  { code = "", onCheck, signal }: Entry,
  name: string | null,
  isRunning: boolean
): Promise<string | null> => {
  const memory = new TabStore(`hostless:code:${place.page.site}`, undefined)
  const parsed = parseCode(String(code))
  if (parsed === null) throw errorOf("malformed")
  if (memory.read("last") === parsed && Link.ofPage(place.page) !== null) return null
  if (isRunning) throw new ClientError("invalid", "This page is in another game. Reload it to join with a code.")
  if (typeof onCheck !== "function") throw new ClientError("invalid", "Joining by code between tabs needs onCheck.")
  const result = await joinByCode(place, { code: parsed, name, onCheck, signal })
  if (typeof result === "string") throw errorOf(result)
  memory.write("last", parsed)
  return result.fragment
}

let opened: Promise<NodeInTab> | null = null
let following: Following | null = null
let offering: Shell["offerCode"] | null = null
/** The text through which this tab has joined. */
let joinedBy = location.href
let created: Promise<{ readonly overlay: Overlay; readonly notices: Notices }> | null = null

const parts = () => {
  created ??= Overlay.create(`${siteFolder()!}shell.css`).then((overlay) => ({
    overlay,
    notices: new Notices(overlay)
  }))
  return created
}

export const announce: Shell["announce"] = (rollback) => void parts().then(({ notices }) => notices.announce(rollback))
export const showFaults: Shell["showFaults"] = (room) => void parts().then(({ notices }) => notices.showFaults(room))
export const showRemoval: Shell["showRemoval"] = (isRemoved) =>
  void parts().then(({ notices }) => notices.showRemoval(isRemoved))
export const showProgress: Shell["showProgress"] = (download) => following?.showProgress(download)
export const ask: Shell["ask"] = (absence) =>
  void parts().then(({ overlay }) => overlay.showFirst(absence && cards.absent(absence)))

/** Pasting another link changes only the fragment, which does not reload the page by itself. */
const reloadForOtherLinks = (node: () => NodeInTab | null): void =>
  addEventListener("hashchange", () => {
    const found = InvitationLink.find(location.href)
    const current = node()?.place.invitation
    if (found === null) return
    const isSame = Either.isRight(found) && current !== undefined &&
      Redacted.value(found.right.invitation) === Redacted.value(current)
    if (!isSame) location.reload()
  })

const placeOf = ({ game = document.title, relays }: Awaited<ReturnType<typeof readSite>>) => (
  { page: browserPage(), relays, game }
)

/** `link` is the one that a code or a saved match has led to. With `isUnlisted`, the app shows its own start screen and invitation. */
const start = async (
  isApp: boolean,
  name: PlayerName,
  link: string | null,
  isUnlisted: boolean,
  arrival: Promise<void> | undefined
): Promise<NodeInTab> => {
  const folder = siteFolder()!
  const page = browserPage()
  let node = null as NodeInTab | null
  let worker = null as EarlyWorker | null
  reloadForOtherLinks(() => node)
  let failure: Card | null = null
  try {
    // It loads while the player reads the start screen.
    worker = startEarly((needsEngine) => siteWorker(folder, needsEngine))
    const [site, { notices, overlay }] = await Promise.all([readSite(folder), parts()])
    const place = placeOf(site)
    failure = cards.unusable("unsupported")
    // A meeting server may be able to carry the game.
    if (!hasWebRtc() && site.relays.length === 0) throw new Error(words.unsupported[1])
    failure = cards.unusable("invalid")
    if (link !== null) joinedBy = link
    let found = link === null ? Link.ofPage(page) : Link.parse(link)
    failure = null
    if (found === null && !isUnlisted) {
      const leave = (isNew: boolean): void =>
        overlay.show(
          cards.progress("starting", site.relays.length > 0, { arrival: isNew ? "founding" : "joining", inviter: null })
        )
      joinedBy = await new StartScreen(overlay, place, name).run(leave) ?? ""
      found = joinedBy === "" ? null : Link.parse(joinedBy)
    }
    const started = (await Tabs.open(page, { ...site, worker: worker.take, found })).node
    node = started
    name.onChange = () => started.introduce({ name: name.value })
    name.onChange()
    following = new Following(node, overlay, place, name, isApp)
    if (arrival !== undefined) following.coverUntil(arrival)
    offering = offerWhile(place, node.ended)
    if (found === null && !isUnlisted) following.inviting.open()
    node.onStatus(following.update)
    notices.follow(node, isApp, following.inviting.isShareable)
    if (isApp) {
      for (const part of [button("pinned", words.invite, invite), following.connections.notice]) overlay.pin(part)
    }
    return node
  } catch (error) {
    worker?.discard()
    ;(await parts()).overlay.show(failure ?? cards.stopped((error as Error).message))
    throw error
  }
}

export const open: Shell["open"] = async (isApp, name, entry = {}, arrival) => {
  const player = new PlayerName(name)
  const link = entry.resume !== undefined ?
    await Tabs.linkOfSaved(browserPage(), entry.resume) :
    entry.code === undefined
    ? null
    : await linkOfCode(placeOf(await readSite(siteFolder()!)), entry, player.value, opened !== null)
  opened ??= start(isApp, player, link, entry.unlisted === true, arrival).then(async (node) => {
    // The built-in page loads its scene while the node is still joining.
    await node.until((stage) => isApp ? stage === "playing" : stage !== "starting")
    return node
  })
  return opened
}
export const offerCode: Shell["offerCode"] = (listener, link) => offering!(listener, link)
export const invite: Shell["invite"] = () => following?.inviting.open()
export const enter: Shell["enter"] = (room) => {
  if (following) following.inviting.room = room
}
export const invitedRoom: Shell["invitedRoom"] = () => roomIn(joinedBy)
