/**
 * The protocol between a client and the node that serves it, using the same frames as between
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
import * as Action from "./Action.ts"
import { NodeState, Trouble } from "./Condition.ts"
import { Deploy } from "./Deploy.ts"
import { Diagnosis, Label } from "./Diagnosis.ts"
import { Port, Unanswered } from "./Discovery.ts"
import { Count, Epoch, GroupId, Name, PeerId, Profile, RoomId, SeatId } from "./Ids.ts"
import { listChangesOf } from "./ListChanges.ts"
import { RoomOptions, Stage } from "./Match.ts"
import { OwnRoom } from "./OwnRoom.ts"
import { GuestLinkAnswer, LeaderboardPage, OwnPlayer } from "./Players.ts"
import { membersMax, ReignCause } from "./Reign.ts"
import { ReignMarks } from "./ReignMarks.ts"
import { Grant } from "./SeatTokens.ts"
import { Refusal, Subscription } from "./Subscription.ts"
import { OwnView, RoomView } from "./View.ts"

export {
  AddBot,
  BotLevel,
  ClientMessage,
  Inputs,
  Join,
  Leave,
  Open,
  Ping,
  Resync,
  SayAct,
  SendActions
} from "./SessionRequests.ts"
import { ReplayAnswer, ReplayTicket } from "./MatchReplay.ts"
import { optional } from "./Optional.ts"
export { Subscription }

/** A node as shown in the page's cluster panel. */
export const NodeView = Schema.Struct({
  peerId: PeerId,
  name: Name,
  address: Schema.String,
  self: Schema.Boolean,
  role: Schema.Literal("host", "peer"),
  state: NodeState,
  /** Set if the node is stalled: how many events it is behind its host. */
  behind: optional(Count),
  rttMs: Schema.NullOr(Schema.Number),
  /** Over the internet, the route to the node: `direct`, `player`, `turn` or `meet`. */
  route: optional(Label),
  /** On the route `player`, the name of the node that forwards. */
  via: optional(Name),
  /** Set if the node does not have the rules in force. */
  lacksRules: optional(Schema.Literal(true)),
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
  seatsMin: optional(Count),
  clock: Count,
  /** Null for drop-in games, which have no matches. */
  stage: Schema.NullOr(Stage),
  /** The options that the room was opened with. */
  options: Schema.NullOr(RoomOptions),
  /** The room's host, in clusters where each room has its own. */
  host: optional(PeerId),
  /** Set while the room waits for a fix of the game's rules. */
  isSuspended: optional(Schema.Literal(true)),
  /** Set if this node moderates the room. */
  isOurs: optional(Schema.Literal(true))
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

/** What the welcomes of all protocol versions have in common. */
export const AnyWelcome = Schema.TaggedStruct("welcome", { version: Schema.Int })

/**
 * Sent to every client as soon as it connects, and again when the node gains or loses the rules in force. A page of protocol 2
 * learns from `version` that it must reload, but only if the fields up to `name` are all there.
 */
export const Welcome = Schema.TaggedStruct("welcome", {
  version: Schema.Int,
  cluster: Name,
  game: Name,
  tickRate: Schema.Int,
  peerId: PeerId,
  name: Name,
  deploy: Deploy,
  /** How long the cluster keeps a disconnected player's seat, in milliseconds. */
  seatKeptMs: Count,
  /** The game's `lifetime.roomMs`, if it has one. */
  lifetimeMs: optional(Schema.Number),
  /** The game has no `step`, so a room sends no views while it is idle. */
  idles: optional(Schema.Literal(true)),
  /** The periodic ping is enough to show that a player in a match is present. */
  isQuiet: optional(Schema.Literal(true)),
  /** A waiting client may ping only every `restMs`, if it says so with `Ping.rests`. Not during a match that `pauses`. */
  resting: optional(Schema.Struct({ restMs: Count, pauses: Schema.Boolean })),
  /** Whether the game has a bot. */
  hasBots: Schema.Boolean,
  /** Whether a node needs an invitation to join the cluster. */
  isPrivate: Schema.Boolean,
  /** Whether the node has a data directory. */
  saves: Schema.Boolean,
  /** Whether clients must send `sign-in` first. */
  accounts: optional(Schema.Boolean),
  /** Whether `sign-in` should carry the secret of a guest. */
  guests: optional(Schema.Boolean),
  /** Whether the node answers `find`. */
  finds: optional(Schema.Boolean)
})

/** The cluster as this node sees it. Sent on every change, except to round-trip times and clocks. */
export const Cluster = Schema.TaggedStruct("cluster", {
  epoch: Schema.NullOr(Epoch),
  /** Null while there is no host. */
  host: Schema.NullOr(
    Schema.Struct({ peerId: PeerId, name: Name, self: Schema.Boolean, rttMs: Schema.NullOr(Schema.Number) })
  ),
  /** Describes an outage that blocks the whole cluster, such as an unavailable broker. */
  waitsFor: optional(Schema.String.pipe(Schema.maxLength(512))),
  /**
   * Set only by a gateway: whether any runner can host rooms. A failover is too short to count. In the session's
   * output it is also `unavailable` if the client's own room is in `unavailableRooms`.
   */
  servers: optional(Schema.Literal("available", "unavailable")),
  /** Set only by a gateway: when its storage was first used. Runners with an emptied one repeat their ids and epochs. */
  foundedMs: optional(Count),
  /** Set only by a durable server: the id from its cluster's founding. No play passes from one such cluster to another. */
  clusterId: optional(GroupId),
  /** The rooms that cannot open or advance, because their runner or the storage is failing. */
  unavailableRooms: optional(Schema.Array(RoomId).pipe(Schema.maxItems(1_024))),
  /** Set if the list of rooms leaves out some that are open to everybody. */
  hasMoreRooms: optional(Schema.Literal(true)),
  /** Set while moves cannot be stored, by this node or by a runner. */
  isStorageFailing: optional(Schema.Literal(true)),
  /** Set if other servers can store them, so that a client whose room is unavailable here should move. */
  isRelieved: optional(Schema.Literal(true)),
  /** The names of the missing members, when their absence leaves no majority and so no host. */
  missing: optional(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax))),
  /** The nodes that have to restart or return before an update of the game lets this one serve its players. */
  updating: optional(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax))),
  deploy: optional(Deploy),
  /** The total number of voters. Set only while members are missing. */
  voters: optional(Count),
  /** Nodes that announce themselves but do not answer when dialled. */
  unanswered: optional(Schema.Array(Unanswered).pipe(Schema.minItems(1))),
  /** Why this node cannot connect over the internet. */
  diagnoses: optional(Schema.Array(Diagnosis)),
  /** A problem with this node's journal or state. */
  trouble: optional(Trouble.fields.what),
  /** The names of overloaded nodes. */
  tooSlow: optional(Schema.Array(Name).pipe(Schema.minItems(1), Schema.maxItems(membersMax))),
  /** How many events this node is behind, if it gets the host's heartbeats but not its events. */
  behind: optional(Count),
  nodes: Schema.Array(NodeView),
  rooms: Schema.Array(RoomSummary),
  /** Null unless the host is elected with Raft. */
  log: Schema.NullOr(LogView),
  elsewhere: Schema.Array(Elsewhere)
})
export type Cluster = typeof Cluster.Type

