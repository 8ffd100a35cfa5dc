/**
 * Which of the views that reach a screen it shows.
 *
 * Views come as snapshots and as deltas that name their base; some are missing, since a slow screen is spared some; and
 * after a move to another node they are numbered anew and may be a little older than what was already shown. Three rules:
 * - a delta whose base is not held is not applied: the screen asks for a snapshot (`resync`), once until it comes;
 * - what belongs to an older epoch than what is shown is never shown, nor what is older within the same epoch. There
 *   events are numbered on even if the room ends and another one takes its place, whose clock begins anew;
 * - a new epoch is the truth, whatever its clock: where that takes something back, `regressions` counts it.
 */
import type { Epoch } from "../../protocol/Ids.ts"
import { equals } from "../../protocol/Reign.ts"
import type { RoomView, SharedView } from "../../protocol/View.ts"
import { type Ack, basesMax, type ViewBits } from "../../protocol/ViewBits.ts"
import { readAll, Unreadable } from "../codec/Bits.ts"
import type { Codec } from "../codec/Codec.ts"
import { apply, isPatch } from "../Delta.ts"

/** A message that carries a view, as far as it matters here. */
export type ViewMessage =
  | { readonly _tag: "snapshot"; readonly epoch: number; readonly number: number; readonly view: RoomView }
  | {
    readonly _tag: "delta"
    readonly epoch: number
    readonly base: number
    readonly number: number
    readonly patch: unknown
  }
  | Omit<ViewBits, "subscription">

/** How views are read. */
export interface Reader {
  /** Checks what a patch has made of a base. */
  readonly isView: (value: unknown) => value is RoomView
  /** Null while the screen does not know what the game's views look like: then no bits come. */
  readonly codec: Codec<SharedView> | null
}

/** `shown`: there is a newer view. `kept`: taken as a base, but older than what is shown. `dropped`: of no use. */
export type Reception = "shown" | "kept" | "dropped" | "resync"

export interface ReceivedView {
  readonly epoch: Epoch
  readonly view: RoomView
}

/**
 * After a reconnection: how long views older than the one shown are kept back, before they are taken for those of a
 * cluster that was started anew.
 */
export const startedAnewAfterMs = 1500

/** A resync is asked for again after so long without a snapshot. */
export const resyncAgainAfterMs = 500

/**
 * Whether the log that led to a view holds all events that had led to an earlier one. False too where more reigns have passed
 * than views tell of.
 */
export const goesOn = (before: RoomView, { lineage, seq }: RoomView): boolean => {
  const { reign } = before.lineage.at(-1)!
  const at = lineage.findIndex((entry) => equals(entry.reign, reign))
  return at >= 0 && before.seq <= seq && before.seq >= lineage[at]!.seq &&
    before.seq < (lineage[at + 1]?.seq ?? Infinity)
}

/** Whether a later event of the same reign has led to it. */
const follows = (before: ReceivedView, { epoch, view }: ReceivedView): boolean =>
  epoch === before.epoch && view.seq > before.view.seq

/** Whether a view takes back what the one before has shown: the clock, or what was acknowledged to a player. */
export const isSetBack = (before: RoomView, view: RoomView): boolean => {
  if (view.clock < before.clock) return true
  for (const seat in view.acks) {
    const known = before.acks[seat]
    const same = view.seats[seat]?.profile.name === before.seats[seat]?.profile.name
    if (same && known !== undefined && view.acks[seat]![0] < known[0]) return true
  }
  return false
}

interface Base {
  readonly number: number
  readonly view: RoomView
}

export interface Views {
  /** The newest view, or null before the first. */
  readonly shown: ReceivedView | null
  /** How often a new epoch took something back (`isSetBack`). */
  readonly regressions: number
  /** The newest view that has come by this connection. */
  readonly base: Base | null
  /** Those before it that the node may still name: where views get lost, it goes by the newest that it knows to be here. */
  readonly earlier: ReadonlyArray<Base>
  readonly resyncAskedAtMs: number | null
  readonly reconnected: boolean
  readonly olderSinceMs: number | null
  /** The last view of the room before, which has ended: what is late of that one is not shown. */
  readonly over: ReceivedView | null
}

