/**
 * The protocol between a client ("screen" in this API) and the node that serves it, using the same frames as between
 * nodes.
 *
 * Views are conflated, so a slow client skips some. If it lacks a delta's base, it asks for a snapshot (`resync`). Each
 * view carries its epoch, and a client drops those from an older epoch than it has seen.
 *
 * Each `join` starts a subscription, with a number that the client chooses. Every message about a room names its
 * subscription, because the client may have switched rooms in the meantime: after `join 1 A` and `join 2 B`, a late
 * view of A names 1 and is not mistaken for a view of B.
 */
import { Schema } from "effect"
import { tokenLengthMax } from "./Account.ts"
import * as Action from "./Action.ts"
import { NodeState, Trouble } from "./Condition.ts"
import { Diagnosis, Label } from "./Diagnosis.ts"
import { Port, Unanswered } from "./Discovery.ts"
import { Count, Epoch, Name, PeerId, Profile, RoomId, SeatId, SeatToken } from "./Ids.ts"
import { inputsPerMessageMax, NumberedInput, SeatRefusal } from "./Input.ts"
import { Act, RoomOptions, Stage } from "./Match.ts"
import { membersMax, ReignCause } from "./Reign.ts"
import { Renewal } from "./SeatTokens.ts"
import { OwnView, RoomView } from "./View.ts"

/** Increases with each `join` of a client, across all nodes. It is meaningful only to that client. At most 2³² − 1. */
export const Subscription = Schema.Int.pipe(Schema.between(1, 0xffff_ffff))

// ---------------------------------------------------------------- client → node

/**
 * The hash of the client's view codec. If it is missing or the node lacks that codec, views are sent as MessagePack.
 */
const views = Schema.optionalWith(Schema.Int, { exact: true })

/** A client's first message. With a null `seat`, the client is a spectator. */
export const Join = Schema.TaggedStruct("join", {
  version: Schema.Int,
  subscription: Subscription,
  room: RoomId,
  seat: Schema.NullOr(
    Schema.Struct({ token: SeatToken, profile: Profile, renewal: Schema.optionalWith(Renewal, { exact: true }) })
  ),
  /**
   * The client's previous seat. Views acknowledge its inputs until `seated` arrives, so a player who changes node has
   * no gap.
   */
  had: Schema.optionalWith(SeatId, { exact: true }),
  views,
  /**
   * The client extrapolates with the game's `ahead`, so it needs only the packed views it cannot predict, plus a
   * heartbeat.
   */
  foresees: Schema.optionalWith(Schema.Literal(true), { exact: true })
})

/** All unacknowledged inputs, oldest first. `epoch` is the newest that the client has seen. */
export const Inputs = Schema.TaggedStruct("inputs", {
  epoch: Epoch,
  inputs: Schema.Array(NumberedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerMessageMax)),
  /** Makes this message a `Ping` too, to be answered `later`. See `Welcome.pingsInInputs`. */
  at: Schema.optionalWith(Schema.Number, { exact: true })
})

/** Requests a snapshot, because the client lacks a delta's base or is switching to another view codec. */
export const Resync = Schema.TaggedStruct("resync", { views })

/** The player gives up the seat. */
export const Leave = Schema.TaggedStruct("leave", {})

/** Measures the round trip. `at` is the client's timestamp, which the pong echoes. */
export const Ping = Schema.TaggedStruct("ping", {
  at: Schema.Number,
  /** On lossy transports, the number of the latest view received. The node may use it as the base of later deltas. */
  holds: Schema.optionalWith(Count, { exact: true }),
  /** `later` lets the pong wait briefly for the next view. Older releases ignore this and answer at once. */
  answer: Schema.optionalWith(Schema.Literal("later", "never"), { exact: true })
})

/** A match action (see `Match.due`), repeated until the view shows it. */
export const SayAct = Schema.TaggedStruct("act", { act: Act, ballot: Count })

/** A batch of game actions, repeated until its `action-result` arrives. */
export const SendActions = Schema.TaggedStruct("actions", {
  room: RoomId,
  /** A random secret that identifies the client's session on every node. It must not change during a connection. */
  sender: SeatToken,
  /** The spectator's name, or null to act as the client's seat. */
  spectator: Schema.NullOr(Profile.fields.name),
  ...Action.Batch.fields
})
export type SendActions = typeof SendActions.Type

