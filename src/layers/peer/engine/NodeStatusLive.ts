/** Implements `NodeStatus` by collecting the state of the other services. */
import { Clock, Effect, Layer, Stream, Struct } from "effect"
import { relevant } from "../../../core/diagnosis/Diagnose.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import { closedRooms, type UpdateStatus } from "../../../core/replication/updates/Rollout.ts"
import { type RoomState, standingsOf } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { mainRoom, type PeerId } from "../../../protocol/Ids.ts"
import type { PeerStatus, Status } from "../../../protocol/Status.ts"
import { ClientPort } from "../../../services/clients/ClientPort.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { Rejections } from "../../../services/clients/Rejections.ts"
import type { Servers } from "../../../services/consensus/Servers.ts"
import { Discovery } from "../../../services/Discovery.ts"
import { Election } from "../../../services/Election.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { BeatChannel } from "../../../services/network/BeatChannel.ts"
import { FailureDetector, type PeerHealth } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"
import { ProgramTimes } from "../../../services/node/ProgramTimes.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { type Peer, PeerLinks } from "../../../services/PeerLinks.ts"
import { Sleeping } from "../../../services/storage/Sleeping.ts"
import { Pairing, type PairingState } from "../../../services/tab/Pairing.ts"
import * as NodeStates from "../../consensus/election/NodeStates.ts"
import * as NoHostReason from "../../consensus/election/NoHostReason.ts"
import * as StorageWait from "../../hosting/faults/StorageWait.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import { playersIn, playersWith, roomOf, unscoredIn } from "../../hosting/PlayerStatuses.ts"
import { inline } from "../../network/queues/Subscribers.ts"

/** How long a disconnected peer stays listed in the status, so that users can see that it left. */
const downShownMs = 10_000

export const playersOf = (game: AnyGame, state: RoomState): Status["players"] =>
  playersWith(game, state, standingsOf(game, state))

/** The new host itself reports no failover time. */
const seenBy = (self: PeerId, reign: Status["reigns"][number]): Status["reigns"][number] =>
  reign.host === self ? { ...reign, interregnumMs: null } : reign

/** Returns a function that lists the peers that are up, and those that went down recently. */
const trackPeers = Effect.fnUntraced(function*(nowMs: () => number) {
  const detector = yield* FailureDetector
  const here = new Map<PeerId, Peer>()
  const gone = new Map<PeerId, { readonly peer: Peer; readonly at: number }>()
  yield* detector.watch(
    inline((change) => {
      if (change._tag === "up") {
        here.set(change.peer.peerId, change.peer)
        gone.delete(change.peer.peerId)
      } else if (change._tag === "down") {
        const peer = here.get(change.peerId)
        here.delete(change.peerId)
        if (peer !== undefined) gone.set(change.peerId, { peer, at: nowMs() })
        for (const [id, entry] of gone) if (nowMs() - entry.at > downShownMs) gone.delete(id)
      }
    })
  )
  return (
    states: Effect.Effect.Success<Effect.Effect.Success<typeof NodeStates.make>>,
    health: ReadonlyMap<PeerId, PeerHealth>,
    routes: Status["routes"] | null
  ): ReadonlyArray<PeerStatus> => {
    const peers: Array<PeerStatus> = []
    for (const [peerId, peer] of here) {
      const { rttMs = null } = health.get(peerId) ?? {}
      const via = peer.via[0] ?? routes?.peers.find((one) => one.peerId === peerId)?.via ?? null
      peers.push({ peerId, name: peer.name, address: peer.address, ...states.of(peerId), rttMs, via })
    }
    for (const [peerId, { at, peer }] of gone) {
      if (nowMs() - at > downShownMs) continue
      const { address, name } = peer
      peers.push({ peerId, name, address, state: "down", behind: null, rttMs: null, via: null })
    }
    return peers.sort((a, b) => a.peerId < b.peerId ? 1 : -1)
  }
})

const describe = (reason: NoHostReason.NoHostReason, isUnanswered: boolean, update: UpdateStatus): string | null => {
  const { broker, missing } = reason
  if (broker !== null) return broker
  if (missing.length > 0) return missing.join(", ")
  if (!update.hasRules) {
    const { inForce, waitsFor } = update
    return waitsFor.length > 0
      ? `${waitsFor.join(", ")} to restart with this version`
      : `a node with version ${inForce?.version}`
  }
  return isUnanswered ? "a node that runs the game with this invitation" : null
}

const awaitedPair = (pairing: PairingState | null): string | null =>
  pairing === null || pairing.isOpen || pairing.mayHost()
    ? null
    : "the nodes that held the latest moves. If they will not return, run \"hostless recover\""

const membershipOf = (
  election: Status["election"],
  servers: Servers | undefined
): Pick<Status, "conflicts" | "election" | "voters"> => {
  if (servers === undefined) return { election }
  const voters = servers.voters()
  const conflicts = servers.conflicts()
  const reported = voters?.members.filter(({ role }) => role === "voter").map(({ id }) => id).sort()
  return {
    election: { ...election, voters: reported ?? election.voters },
    ...(voters !== null && { voters }),
    ...(conflicts.length > 0 && { conflicts })
  }
}

