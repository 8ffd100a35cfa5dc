/**
 * Chooses the banner: a short notice about the host or the connection. Problems that last more than a few seconds are
 * shown as a `Halt` instead.
 */
import type { SessionDetails } from "../../../browser/client/index.ts"
import type { HostChanged, Lost } from "../../../protocol/Session.ts"
import { words } from "../words/words.ts"
import { measureForMs } from "./Measures.ts"
import { slowness } from "./Slowness.ts"

/** `wait`: the game is stalled. `good`: it continues. `loss`: it continues, but some play was undone. */
export interface Banner {
  readonly kind: "wait" | "good" | "loss"
  readonly title: string
  readonly detail: string | null
  readonly scores: Lost["scores"]
}

const loadingAfterMs = 1_500

/** A host change, with the display names of the old and new host. */
export interface Change {
  /** Whether the previous host is the page's own node, which has kept responding to it. */
  readonly wasOwnNode?: boolean
  readonly notice: HostChanged
  readonly atMs: number
  readonly from: string | null
  readonly to: string
}

/** The page's change to another node, with the names of both. */
interface Move {
  readonly from: string
  readonly to: string
  readonly atMs: number
  /** The last epoch that the page saw through its old node. */
  readonly epoch: number
}

export interface Notice {
  readonly text: string
  readonly atMs: number
}

export const newest = (a: Notice | null, b: Notice | null): Notice | null =>
  a === null || (b !== null && b.atMs > a.atMs) ? b : a

export interface Situation {
  readonly link: SessionDetails["link"]["standing"]
  /** Set while a tab that was frozen looks for the others. */
  readonly isReconnecting?: boolean
  readonly download?: SessionDetails["download"]
  readonly queue?: SessionDetails["queue"]
  /** Whether the link is too slow for all the views. */
  readonly isWeak?: boolean
  /** Time since the last view, or null before the first. */
  readonly silentMs: number | null
  /** The host's display name, or null while there is no host. */
  readonly host: string | null
  /** Names of the overloaded nodes. */
  readonly tooSlow: ReadonlyArray<string>
  /** Whether a cluster update has arrived on the current connection. */
  readonly told: boolean
  /** Whether the moderator has paused this player. */
  readonly isMuted: boolean
  /** The latest notice about a moderator action or a bot. */
  readonly measure: Notice | null
  /** Set on a page that has come here from another node. */
  readonly moved?: "arriving" | Move | null
  readonly changed: Change | null
  /** Whether the page has seen the game again since its host or its node changed, with the same seat and no undone play. */
  readonly isIntact: boolean
  /** When the player came back and found the seat gone. */
  readonly seatLostAtMs: number | null
  readonly isSeated: boolean
  readonly lost: { readonly notice: Lost; readonly atMs: number } | null
}

/** The banner appears after this long without a new view. */
export const waitingAfterMs = 400
/** How long the `good` and `loss` banners stay up. */
export const goodForMs = 6_000
export const lossForMs = 15_000

const banner = (kind: Banner["kind"], title: string, detail: string | null): Banner => ({
  kind,
  title,
  detail,
  scores: []
})
const wait = (title: string, detail: string | null = null): Banner => banner("wait", title, detail)

const afterChange = ({ from, notice, to, wasOwnNode }: Change, isIntact: boolean): Banner | null => {
  const { cause, nothingLost } = notice
  // A node that has restarted may succeed itself.
  if (cause !== "heal" && notice.from?.peerId === notice.to.peerId) return null
  const good = (title: string, detail: string | null): Banner => banner("good", title, detail)
  const kept = nothingLost && isIntact ? words.banner.nothingLost : null
  switch (cause) {
    case "start":
      return null
    case "handover":
      return good(words.banner.handedOver(to), null)
    case "heal":
      return good(words.banner.healed(to), kept)
    case "silence":
      if (wasOwnNode) return good(words.banner.cutOff(to), kept)
      return good(words.banner.silent(from ?? words.banner.theHost, to), kept)
    case "crash":
      return good(words.banner.crashed(from ?? words.banner.theHost, to), kept)
  }
}

const afterLoss = (notice: Lost): Banner => ({
  ...banner(
    "loss",
    words.banner.otherSide,
    notice.ticks === 0 ? null : words.banner.undone(notice.ticks / notice.tickRate)
  ),
  scores: notice.scores.filter(({ after, before }) => before !== after)
})

/** Returns the banner to show, or null for none. */
export const bannerOf = (situation: Situation, nowMs: number): Banner | null => {
  const { changed, host, isMuted, link, lost, measure, moved = null, silentMs, told, tooSlow } = situation
  if (link._tag === "moving") return wait(words.banner.moving(link.to))
  if (link._tag === "lost") {
    return wait(words.banner.lost, words.banner.seatKept)
  }
  const { download, isWeak, queue } = situation
  if (queue !== undefined) return wait(words.banner.queued(queue.place, Math.ceil(queue.waitMs / 1_000)))
  if (moved === "arriving") return wait(words.banner.rejoining)
  // A weak link is always in the middle of some view, but only a long one holds up the game.
  if (download !== undefined && (silentMs === null || silentMs > loadingAfterMs)) {
    return wait(words.banner.loading(10 * Math.floor(10 * download.receivedBytes / download.totalBytes)))
  }
  if (link._tag !== "open" || silentMs === null) return null
  if (situation.isReconnecting === true) return wait(words.banner.reconnecting)
  if (silentMs > (isWeak ? loadingAfterMs : waitingAfterMs) || (told && host === null)) {
    // The page's own node may have died while the host is fine.
    if (!told) return wait(words.banner.reconnecting)
    return host === null
      ? wait(words.banner.hostGone)
      : wait(words.banner.waitingFor, tooSlow.length > 0 ? slowness(tooSlow) : words.banner.noView(host))
  }
  if (isMuted) return wait(words.charge.youPause, words.charge.youPauseUntil)
  const undone = lost !== null && nowMs - lost.atMs < lossForMs ? afterLoss(lost.notice) : null
  if (nowMs - (situation.seatLostAtMs ?? -Infinity) < lossForMs) {
    const detail = [situation.isSeated ? words.banner.newSeat : [], undone?.detail ?? []].flat().join(" ") || null
    return { ...banner("loss", words.banner.seatLost, detail), scores: undone?.scores ?? [] }
  }
  if (undone !== null) return undone
  if (changed !== null && nowMs - changed.atMs < goodForMs) return afterChange(changed, situation.isIntact)
  if (moved !== null && nowMs - moved.atMs < goodForMs) {
    const isInDoubt = changed !== null && changed.notice.epoch > moved.epoch && !changed.notice.nothingLost
    const kept = situation.isIntact && !isInDoubt ? words.banner.nothingLost : null
    return banner("good", words.banner.moved(moved.from, moved.to), kept)
  }
  if (measure !== null && nowMs - measure.atMs < measureForMs) return banner("good", measure.text, null)
  if (tooSlow.length > 0) return wait(slowness(tooSlow), words.banner.mayStall)
  return isWeak ? wait(words.banner.weak) : null
}
