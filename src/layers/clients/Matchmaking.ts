/** Drives a node's `Matchmaker`, which shares its thread with the rooms' ticks. */
import { Array as Arr, Effect } from "effect"
import { Matchmaker, type Proposal } from "../../core/room/queue/Matchmaker.ts"
import * as Queue from "../../core/room/queue/Queue.ts"
import type { AnyRules } from "../../core/room/Rules.ts"
import { batchMax, type Queue as QueueState, type QueueRequest } from "../../protocol/Queue.ts"
import { createMatchRoom } from "../../protocol/Unlisted.ts"
import { randomBytes } from "./Tokens.ts"

/** On a full server, whose rooms are not in the CPU's cache, a step takes up to 50 µs. */
const stepsAtOnce = 48

/** Lets timers and sockets have their turn, which `Effect.yieldNow` does not. */
export const pause: Effect.Effect<void> = Effect.sleep(1)

/** Runs a long computation in slices, and returns its results. */
export const inSlices = Effect.fnUntraced(function*<A>(steps: Iterator<A | null>) {
  const results: Array<A> = []
  for (let count = 1, step = steps.next(); step.done !== true; count++, step = steps.next()) {
    if (step.value !== null) results.push(step.value)
    if (count % stepsAtOnce === 0) yield* pause
  }
  return results
})

/** Returns a function that proposes every possible match, and returns whether there was one. Its calls must not overlap. */
export const make = (rules: AnyRules, submit: (request: QueueRequest) => Effect.Effect<void>) => {
  const matchmaker = new Matchmaker(rules)
  /** The searchers are those of this list, until the time that it names. */
  let known: { readonly queue: QueueState; readonly untilMs: number } | null = null

  const isKnown = (queue: QueueState, atMs: number): boolean =>
    known !== null && known.queue.waiting === queue.waiting && known.queue.pairings === queue.pairings &&
    atMs < known.untilMs

  return Effect.fnUntraced(function*(stored: QueueState, atMs: number) {
    const hasExpiredLease = stored.leases?.some(({ untilMs }) => untilMs <= atMs) === true
    const queue = hasExpiredLease ? Queue.current(stored, atMs) : stored
    if (!isKnown(queue, atMs)) {
      known = { queue, untilMs: Queue.changesAtMs(queue, atMs) }
      yield* inSlices(matchmaker.update(Queue.searchersIn(queue, atMs)))
    }
    const proposals = yield* inSlices<Proposal>(matchmaker.look(atMs))
    for (const some of Arr.chunksOf(proposals, batchMax)) {
      // A proposal may be lost or refused, so its parties have to be looked up again.
      known = null
      const pairings = some.map((one) => ({ room: createMatchRoom(randomBytes), ...one }))
      yield* submit({ _tag: "paired", pairings, atMs })
      yield* pause
    }
    return proposals.length > 0
  })
}
