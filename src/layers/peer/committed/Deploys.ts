/** A committed node's part in a deploy: which rules should run (see `core/replication/updates/Rollout`), and who should lead. */
import { Context, Effect, Layer } from "effect"
import { isSame, originOf } from "../../../core/host/RulesId.ts"
import { closedRoom, type RoomProblem } from "../../../core/replication/updates/ClosedRoom.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import * as Rollout from "../../../core/replication/updates/Rollout.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Change from "../../../games/Change.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { compare } from "../../../protocol/Reign.ts"
import { RaftGroup } from "../../../services/consensus/RaftGroup.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { FailureDetector, type PeerHealth } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import type { Peer } from "../../../services/PeerLinks.ts"
import * as UndoNotices from "../../hosting/backend/UndoNotices.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import { inline } from "../../network/queues/Subscribers.ts"
import { Rooms } from "./Rooms.ts"

/** The pause after an offer, so that a successor that does not take over cannot keep the game stalled. */
const offerAgainMs = 2_000
/** By then, other nodes have had their turn at a match that this one cannot read. */
const reportAfterMs = 5_000

interface Plan {
  /** Whether this leader may log its epoch, and with it its rules. */
  readonly mayHost: boolean
  /** The voters that should lead instead, in order of preference. */
  readonly successors: ReadonlyArray<PeerId>
  /** Whether the game belongs to a newer version than any voter's. */
  readonly isClosed: boolean
}

export interface DeploysService {
  /** For the leader. Hands over if it should, and returns whether it may host. */
  readonly lead: (
    health: ReadonlyMap<PeerId, PeerHealth>,
    heirs: Effect.Effect<ReadonlyArray<PeerId>>
  ) => Effect.Effect<boolean>
  readonly hasOtherRules: (peer: PeerId) => boolean
  readonly status: () => Rollout.UpdateStatus
}

export class Deploys extends Context.Tag("hostless/committed/Deploys")<Deploys, DeploysService>() {}

const makePlanner = Effect.fnUntraced(function*(peers: ReadonlyMap<PeerId, Peer>) {
  const [config, group, rooms, { peerId: self }] = yield* Effect.all([ClusterConfig, RaftGroup, Rooms, NodeIdentity])
  const own = rooms.rules
  const candidateOf = (peerId: PeerId): Rollout.Candidate => ({
    ...peers.get(peerId)!,
    rules: peers.get(peerId)!.rules ?? own
  })
  const notices = yield* UndoNotices.make
  const game = yield* CurrentGame
  const undos = new WeakMap<RoomState, Change.Change | null>()
  const isTold = (state: RoomState): boolean => {
    if (!undos.has(state)) {
      undos.set(
        state,
        Change.decide(game, state, {
          rules: own,
          atMs: 0,
          mayUndo: () => true,
          newSecret: freshSecret
        })
      )
    }
    const change = undos.get(state)!
    return change === null || notices.isTold(change)
  }

  const isOwnOrUnused = (state: RoomState): boolean =>
    state.ended || isUnused(state) || (originOf(state)?.version ?? Infinity) <= own.version

  return (health: ReadonlyMap<PeerId, PeerHealth>): Plan => {
    const voters = group.now()?.voters ?? []
    const log = rooms.log()
    log?.catchUp()
    const inForce = log?.inForce ?? null
    const others = voters.filter((one) =>
      peers.has(one) && health.get(one)?.state === "up" && !health.get(one)!.leaving
    )
    const areAllHere = others.length + 1 >= voters.length
    const target = Rollout.target({
      inForce,
      reachable: [{ peerId: self, rules: own, undoes: config.undoVersion }, ...others.map(candidateOf)],
      voters: voters.length,
      // One log cannot have two sets of rules, so that works only if the newer version has no play in it.
      mayClose: inForce !== null && inForce.version > own.version && [...log!.all.rooms.values()].every(isOwnOrUnused)
    })
    const isChange = target !== null && inForce !== null && !isSame(target, inForce)
    const isWanted = target !== null && isSame(own, target)
    const isKnown = rooms.awaiting() === null
    // Only a node itself knows whether it can read an earlier release's match, so they take turns.
    const takesTurns = !isKnown && (target === null ? areAllHere : isChange || isWanted)
    const mustConvert = isChange && log?.records === null
    const successors = takesTurns
      ? [...others.filter((one) => one > self), ...others.filter((one) => one < self)]
      : others.filter((one) => target !== null && !isWanted && !mustConvert && isSame(candidateOf(one).rules, target))
    const isUndo = isWanted && inForce !== null && inForce.version > own.version
    const mustTell = isUndo && Array.from(log!.all.rooms.values(), isTold).includes(false)
    return {
      mayHost: isKnown && (log?.hasRules === true || (isWanted && !mustConvert && !mustTell)),
      successors,
      isClosed: target === null && inForce !== null && inForce.version > own.version
    }
  }
})