export const layer = Layer.scoped(
  NodeStatus,
  Effect.gen(function*() {
    const config = yield* ClusterConfig
    const game = yield* CurrentGame
    const rules = rulesOf(game)
    const { ruleRunner } = yield* Supervision
    const identity = yield* NodeIdentity
    const discovery = yield* Discovery
    const heartbeats = yield* BeatChannel
    const { counters: linkCounters, routes: linkRoutes, unanswered } = yield* PeerLinks
    const { otherProtocols } = yield* PeerLinks
    const detector = yield* FailureDetector
    const election = yield* Election
    const pairing = yield* Pairing
    const replica = yield* Replica
    // The status names the rules only if the replica knows of them.
    const reportsRules = (yield* Replica).update !== undefined
    const server = yield* GameServer
    const client = yield* GameClient
    const rejections = yield* Rejections
    const times = yield* ProgramTimes
    const clientPort = yield* ClientPort
    const sleeping = yield* Sleeping
    const noHost = yield* NoHostReason.make
    const storageWait = yield* StorageWait.make
    const nodeStates = yield* NodeStates.make
    const clock = yield* Clock.clockWith(Effect.succeed)
    const nowMs = () => Monotonic.nowMs(clock)
    const startedAt = nowMs()

    let firstViewMs: number | null = null
    yield* background(
      "first view timer",
      Stream.runForEach(Stream.take(replica.shown(mainRoom), 1), () =>
        Effect.sync(() => {
          firstViewMs = nowMs() - startedAt
        }))
    )

    const listPeers = yield* trackPeers(nowMs)

    const status = Effect.gen(function*() {
      const { reign } = yield* election.standing
      const states = yield* nodeStates
      const copying = sleeping?.copying()
      const health = yield* detector.health
      const reason = yield* noHost.now
      const rooms = yield* replica.rooms
      const main = rooms.find((state) => state.room === mainRoom) ?? rooms[0]
      const { framesIn, framesOut, framesRejected } = yield* linkCounters
      const { inputsInvalid, ...serverCounters } = yield* server.counters
      const rejected = framesRejected + (yield* discovery.rejected) + (yield* heartbeats.rejected)
        + (yield* rejections.count) + inputsInvalid
      const linked = yield* linkRoutes
      const routes = linked && Struct.omit(linked, "diagnoses")
      const isUnanswered = config.guest === true && rooms.length === 0
      const diagnoses = relevant(linked?.diagnoses ?? [], reign !== null)
      const trouble = replica.trouble()
      const update = replica.update()
      const opaque = update.opaque?.() ?? []
      const closedVersion = update.closedVersion ??
        (reportsRules && update.hasRules ? sleeping?.highestVersion() : 0) ?? 0
      const wait = storageWait()
      const storage = wait && (wait.isOwn ? "this server's disk" : "the disks of a majority of the servers")
      const result: Status = {
        peerId: identity.peerId,
        name: identity.name,
        cluster: config.cluster,
        game: game.name,
        ...(reportsRules && { rules: { own: rules, inForce: update.inForce } }),
        shape: clientPort === null ? "mesh" : "cluster",
        role: states.role,
        behind: states.behind,
        ...(copying && { copying }),
        epoch: reign?.epoch ?? null,
        host: states.role === "electing" ? null : reign?.host ?? null,
        ...membershipOf(yield* election.status, election.servers),
        waitsFor: describe(reason, isUnanswered, update) ?? election.servers?.waitsFor() ??
          (states.role === "electing" ? awaitedPair(pairing) : null) ??
          (storage && `${storage} to accept writes`),
        ...(wait && { storage: wait.relief.length > 0 ? "relieved" : "waiting" }),
        ...(closedVersion > game.version && { closedRooms: closedRooms(closedVersion) }),
        missing: reason.missing,
        unanswered: yield* unanswered,
        ...(diagnoses.length > 0 && { diagnoses }),
        otherProtocols: otherProtocols(),
        tooSlow: (yield* detector.tooSlow).map(noHost.nameOf),
        ...(trouble && { trouble }),
        seq: main?.seq ?? (0 as Status["seq"]),
        clock: main?.clock ?? (0 as Status["clock"]),
        tickRate: game.tickRate,
        uptimeMs: nowMs() - startedAt,
        firstViewMs,
        loadMs: times.loadMs,
        peers: listPeers(states, health, routes),
        ...(routes && { routes }),
        players: playersIn(game, ruleRunner, rooms),
        ...unscoredIn(game, opaque),
        rooms: yield* Effect.forEach(
          [...rooms, ...opaque],
          (state) => Effect.map(server.lag(state.room), (lag) => roomOf(game, state, lag))
        ),
        reigns: (yield* replica.reigns).map((entry) => seenBy(identity.peerId, entry)),
        counters: {
          framesIn,
          framesOut,
          framesRejected: rejected,
          ...serverCounters,
          ...(yield* replica.counters),
          inputsDisputed: yield* client.disputed
        }
      }
      return result
    })

    return { status }
  })
)
