/** `GameClient` on a node. Views come from the node's own replica, and inputs go to the current host. */
import { Duration, Effect, SubscriptionRef } from "effect"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { type ClusterView, SeatError } from "../../services/clients/GameClient.ts"
import { ServedClient } from "../../services/clients/ServedClient.ts"
import { Election } from "../../services/Election.ts"
import { GameServer } from "../../services/GameServer.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../services/host/Replica.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { idleMs, paced } from "../../services/node/Activity.ts"
import { every, supervised } from "../../services/node/Supervisor.ts"
import { inline } from "../network/queues/Subscribers.ts"
import * as ClusterPicture from "./ClusterPicture.ts"
import * as OverReplica from "./OverReplica.ts"

export { hashToken } from "./Tokens.ts"

/** A new host may be about to convert the room, and remote clients are sent to another node first. */
const refuseAfterMs = 900

interface Waiter {
  readonly room: RoomId
  readonly refuse: (error: SeatError) => void
  sinceMs: number | null
}

/** Refuses the players of a stranded room, and this node's own programs once a newer version is in force. */
class BarredByRules {
  private readonly waiters = new Set<Waiter>()

  constructor(private readonly replica: ReplicaService) {}

  readonly barred = (room: RoomId): Effect.Effect<SeatError> => {
    const own = Effect.async<SeatError>((resume) => {
      const waiter: Waiter = { room, sinceMs: null, refuse: (error) => resume(Effect.succeed(error)) }
      this.waiters.add(waiter)
      return Effect.sync(() => this.waiters.delete(waiter))
    })
    return Effect.raceFirst(this.replica.barred(room), own)
  }

  /** Call it with each new view. */
  review({ deploy, host }: ClusterView, nowMs: number): void {
    const isOutdated = deploy?.inForce !== undefined && deploy.inForce > deploy.version
    const update = host === null ? undefined : this.replica.update()
    for (const waiter of this.waiters) {
      const problem = update?.problemOf(waiter.room) ?? null
      waiter.sinceMs = isOutdated || problem !== null ? waiter.sinceMs ?? nowMs : null
      if (Math.abs(nowMs - (waiter.sinceMs ?? nowMs)) < refuseAfterMs) continue
      this.waiters.delete(waiter)
      waiter.refuse(
        new SeatError(
          problem === null ? { reason: "outdated" } : { reason: problem.reason, explanation: problem.notice }
        )
      )
    }
  }
}

/** How often the cluster view is refreshed when nothing changes. */
const clusterEveryMs = 1_000
/**
 * Changes within this time are reported together. A failover is over before anyone could read its intermediate states.
 */
const settleMs = 20
/** How often the rules in force are checked while they may change. */
const rulesEveryMs = 50

const isDeploying = ({ deploy, nodes }: ClusterView): boolean =>
  (deploy !== undefined && deploy.inForce === undefined) || nodes.some(({ lacksRules }) => lacksRules)

export const layer = ServedClient.layer(
  Effect.gen(function*() {
    const game = yield* CurrentGame
    const election = yield* Election
    const detector = yield* FailureDetector
    const replica = yield* Replica
    const server = yield* GameServer
    const { lookAround, nameOf } = yield* ClusterPicture.make
    const bars = new BarredByRules(replica)
    const clock = yield* Effect.clock
    const { client, giveUpOrphans } = yield* OverReplica.make({ ...replica, barred: bars.barred }, server, nameOf)

    const cluster = yield* SubscriptionRef.make(yield* lookAround)
    const deploying = yield* Effect.makeLatch(false)
    const refresh = Effect.flatMap(lookAround, (view) => {
      if (isDeploying(view)) deploying.unsafeOpen()
      else deploying.unsafeClose()
      bars.review(view, clock.unsafeCurrentTimeMillis())
      return SubscriptionRef.set(cluster, view)
    })
    /** Open when something has changed since the last refresh. */
    const changed = yield* Effect.makeLatch(false)
    yield* election.watch(inline(() => changed.unsafeOpen()))
    yield* detector.watch(inline((change) => change._tag === "reported" || changed.unsafeOpen()))
    // Players of a committed game are shown the log's index, so refresh on every commit.
    if (game.ordering === "committed") {
      yield* replica.follow(mainRoom, () => changed.unsafeOpen())
    }
    let rules = ""
    const checkRules = (): void => {
      const before = rules
      rules = JSON.stringify(replica.update())
      if (rules !== before) changed.unsafeOpen()
    }
    yield* supervised("deploy watcher", every(rulesEveryMs, Effect.map(deploying.await, checkRules)))
    yield* supervised("cluster view timer", paced(clusterEveryMs, idleMs, changed.open))
    yield* supervised(
      "cluster view",
      Effect.forever(Effect.gen(function*() {
        yield* changed.await
        yield* Effect.sleep(Duration.millis(settleMs))
        yield* changed.close
        yield* refresh
        yield* giveUpOrphans
      }))
    )

    return { ...client, cluster: cluster.changes }
  })
)