/** The changes to the connection's previous `cluster`. */
const Changes = Schema.TaggedStruct("changes", {
  details: optional(Cluster.omit("_tag", "log", "rooms")),
  log: optional(Cluster.fields.log),
  rooms: listChangesOf(RoomSummary)
})

/** Sent periodically, because round-trip times do not count as changes. */
export const RoundTrips = Schema.TaggedStruct("round-trips", { host: Cluster.fields.host, nodes: Cluster.fields.nodes })

/** The client has been seated. Its next input's number follows the seat's `acks` entry in the view. */
export const Seated = Schema.TaggedStruct("seated", {
  subscription: Subscription,
  room: RoomId,
  seat: SeatId,
  /** The name of an account's seat, which the client may not have chosen. */
  name: optional(Profile.fields.name),
  /** For an account's seat. The client presents it with each retry. */
  grant: optional(Grant)
})

/** The node has admitted the client. The token should be renewed after `renewInMs`, unless that is null. */
const SignedIn = Schema.TaggedStruct("signed-in", { renewInMs: Schema.NullOr(Count) })

/** `refused` is final. After `expired` or `failed`, the client should sign in again. */
const SignedOut = Schema.TaggedStruct("signed-out", {
  reason: Schema.Literal("refused", "expired", "failed"),
  /** See `Grounds`. */
  isTemporary: optional(Schema.Literal(true)),
  detail: Schema.String
})

/** The answer to `find`. */
const Found = Schema.TaggedStruct("found", {
  id: Count,
  result: Schema.Union(
    RoomId,
    Schema.Array(OwnRoom),
    OwnPlayer,
    LeaderboardPage,
    GuestLinkAnswer,
    Schema.Struct({
      reason: Schema.Union(Refusal, Schema.Literal("busy", "invalid", "unreachable")),
      detail: Schema.String
    }),
    Schema.Struct({ replay: ReplayAnswer })
  )
})

