/** All of `ServedClient` except the cluster view. Views come from a replica, and requests go to the host. */
import { Duration, Effect, Option, Stream, Struct } from "effect"
import type { Fault } from "../../core/client/session/State.ts"
import type { RuleRunner } from "../../core/host/faults/RuleRunner.ts"
import { Failed } from "../../core/host/faults/TimeLimit.ts"
import type { Shown } from "../../core/replication/replica/LogApplier.ts"
import { isMissed } from "../../core/replication/replica/Missed.ts"
import * as Actions from "../../core/room/Actions.ts"
import { refusalOf } from "../../core/room/Moderation.ts"
import { marksOf } from "../../core/room/Nonces.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import type * as Room from "../../core/room/Room.ts"
import { viewAround } from "../../core/room/RoomViews.ts"
import { Claim } from "../../core/room/SeatTokens.ts"
import * as Secrets from "../../core/room/Secrets.ts"
import { attemptOf } from "../../core/room/Suspended.ts"
import { ticketOf } from "../../core/storage/replays/ReplayIds.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { Notice, ShownView } from "../../services/clients/GameClient.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import type { Served } from "../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { Supervision } from "../hosting/faults/Supervision.ts"
import { LoadingPlayers } from "./LoadingPlayers.ts"
import { LocalActions, requestOf, senderOf } from "./LocalActions.ts"
import { LocalView } from "./LocalView.ts"
import * as Moderating from "./Moderating.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import * as RoomNotices from "./RoomNotices.ts"
import * as SeatsHeld from "./SeatsHeld.ts"
import { hashToken } from "./Tokens.ts"

const reigns: Served["reigns"] = (shown) => {
  const state = LocalView.stateOf(shown)
  return state && marksOf(state)
}

const seatFinder: Served["seatFinder"] = (token) => {
  const hash = hashToken(token)
  return (shown) => LocalView.stateOf(shown)?.seats.find(({ tokenHash }) => tokenHash === hash)?.seat
}

/** Shorter than the time after which a client without a view is refused. */
const firstViewWithinMs = 1_500

/** Maps states to views. While the game's own view fails, its last one stays, so that moves are still acknowledged. */
const viewing = (
  game: Room.AnyRules,
  { allowsRestart, views }: RuleRunner,
  onFault?: (fault: Fault | null) => void
) => {
  let previous: LocalView | undefined
  let reported: Fault["kind"] | null = null
  return ({ epoch, state }: Shown): ShownView | null => {
    const before = previous && { state: LocalView.stateOf(previous)!, view: previous.view }
    if (isMissed(state, before?.state)) return null
    const shared = views.shared(state)
    const hasFailed = shared instanceof Failed
    const isWell = !hasFailed && state.suspended === undefined
    const kind = isWell || !phaseOf(state).isOpen ? null : state.suspended ? "suspended" : "view"
    if (kind !== reported) onFault?.(kind && { kind, canRestart: allowsRestart })
    reported = kind
    if (hasFailed && before?.state.seed !== state.seed) return null
    previous = new LocalView(epoch, viewAround(game, state, hasFailed ? before!.view.game : shared, before), state)
    return previous
  }
}

const seatQueries = (replica: Rooms): Pick<Served, "hasSeat" | "isRemoved"> => ({
  hasSeat: (room, token) =>
    replica.now(room)?.seats.map(({ tokenHash }) => tokenHash).includes(hashToken(token)) === true,
  isRemoved: (room, token) => {
    const state = replica.now(room)
    return state !== null && refusalOf(state, hashToken(token)) === "removed"
  }
})

const roomRequests = (
  replica: Rooms,
  server: RequestTarget
): Pick<Served, "keepTicking" | "restart"> => ({
  restart: (room) =>
    Effect.flatMap(
      replica.state(room),
      (state) =>
        state === null
          ? Effect.void
          : server.submit((reign) => ({ _tag: "restart", reign, room, ...attemptOf(state) }))
    ),
  keepTicking: (room) =>
    replica.now(room) === null ? Effect.void : server.submit((reign) => ({ _tag: "keep-ticking", reign, room }))
})

