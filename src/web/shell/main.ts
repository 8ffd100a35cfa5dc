/**
 * The shell of a site that `hostless build` writes: it offers to start a game, shows the invitation, and explains the
 * progress of joining. The built-in page and `connect` load it on demand.
 */
import * as Link from "../../client/tab/Link.ts"
import type { NodeInTab } from "../../client/tab/NodeInTab.ts"
import { browserPage } from "../../client/tab/Page.ts"
import { type Shell, siteFolder } from "../../client/tab/SiteFolder.ts"
import { readSite, siteWorker } from "../../client/tab/SiteSettings.ts"
import * as Tabs from "../../client/tab/Tabs.ts"
import * as cards from "./cards.ts"
import { Connections } from "./connections.ts"
import { Notices } from "./Notices.ts"
import { button, type Card, Overlay } from "./Overlay.ts"
import { words } from "./words.ts"

let opened: Promise<NodeInTab> | null = null
let showInvitation = (): void => {}
let created: Promise<{ readonly overlay: Overlay; readonly notices: Notices }> | null = null

const parts = () =>
  created ??= Overlay.create(`${siteFolder()!}shell.css`).then((overlay) => ({
    overlay,
    notices: new Notices(overlay)
  }))

export const announce: Shell["announce"] = (rollback) => void parts().then(({ notices }) => notices.announce(rollback))
export const ask: Shell["ask"] = (absence) =>
  void parts().then(({ overlay }) => overlay.showFirst(absence && cards.absent(absence)))

/** Keeps the overlay in step with the node. A game that is under way explains its own short interruptions. */
const follow = (node: NodeInTab, overlay: Overlay, hasRelay: boolean, isApp: boolean, isNew: boolean): void => {
  let [isInviting, hasPlayed] = [isNew, false]
  const connections = new Connections()
  const setInviting = (wanted: boolean): void => {
    isInviting = wanted
    overlay.show(cardNow())
  }
  const cardNow = (): Card | null => {
    const { diagnoses, failure, isSaved, majority, stage } = node.status
    if (stage === "stopped") return failure === null ? null : cards.stopped(failure)
    if (stage === "refused") return cards.unusable(stage)
    if (isInviting) return cards.invitation(node.link, hasRelay, isSaved, connections, () => setInviting(false))
    if (majority !== null && (isApp || !hasPlayed)) {
      return cards.noMajority(majority, () => void node.recover())
    }
    if (stage === "playing" || stage === "no-majority" || hasPlayed) return null
    return cards.isStep(stage) ? cards.progress(stage, hasRelay) : cards.problem(stage, hasRelay, diagnoses)
  }
  let shown = ""
  node.onStatus(({ diagnoses, failure, isSaved, majority, routes, stage }) => {
    hasPlayed ||= stage === "playing"
    connections.showPeers(routes?.peers ?? [])
    connections.showDiagnoses(hasPlayed ? diagnoses : [])
    // Redrawing the invitation would make its QR code flicker.
    const key = JSON.stringify(isInviting && failure === null ? isSaved : [stage, majority, hasPlayed || diagnoses])
    if (key !== shown) overlay.show(cardNow())
    shown = key
  })
  node.onAbsence(ask)
  showInvitation = () => setInviting(true)
  void parts().then(({ notices }) => node.onStatus((status) => notices.follow(status, isApp)))
  if (!isApp) return
  overlay.pin(button("pinned", words.invite, showInvitation))
  overlay.pin(connections.notice)
}

const start = async (isApp: boolean): Promise<NodeInTab> => {
  const folder = siteFolder()!
  const text = Link.joinIn(location.href)
  // Pasting another link changes only the fragment, which does not reload the page by itself.
  let joined = text
  addEventListener("hashchange", () => ![null, joined].includes(Link.joinIn(location.href)) && location.reload())
  const [worker, reading] = [siteWorker(folder), readSite(folder)]
  let loadFailure: Error | null = null
  worker.addEventListener("error", ({ message }) => loadFailure = new Error(message || `Cannot load ${folder}node.js.`))
  const { overlay } = await parts()
  let failure: Card | null = null
  try {
    const site = await reading
    const hasRelay = site.relays.length > 0
    failure = cards.unusable("unsupported")
    if (globalThis.RTCPeerConnection === undefined) throw new Error(words.unsupported[1])
    failure = cards.unusable("invalid")
    const invitation = text === null ? null : Link.parse(text)
    failure = null
    if (invitation === null) {
      await new Promise<void>((begin) => overlay.show(cards.start(site.game ?? document.title, hasRelay, begin)))
    }
    const { node } = await Tabs.open(browserPage(), { ...site, worker: () => worker, invitation })
    if (loadFailure !== null) throw loadFailure
    joined = Link.joinIn(node.link)
    follow(node, overlay, hasRelay, isApp, invitation === null)
    return node
  } catch (error) {
    worker.terminate()
    overlay.show(failure ?? cards.stopped((error as Error).message))
    throw error
  }
}

export const open: Shell["open"] = (isApp) =>
  opened ??= start(isApp).then(async (node) => {
    // The built-in page loads its scene while the node is still joining.
    await node.until((stage) => isApp ? stage === "playing" : stage !== "starting")
    return node
  })
export const invite: Shell["invite"] = () => showInvitation()
