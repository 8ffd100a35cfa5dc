/**
 * Finds a view that certainly shows none of a client's pending actions, so that they can be predicted on top of it.
 *
 * A view that shows a batch may arrive before the batch's result does. Ticks never apply actions, so a view is still
 * certain if only ticks separate it from a certain one. After any other event, the last certain view stays the base until
 * the result has arrived, which takes at most a round trip. Pure.
 */
import type { ActionQueue } from "./ActionQueue.ts"
import { onlyTicks, type ReceivedView } from "./Views.ts"

export interface Unconfirmed {
  readonly base: ReceivedView
  readonly latest: ReceivedView
  /** The player's actions that `base` lacks, oldest first. */
  readonly actions: ReadonlyArray<unknown>
}

/**
 * Call it with each view that the client shows, and whenever the queue changes. `before` is null at first. In a game
 * that `idles`, one event may stand for many ticks, so the clock does not show what kind the others were.
 */
export const unconfirmed = (
  before: Unconfirmed | null,
  latest: ReceivedView,
  { flight, waiting }: ActionQueue,
  idles: boolean = false
): Unconfirmed => {
  const queued = waiting.filter(({ spectator }) => spectator === null).map(({ action }) => action)
  if (flight === null || flight.spectator !== null) return { base: latest, latest, actions: queued }
  const certain = before === null ? latest : before.latest.view.seq === flight.since ? before.latest : before.base
  // A batch with a result stays in flight only until a view shows it.
  const isCertain = flight.result !== null || latest.view.seq === flight.since || (!idles && onlyTicks(certain, latest))
  return { base: isCertain ? latest : certain, latest, actions: [...flight.actions, ...queued] }
}
