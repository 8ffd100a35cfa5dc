/**
 * Decides which received views a client shows.
 *
 * Views arrive as snapshots or as deltas against a named base, and a slow client skips some. After a move to another
 * node their numbering restarts, and they may be slightly older than what is shown. There are three rules:
 * - A delta whose base is missing is not applied. The client requests a snapshot (`resync`) and waits for it.
 * - A view from an older epoch, or an older one from the same epoch, is never shown. Age is judged by event number,
 *   which keeps increasing even when a new room replaces an ended one and the clock restarts.
 * - A newer epoch always wins, whatever its clock. `regressions` counts the rollbacks that this causes.
 */
import { matches } from "../../../protocol/described/Description.ts"
import { ownView } from "../../../protocol/ForClients.inlined.ts"
import type { Epoch } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/SameReign.ts"
import type { OwnView, RoomView, SharedView } from "../../../protocol/View.ts"
import { type Ack, basesMax, type ViewBits } from "../../../protocol/ViewBits.ts"
import { readAs, Unreadable } from "../../data/codec/Bits.ts"
import { apply, isPatch } from "../../data/Delta.ts"
import { continues } from "./Continuation.ts"
import type { ViewReader } from "./ViewCodec.ts"

export { continues }

/** The relevant fields of a message that carries a view. */
export type ViewMessage =
  | {
    readonly _tag: "snapshot"
    readonly epoch: number
    readonly number: number
    readonly view: RoomView
    readonly own?: OwnView
  }
  | {
    readonly _tag: "delta"
    readonly epoch: number
    readonly base: number
    readonly number: number
    readonly patch: unknown
    readonly own?: unknown
  }
  | Omit<ViewBits, "subscription">

/** How views are read. */
export interface Reader {
  /** Validates the result of applying a patch. */
  readonly isView: (value: unknown) => value is RoomView
  /** Null until the client knows the game's view schema. No packed views arrive before then. */
  readonly codec: ViewReader | null
  /** Whether a first view is older than one from an earlier session. */
  readonly isBehind?: ((view: Position) => boolean) | undefined
  /** Set if the shown view belongs to another history, so that their numbers cannot be compared. */
  readonly isForked?: boolean
}

/**
 * `shown`: the view is the newest. `kept`: it is usable as a base but older than the shown one. `dropped`: it is
 * unusable.
 */
export type Reception = "shown" | "kept" | "dropped" | "resync"

export interface ReceivedView {
  readonly epoch: Epoch
  readonly view: RoomView
  /** In a game with secrets, the seat of the client's token in this view, with its private view. */
  readonly own?: OwnView
}

/** How long after a reconnect older views are held back. After that, the cluster is assumed to have restarted. */
export const restartedAfterMs = 1500

/** How long a returning client waits for a first view that has all the play that it saw before. */
const catchesUpWithinMs = 5_000

/** A resync request is repeated after this long without a snapshot. */
export const resyncAgainAfterMs = 500

/** Where in a room's log a view is. */
export type Position = Pick<RoomView, "clock" | "lineage" | "seq">

/**
 * If a view's log has parted from that of an earlier one, the number of ticks that only the earlier one has. Null if one
 * log continues the other, or if the lineage does not reach back far enough to tell.
 */
export const divergedTicks = (before: Position, view: Position): number | null => {
  if (before.seq < view.lineage[0]!.seq || continues(before, view) || continues(view, before)) return null
  const indexIn = ({ lineage }: Position, { reign }: Position["lineage"][number]): number =>
    lineage.findIndex((entry) => equals(entry.reign, reign))
  const common = before.lineage.findLast((entry) => indexIn(view, entry) >= 0)
  if (common === undefined) return before.clock - before.lineage[0]!.clock
  const endIn = (log: Position): number => log.lineage[indexIn(log, common) + 1]?.clock ?? log.clock
  return before.clock - Math.min(endIn(before), endIn(view))
}

/** Whether the view results from a later event in the same epoch, or shows the same event to another seat. */
const follows = (before: ReceivedView, { epoch, own, view }: ReceivedView): boolean => {
  if (epoch !== before.epoch) return false
  if (view.seq !== before.view.seq) return view.seq > before.view.seq
  return own?.seat !== before.own?.seat
    || (continues(before.view, view) && Object.keys(view.acks).some((seat) => before.view.acks[seat] === undefined))
}

/** Whether the log has one entry for each tick between two views, and no other. */
export const onlyTicks = (from: ReceivedView, to: ReceivedView): boolean =>
  from.epoch === to.epoch && to.view.seq - from.view.seq === to.view.clock - from.view.clock

/** Whether a view rolls back the clock or a player's ack, compared with the previous view. */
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
  readonly own?: OwnView
}

export interface Views {
  /** The newest view, or null before the first. */
  readonly shown: ReceivedView | null
  /** The number of rollbacks caused by a new epoch (see `isSetBack`). */
  readonly regressions: number
  /** The latest view received on this connection. */
  readonly base: Base | null
  /**
   * Earlier views that may still serve as bases. On a lossy transport the node uses the latest one that it knows has
   * arrived.
   */
  readonly earlier: ReadonlyArray<Base>
  readonly resyncAskedAtMs: number | null
  readonly reconnected: boolean
  /** The latest view, if it is held back only until `untilMs`, in case its node catches up. */
  readonly withheld: { readonly received: ReceivedView; readonly untilMs: number } | null
  /** The last view of the previous, ended room. Late views of that room are not shown. */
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
  withheld: null,
  over: null
}

