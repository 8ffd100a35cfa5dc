/** Connects a node's `RuleRunner` to its clock, its log and its peers. */
import { Context, Effect, Layer, Mailbox, Schedule, type Scope } from "effect"
import { type Halt, RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Deployment } from "../../../services/host/RuleErrors.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, runner, supervised } from "../../../services/node/Supervisor.ts"
import { type Links, PeerLinks } from "../../../services/PeerLinks.ts"
import * as FailureReports from "./FailureReports.ts"

/** Sends a request to the host of the halted room. */
type Submit = (say: (reign: ReignRef) => InputMessage, halt: Halt) => Effect.Effect<unknown>

export interface SupervisionService {
  readonly ruleRunner: RuleRunner
  /** Reports each room whose rules have failed on this node, until the scope closes. Call it once. */
  readonly reportHalts: (submit: Submit) => Effect.Effect<void, never, Scope.Scope>
}

export class Supervision extends Context.Tag("hostless/Supervision")<Supervision, SupervisionService>() {}

/** After a loop this node has to find the new host first, so it repeats its report for a while. */
const reporting = Schedule.intersect(Schedule.spaced(200), Schedule.recurs(50))

const make = Effect.fnUntraced(function*(reportSlow: Links["reportSlow"]) {
  const game = yield* CurrentGame
  const { peerId } = yield* NodeIdentity
  const clock = yield* Effect.clock
  const run = yield* runner("rule failures")
  const halts = yield* Mailbox.make<Halt>()
  const nowMs = (): number => Monotonic.nowMs(clock)
  const ruleRunner = new RuleRunner(game, {
    ...yield* Deployment,
    ...yield* FailureReports.make(run, nowMs),
    self: peerId,
    rules: rulesOf(game),
    nowMs,
    wallMs: () => clock.unsafeCurrentTimeMillis(),
    reportSlow: (room, isRunning) => reportSlow({ room, isRunning }),
    requestHalt: (halt) => void halts.unsafeOffer(halt)
  })
  const reportHalts = Effect.fnUntraced(function*(submit: Submit) {
    const fork = yield* runner("halt report")
    const report = (halt: Halt): void => {
      const once = Effect.suspend(() => submit((reign) => ({ _tag: "halt", reign, ...halt }), halt))
      fork(Effect.schedule(once, reporting))
    }
    yield* supervised("halt reports", repeatedly(Effect.map(Effect.orDie(halts.take), report)))
  })
  return Supervision.of({ ruleRunner, reportHalts })
})

/** For a node that can host. Its peers learn when its rules run for too long, and it learns of theirs. */
export const layer: Layer.Layer<Supervision, never, CurrentGame | NodeIdentity | PeerLinks> = Layer.scoped(
  Supervision,
  Effect.gen(function*() {
    const links = yield* PeerLinks
    const supervision = yield* make(links.reportSlow)
    links.onSlow((from, { isRunning, room }) => supervision.ruleRunner.onSlow(from, room, isRunning))
    return supervision
  })
)

/** For a gateway, which no peer waits for. */
export const layerGateway: Layer.Layer<Supervision, never, CurrentGame | NodeIdentity> = Layer.scoped(
  Supervision,
  make(() => {})
)