/** Before the first view of a room. */
export const none: Views = {
  shown: null,
  regressions: 0,
  base: null,
  earlier: [],
  resyncAskedAtMs: null,
  reconnected: false,
  olderSinceMs: null,
  over: null
}

/** The room has ended, and what comes is another one, whose clock begins anew. */
export const ended = ({ shown }: Views): Views => ({ ...none, over: shown })

/** Another connection: its numbers mean nothing here yet, and begin with a snapshot. What is shown stays. */
export const reconnect = (views: Views): Views => ({
  ...views,
  base: null,
  earlier: [],
  resyncAskedAtMs: null,
  reconnected: true,
  olderSinceMs: null
})

type Received = readonly [views: Views, reception: Reception]

export const receive = (
  views: Views,
  message: ViewMessage,
  nowMs: number,
  reader: Reader
): Received => {
  const { base } = views
  if (base !== null && message.number <= base.number) return [views, "dropped"]
  const named = message._tag === "snapshot" ? null : message.base
  const oldest = Math.max(named ?? 0, message.number - basesMax)
  const earlier = base === null ? [] : [...views.earlier.filter(({ number }) => number >= oldest), base]
  const from = named === null ? base : earlier.find(({ number }) => number === named)
  const view = from === undefined ? null : viewOf(message, from?.view ?? null, reader)
  if (view === null) return resync(views, nowMs)
  return take({ ...views, earlier, ...(named === null && { resyncAskedAtMs: null }) }, message, view, nowMs)
}

/** What is known of seats' inputs: what the bits say, or the view before where they say nothing; or what stands before them. */
const acksOf = (ack: Ack, { acks }: SharedView, before: RoomView | null): RoomView["acks"] =>
  ack === "same" ? acks ?? before?.acks ?? {} : ack === null ? {} : { [ack.seat]: ack.at }

/** What the message makes of the view `before`. */
const viewOf = (message: ViewMessage, before: RoomView | null, { codec, isView }: Reader): RoomView | null => {
  switch (message._tag) {
    case "snapshot":
      return message.view
    case "delta": {
      const view = patched(before!, message.patch)
      return isView(view) ? view : null
    }
    case "view": {
      if (codec === null) return null
      const base = message.base === null ? undefined : before!
      const view = readAll(message.bits, (from) => codec.read(from, base))
      return view instanceof Unreadable ? null : { ...view, acks: acksOf(message.ack, view, before) }
    }
  }
}

const resync = (views: Views, nowMs: number): Received =>
  views.resyncAskedAtMs !== null && nowMs - views.resyncAskedAtMs < resyncAgainAfterMs
    ? [views, "dropped"]
    : [{ ...views, resyncAskedAtMs: nowMs }, "resync"]

const take = (before: Views, { epoch, number }: ViewMessage, view: RoomView, nowMs: number): Received => {
  const views = { ...before, base: { number, view } }
  const { over, shown } = before
  const received: ReceivedView = { epoch: epoch as Epoch, view }
  if (over !== null && epoch === over.epoch && goesOn(over.view, view)) return [views, "kept"]
  if (shown !== null && epoch <= shown.epoch && !follows(shown, received)) {
    // A node that lags, as its disk does, has not started anew: what it shows has led to what was seen.
    if (!before.reconnected || goesOn(view, shown.view)) return [views, "kept"]
    const olderSinceMs = before.olderSinceMs ?? nowMs
    if (nowMs - olderSinceMs < startedAnewAfterMs) return [{ ...views, olderSinceMs }, "kept"]
  }
  const regressed = shown !== null && epoch > shown.epoch && isSetBack(shown.view, view)
  return [{
    ...views,
    shown: received,
    regressions: before.regressions + (regressed ? 1 : 0),
    reconnected: false,
    olderSinceMs: null,
    over: null
  }, "shown"]
}

const patched = (base: RoomView, patch: unknown): unknown => {
  if (!isPatch(patch)) return null
  try {
    return apply<unknown>(base, patch)
  } catch {
    return null
  }
}