/** Creates the client. The caller should run `giveUpOrphans` about once a second. */
export const make = Effect.fnUntraced(
  function*(replica: Rooms, server: RequestTarget, nameOf: (peer: PeerId) => string) {
    const config = yield* ClusterConfig
    const game = yield* CurrentGame
    const { peerId } = yield* NodeIdentity
    const roomNotices = yield* RoomNotices.make(replica, server)
    const { barred } = roomNotices
    const acting = { game, replica: { ...replica, barred }, run: yield* runner("action sender") }
    const spectators = new Map<RoomId, LocalActions>()
    const loading = new LoadingPlayers(replica, server, yield* Effect.scope)
    const { giveUpOrphans, isOutdated, take } = yield* SeatsHeld.make(
      replica,
      server,
      roomNotices,
      LocalView.stateOf,
      acting
    )
    const disputes = { count: 0 }

    const supervision = yield* Supervision
    const { ruleRunner } = supervision
    yield* supervision.reportHalts((say) => server.submit(say))
    const watching = (room: RoomId) =>
      Effect.acquireRelease(Effect.sync(() => ruleRunner.views.watch(room)), Effect.sync)

    const viewer: NonNullable<Served["viewer"]> = (token, renewal) => {
      const ownIn = Secrets.viewer(game, new Claim(token, renewal), () => {}, ruleRunner.views.own)
      return (shown) => {
        const state = LocalView.stateOf(shown)
        return state === undefined ? null : ownIn(state)
      }
    }

    const notices: Stream.Stream<Notice> = Stream.map(
      replica.notices,
      (notice): Notice => {
        if (notice._tag === "lost") return Struct.omit(notice, "_tag")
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

    const client: Omit<Served, "cluster"> = {
      open: (room, options) =>
        Effect.gen(function*() {
          while ((yield* replica.state(room)) === null) {
            yield* server.submit((reign) => ({ _tag: "open-room", reign, room, options }))
            yield* Effect.sleep(Duration.millis(config.repeatMs / 2))
          }
        }),
      notices,
      watch: (room) =>
        Stream.unwrapScoped(
          Effect.map(
            watching(room),
            () => Stream.filterMap(replica.shown(room), Option.liftNullable(viewing(game, ruleRunner)))
          )
        ),
      follow: (room, listener, onFault) =>
        Effect.gen(function*() {
          yield* watching(room)
          let needsView = true
          yield* Effect.addFinalizer(() => Effect.sync(() => needsView = false))
          const checkForView = Effect.map(Effect.delay(replica.state(room), firstViewWithinMs), (state) => {
            if (needsView && state !== null) ruleRunner.unviewable(state)
          })
          const viewOf = viewing(game, ruleRunner, (fault) => {
            if (needsView && fault?.kind === "view") acting.run(checkForView)
            onFault?.(fault)
          })
          yield* replica.follow(room, (shown) => {
            const view = viewOf(shown)
            if (view === null) return
            needsView = false
            listener(view)
          })
        }),
      take: (room, player) =>
        Effect.map(take(room, player), (held) => {
          loading.arrived(room, player.clientToken ?? player.token)
          const ownIn = viewer(player.token, player.renewal)
          return { ...held, own: ownIn, privateView: (shown) => ownIn(shown)?.privateView ?? null }
        }),
      holdSeat: loading.hold,
      isOutdated,
      ...seatQueries(replica),
      ...roomRequests(replica, server),
      barred,
      runners: null,
      seatFinder,
      placement: LocalView.stateOf,
      reigns,
      replayTicket: (shown, seat) => ticketOf(LocalView.stateOf(shown)!, seat),
      viewFailed: (shown, rule, error) => ruleRunner.viewFailed(LocalView.stateOf(shown)!, rule, error),
      admitted: (shown) => {
        const backend = LocalView.stateOf(shown)?.backend
        return backend?.isWatchable ? undefined : backend?.admitted
      },
      banned: (shown) => LocalView.stateOf(shown)?.banned,
      isSealed: (shown) => LocalView.stateOf(shown)?.sealed !== undefined,
      viewer: Secrets.hasSecrets(game) ? viewer : null,
      spectatorAction: (room, name, action) =>
        Effect.suspend(() => {
          const actions = spectators.get(room)
            ?? new LocalActions(acting, room, (batch, by) => server.submit(requestOf(room, by!, batch)))
          spectators.set(room, actions)
          return actions.send(action, name)
        }),
      relay: (room, name, batch) => server.submit(requestOf(room, name, batch)),
      resultIn: (shown, batch) => {
        const state = LocalView.stateOf(shown)
        return state === undefined ? null : Actions.resultOf(state, senderOf(batch), batch)
      },
      dispute: (room, seat, detail) =>
        Effect.suspend(() => {
          disputes.count++
          return Effect.logWarning(`seat ${seat} of room ${room} disputes its inputs: ${detail}`)
        }),
      disputed: Effect.sync(() => disputes.count),
      moderate: Moderating.make(replica, server, yield* Moderator, config.repeatMs)
    }
    return { client, giveUpOrphans }
  }
)