/** Opens a room with the given game options unless it exists. The client must still `join` it. */
export const Open = Schema.TaggedStruct("open", { room: RoomId, options: RoomOptions })

/** A bot's difficulty, from beatable by a beginner to the full strength of the game's bot. */
export const BotLevel = Schema.Literal("easy", "medium", "hard")
export type BotLevel = typeof BotLevel.Type

/** A player asks for a bot, which plays until another person joins. */
export const AddBot = Schema.TaggedStruct("add-bot", { level: BotLevel })

/**
 * Asks to be admitted to a room, or with null only to the room list and to `find`. It is sent again to renew the token.
 * The node holds back the requests that follow it until it has answered.
 */
const SignIn = Schema.TaggedStruct("sign-in", {
  token: Schema.NullOr(Schema.String.pipe(Schema.maxLength(tokenLengthMax))),
  room: Schema.NullOr(RoomId)
})

/** Asks for a room to join: an existing one by its name, a new one with a code, or one that quick match chooses. */
const Find = Schema.TaggedStruct("find", {
  id: Count,
  wanted: Schema.Union(
    Schema.TaggedStruct("existing", { room: RoomId }),
    Schema.TaggedStruct("unlisted", { options: RoomOptions }),
    Schema.TaggedStruct("quick", { options: RoomOptions, token: SeatToken, except: Schema.NullOr(RoomId) })
  )
})

export const ScreenMessage = Schema.Union(
  Inputs,
  Ping,
  Resync,
  Join,
  Leave,
  SayAct,
  Open,
  AddBot,
  SendActions,
  SignIn,
  Find
)
export type ScreenMessage = typeof ScreenMessage.Type

// ---------------------------------------------------------------- node → client

/** A node as shown in the page's cluster panel. */
export const NodeView = Schema.Struct({
  peerId: PeerId,
  name: Name,
  address: Schema.String,
  self: Schema.Boolean,
  role: Schema.Literal("host", "peer"),
  state: NodeState,
  /** Set if the node is stalled: how many events it is behind its host. */
  behind: Schema.optionalWith(Count, { exact: true }),
  rttMs: Schema.NullOr(Schema.Number),
  /** Over the internet, the route to the node: `direct`, `player`, `turn` or `meet`. */
  route: Schema.optionalWith(Label, { exact: true }),
  /** On the route `player`, the name of the node that forwards. */
  via: Schema.optionalWith(Name, { exact: true }),
  /** The port on which the node accepts thin clients, if any. */
  clientPort: Schema.NullOr(Port),
  /** The last epoch that the node is known to have accepted. */
  epoch: Schema.NullOr(Epoch)
})
export type NodeView = typeof NodeView.Type

export const RoomSummary = Schema.Struct({
  room: RoomId,
  players: Count,
  seatsMax: Count,
  /** Set if a match can begin with fewer players than that. */
  seatsMin: Schema.optionalWith(Count, { exact: true }),
  clock: Count,
  /** Null for drop-in games, which have no matches. */
  stage: Schema.NullOr(Stage),
  /** The options that the room was opened with. */
  options: Schema.NullOr(RoomOptions),
  /** The room's host, in clusters where each room has its own. */
  host: Schema.optionalWith(PeerId, { exact: true }),
  /** Set if this node moderates the room. */
  isOurs: Schema.optionalWith(Schema.Literal(true), { exact: true })
})
export type RoomSummary = typeof RoomSummary.Type

/** A page that the client can fail over to if this node goes down. */
export const Elsewhere = Schema.Struct({ name: Name, page: Schema.String })
export type Elsewhere = typeof Elsewhere.Type

/** The Raft log that elects the host: its term, this node's last applied index and the number of voters. */
export const LogView = Schema.Struct({
  term: Count,
  index: Count,
  voters: Count
})
export type LogView = typeof LogView.Type

