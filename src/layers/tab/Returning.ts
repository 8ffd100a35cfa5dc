/** Decides when a tab's engine may host: not while another tab may hold a newer match, or already has a host. */
import { Effect, Layer } from "effect"
import { areNarrow } from "../../core/election/health/Congestion.ts"
import { connectMs } from "../../core/tab/Joining.ts"
import type { Peer } from "../../core/tab/LastSeenPeers.ts"
import { playersOf } from "../../core/tab/pair/Absent.ts"
import { listenMsAfter } from "../../core/tab/Settings.ts"
import type { Card } from "../../protocol/Card.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { comparePositions, type MatchPosition, positionOf } from "../../protocol/MatchPosition.ts"
import { equals } from "../../protocol/Reign.ts"
import { Election } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { RoomOrdering } from "../../services/host/RoomOrdering.ts"
import { FailureDetector, type PeerHealth } from "../../services/network/FailureDetector.ts"
import { paced } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { supervised } from "../../services/node/Supervisor.ts"
import { HeldBack } from "../consensus/election/HeldBack.ts"
import { LightClients } from "../consensus/election/LightClients.ts"
import { Awaited } from "../network/health/Awaited.ts"
import { Company } from "./Company.ts"
import { Directory } from "./Directory.ts"
import { HeardReplicas } from "./HeardReplicas.ts"
import { PartyLinks } from "./PartyLinks.ts"
import { StoredCheckpoint } from "./StoredCheckpoint.ts"

type Health = ReadonlyMap<PeerId, PeerHealth>

const checkEveryMs = 100
/** A longer pause would look like a freeze. */
const idleCheckEveryMs = 250
/** How long a promoted tab that has lost its host gives other replicas to show up. */
const rollCallMs = 1_000
/** After a freeze, the heartbeats that were buffered during it have become too old to count after this long. */
const thawedMs = 1_500

