/** Connects a node's `RuleRunner` to its clock, its log and its peers. */
import { Effect, Schedule } from "effect"
import { type Halt, RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Deployment } from "../../../services/host/RuleErrors.ts"
import { type Identity, NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import * as Complete from "../../../services/node/Complete.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import * as FailureReports from "./FailureReports.ts"

export interface Supervision {
  readonly ruleRunner: RuleRunner
  /** Sends a request to the room's host. The layer that knows how sets it. */
  submit: (say: (reign: ReignRef) => InputMessage, halt: Halt) => Effect.Effect<unknown>
  /** The layer that orders events sets it. */
  reportSlow: Complete.PeerLinks["reportSlow"]
}

/** After a loop this node has to find the new host first, so it repeats its report for a while. */
const reporting = Schedule.intersect(Schedule.spaced(200), Schedule.recurs(50))

/**
 * A node's layers share one `Supervision`, and find it through the node's identity. As a service, it would be a new
 * requirement of released layers. As a member of `NodeIdentity`, it would be missing from a user's own identity.
 */
const byNode = new WeakMap<Identity, Supervision>()

/** The first layer that asks creates it, and it lasts as long as that layer. */
export const ofNode = Effect.gen(function*() {
  const identity = yield* NodeIdentity
  const known = byNode.get(identity)
  if (known !== undefined) return known
  const clock = yield* Effect.clock
  const run = yield* runner("rule failures")
  const nowMs = (): number => Monotonic.nowMs(clock)
  const report = (halt: Halt): Effect.Effect<unknown> =>
    Effect.suspend(() => supervision.submit((reign) => ({ _tag: "halt", reign, ...halt }), halt))
  const supervision: Supervision = {
    submit: () => Effect.void,
    reportSlow: () => {},
    ruleRunner: new RuleRunner(yield* CurrentGame, {
      ...yield* Deployment,
      ...yield* FailureReports.make(run, nowMs),
      self: identity.peerId,
      rules: rulesOf(yield* CurrentGame),
      nowMs,
      wallMs: () => clock.unsafeCurrentTimeMillis(),
      reportSlow: (room, isRunning) => supervision.reportSlow({ room, isRunning }),
      requestHalt: (halt) => void run(Effect.schedule(report(halt), reporting))
    })
  }
  byNode.set(identity, supervision)
  yield* Effect.addFinalizer(() => Effect.sync(() => byNode.delete(identity)))
  return supervision
})

/** For the layer that orders events. */
export const ofHost = Effect.gen(function*() {
  const supervision = yield* ofNode
  const { ruleRunner } = supervision
  const links = yield* Complete.PeerLinks
  supervision.reportSlow = links.reportSlow
  links.onSlow((from, { isRunning, room }) => ruleRunner.onSlow(from, room, isRunning))
  return ruleRunner
})
