/** `GET /api/status`: the cluster as one node sees it. Stable: fields are added, never changed or removed. */
import { Schema } from "effect"
import { Unanswered } from "./Discovery.ts"
import { Clock, Count, Epoch, GroupId, Name, PeerId, RoomId, SeatId, Seq } from "./Ids.ts"
import { Trouble } from "./Journal.ts"
import { Stage } from "./Match.ts"
import { ReignCause } from "./Reign.ts"

/**
 * `up`: it plays with this node. `suspect`: nothing is heard of it. `stalled`: it is heard, but gets no events of its host.
 * `waiting`: it is heard, but nobody hosts, or another than here. `down`: its link has ended.
 */
export const NodeState = Schema.Literal("up", "suspect", "stalled", "waiting", "down")
export type NodeState = typeof NodeState.Type

export const PeerStatus = Schema.Struct({
  peerId: PeerId,
  name: Name,
  address: Schema.String,
  state: NodeState,
  /** How many events of its host it lacks, where it is stalled; else null. */
  behind: Schema.NullOr(Count),
  /** Smoothed round trip, or null before the first measure. */
  rttMs: Schema.NullOr(Schema.Number),
  /** The peer that carries the link, where the two cannot reach each other. */
  via: Schema.NullOr(PeerId)
})
export type PeerStatus = typeof PeerStatus.Type

export const ReignStatus = Schema.Struct({
  epoch: Epoch,
  host: PeerId,
  /** Null on the host itself, and where this node saw no tick of the reign before. */
  interregnumMs: Schema.NullOr(Schema.Number),
  cause: ReignCause
})
export type ReignStatus = typeof ReignStatus.Type

export const RoomStatus = Schema.Struct({
  room: RoomId,
  game: Name,
  /** How its match stands; `open` where people come and go while the game is played. */
  state: Schema.Union(Stage, Schema.Literal("open", "ended")),
  seq: Seq,
  clock: Clock,
  seats: Count,
  /** On the host: how many events each follower, by id, is not known to hold yet. Empty elsewhere. */
  lag: Schema.Record({ key: Schema.String, value: Count })
})

export const PlayerStatus = Schema.Struct({
  room: RoomId,
  seat: SeatId,
  name: Schema.String,
  score: Schema.Number,
  gamesWon: Schema.Number,
  node: PeerId,
  away: Schema.Boolean,
  /** The last input applied and the running hash of all of them. */
  lastInput: Count,
  inputHash: Count
})

export const Counters = Schema.Struct({
  framesIn: Count,
  framesOut: Count,
  /** What failed its schema, its frame or its handshake, on any port. */
  framesRejected: Count,
  /** Messages of an older reign, which changed nothing. */
  framesFenced: Count,
  inputsApplied: Count,
  /** Inputs that came again after they had been applied or queued. */
  inputsDuplicate: Count,
  /**
   * What this node, as host, sent again to peers that lacked it: events, and whole rooms where it was too much. 0 in a
   * committed game, whose events Raft's log carries.
   */
  eventsResent: Count,
  snapshotsSent: Count,
  /** Screens' inputs found missing or doubled by their running hash; always 0 unless a promise is broken. */
  inputsDisputed: Count,
  /** Times that a screen would have been shown an older clock or score of its own lineage. */
  regressions: Count,
  /** Times that a split's healing undid what this node's screens had been shown, and they were told so. */
  lossesTold: Count
})
export type Counters = typeof Counters.Type

/** How the host is elected; by Raft: the group whose leader hosts and its term, as this node knows them. */
export const ElectionStatus = Schema.Struct({
  by: Schema.Literal("bully", "raft"),
  group: Schema.NullOr(GroupId),
  term: Schema.NullOr(Count),
  /** Of whom a host needs a majority, as this node knows them; none where it needs none. */
  voters: Schema.Array(PeerId),
  /** Up to which entry this node has applied the group's log: all that is committed, as far as it knows. */
  index: Schema.NullOr(Count)
})
export type ElectionStatus = typeof ElectionStatus.Type

/** At runners and gateways: who holds how many shards, and stands by for how many. */
export const ShardingStatus = Schema.Struct({
  /** Whether players should be sent here; of a runner, whether it has its share of the shards, and each of them a standby. */
  isReady: Schema.Boolean,
  /** Whether this runner was asked to drain, and can end now without anybody noticing. */
  isDrained: Schema.Boolean,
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

export const Status = Schema.Struct({
  peerId: PeerId,
  name: Name,
  cluster: Name,
  game: Name,
  /** `mesh`: everybody who plays is a node; `cluster`: this node takes players who are none. */
  shape: Schema.Literal("mesh", "cluster"),
  /** `stalled`: this node hears its host, but gets no events of it. */
  role: Schema.Literal("host", "peer", "electing", "stalled"),
  /** How many events of its host this node lacks, where it is stalled; else null. */
  behind: Schema.NullOr(Count),
  epoch: Schema.NullOr(Epoch),
  host: Schema.NullOr(PeerId),
  election: ElectionStatus,
  /** What everybody waits for, since without it nobody reaches anybody: a broker that is away; or null. */
  waitsFor: Schema.NullOr(Schema.String),
  /** Names of the members without whom there is no majority, so no host. */
  missing: Schema.Array(Name),
  /** Nodes that are announced, and answer no dial. */
  unanswered: Schema.Array(Unanswered),
  /** Names of the nodes whose machines have too much to do: they beat less than half as often as they should. */
  tooSlow: Schema.Array(Name),
  /** What is amiss at this node though play goes on. */
  trouble: Schema.optionalWith(Trouble, { exact: true }),
  /** Of the room `main`, or of the first there is. */
  seq: Seq,
  clock: Clock,
  tickRate: Schema.Int,
  uptimeMs: Schema.Number,
  /** From the program's start (modules loaded) to the first view, or null before it. */
  firstViewMs: Schema.NullOr(Schema.Number),
  /** How long loading the program's modules took before that. */
  loadMs: Schema.NullOr(Schema.Number),
  peers: Schema.Array(PeerStatus),
  players: Schema.Array(PlayerStatus),
  rooms: Schema.Array(RoomStatus),
  reigns: Schema.Array(ReignStatus),
  counters: Counters,
  sharding: Schema.optionalWith(ShardingStatus, { exact: true })
})
export type Status = typeof Status.Type
