/**
 * Between a screen and the node that serves it, over WebSocket: the same frames as between nodes.
 *
 * Views are conflated: a slow screen misses some, and a delta whose base it lacks is not applied; it then asks for a
 * snapshot (`resync`). Each frame carries the epoch it belongs to; a screen drops what is older than it has seen.
 *
 * Each `join` begins a subscription, under a number that the screen chooses. Whatever the node says of a room names the
 * subscription that it belongs to, since the screen may have gone on to another room while that was under way:
 * `join 1 A`, `join 2 B`, and then a view of A, which names 1 and is not taken for one of B.
 */
import { Schema } from "effect"
import { Port, Unanswered } from "./Discovery.ts"
import { Count, Epoch, Name, PeerId, Profile, RoomId, SeatId, SeatToken } from "./Ids.ts"
import { inputsPerMessageMax, NumberedInput, SeatRefusal } from "./Input.ts"
import { Trouble } from "./Journal.ts"
import { Act, RoomOptions, Stage } from "./Match.ts"
import { membersMax, ReignCause } from "./Reign.ts"
import { NodeState } from "./Status.ts"
import { RoomView } from "./View.ts"

/** Grows with every `join` of a screen, at whichever nodes; it means nothing to anybody else. At most 2³² − 1. */
export const Subscription = Schema.Int.pipe(Schema.between(1, 0xffff_ffff))

// ---------------------------------------------------------------- screen → node

/** By which codec the screen reads views, as its hash. Where the node has no such, or none is told, they come as MessagePack. */
const views = Schema.optionalWith(Schema.Int, { exact: true })

/** The first message of a screen. Without `seat` it only watches. */
export const Join = Schema.TaggedStruct("join", {
  version: Schema.Int,
  subscription: Subscription,
  room: RoomId,
  seat: Schema.NullOr(Schema.Struct({ token: SeatToken, profile: Profile })),
  /** The seat that it had before. Views tell of that one's inputs until `seated`, so that a player who moves is never without one. */
  had: Schema.optionalWith(SeatId, { exact: true }),
  views,
  /** The screen goes on by the game's `ahead`: of views as bits it is sent only news, and a heartbeat. */
  foresees: Schema.optionalWith(Schema.Literal(true), { exact: true })
})

/** All inputs that no view has acknowledged yet, oldest first. `epoch`: the newest that the screen has seen. */
export const Inputs = Schema.TaggedStruct("inputs", {
  epoch: Epoch,
  inputs: Schema.Array(NumberedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerMessageMax))
})

/** The screen lacks the base of a delta, or reads views by another codec from now on. */
export const Resync = Schema.TaggedStruct("resync", { views })

/** The player gives the seat up. */
export const Leave = Schema.TaggedStruct("leave", {})

/** For the round trip; `at` is the screen's own, and comes back as it was. */
export const Ping = Schema.TaggedStruct("ping", {
  at: Schema.Number,
  /** Where views may get lost: the number of the newest that has come, which may be the base of changes from now on. */
  holds: Schema.optionalWith(Count, { exact: true })
})

/** What the player's seat does besides playing (`Match.due`), said again until the view shows it. */
export const SayAct = Schema.TaggedStruct("act", { act: Act, ballot: Count })

/** Opens a room with these options of the game, unless there is one of that name. It is joined as any other. */
export const Open = Schema.TaggedStruct("open", { room: RoomId, options: RoomOptions })

/** How well the program plays: from what a beginner beats to what the game's bot can. */
export const BotLevel = Schema.Literal("easy", "medium", "hard")
export type BotLevel = typeof BotLevel.Type

/** Somebody who plays asks the program to play along, until another person comes. */
export const AddBot = Schema.TaggedStruct("add-bot", { level: BotLevel })

export const ScreenMessage = Schema.Union(Inputs, Ping, Resync, Join, Leave, SayAct, Open, AddBot)
export type ScreenMessage = typeof ScreenMessage.Type

// ---------------------------------------------------------------- node → screen

/** A node as the panel shows it. */
export const NodeView = Schema.Struct({
  peerId: PeerId,
  name: Name,
  address: Schema.String,
  self: Schema.Boolean,
  role: Schema.Literal("host", "peer"),
  state: NodeState,
  /** How many events of its host it lacks, where it is stalled. */
  behind: Schema.optionalWith(Count, { exact: true }),
  rttMs: Schema.NullOr(Schema.Number),
  /** Where the node takes thin clients, if it does. */
  clientPort: Schema.NullOr(Port),
  /** The epoch of the reign that the node has accepted, as far as is known. */
  epoch: Schema.NullOr(Epoch)
})
export type NodeView = typeof NodeView.Type

export const RoomSummary = Schema.Struct({
  room: RoomId,
  players: Count,
  seatsMax: Count,
  clock: Count,
  /** Null where people come and go while the game is played. */
  stage: Schema.NullOr(Stage),
  /** What the room was opened with. */
  options: Schema.NullOr(RoomOptions),
  /** Where each room has a host of its own. */
  host: Schema.optionalWith(PeerId, { exact: true }),
  /** Whether this node's own people are in charge there. */
  isOurs: Schema.optionalWith(Schema.Literal(true), { exact: true })
})
export type RoomSummary = typeof RoomSummary.Type

/** A page where this seat would be served if this node went away. */
export const Elsewhere = Schema.Struct({ name: Name, page: Schema.String })
export type Elsewhere = typeof Elsewhere.Type

