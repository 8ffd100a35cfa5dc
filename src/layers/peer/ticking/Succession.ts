/** Lets a stopping node make sure that play continues without it. */
import { Duration, Effect, Stream } from "effect"
import { longestOf } from "../../../core/election/health/Path.ts"
import * as Timeouts from "../../../core/election/health/Timeouts.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { ElectionService } from "../../../services/Election.ts"
import type { Detector } from "../../../services/network/FailureDetector.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { apart } from "../../../services/node/Supervisor.ts"

/** How often to look for a successor. */
const everyMs = 5

export interface Options {
  /** Peers that have caught up. */
  readonly heirs: Effect.Effect<ReadonlyArray<PeerId>>
  /** Offers the reign to the peer. Does nothing if that is not possible now. */
  readonly handOver: (heir: PeerId) => Effect.Effect<unknown>
  readonly election: ElectionService
  readonly detector: Detector
  /** The `handoverMs` setting. */
  readonly withinMs: number
}

/** How long a successor has to take over, in milliseconds, on the longest path from this node. */
export const handoverTimeoutMs = (detector: Detector, handoverMs: number): Effect.Effect<number> =>
  Effect.map(detector.health, (health) => Timeouts.of({ handoverMs }, "handoverMs", longestOf(health)))

/**
 * Hands over if this node hosts and another node stays. A voter with automatic membership also waits until it has been
 * removed. A peer may be briefly unreachable or behind, and the host may be unsure of its role after a stall or between
 * two of its reigns, so it waits and repeats failed offers. Returns when done or after three handover timeouts, even in
 * an uninterruptible region such as a finalizer.
 */
export const retire = Effect.fnUntraced(function*(options: Options) {
  const { detector, election, handOver, heirs } = options
  const withinMs = yield* handoverTimeoutMs(detector, options.withinMs)
  const nowMs = Effect.map(Effect.clock, Monotonic.nowMs)
  const untilMs = (yield* nowMs) + 2 * withinMs
  // A host announces that it is leaving only after the handover, so that peers need not handle both at once.
  const tellLeaving = yield* Effect.once(detector.tellLeaving)
  const keepsVote = election.servers?.isDurable === true
  while ((yield* nowMs) < untilMs) {
    const { reign, role } = yield* election.standing
    const staying = [...(yield* detector.health).values()].filter(({ leaving }) => !leaving).map(({ peerId }) => peerId)
    const mayHost = (peer: PeerId): boolean => staying.includes(peer) && (!keepsVote || reign!.members.includes(peer))
    const heir = role === "host" ? [...yield* heirs].filter(mayHost).sort().at(-1) : undefined
    if (heir !== undefined) {
      const succession = Effect.zipRight(handOver(heir), settled(election, withinMs))
      yield* Effect.withSpan(succession, "hostless.handover", { attributes: { to: heir } })
    }
    yield* tellLeaving
    if (role === "peer" && keepsVote) return
    if (staying.length === 0 || (role === "peer" && !(yield* election.isMember))) return
    yield* Effect.sleep(Duration.millis(everyMs))
  }
})

const settled = (election: ElectionService, withinMs: number): Effect.Effect<unknown> =>
  election.changes.pipe(
    Stream.takeUntil(({ role }) => role === "peer" || role === "host"),
    Stream.runDrain,
    Effect.timeoutOption(Duration.millis(withinMs)),
    apart
  )
