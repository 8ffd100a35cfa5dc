/**
 * Warms up the failover code. A failover is rare but urgent, and the first one runs code that the JIT has not compiled:
 * 15 ms instead of 3. So, shortly after starting, a node runs three nodes on an in-memory LAN and removes two hosts in
 * turn.
 */
import { Duration, Effect, Layer, Logger, LogLevel } from "effect"
import { randomBytes } from "node:crypto"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { mainRoom, SeatToken } from "../../protocol/Ids.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient } from "../../services/GameClient.ts"
import { Journal } from "../../services/Journal.ts"
import { errand } from "../../services/Organs.ts"
import { MessageTap } from "../../services/Tracing.ts"
import * as VirtualLan from "../virtual/VirtualLan.ts"
import * as VirtualNode from "../virtual/VirtualNode.ts"

/** Late enough for the first view to be shown and the first players to join. */
const startAfter = Duration.millis(300)
/** After a restart from the journal, wait for the real election and for the match to resume. */
const restartAfter = Duration.seconds(8)
/** Long enough for three nodes to elect a host and run a few ticks. */
const play = Duration.millis(100)
const interregnum = Duration.millis(60)
const pause = Duration.millis(50)
const times = 2

const seat = (name: string) =>
  Effect.flatMap(GameClient, (client) =>
    client.take(mainRoom, {
      token: SeatToken.make(randomBytes(16).toString("hex")),
      profile: { name, color: "#000000" }
    }))

const once = Effect.scoped(Effect.gen(function*() {
  const game = yield* CurrentGame
  const { quorum } = yield* ClusterConfig
  const lan = yield* VirtualLan.make({ latencyMs: 0 })
  const nodes = yield* Effect.forEach(
    [3, 2, 1],
    (rank) => VirtualNode.start(lan, { rank, game, settings: { quorum, listenMs: 20, preempt: false } })
  )
  // If the rules throw, the seat is refused. That must not stop the node, whose own room reports the error.
  yield* Effect.forEach(
    nodes,
    (node) => errand("warm-up player", Effect.ignore(node.run(seat(`rehearsal ${node.peerId}`))))
  )
  yield* Effect.sleep(play)
  yield* nodes[0]!.kill
  yield* Effect.sleep(interregnum)
  yield* nodes[1]!.stop
}))

/**
 * Returns the memory used by start-up and warm-up to the OS. This speeds up failover, because a killed process's
 * sockets close only after its memory is freed. The first collection finds the garbage, and the second releases it.
 */
const tidy = Effect.sync(() => {
  setFlagsFromString("--expose-gc")
  runInNewContext("gc")()
}).pipe(Effect.delay(pause), Effect.repeatN(1))

const leisure = Effect.flatMap(
  Journal,
  ({ found }) => Effect.sleep(found.rooms.length === 0 ? startAfter : restartAfter)
)

export const layer = Layer.scopedDiscard(
  errand(
    "failover warm-up",
    leisure.pipe(
      Effect.zipRight(Effect.repeatN(Effect.delay(once, pause), times - 1)),
      // Keep the simulated nodes out of the trace and the log.
      Effect.provideService(MessageTap, null),
      Logger.withMinimumLogLevel(LogLevel.None),
      Effect.catchAllCause((cause) => Effect.logDebug("failover warm-up failed", cause)),
      Effect.zipRight(tidy)
    )
  )
)