/** Where a Raft log says who hosts: its term, up to which entry this node has applied it, and how many vote. */
export const LogView = Schema.Struct({
  term: Count,
  index: Count,
  voters: Count
})
export type LogView = typeof LogView.Type

/** Sent at once to every screen, before it joins. */
export const Welcome = Schema.TaggedStruct("welcome", {
  version: Schema.Int,
  cluster: Name,
  game: Name,
  tickRate: Schema.Int,
  peerId: PeerId,
  name: Name,
  /** How long the cluster keeps the seat of a player who is gone, in milliseconds. */
  seatKeptMs: Schema.optionalWith(Count, { exact: true }),
  /** Whether the program can play the game, too. */
  hasBots: Schema.optionalWith(Schema.Boolean, { exact: true })
})

/** The cluster as this node sees it: on every change but of round trips and clocks. */
export const Cluster = Schema.TaggedStruct("cluster", {
  epoch: Schema.NullOr(Epoch),
  /** Null while there is no host. */
  host: Schema.NullOr(
    Schema.Struct({ peerId: PeerId, name: Name, self: Schema.Boolean, rttMs: Schema.NullOr(Schema.Number) })
  ),
  /** What everybody waits for, since without it nobody reaches anybody: a broker that is away. */
  waitsFor: Schema.optionalWith(Schema.String.pipe(Schema.maxLength(512)), { exact: true }),
  /** Names of the members without whom there is no majority, so no host. */
  missing: Schema.optionalWith(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax)), {
    exact: true
  }),
  /** Of how many members there must be a majority, while some are missing. */
  voters: Schema.optionalWith(Count, { exact: true }),
  /** Nodes that are announced, and answer no dial. */
  unanswered: Schema.optionalWith(Schema.Array(Unanswered).pipe(Schema.minItems(1)), { exact: true }),
  /** What is amiss at this node though play goes on. */
  trouble: Schema.optionalWith(Trouble.fields.what, { exact: true }),
  /** Names of the nodes whose machines have too much to do. */
  tooSlow: Schema.optionalWith(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax)), {
    exact: true
  }),
  /** How many events of the host this node lacks, where it hears it and gets none. */
  behind: Schema.optionalWith(Count, { exact: true }),
  nodes: Schema.Array(NodeView),
  rooms: Schema.Array(RoomSummary),
  /** Null where no log does. */
  log: Schema.NullOr(LogView),
  elsewhere: Schema.Array(Elsewhere)
})
export type Cluster = typeof Cluster.Type

/** Now and then, in place of a `cluster` that says nothing else that is new: a server's list of rooms is long. */
export const RoundTrips = Schema.TaggedStruct("round-trips", { host: Cluster.fields.host, nodes: Cluster.fields.nodes })

/** The screen has this seat; its next input's number is above the seat's `acks` entry in the view. */
export const Seated = Schema.TaggedStruct("seated", { subscription: Subscription, room: RoomId, seat: SeatId })

export const Refused = Schema.TaggedStruct("refused", {
  subscription: Subscription,
  reason: Schema.Union(SeatRefusal, Schema.Literal("ended", "closed", "version", "token", "address")),
  detail: Schema.String
})

export const Snapshot = Schema.TaggedStruct("snapshot", {
  subscription: Subscription,
  epoch: Epoch,
  number: Count,
  view: RoomView
})

/** `patch` (core/Delta) turns view `base` into view `number`. */
export const Delta = Schema.TaggedStruct("delta", {
  subscription: Subscription,
  epoch: Epoch,
  base: Count,
  number: Count,
  patch: Schema.Unknown
})

/** What a change of host meant for this screen, told when play goes on. */
export const HostChanged = Schema.TaggedStruct("host-changed", {
  /** Where each room has a host of its own. */
  room: Schema.optionalWith(RoomId, { exact: true }),
  epoch: Epoch,
  cause: ReignCause,
  from: Schema.NullOr(Schema.Struct({ peerId: PeerId, name: Name })),
  to: Schema.Struct({ peerId: PeerId, name: Name, self: Schema.Boolean }),
  interregnumMs: Schema.NullOr(Schema.Number),
  /** True only where it was checked that nothing shown before was taken back. */
  nothingLost: Schema.Boolean
})
export type HostChanged = typeof HostChanged.Type

/** A split healed and the other side's game goes on: what this side played since, and is gone. */
export const Lost = Schema.TaggedStruct("lost", {
  epoch: Epoch,
  /** Seconds of play undone, as far as is known. */
  ticks: Count,
  tickRate: Schema.Int,
  /** Scores before and after, per seat name. */
  scores: Schema.Array(
    Schema.Struct({ name: Schema.String, before: Schema.Number, after: Schema.NullOr(Schema.Number) })
  )
})
export type Lost = typeof Lost.Type

/** What was lost in the room that the screen shows. */
export const LostHere = Schema.Struct({ ...Lost.fields, subscription: Subscription })

export const Pong = Schema.TaggedStruct("pong", { at: Schema.Number })

export const NodeMessage = Schema.Union(
  Delta,
  Snapshot,
  Pong,
  Cluster,
  RoundTrips,
  Welcome,
  Seated,
  Refused,
  HostChanged,
  LostHere
)
export type NodeMessage = typeof NodeMessage.Type
