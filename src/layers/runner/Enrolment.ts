/** Drives `core/standby/Membership`: reads the registry, sends pulses, and commits who comes and goes. */
import { Effect } from "effect"
import type { Command } from "../../protocol/Registry.ts"
import { every, organ, runner } from "../../services/Organs.ts"
import type { Ground } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

const renewEveryMs = 250
/**
 * How long after a change these wait. Others may be about to agree that a runner is gone, and a challenge would only hold up its
 * removal. A runner that was removed may still be suspected, and would be removed again.
 */
const calmMs: Partial<Record<Command["_tag"], number>> = { challenge: 100, join: 400 }

export const make = Effect.fnUntraced(function*({ gateways, membership, post }: Ground, storing: Storing) {
  const clock = yield* Effect.clock
  const run = yield* runner("who is a member")
  const underWay = new Set<Command["_tag"]>()
  let changedAtMs = post.nowMs()
  let hasRead = false

  /** Commits what is due: one command of each kind at a time. */
  const look = (): void => {
    const command = hasRead ? membership.next(post.nowMs(), Math.round(clock.unsafeCurrentTimeMillis())) : null
    if (command === null || underWay.has(command._tag)) return
    if (post.nowMs() - changedAtMs < (calmMs[command._tag] ?? 0)) return
    underWay.add(command._tag)
    run(storing.commit(command)).addObserver(() => underWay.delete(command._tag))
  }
  // Each by itself: one that hangs must not cost the lease.
  const read = Effect.map(storing.read, (isAnswered) => hasRead ||= isAnswered)
  const pulse = (): void => {
    for (const [to, message] of membership.pulsesAt(post.nowMs(), gateways.size)) post.send(to, message)
  }

  return {
    look,
    /** A runner's link or health has changed, or this one was removed. */
    changed: (): void => {
      changedAtMs = post.nowMs()
      pulse()
      look()
    },
    start: Effect.zipRight(
      organ("the pulses", every(renewEveryMs, Effect.sync(pulse))),
      organ("the lease", every(renewEveryMs, Effect.sync(() => run(read))))
    )
  }
})
