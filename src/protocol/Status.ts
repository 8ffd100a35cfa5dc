/** `GET /api/status`: the cluster as one node sees it. Stable: fields are added, never changed or removed. */
import { Schema } from "effect"
import { NodeState, Trouble } from "./Condition.ts"
import { Diagnosis } from "./Diagnosis.ts"
import { OtherProtocol, Unanswered } from "./Discovery.ts"
import { Clock, Count, Epoch, GroupId, Name, PeerId, RoomId, SeatId, Seq } from "./Ids.ts"
import { Stage } from "./Match.ts"
import { optional } from "./Optional.ts"
import { ReignCause } from "./Reign.ts"
import { RoutesStatus } from "./Routes.ts"
import { RulesId } from "./RulesId.ts"
import { VotersStatus } from "./Voters.ts"

export { NodeState }

export const PeerStatus = Schema.Struct({
  peerId: PeerId,
  name: Name,
  address: Schema.String,
  state: NodeState,
  /** How many events the peer is behind its host if it is stalled, otherwise null. */
  behind: Schema.NullOr(Count),
  /** The smoothed round-trip time, or null before the first measurement. */
  rttMs: Schema.NullOr(Schema.Number),
  /** The peer that relays the link, or null for a direct link. */
  via: Schema.NullOr(PeerId)
})
export type PeerStatus = typeof PeerStatus.Type

export const ReignStatus = Schema.Struct({
  epoch: Epoch,
  host: PeerId,
  /** The failover time. Null on the host itself, and if this node saw no tick of the previous reign. */
  interregnumMs: Schema.NullOr(Schema.Number),
  cause: ReignCause
})
export type ReignStatus = typeof ReignStatus.Type

export const RoomStatus = Schema.Struct({
  room: RoomId,
  game: Name,
  /** The stage of the room's match, or `open` for drop-in games. */
  state: Schema.Union(Stage, Schema.Literal("open", "ended")),
  seq: Seq,
  clock: Clock,
  /** Each seat is listed in the status's `players` or `unscoredPlayers`. */
  seats: Count,
  /** On the host, how many events each follower (by id) has not yet acknowledged. Empty on other nodes. */
  lag: Schema.Record({ key: Schema.String, value: Count }),
  /** If the room's effects are delivered: how many are waiting, and whether the room is paused until there are fewer. */
  effects: optional(Schema.Struct({ pending: Count, isFull: Schema.Boolean })),
  /** Set while the room waits for a fix: the rule that failed, and when, in milliseconds since 1970. */
  suspended: optional(Schema.Struct({ rule: Schema.String, sinceMs: Count }))
})

export const PlayerStatus = Schema.Struct({
  room: RoomId,
  seat: SeatId,
  name: Schema.String,
  score: Schema.Number,
  gamesWon: Schema.Number,
  node: PeerId,
  away: Schema.Boolean,
  /** The number of the last applied input. `inputHash` is the hash of all of them, or 0 in a game with secrets. */
  lastInput: Count,
  inputHash: Count
})

export const Counters = Schema.Struct({
  framesIn: Count,
  framesOut: Count,
  /** Messages on any port that failed schema, framing or handshake checks. */
  framesRejected: Count,
  /** Messages that were ignored because they came from an older epoch. */
  framesFenced: Count,
  inputsApplied: Count,
  /** Inputs received again after they had been applied or queued. */
  inputsDuplicate: Count,
  /**
   * Events that this node, as host, resent to peers that lacked them. `snapshotsSent` counts whole rooms sent instead.
   * Both are 0 in a committed game, whose events travel in the Raft log.
   */
  eventsResent: Count,
  snapshotsSent: Count,
  /** Reports from clients whose running hash showed a missing or duplicated input. Anything but 0 is a bug. */
  inputsDisputed: Count,
  /** How often a client would have been shown an earlier clock or score from the same lineage. */
  regressions: Count,
  /** How often healing a partition undid play that this node's clients had seen, and they were notified. */
  lossesTold: Count
})
export type Counters = typeof Counters.Type

/** How the host is elected. With Raft, also the group and term as this node knows them. */
export const ElectionStatus = Schema.Struct({
  by: Schema.Literal("bully", "raft"),
  /**
   * Set on runners and gateways, whose hosts are not elected but assigned in the cluster's registry. `term` and
   * `voters` are then empty, and `by` is `raft`.
   */
  assignedBy: optional(Schema.Literal("registry")),
  group: Schema.NullOr(GroupId),
  term: Schema.NullOr(Count),
  /**
   * The nodes of which a host needs a majority, as this node knows them. Empty if no quorum is required. A server that
   * replaces a voter is listed in its place once the replacement is complete.
   */
  voters: Schema.Array(PeerId),
  /** The last entry of the group's log that this node has applied, which is the last it knows to be committed. */
  index: Schema.NullOr(Count)
})
export type ElectionStatus = typeof ElectionStatus.Type