const make = Effect.gen(function*() {
  const [game, rooms, election, detector] = yield* Effect.all([CurrentGame, Rooms, Election, FailureDetector])
  const [group, clock, { peerId: self }] = yield* Effect.all([RaftGroup, Effect.clock, NodeIdentity])
  const peers = new Map<PeerId, Peer>()
  yield* detector.watch(inline((change) => {
    if (change._tag === "up") peers.set(change.peer.peerId, change.peer)
    if (change._tag === "down") peers.delete(change.peerId)
  }))
  const planOf = yield* makePlanner(peers)
  const hasOtherRules = (peer: PeerId): boolean => !isSame(rooms.rules, peers.get(peer)?.rules ?? rooms.rules)
  let offeredAtMs = -Infinity
  let unknownSinceMs = Infinity
  let failure: string | null = null
  let wasClosed = false

  const lead: DeploysService["lead"] = Effect.fnUntraced(function*(health, heirs) {
    const plan = planOf(health)
    const nowMs = Monotonic.nowMs(clock)
    unknownSinceMs = rooms.awaiting() === null ? Infinity : Math.min(unknownSinceMs, nowMs)
    if (failure === null && nowMs - unknownSinceMs >= reportAfterMs) {
      failure = rooms.awaiting()
      yield* Effect.logError(failure)
    }
    if (plan.isClosed && !wasClosed) yield* Effect.logWarning(Rollout.closedRooms(rooms.log()!.inForce!.version))
    wasClosed = plan.isClosed
    if (plan.successors.length === 0 || nowMs - offeredAtMs < offerAgainMs) return plan.mayHost
    const ready = yield* heirs
    const successor = plan.successors.find((one) => ready.includes(one))
    if (successor === undefined || !(yield* election.handOver(successor, []))) return plan.mayHost
    offeredAtMs = nowMs
    return false
  })

  const problemOf = (room: RoomId): RoomProblem | null => {
    if (rooms.awaiting() !== null) {
      return failure === null ? null : { detail: failure, ...closedRoom(game, room, rooms.origin.rules.version) }
    }
    const logged = rooms.reign()
    const { reign, role } = election.now()
    // A node that is catching up passes problems that have long been solved.
    const isCurrent = role !== "electing" && logged !== null && reign !== null && compare(logged, reign) >= 0
    const detail = isCurrent ? rooms.log()!.blocked.get(room) ?? null : null
    if (detail === null) return null
    const savedBy = rooms.log()!.all.rooms.get(room)?.stranded?.rules.version ?? null
    return { detail, ...closedRoom(game, room, savedBy) }
  }

  const status = (): Rollout.UpdateStatus => {
    const { all, blocked, hasRules = true, inForce = null } = rooms.log() ?? {}
    const voters = hasRules ? [] : group.now()?.voters ?? []
    const awaited = voters.filter((one) => one !== self && (!peers.has(one) || hasOtherRules(one)))
    const versions = [rooms.rules, ...Array.from(peers.values(), ({ rules = rooms.rules }) => rules)]
    const isClosed = inForce !== null && versions.every(({ version }) => version < inForce.version)
    return {
      inForce,
      hasRules,
      ...(isClosed && { closedVersion: inForce.version }),
      waitsFor: awaited.map((one) => group.servers?.nameOf(one) ?? one),
      problemOf,
      opaque: () => [...blocked?.keys() ?? []].flatMap((room) => all!.rooms.get(room) ?? [])
    }
  }
  return { lead, hasOtherRules, status }
})

export const layer = Layer.scoped(Deploys, make)
