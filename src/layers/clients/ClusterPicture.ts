/** Builds the `ClusterView` that a node shows its clients, from its links, failure detector, election and rooms. */
import { Effect } from "effect"
import { Deploys } from "../../core/client/session/Deploys.ts"
import { relevant } from "../../core/diagnosis/Diagnose.ts"
import { isSame, rulesOf } from "../../core/host/RulesId.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { type AnyGame, seatsMax } from "../../games/Game.ts"
import { nameOf, type PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/Reign.ts"
import type { NodeView, RoomSummary } from "../../protocol/Session.ts"
import { ClientPort } from "../../services/clients/ClientPort.ts"
import type { ClusterView } from "../../services/clients/GameClient.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import { Election } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica } from "../../services/host/Replica.ts"
import { SharedPage } from "../../services/http/SharedPage.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { type Peer, PeerLinks } from "../../services/PeerLinks.ts"
import { Journal } from "../../services/storage/Journal.ts"
import * as NodeStates from "../consensus/election/NodeStates.ts"
import * as NoHostReason from "../consensus/election/NoHostReason.ts"
import * as StorageWait from "../hosting/faults/StorageWait.ts"
import { select } from "../network/queues/Select.ts"
import * as Networks from "../network/sockets/Networks.ts"

/** Rules that throw end their room, but must not stop the list. */
const seatsMinOf = ({ match }: AnyGame, { options }: RoomState): Pick<RoomSummary, "seatsMin"> => {
  try {
    const { max = 0, min = 0 } = match?.players(options) ?? {}
    return Number.isInteger(min) && min > 0 && min < max ? { seatsMin: min } : {}
  } catch {
    return {}
  }
}

/** A room's summary for room lists. */
export const summaryOf = (game: AnyGame, state: RoomState): RoomSummary => ({
  room: state.room,
  players: state.seats.filter((record) => record.awaySince === null).length,
  seatsMax: seatsMax(game, state.options),
  ...seatsMinOf(game, state),
  clock: state.clock,
  stage: state.match?.stage ?? null,
  options: state.options,
  ...(state.suspended && { isSuspended: true })
})

/** Returns a function that finds what a deploy means for this node's clients. */
const deployReader = Effect.gen(function*() {
  const own = rulesOf(yield* CurrentGame)
  const replica = yield* Replica
  const { name } = yield* NodeIdentity
  const deploys = new Deploys(own, (yield* ClusterConfig).undoVersion)
  const rulesAt = (peer?: Peer) => peer?.rules ?? own
  return (hostId: PeerId | null, peers: ReadonlyArray<Peer>, rooms: ReadonlyArray<RoomState>) => {
    const { hasRules, inForce, waitsFor } = replica.update()
    const host = hostId === null ? null : rulesAt(peers.find(({ peerId }) => peerId === hostId))
    const awaited = hasRules || waitsFor.length > 0 ? waitsFor : [name]
    return {
      deploy: deploys.look({ hasRules, host, inForce, peers: peers.map(rulesAt), rooms }),
      updating: awaited.slice(0, membersMax).map((one) => nameOf(one, 48)),
      /** A host with other rules is of no use to this node's clients. */
      isHosted: hasRules && host !== null && isSame(host, own),
      lacksRules: (peer: Peer): boolean => !isSame(rulesAt(peer), inForce ?? own)
    }
  }
})

export const make = Effect.gen(function*() {
  const game = yield* CurrentGame
  const identity = yield* NodeIdentity
  const election = yield* Election
  const links = yield* PeerLinks
  const detector = yield* FailureDetector
  const replica = yield* Replica
  const waitedFor = yield* NoHostReason.make
  const nodeStates = yield* NodeStates.make
  const page = yield* SharedPage
  const clientPort = yield* ClientPort
  const moderator = yield* Moderator
  const readDeploy = yield* deployReader
  const journal = yield* Journal
  const storageWait = yield* StorageWait.make
  const undoneRooms = select(replica, (state) => state.undo === undefined ? undefined : state)
  const summaries = select(replica, (state): RoomSummary => ({
    ...summaryOf(game, state),
    ...(moderator !== null && state.moderation?.moderator === moderator && { isOurs: true })
  }))

  const collect = Effect.gen(function*() {
    const { reign, role } = yield* election.standing
    const { index, term, voters } = yield* election.status
    const health = yield* detector.health
    const states = yield* nodeStates
    const { broker, missing } = yield* waitedFor.now
    const tooSlow = yield* detector.tooSlow
    // Clients move to these nodes when this one fails.
    const peers = (yield* links.peers).filter(({ peerId }) => election.servers?.isRival(peerId) !== true)
    const unanswered = yield* links.unanswered
    const routes = yield* links.routes
    const diagnoses = relevant(routes?.diagnoses ?? [], reign !== null)
    const host = role === "electing" || reign === null ? null : reign.host
    const rooms = yield* summaries
    const { deploy, isHosted, lacksRules, updating } = readDeploy(host, peers, yield* undoneRooms)
    const nodes: Array<NodeView> = peers.map((peer) => {
      const { behind, state } = states.of(peer.peerId)
      const { route, via } = routes?.peers.find(({ peerId }) => peerId === peer.peerId) ?? {}
      return {
        peerId: peer.peerId,
        name: peer.name,
        address: peer.address,
        self: false,
        role: peer.peerId === host ? "host" : "peer",
        state,
        ...behindOf(behind),
        rttMs: round(health.get(peer.peerId)?.rttMs ?? null),
        ...(route && { route }),
        ...(via && { via: waitedFor.nameOf(via) }),
        ...(lacksRules(peer) && { lacksRules: true }),
        clientPort: peer.clientPort,
        epoch: health.get(peer.peerId)?.reign?.epoch ?? null
      }
    })
    nodes.push({
      peerId: identity.peerId,
      name: identity.name,
      address: Networks.addressesOf(links.place.address).join(", "),
      self: true,
      role: host === identity.peerId ? "host" : "peer",
      state: states.state,
      ...behindOf(states.behind),
      rttMs: null,
      ...(deploy?.lacksRules && { lacksRules: true }),
      clientPort,
      epoch: reign?.epoch ?? null
    })
    nodes.sort((a, b) => a.peerId < b.peerId ? 1 : -1)
    const trouble = replica.trouble()
    const clusterId = election.servers?.voters()?.cluster
    const wait = storageWait()
    const unavailableRooms = wait === null ? [] : rooms.map(({ room }) => room).filter(wait.holds)
    const view: ClusterView = {
      ...(clusterId !== undefined && { clusterId }),
      epoch: reign?.epoch ?? null,
      host: host === null || !isHosted ? null : {
        peerId: host,
        name: waitedFor.nameOf(host),
        self: host === identity.peerId,
        rttMs: host === identity.peerId ? 0 : round(health.get(host)?.rttMs ?? null)
      },
      ...(broker === null ? {} : { waitsFor: broker }),
      ...(missing.length === 0 ? {} : { missing, voters: voters.length }),
      ...(updating.length > 0 && { updating }),
      ...(deploy && { deploy }),
      ...(unanswered.length === 0 ? {} : { unanswered }),
      ...(diagnoses.length === 0 ? {} : { diagnoses }),
      ...(tooSlow.length === 0 ? {} : { tooSlow: tooSlow.slice(0, membersMax).map(waitedFor.nameOf) }),
      ...behindOf(states.behind),
      ...(trouble && { trouble: trouble.what }),
      ...((wait !== null || !journal.isSaving()) && { isStorageFailing: true }),
      ...(wait !== null && wait.relief.length > 0 && { isRelieved: true }),
      ...(unavailableRooms.length > 0 && { unavailableRooms }),
      nodes,
      rooms,
      log: term === null || index === null ? null : { term, index, voters: voters.length },
      // Nodes without the rules in force must not send their pages back and forth between them.
      pages: (deploy?.lacksRules
        ? peers.filter((peer) => !lacksRules(peer))
        : [{ name: identity.name, page }, ...peers])
        .flatMap((one) => one.page === null ? [] : [{ name: one.name, page: one.page }])
    }
    return view
  })
  return { lookAround: collect, nameOf: waitedFor.nameOf }
})

const behindOf = (behind: number | null) => behind === null ? {} : { behind }

const round = (ms: number | null): number | null => ms === null ? null : Math.round(ms * 100) / 100
