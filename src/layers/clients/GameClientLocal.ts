/**
 * `GameClient` at the node that serves the screen: views from this node's replica, inputs to whoever hosts.
 */
import { Duration, Effect, Layer, Option, Stream, SubscriptionRef } from "effect"
import type { Shown } from "../../core/replica/Folding.ts"
import * as Room from "../../core/Room.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import type { RoomView } from "../../protocol/View.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Election } from "../../services/Election.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import { GameClient, type Notice, type ShownView } from "../../services/GameClient.ts"
import { GameServer } from "../../services/GameServer.ts"
import { Moderator } from "../../services/Moderator.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { organ } from "../../services/Organs.ts"
import { Replica } from "../../services/Replica.ts"
import * as ClusterPicture from "./ClusterPicture.ts"
import * as Moderating from "./Moderating.ts"
import * as SeatsHeld from "./SeatsHeld.ts"

/** How often screens hear of the cluster when nothing changes. */
const clusterEveryMs = 1_000
/** Changes that follow one another so closely are told as one: a change of host is over before people could read of it. */
const settleMs = 20

/** A view with the state that it shows, which knows more than screens may (hashes of seat tokens). */
class LocalView implements ShownView {
  readonly #state: Room.RoomState

  constructor(readonly epoch: ShownView["epoch"], readonly view: RoomView, state: Room.RoomState) {
    this.#state = state
  }

  static readonly stateOf = (shown: ShownView): Room.RoomState | undefined => #state in shown ? shown.#state : undefined
}

export const layer = Layer.scoped(
  GameClient,
  Effect.gen(function*() {
    const config = yield* ClusterConfig
    const game = yield* CurrentGame
    const { peerId } = yield* NodeIdentity
    const election = yield* Election
    const detector = yield* FailureDetector
    const replica = yield* Replica
    const server = yield* GameServer
    const { lookAround, nameOf } = yield* ClusterPicture.make
    const { giveUpOrphans, take } = yield* SeatsHeld.make(LocalView.stateOf)
    const disputes = { count: 0 }

    // ---------------------------------------------------------------- the cluster

    const cluster = yield* SubscriptionRef.make(yield* lookAround)
    const refresh = Effect.flatMap(lookAround, (view) => SubscriptionRef.set(cluster, view))
    /** Open since something changed. */
    const changed = yield* Effect.makeLatch(false)
    yield* election.watch(() => changed.open)
    yield* detector.watch((change) => change._tag === "reported" ? Effect.void : changed.open)
    // Who plays such a game watches its log grow.
    if (game.ordering === "committed") {
      yield* replica.follow(mainRoom, () => changed.unsafeOpen())
    }
    yield* organ(
      "the picture of the cluster",
      Effect.forever(Effect.gen(function*() {
        yield* Effect.timeoutOption(changed.await, Duration.millis(clusterEveryMs))
        yield* Effect.sleep(Duration.millis(settleMs))
        yield* changed.close
        yield* refresh
        yield* giveUpOrphans
      }))
    )

    // ---------------------------------------------------------------- views

    /** Nothing where the game's rules throw: then its host ends the room. */
    const viewed = (): (shown: Shown) => Option.Option<ShownView> => {
      let previous: { readonly state: Room.RoomState; readonly view: RoomView } | undefined
      return Option.liftThrowable(({ epoch, state }: Shown) => {
        const view = Room.view(game, state, previous)
        previous = { state, view }
        return new LocalView(epoch, view, state)
      })
    }

    const notices: Stream.Stream<Notice> = Stream.map(
      replica.notices,
      (notice): Notice => {
        if (notice._tag === "lost") return { room: notice.room, lost: notice.lost }
        if (notice._tag === "ended") return { room: notice.room, ended: notice.why }
        const { from, to: { host } } = notice.change
        return {
          _tag: "host-changed",
          ...notice.change,
          from: from && { peerId: from.host, name: nameOf(from.host) },
          to: { peerId: host, name: nameOf(host), self: host === peerId }
        }
      }
    )

    return {
      open: (room, options) =>
        Effect.gen(function*() {
          while ((yield* replica.state(room)) === null) {
            yield* server.submit((reign) => ({ _tag: "open-room", reign, room, options }))
            yield* Effect.sleep(Duration.millis(config.repeatMs / 2))
          }
        }),
      cluster: cluster.changes,
      notices,
      watch: (room) => Stream.suspend(() => Stream.filterMap(replica.shown(room), viewed())),
      follow: (room, listener) =>
        Effect.suspend(() => {
          const viewOf = viewed()
          return replica.follow(room, (shown) => {
            const view = viewOf(shown)
            if (Option.isSome(view)) listener(view.value)
          })
        }),
      take,
      dispute: (room, seat, detail) =>
        Effect.suspend(() => {
          disputes.count++
          return Effect.logWarning(`seat ${seat} of room ${room} disputes its inputs: ${detail}`)
        }),
      disputed: Effect.sync(() => disputes.count),
      moderate: Moderating.make(replica, server, yield* Moderator, config.repeatMs)
    }
  })
)