export const Refused = Schema.TaggedStruct("refused", {
  subscription: Subscription,
  reason: Refusal,
  detail: Schema.String,
  /**
   * Set if the room has been sealed, so that no further action can be applied. It is the result of the connection's
   * latest batch, or null if that has not been applied.
   */
  last: optional(Schema.NullOr(Action.Result)),
  /** Set if the client may not watch the room either, so that no action of it gets a result. */
  isShutOut: optional(Schema.Literal(true))
})

/**
 * Asks a silent player in an idle room for a keepalive. With `rests`, the node is idle until a prompt without it: views
 * pause, and it needs no other keepalives.
 */
const Prompt = Schema.TaggedStruct("prompt", { rests: optional(Schema.Literal(true)) })

/** A dev node has put the room into a position, or continues from one. It precedes the views that it concerns. */
const RoomPlaced = Schema.TaggedStruct("room-placed", { isPaused: Schema.Boolean })

/** The room is `suspended`, or its `view` fails. Null means that it works again. It precedes the views that it concerns. */
const RoomFault = Schema.TaggedStruct("room-fault", {
  subscription: Subscription,
  fault: Schema.NullOr(
    Schema.Struct({
      kind: Schema.Literal("suspended", "view"),
      canRestart: Schema.Boolean,
      /** Set if the client has no seat to return to. */
      isSeatless: optional(Schema.Literal(true))
    })
  )
})

/** From a node that stores its rooms. It precedes the first view, and each view with a new lineage. */
const Reigns = Schema.TaggedStruct("reigns", { subscription: Subscription, reigns: ReignMarks })

export const Snapshot = Schema.TaggedStruct("snapshot", {
  subscription: Subscription,
  epoch: Epoch,
  number: Count,
  view: RoomView,
  /** In a game with secrets, the part for this client's seat. */
  own: optional(OwnView)
})

/** `patch` (core/data/Delta) turns view `base` into view `number`. */
export const Delta = Schema.TaggedStruct("delta", {
  subscription: Subscription,
  epoch: Epoch,
  base: Count,
  number: Count,
  patch: Schema.Unknown,
  /** A patch to the base's `own` part, which is null if there was none. Missing if that part is unchanged. */
  own: optional(Schema.Unknown)
})

/** Reports a change of host once play has resumed. */
export const HostChanged = Schema.TaggedStruct("host-changed", {
  /** The affected room, in clusters where each room has its own host. */
  room: optional(RoomId),
  epoch: Epoch,
  cause: ReignCause,
  from: Schema.NullOr(Schema.Struct({ peerId: PeerId, name: Name })),
  to: Schema.Struct({ peerId: PeerId, name: Name, self: Schema.Boolean }),
  failoverMs: Schema.NullOr(Schema.Number),
  /** True only if the node knows that nothing already shown was rolled back, here or at any other node. */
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
  wasStored: optional(Schema.Literal(true))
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

/** The bot that the client has asked for gets no seat. */
const BotRefused = Schema.TaggedStruct("bot-refused", { detail: Schema.String })

/** A message of the client does not match its schema. `detail` names the field. */
const Invalid = Schema.TaggedStruct("invalid", { detail: Schema.String })

/**
 * The client's request waits behind those of others. It is repeated every `queueNoticeEveryMs`, and the client need not ping
 * meanwhile. Place 0 ends the wait.
 */
const Queued = Schema.TaggedStruct("queued", { place: Count, waitMs: Count })

/** Why a node takes no newcomer: its limit on clients, the limit for the client's address, or its memory. */
export const FullCause = Schema.Literal("clients", "address", "memory")
export type FullCause = typeof FullCause.Type

/** The node is full, and closes the connection. The client should try again, perhaps at another node. */
const Busy = Schema.TaggedStruct("busy", { cause: FullCause })

export const Pong = Schema.TaggedStruct("pong", {
  at: Schema.Number,
  /** How long the pong waited for a view, which is not part of the round trip. */
  heldMs: optional(Schema.Number)
})

export const NodeMessage = Schema.Union(
  Delta,
  Snapshot,
  Pong,
  Cluster,
  Changes,
  RoundTrips,
  Welcome,
  Seated,
  Refused,
  HostChanged,
  LostHere,
  ActionResult,
  InputRefused,
  BotRefused,
  SignedIn,
  SignedOut,
  Found,
  RoomFault,
  Prompt,
  RoomPlaced,
  Reigns,
  ReplayTicket,
  Queued,
  Busy,
  Invalid
)
export type NodeMessage = typeof NodeMessage.Type