/** Sent to every client as soon as it connects. */
export const Welcome = Schema.TaggedStruct("welcome", {
  version: Schema.Int,
  cluster: Name,
  game: Name,
  /** The version of the game's rules. Older releases do not send it. */
  gameVersion: Schema.optionalWith(Schema.Int, { exact: true }),
  tickRate: Schema.Int,
  peerId: PeerId,
  name: Name,
  /** How long the cluster keeps a disconnected player's seat, in milliseconds. */
  seatKeptMs: Schema.optionalWith(Count, { exact: true }),
  /** Whether the node answers a ping that is part of an `inputs` message. */
  pingsInInputs: Schema.optionalWith(Schema.Boolean, { exact: true }),
  /** Whether the game has a bot. */
  hasBots: Schema.optionalWith(Schema.Boolean, { exact: true }),
  /** Whether a node needs an invitation to join the cluster. */
  isPrivate: Schema.optionalWith(Schema.Boolean, { exact: true }),
  /** Whether the node has a data directory. */
  saves: Schema.optionalWith(Schema.Boolean, { exact: true }),
  /** Whether clients must send `sign-in` first. */
  accounts: Schema.optionalWith(Schema.Boolean, { exact: true }),
  /** Whether the node answers `find`. */
  finds: Schema.optionalWith(Schema.Boolean, { exact: true })
})

/** The cluster as this node sees it. Sent on every change, except to round-trip times and clocks. */
export const Cluster = Schema.TaggedStruct("cluster", {
  epoch: Schema.NullOr(Epoch),
  /** Null while there is no host. */
  host: Schema.NullOr(
    Schema.Struct({ peerId: PeerId, name: Name, self: Schema.Boolean, rttMs: Schema.NullOr(Schema.Number) })
  ),
  /** Describes an outage that blocks the whole cluster, such as an unavailable broker. */
  waitsFor: Schema.optionalWith(Schema.String.pipe(Schema.maxLength(512)), { exact: true }),
  /**
   * Set only by a gateway: whether any runner can host rooms. A failover is too short to count. In the session's
   * output it is also `unavailable` if the client's own room is in `unavailableRooms`.
   */
  servers: Schema.optionalWith(Schema.Literal("available", "unavailable"), { exact: true }),
  /** Set only by a gateway: its clients' rooms that cannot open or advance, because their runner or its storage is failing. */
  unavailableRooms: Schema.optionalWith(Schema.Array(RoomId).pipe(Schema.maxItems(1_024)), { exact: true }),
  /** The names of the missing members, when their absence leaves no majority and so no host. */
  missing: Schema.optionalWith(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax)), {
    exact: true
  }),
  /** The total number of voters. Set only while members are missing. */
  voters: Schema.optionalWith(Count, { exact: true }),
  /** Nodes that announce themselves but do not answer when dialled. */
  unanswered: Schema.optionalWith(Schema.Array(Unanswered).pipe(Schema.minItems(1)), { exact: true }),
  /** Why this node cannot connect over the internet. */
  diagnoses: Schema.optionalWith(Schema.Array(Diagnosis), { exact: true }),
  /** A problem at this node that does not stop play. */
  trouble: Schema.optionalWith(Trouble.fields.what, { exact: true }),
  /** The names of overloaded nodes. */
  tooSlow: Schema.optionalWith(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax)), {
    exact: true
  }),
  /** How many events this node is behind, if it gets the host's heartbeats but not its events. */
  behind: Schema.optionalWith(Count, { exact: true }),
  nodes: Schema.Array(NodeView),
  rooms: Schema.Array(RoomSummary),
  /** Null unless the host is elected with Raft. */
  log: Schema.NullOr(LogView),
  elsewhere: Schema.Array(Elsewhere)
})
export type Cluster = typeof Cluster.Type

/**
 * Sent periodically in place of `cluster` when only round-trip times have changed, since a server's room list is long.
 */
export const RoundTrips = Schema.TaggedStruct("round-trips", { host: Cluster.fields.host, nodes: Cluster.fields.nodes })

/** The client has been seated. Its next input's number follows the seat's `acks` entry in the view. */
export const Seated = Schema.TaggedStruct("seated", {
  subscription: Subscription,
  room: RoomId,
  seat: SeatId,
  /** The name of an account's seat, which the client may not have chosen. */
  name: Schema.optionalWith(Profile.fields.name, { exact: true })
})