/** For one run of the engine. `before` goes below it and `after` above it. */
export const make = Effect.gen(function*() {
  const [company, directory, heard, stored] = yield* Effect.all([Company, Directory, HeardReplicas, StoredCheckpoint])
  const { beatEveryMs, suspectAfterMs } = yield* ClusterConfig
  const { lifetime } = yield* CurrentGame
  const { holderOf } = yield* PartyLinks
  const clock = yield* Effect.clock
  const { lastSeen, linked } = company
  const nowMs = (): number => Monotonic.nowMs(clock)
  const startedAtMs = nowMs()
  const found = stored.position()
  const epochFloor = company.epochs.floorFrom(found)
  const heardWithinMs = Math.max(1_000, 4 * beatEveryMs)
  /** True until a tab that was a light client has played as a replica. */
  let isPromoted = stored.get() !== null || lastSeen.away !== "closed"
  let position = (): MatchPosition | null => found
  let outrankedSinceMs: number | null = null

  const nodesOf = (health: Health): ReadonlyMap<PeerId, Peer> =>
    new Map(Array.from(health, ([id, { awaits = [], rttMs, silentMs, state }]) => [
      id,
      { awaits, isHeard: state === "up" && rttMs !== null && silentMs < heardWithinMs }
    ]))
  /** A promoted tab has links to only some of the replicas at first, so the others may well have a host. */
  const mayHaveRival = (health: Health): boolean => {
    if (company.cards().some(({ host }) => host !== undefined && host !== directory.own().id)) return true
    const sinceMs = company.hostlessSinceMs() ?? nowMs()
    return nowMs() - sinceMs < rollCallMs || (nowMs() - startedAtMs < connectMs
      && heard.list().some(({ heardAtMs, peerId }) => heardAtMs >= sinceMs && !health.has(peerId)))
  }
  /** A tab with a newer copy is about to start its engine, or to link with this one. */
  const isOutranked = (health: Health): boolean => {
    const isAhead = (card: Card): boolean =>
      !health.has(card.id) && card.lacksEngine !== true && comparePositions(card.position ?? null, position()) > 0
    outrankedSinceMs = company.cards().some(isAhead) ? outrankedSinceMs ?? nowMs() : null
    return outrankedSinceMs !== null && nowMs() - outrankedSinceMs < connectMs
  }
  const isHeldBack = (health: Health): boolean => {
    if (company.absent(nodesOf(health)).length > 0) return true
    if (isPromoted && (mayHaveRival(health) || stored.get() === "damaged")) return true
    if ((isPromoted || lastSeen.away !== null) && isOutranked(health)) return true
    return lastSeen.away === "closed" && linked !== "never" && company.isConnecting()
  }

  const watch = Effect.fnUntraced(function*({ store }: RoomOrdering["Type"]) {
    const election = yield* Election
    const detector = yield* FailureDetector
    position = () => positionOf(store.heads())
    const hasHost = (): boolean => election.now().role !== "electing"
    let health = yield* detector.health
    let last = position()
    let cutOffMs = 0
    const isCutOff = (): boolean => {
      const { reign } = election.now()
      return cutOffMs > 0 && ![...health.values()].some((one) => one.state === "up" && equals(one.reign, reign))
    }
    const isWeak = (): boolean => {
      const { reign, role } = election.now()
      return role === "host"
        ? areNarrow(health.values(), 1)
        : reign !== null && health.get(reign.host)?.isNarrow === true
    }
    /** A game with a lifetime keeps its clock, and waits for nobody. */
    const players = (): ReadonlyArray<PeerId> =>
      lifetime !== undefined ?
        [] :
        store.ids().flatMap((room) =>
          playersOf(store.get(room)!.state).map(({ node, tokenHash }) => holderOf({ room, tokenHash }) ?? node)
        )
    yield* company.attach({ nodes: () => nodesOf(health), hasHost, position, isCutOff, isWeak, players })
    yield* Effect.addFinalizer(() => Effect.sync(() => stored.get() === null && stored.supersede(position())))
    /** An idle room has no events to show that a thawed tab has caught up, so its host's heartbeats must. */
    const isBackAtRest = (): boolean => {
      const awakeMs = clock.unsafeCurrentTimeMillis() - lastSeen.backAtMs
      if (lastSeen.away !== "frozen" || awakeMs < thawedMs + heardWithinMs) return false
      const { reign, role } = election.now()
      const nodes = nodesOf(health)
      if (role === "electing" || reign === null || last?.reign.epoch !== reign.epoch) return false
      return role === "host" ? company.absent(nodes).length === 0 : nodes.get(reign.host)?.isHeard === true
    }
    const look = Effect.zipWith(detector.health, detector.cutOffMs, (now, waitMs) => {
      const before = last
      last = position()
      const hasPlayed = comparePositions(before, last) !== 0 && hasHost()
      health = now
      cutOffMs = waitMs
      company.look(hasPlayed || isBackAtRest())
      if (hasPlayed && stored.get() === "damaged") stored.supersede(last)
      isPromoted &&= !hasPlayed
      // Starting an engine can stall a slow device, which is no freeze.
      if (!isPromoted) lastSeen.suspectAfterMs = suspectAfterMs
    })
    yield* supervised("returning", paced(checkEveryMs, idleCheckEveryMs, look))
  })

  return {
    listenMs: listenMsAfter[lastSeen.away === null ? "never" : linked],
    before: Layer.mergeAll(
      Layer.succeed(HeldBack, isHeldBack),
      Layer.succeed(Awaited, company.absent),
      Layer.succeed(LightClients, {
        lightClientsAt: (id) =>
          (id === directory.own().id ? directory.own() : directory.others().get(id)?.card)?.heirs ?? 0,
        unseenEpoch: () => epochFloor(isPromoted)
      })
    ),
    // A committed game has no `RoomOrdering`, and waits for its majority instead.
    after: Layer.scopedDiscard(Effect.flatMap(Effect.serviceOption(RoomOrdering), Effect.transposeMapOption(watch)))
  }
})
