/** A committed node's part in a deploy: which rules should run (see `core/updates/Rollout`), and who should lead. */
import { Context, Effect, Layer } from "effect"
import * as Rollout from "../../core/updates/Rollout.ts"
import { isSame } from "../../core/updates/RulesId.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { compare } from "../../protocol/Reign.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Election } from "../../services/Election.ts"
import { FailureDetector, type PeerHealth } from "../../services/FailureDetector.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import type { Peer } from "../../services/PeerLinks.ts"
import { RaftGroup } from "../../services/RaftGroup.ts"
import { inline } from "../queues/Subscribers.ts"
import { Rooms } from "./Rooms.ts"
import { unknownMatch } from "./StoredLog.ts"

/** The pause after an offer, so that a successor that does not take over cannot keep the game stalled. */
const offerAgainMs = 2_000
/** By then, other nodes have had their turn at a match that this one cannot read. */
const reportAfterMs = 5_000

interface Plan {
  /** Whether this leader may log its epoch, and with it its rules. */
  readonly mayHost: boolean
  /** The voters that should lead instead, in order of preference. */
  readonly successors: ReadonlyArray<PeerId>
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
  /** Where voters come and go, an outdated node may be left as the only one. */
  const wasTakenBack = ({ version }: RulesId): boolean =>
    config.membership === "deliberate" || rooms.highestVersion >= version

  return (health: ReadonlyMap<PeerId, PeerHealth>): Plan => {
    const [{ voters = [] } = {}, log] = [group.now() ?? undefined, rooms.log()]
    log?.earlier?.catchUp()
    const inForce = log?.inForce ?? null
    const others = voters.filter((one) =>
      peers.has(one) && health.get(one)?.state === "up" && !health.get(one)!.leaving
    )
    const areAllHere = others.length + 1 >= voters.length
    const target = Rollout.target({
      inForce,
      reachable: [{ peerId: self, rules: own, undoes: config.undoVersion }, ...others.map(candidateOf)],
      voters: voters.length,
      isComplete: areAllHere && inForce !== null && wasTakenBack(inForce)
    })
    const isChange = target !== null && inForce !== null && !isSame(target, inForce)
    const [isWanted, isKnown] = [target !== null && isSame(own, target), rooms.awaiting() === null]
    // Only a node itself knows whether it can read an earlier release's match, or has been taken back. So they take turns.
    const takesTurns = target === null ? areAllHere : !isKnown && (isChange || isWanted)
    const mustConvert = isChange && log?.records === null
    const successors = takesTurns
      ? [...others.filter((one) => one > self), ...others.filter((one) => one < self)]
      : others.filter((one) => target !== null && !isWanted && !mustConvert && isSame(candidateOf(one).rules, target))
    return { mayHost: isKnown && (log?.hasRules === true || (isWanted && !mustConvert)), successors }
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
  let [offeredAtMs, unknownSinceMs] = [-Infinity, Infinity]
  let failure: string | null = null

  const lead: DeploysService["lead"] = Effect.fnUntraced(function*(health, heirs) {
    const [plan, nowMs] = [planOf(health), Number(clock.unsafeCurrentTimeNanos()) / 1e6]
    unknownSinceMs = rooms.awaiting() === null ? Infinity : Math.min(unknownSinceMs, nowMs)
    if (failure === null && nowMs - unknownSinceMs >= reportAfterMs) {
      yield* Effect.logError(failure = unknownMatch(game, rooms.origin.rules))
    }
    if (plan.successors.length === 0 || nowMs - offeredAtMs < offerAgainMs) return plan.mayHost
    const ready = yield* heirs
    const successor = plan.successors.find((one) => ready.includes(one))
    if (successor === undefined || !(yield* election.handOver(successor, []))) return plan.mayHost
    offeredAtMs = nowMs
    return false
  })

  const problemOf = (room: RoomId): string | null => {
    if (rooms.awaiting() !== null) return failure
    const [logged, { reign, role }] = [rooms.reign(), election.now()]
    // A node that is catching up passes problems that have long been solved.
    const isCurrent = role !== "electing" && logged !== null && reign !== null && compare(logged, reign) >= 0
    return isCurrent ? rooms.log()!.blocked.get(room) ?? null : null
  }

  const status = (): Rollout.UpdateStatus => {
    const { all, blocked, hasRules = true, inForce = null } = rooms.log() ?? {}
    const voters = hasRules ? [] : group.now()?.voters ?? []
    const awaited = voters.filter((one) => one !== self && (!peers.has(one) || hasOtherRules(one)))
    return {
      inForce,
      hasRules,
      waitsFor: awaited.map((one) => group.servers?.nameOf(one) ?? one),
      problemOf,
      opaque: () => [...blocked?.keys() ?? []].flatMap((room) => all!.rooms.get(room) ?? [])
    }
  }
  return { lead, hasOtherRules, status }
})

export const layer = Layer.scoped(Deploys, make)