/** On runners and gateways: how many shards each runner owns and is the standby for. */
export const ShardingStatus = Schema.Struct({
  /**
   * Whether this node is ready for players. A runner is ready once it has its share of the shards, each with a standby.
   */
  isReady: Schema.Boolean,
  /** Set only by a gateway: like `isReady`, but also true while only the storage is failing. */
  isServing: optional(Schema.Boolean),
  /** Why this node is not ready. Missing if it is. */
  notReady: optional(Schema.String),
  /** Whether this runner has finished draining and can stop without affecting players. */
  isDrained: Schema.Boolean,
  /** On a storage: the id that this server has in `runners`. */
  runner: optional(PeerId),
  runners: Schema.Array(
    Schema.Struct({
      peerId: PeerId,
      name: Name,
      group: Schema.String,
      isDraining: Schema.Boolean,
      owns: Count,
      standsBy: Count
    })
  )
})
export type ShardingStatus = typeof ShardingStatus.Type

/** A cluster that has the same name as this node's, but was founded separately. */
const Conflict = Schema.Struct({ cluster: GroupId, servers: Schema.Array(Name) })

/** Numbers of rooms. `left` is null while it is not known. */
const CopyStatus = Schema.Struct({ copied: Count, left: Schema.NullOr(Count) })

export const Status = Schema.Struct({
  peerId: PeerId,
  name: Name,
  cluster: Name,
  game: Name,
  /** `mesh`: every player runs a node. `cluster`: this node also serves players who do not. */
  shape: Schema.Literal("mesh", "cluster"),
  /** `stalled`: this node gets its host's heartbeats but not its events. */
  role: Schema.Literal("host", "peer", "electing", "stalled"),
  /** How many events this node is behind its host if it is stalled, otherwise null. */
  behind: Schema.NullOr(Count),
  /** Set while this node exchanges sleeping rooms with its host. It gets no events until that is done. */
  copying: optional(CopyStatus),
  epoch: Schema.NullOr(Epoch),
  host: Schema.NullOr(PeerId),
  election: ElectionStatus,
  /** On a server with a data directory and a majority, once it is in a cluster. */
  voters: optional(VotersStatus),
  /** The other clusters that this one has met, and cannot merge with. Missing if there are none. */
  conflicts: optional(Schema.Array(Conflict)),
  /** Describes an outage that blocks the whole cluster, such as an unavailable broker. Otherwise null. */
  waitsFor: Schema.NullOr(Schema.String),
  /** The names of the missing members, when their absence leaves no majority and so no host. */
  missing: Schema.Array(Name),
  /** Nodes that announce themselves but do not answer when dialled. */
  unanswered: Schema.Array(Unanswered),
  /** Why this node cannot connect over the internet. Missing if there is no such problem. */
  diagnoses: optional(Schema.Array(Diagnosis)),
  /** Nodes heard in the last 10 s that speak another protocol version. */
  otherProtocols: Schema.Array(OtherProtocol),
  /** This node's rules, and those that its rooms run. They differ during a deploy. */
  rules: optional(Schema.Struct({ own: RulesId, inForce: Schema.NullOr(RulesId) })),
  /** The names of overloaded nodes, which send heartbeats at under half the normal rate. */
  tooSlow: Schema.Array(Name),
  /**
   * Set while this server cannot store moves. They are `waiting`, or the server is `relieved` by others that can store
   * them.
   */
  storage: optional(Schema.Literal("waiting", "relieved")),
  /** Set while this version keeps the rooms of a newer one closed. It names the remedies. */
  closedRooms: optional(Schema.String),
  /** A problem with this node's journal or state. */
  trouble: optional(Trouble),
  /** `seq` and `clock` describe the room `main`, or the first room if there is no `main`. */
  seq: Seq,
  clock: Clock,
  tickRate: Schema.Int,
  uptimeMs: Schema.Number,
  /** The time from the end of module loading to the first view, or null until then. */
  firstViewMs: Schema.NullOr(Schema.Number),
  /** How long the program's modules took to load. */
  loadMs: Schema.NullOr(Schema.Number),
  peers: Schema.Array(PeerStatus),
  /** On a node that uses WebRTC, the route to each peer and the state of the servers. */
  routes: optional(RoutesStatus),
  players: Schema.Array(PlayerStatus),
  /**
   * The players of rooms that are saved under other rules than this node's, as they are during an update. The node cannot
   * compute their scores, so `players` lacks them. Missing if there are none.
   */
  unscoredPlayers: optional(Schema.Array(PlayerStatus.omit("score", "gamesWon"))),
  rooms: Schema.Array(RoomStatus),
  reigns: Schema.Array(ReignStatus),
  counters: Counters,
  sharding: optional(ShardingStatus)
})
export type Status = typeof Status.Type