/** The node has admitted the client. The token should be renewed after `renewInMs`, unless that is null. */
const SignedIn = Schema.TaggedStruct("signed-in", { renewInMs: Schema.NullOr(Count) })

/** `refused` is final. After `expired` or `failed`, the client should sign in again. */
const SignedOut = Schema.TaggedStruct("signed-out", {
  reason: Schema.Literal("refused", "expired", "failed"),
  detail: Schema.String
})

/** The answer to `find`. */
const Found = Schema.TaggedStruct("found", {
  id: Count,
  result: Schema.Union(
    RoomId,
    Schema.Struct({
      reason: Schema.Literal("no-room", "too-many-rooms", "address", "busy", "invalid", "auth", "unreachable"),
      detail: Schema.String
    })
  )
})

export const Refused = Schema.TaggedStruct("refused", {
  subscription: Subscription,
  reason: Schema.Union(SeatRefusal, Schema.Literal("ended", "closed", "version", "token", "address", "auth")),
  detail: Schema.String
})

export const Snapshot = Schema.TaggedStruct("snapshot", {
  subscription: Subscription,
  epoch: Epoch,
  number: Count,
  view: RoomView,
  /** In a game with secrets, the part for this client's seat. */
  own: Schema.optionalWith(OwnView, { exact: true })
})

/** `patch` (core/Delta) turns view `base` into view `number`. */
export const Delta = Schema.TaggedStruct("delta", {
  subscription: Subscription,
  epoch: Epoch,
  base: Count,
  number: Count,
  patch: Schema.Unknown,
  /** A patch to the base's `own` part, which is null if there was none. Missing if that part is unchanged. */
  own: Schema.optionalWith(Schema.Unknown, { exact: true })
})

/** Reports a change of host once play has resumed. `interregnumMs` is the failover time. */
export const HostChanged = Schema.TaggedStruct("host-changed", {
  /** The affected room, in clusters where each room has its own host. */
  room: Schema.optionalWith(RoomId, { exact: true }),
  epoch: Epoch,
  cause: ReignCause,
  from: Schema.NullOr(Schema.Struct({ peerId: PeerId, name: Name })),
  to: Schema.Struct({ peerId: PeerId, name: Name, self: Schema.Boolean }),
  interregnumMs: Schema.NullOr(Schema.Number),
  /** True only if the node verified that nothing already shown was rolled back. */
  nothingLost: Schema.Boolean
})
export type HostChanged = typeof HostChanged.Type

/** A partition healed and the other side's game won. Describes the play on this side that was undone. */
export const Lost = Schema.TaggedStruct("lost", {
  epoch: Epoch,
  /** The number of ticks undone, as far as is known. */
  ticks: Count,
  tickRate: Schema.Int,
  /** Each player's score before and after. */
  scores: Schema.Array(
    Schema.Struct({ name: Schema.String, before: Schema.Number, after: Schema.NullOr(Schema.Number) })
  )
})
export type Lost = typeof Lost.Type

/** `Lost` for the room that the client is subscribed to. */
export const LostHere = Schema.Struct({
  ...Lost.fields,
  subscription: Subscription,
  /** The play was from before the node's restart. */
  wasStored: Schema.optionalWith(Schema.Literal(true), { exact: true })
})

/** Sent only to the client whose batch it answers, because a refusal's reason may reveal hidden information. */
export const ActionResult = Schema.TaggedStruct("action-result", Action.Result.fields)

/**
 * An input does not match the game's schema. The inputs before it were accepted. The client drops it and renumbers the
 * later ones. `fingerprint` distinguishes it from the input that takes over its number.
 */
export const InputRefused = Schema.TaggedStruct("input-refused", {
  number: Count,
  fingerprint: Schema.Int,
  detail: Schema.String
})
export type InputRefused = typeof InputRefused.Type

export const Pong = Schema.TaggedStruct("pong", {
  at: Schema.Number,
  /** How long the pong waited for a view, which is not part of the round trip. */
  heldMs: Schema.optionalWith(Schema.Number, { exact: true })
})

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
  LostHere,
  ActionResult,
  InputRefused,
  SignedIn,
  SignedOut,
  Found
)
export type NodeMessage = typeof NodeMessage.Type
