/**
 * Warms up the failover code. A failover is rare but urgent, and the first one runs code that the JIT has not compiled:
 * 15 ms instead of 3. So, shortly after starting, a node runs five nodes on an in-memory LAN and removes their hosts in
 * turn.
 */
import { Duration, Effect, Layer, Logger, LogLevel, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { mainRoom, SeatToken } from "../../protocol/Ids.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { Election } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { EffectHandler } from "../../services/host/EffectHandler.ts"
import { Replica } from "../../services/host/Replica.ts"
import { ErrorHandler } from "../../services/host/RuleErrors.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { background } from "../../services/node/Supervisor.ts"
import { MessageTap } from "../../services/node/Tracing.ts"
import { Journal } from "../../services/storage/Journal.ts"
import * as VirtualLan from "./virtual/VirtualLan.ts"
import * as VirtualNode from "./virtual/VirtualNode.ts"

/** Late enough for the first view to be shown and the first players to join. */
const startAfter = Duration.millis(500)
/** After a restart from the journal, wait for the real election and for the match to resume. */
const restartAfter = Duration.seconds(8)
/** The real node's timers and messages get a turn between the steps. */
const pause = Duration.millis(20)
/** A game whose rules throw never ticks. */
const stepTimeout = Duration.seconds(5)
/** Highest first, which is the order in which they host. */
const ranks = [5, 4, 3, 2, 1]

const seat = (name: string) =>
  Effect.flatMap(GameClient, (client) =>
    client.take(mainRoom, {
      token: SeatToken.make(randomBytes(16).toString("hex")),
      profile: { name, color: "#000000" }
    }))

/** Waits until the node shows a tick that `host` ordered. */
const playsUnder = (node: VirtualNode.VirtualNode, host: VirtualNode.VirtualNode) =>
  node.run(Effect.flatMap(Replica, (replica) =>
    replica.shown(mainRoom).pipe(
      Stream.takeUntil(({ state }) => state.reign.host === host.peerId && state.clock > state.lineage.at(-1)!.clock),
      Stream.runDrain,
      Effect.timeout(stepTimeout)
    )))

/** With a quorum, the host adds members one at a time. */
const hasAllMembers = (node: VirtualNode.VirtualNode) =>
  node.run(Effect.flatMap(Election, ({ changes }) =>
    changes.pipe(
      Stream.takeUntil(({ reign }) => reign?.members.length === ranks.length),
      Stream.runDrain,
      Effect.timeout(stepTimeout)
    )))

/** Fails if a host is not replaced. */
export const rehearse = Effect.scoped(Effect.gen(function*() {
  const game = yield* CurrentGame
  const { quorum } = yield* ClusterConfig
  const lan = yield* VirtualLan.make({ latencyMs: 0 })
  const nodes: Array<VirtualNode.VirtualNode> = []
  for (const rank of ranks) {
    const settings = { quorum, listenMs: 20, preempt: false, guest: nodes.length > 0 }
    const node = yield* Effect.delay(VirtualNode.start(lan, { rank, game, settings }), pause)
    nodes.push(node)
    // If the rules throw, the seat is refused. That must not stop the node, whose own room reports the error.
    yield* background("warm-up player", Effect.ignore(node.run(seat(`rehearsal ${rank}`))))
    yield* playsUnder(node, nodes[0]!)
  }
  if (quorum) yield* hasAllMembers(nodes.at(-1)!)
  // A majority of five nodes survives only two losses.
  for (const end of quorum ? ["kill", "kill"] as const : ["kill", "kill", "kill", "stop"] as const) {
    yield* Effect.delay(nodes.shift()![end], pause)
    yield* playsUnder(nodes.at(-1)!, nodes[0]!)
  }
}))

const tidyFlags = ["expose-gc", "compact-on-every-full-gc"]

/**
 * Returns the memory used by start-up and warm-up to the OS. This speeds up failover, because a killed process's
 * sockets close only after its memory is freed. The first collection finds the garbage, and the second releases it.
 */
const tidy = Effect.sync(() => {
  for (const flag of tidyFlags) setFlagsFromString(`--${flag}`)
  runInNewContext("gc")()
  // V8's code cache is valid only with the flags that the process started with.
  for (const flag of tidyFlags) setFlagsFromString(`--no-${flag}`)
}).pipe(Effect.delay(pause), Effect.repeatN(1))

const startDelay = Effect.flatMap(
  Journal,
  ({ found }) => Effect.sleep(found.rooms.length === 0 ? startAfter : restartAfter)
)

export const layer = Layer.scopedDiscard(
  background(
    "failover warm-up",
    startDelay.pipe(
      Effect.zipRight(rehearse),
      // Keep the simulated nodes out of the trace and the log.
      Effect.provideService(MessageTap, null),
      // Their matches are not real.
      Effect.provideService(EffectHandler, null),
      Effect.provideService(ErrorHandler, null),
      Logger.withMinimumLogLevel(LogLevel.None),
      Effect.catchAllCause((cause) => Effect.logDebug("failover warm-up failed", cause)),
      Effect.zipRight(tidy),
      Effect.zipRight(Effect.logDebug("failover warm-up ended"))
    )
  )
)