/** Resets the state when the room ends. Later views belong to a new room whose clock restarts. */
export const ended = ({ over, shown }: Views): Views => ({ ...none, over: shown ?? over })

/** Resets the numbering for a new connection, which starts with a snapshot. The shown view stays. */
export const reconnect = (views: Views): Views => ({
  ...views,
  base: null,
  earlier: [],
  resyncAskedAtMs: null,
  reconnected: true,
  withheld: null
})

type Received = readonly [views: Views, reception: Reception, unreadable?: Unreadable]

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
  const earlier = base === null
    ? []
    : [...views.earlier.filter(({ number }) => number >= oldest || number === named), base]
  const from = named === null ? base : earlier.find(({ number }) => number === named)
  const view = from === undefined ? null : viewOf(message, from?.view ?? null, reader)
  const own = ownOf(message, named === null ? null : from?.own ?? null, reader)
  if (view instanceof Unreadable) return [...resync(views, nowMs), view]
  if (view === null || own === undefined) return resync(views, nowMs)
  const decoded: Base = { number: message.number, view, ...(own !== null && { own }) }
  return take({ ...views, earlier, ...(named === null && { resyncAskedAtMs: null }) }, message, decoded, nowMs, reader)
}

/**
 * The acks for a packed view. For `same` they come from the view itself or the previous one, otherwise from the header.
 */
const acksOf = (ack: Ack, { acks }: SharedView, before: RoomView | null): RoomView["acks"] =>
  ack === "same" ? acks ?? before?.acks ?? {} : ack === null ? {} : { [ack.seat]: ack.at }

/** Decodes the message's view, using `before` as its base. Returns null or `Unreadable` if it is invalid. */
const viewOf = (
  message: ViewMessage,
  before: RoomView | null,
  { codec, isView }: Reader
): RoomView | Unreadable | null => {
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
      const view = readAs("edits", message.bits, (from) => codec.read(from, base))
      return view instanceof Unreadable ? view : { ...view, acks: acksOf(message.ack, view, before) }
    }
  }
}

/** Decodes the client's own part of the view. Returns null if it has none, and undefined if it is invalid. */
const ownOf = (message: ViewMessage, before: OwnView | null, { codec }: Reader): OwnView | null | undefined => {
  if (message.own === undefined) return before
  switch (message._tag) {
    case "snapshot":
      return message.own
    case "delta": {
      if (message.own === null) return null
      const own = patched(before, message.own)
      return matches(ownView, own) ? own : undefined
    }
    case "view": {
      const own = readAs("edits", message.own, (from) => codec?.own?.read(from, before))
      return own instanceof Unreadable ? undefined : own
    }
  }
}

const resync = (views: Views, nowMs: number): readonly [Views, Reception] =>
  views.resyncAskedAtMs !== null && nowMs - views.resyncAskedAtMs < resyncAgainAfterMs
    ? [views, "dropped"]
    : [{ ...views, resyncAskedAtMs: nowMs }, "resync"]

const take = (before: Views, { epoch }: ViewMessage, base: Base, nowMs: number, reader: Reader): Received => {
  const { isBehind, isForked } = reader
  const views = { ...before, base, withheld: null }
  const { over, shown } = before
  const { own } = base
  const view = own === undefined ? base.view : { ...base.view, acks: { [own.seat]: own.ack } }
  const received: ReceivedView = { epoch: epoch as Epoch, view, ...(own !== undefined && { own }) }
  if (isForked) return [show(views, received), "shown"]
  if (over !== null && epoch === over.epoch && continues(over.view, view)) return [views, "kept"]
  const withhold = (forMs: number): Received => {
    const untilMs = before.withheld?.untilMs ?? nowMs + forMs
    return nowMs < untilMs ? [{ ...views, withheld: { received, untilMs } }, "kept"] : [show(views, received), "shown"]
  }
  if (shown !== null && epoch <= shown.epoch && !follows(shown, received)) {
    // If the view is a prefix of what is shown, the node is only lagging (a slow disk, say) and has not restarted.
    if (!before.reconnected || continues(view, shown.view)) return [views, "kept"]
    return withhold(restartedAfterMs)
  }
  return shown === null && isBehind?.(view) ? withhold(catchesUpWithinMs) : [show(views, received), "shown"]
}

/** Gives a node that has only just found a host the time to catch up. */
export const withholdLonger = (views: Views, nowMs: number): Views => ({
  ...views,
  withheld: views.withheld && { ...views.withheld, untilMs: Math.max(views.withheld.untilMs, nowMs + restartedAfterMs) }
})

export const show = (views: Views, received: ReceivedView): Views => {
  const { regressions, shown } = views
  const regressed = shown !== null && received.epoch > shown.epoch && isSetBack(shown.view, received.view)
  return {
    ...views,
    shown: received,
    regressions: regressions + (regressed ? 1 : 0),
    reconnected: false,
    withheld: null,
    over: null
  }
}

const patched = (base: unknown, patch: unknown): unknown => {
  if (!isPatch(patch)) return null
  try {
    return apply<unknown>(base, patch)
  } catch {
    return null
  }
}
