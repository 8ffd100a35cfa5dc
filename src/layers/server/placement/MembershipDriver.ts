/** Drives `core/cluster/Membership`: reads the registry, sends heartbeats (pulses) and commits joins and removals. */
import { Effect } from "effect"
import { slowBeatEveryMs } from "../../../core/cluster/Idleness.ts"
import type { Command } from "../../../protocol/Registry.ts"
import { ClusterStorage } from "../../../services/cluster/ClusterStorage.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { runner, supervised } from "../../../services/node/Supervisor.ts"
import * as TwinCheck from "../../network/links/TwinCheck.ts"
import { withPort } from "../../network/sockets/Networks.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"

const renewEveryMs = 250
/**
 * Delay for these commands after a change. The other runners may be about to agree that one is gone, and a challenge
 * would only delay its removal. A removed runner that rejoins too early may still be suspected and be removed again.
 */
const calmMs: Partial<Record<Command["_tag"], number>> = { challenge: 100, join: 400 }

const logWaiting = Effect.annotateLogs(Effect.logWarning("waiting for a handover"), {
  reason: "This runner cannot reach the runners that hold the rooms, so its players wait until those have stopped.",
  advice: "If this is not a deploy, let the runners reach each other's link port."
})

export const make = Effect.fnUntraced(function*(context: RunnerContext, storing: Storing) {
  const { gateways, membership, post, ruleRunner } = context
  const clock = yield* Effect.clock
  const { isExclusive } = yield* ClusterStorage
  const run = yield* runner("membership commits")
  const inFlight = new Set<Command["_tag"]>()
  let changedAtMs = post.nowMs()
  let hasRead = false
  let wasWaiting = false

  /** Commits the command that is due, with at most one of each kind in flight. */
  const look = (): void => {
    membership.hearsGateway([...gateways].some((gateway) => post.health.get(gateway) === "up"))
    const isWaiting = membership.awaitsHandover(post.nowMs())
    if (isWaiting && !wasWaiting) post.run(logWaiting)
    wasWaiting = isWaiting
    const command = hasRead ? membership.next(post.nowMs(), Math.round(clock.unsafeCurrentTimeMillis())) : null
    if (command !== null) post.activity.stir()
    if (command === null || inFlight.has(command._tag)) return
    if (!isExclusive && post.nowMs() - changedAtMs < (calmMs[command._tag] ?? 0)) return
    // Rooms may have been deleted while this runner was not a member.
    if (command._tag === "join") ruleRunner.recorder.failures.find({ deletes: true })
    inFlight.add(command._tag)
    run(storing.commit(command)).addObserver(() => inFlight.delete(command._tag))
  }
  post.activity.busyWhile(() => !membership.isUndisturbed(post.nowMs()))
  // Each read runs in its own fiber, so that one that hangs cannot cost the lease.
  const read = Effect.map(storing.read, (isAnswered) => {
    if (isAnswered) hasRead = true
    else membership.readFailedAtMs = post.nowMs()
  })
  const refuseIfTwin = Effect.suspend(() => {
    const { twin } = membership.predecessor
    if (twin === undefined) return Effect.void
    const address = withPort(twin.host ?? twin.address, twin.port)
    return TwinCheck.sharedAddress(twin.peerId, twin.name === address ? address : `${twin.name} at ${address}`)
  })
  const pulse = (): void => {
    for (const [to, message] of membership.pulsesAt(post.nowMs(), gateways.size)) post.send(to, message)
  }

  const startAmongOthers = Effect.all([
    supervised(TwinCheck.twinCheck, paced(renewEveryMs, idleMs, refuseIfTwin)),
    // A storage that fails wakes an idle cluster, which leaves time for fresh echoes before the lease ends.
    supervised("runner heartbeats", paced(renewEveryMs, slowBeatEveryMs, Effect.sync(pulse))),
    supervised("lease renewal", paced(renewEveryMs, renewEveryMs, Effect.sync(() => run(read))))
  ], { discard: true })
  // Nobody else changes the registry, so a later read only shows that the storage has recovered.
  const readIfNeeded = Effect.when(read, () => !hasRead || storing.problems().read !== null)
  const startAlone = supervised("registry reader", Effect.zipRight(read, paced(renewEveryMs, idleMs, readIfNeeded)))

  return {
    look,
    /** Call when a runner's link or health has changed, or this runner has been removed. */
    changed: (): void => {
      changedAtMs = post.nowMs()
      pulse()
      look()
    },
    start: isExclusive ? startAlone : startAmongOthers
  }
})
