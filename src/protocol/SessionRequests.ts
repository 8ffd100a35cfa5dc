/** The messages from a client to its node (see `Session.ts`). Only nodes need these schemas. */
import { Schema } from "effect"
import * as Action from "./Action.ts"
import { Count, Epoch, isNormalised, Profile, RoomId, SeatId, SeatToken } from "./Ids.ts"
import { NumberedInput, SeatInputs } from "./Input.ts"
import { inputsPerMessageMax, tokenLengthMax } from "./Limits.ts"
import { Act, Applicant, RoomOptions } from "./Match.ts"
import { ReplayQuery } from "./MatchReplay.ts"
import { optional } from "./Optional.ts"
import { GuestLinkRequest, LeaderboardQuery } from "./Players.ts"
import { Renewal, Retry } from "./SeatTokens.ts"
import { Subscription } from "./Subscription.ts"
import { avoidedMax } from "./Unlisted.ts"

/** A client must not open a second room under another spelling of a name. */
const NamedRoom: typeof RoomId = RoomId.from.pipe(Schema.filter(isNormalised), Schema.brand("hostless/RoomId"))

/**
 * The hash of the client's view codec. If it is missing or the node lacks that codec, views are sent as MessagePack.
 */
const views = optional(Schema.Int)

/** The client's rules keep diverging from the node's, so it wants the differences of the state, and never inputs. */
const differences = optional(Schema.Literal(true))

/** What the `join` of all protocol versions has in common, so that a node can refuse any of them. */
export const AnyJoin = Schema.TaggedStruct("join", { version: Schema.Int, subscription: Subscription })

/** Starts a subscription to a room. With a null `seat`, the client is a spectator. */
export const Join = Schema.Struct({
  ...AnyJoin.fields,
  room: NamedRoom,
  seat: Schema.NullOr(Schema.Struct({
    token: SeatToken,
    profile: Applicant,
    renewal: optional(Renewal),
    /** As in `SendActions`. It tells apart two tabs that have the same tokens. */
    sender: SeatToken
  })),
  /**
   * The client's previous seat. Views acknowledge its inputs until `seated` arrives, so a player who changes node has
   * no gap.
   */
  had: optional(SeatId),
  /** Set unless the player has asked for the seat, as when the client reconnects by itself. */
  retry: optional(Retry),
  /** The client has been seated with this token before, perhaps on an earlier page. See `sessions/Admission`. */
  returns: optional(Schema.Literal(true)),
  /** If the tokens are those of a guest's seat, the client's account adopts it. */
  keepsSeat: optional(Schema.Literal(true)),
  views,
  differences,
  /**
   * The client extrapolates with the game's `ahead`, so it needs only the packed views it cannot predict, plus a
   * heartbeat.
   */
  foresees: optional(Schema.Literal(true))
})

/** The report that a piece has asked for. */
export const Read = Schema.TaggedStruct("read", { report: Count })

/** All unacknowledged inputs, oldest first. `epoch` is the newest that the client has seen. */
export const Inputs = Schema.TaggedStruct("inputs", {
  epoch: Epoch,
  inputs: Schema.Array(NumberedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerMessageMax)),
  ticks: SeatInputs.fields.ticks,
  /** Makes this message a `Ping` too, to be answered `later`. */
  at: optional(Schema.Number)
})

/** Requests a snapshot, because the client lacks a delta's base or is switching to another view codec. */
export const Resync = Schema.TaggedStruct("resync", { views, differences })

/** The player gives up the seat. With `isCancel`, that happened before the client had the countdown of the queue's match. */
export const Leave = Schema.TaggedStruct("leave", { isCancel: optional(Schema.Literal(true)) })

/** The player has stopped searching before the client had that countdown, and keeps the seat. Repeated like an `act`. */
const Cancel = Schema.TaggedStruct("cancel", {})

/** Measures the round trip. `at` is the client's timestamp, which the pong echoes. */
export const Ping = Schema.TaggedStruct("ping", {
  at: Schema.Number,
  /** On lossy transports, the number of the latest view received. The node may use it as the base of later deltas. */
  holds: optional(Count),
  /** `later` lets the pong wait briefly for the next view. */
  answer: optional(Schema.Literal("later", "never")),
  /** The next ping may take as long as `Welcome.resting` allows. */
  rests: optional(Schema.Literal(true))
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
export const Open = Schema.TaggedStruct("open", { room: NamedRoom, options: RoomOptions })

/** A bot's difficulty, from beatable by a beginner to the full strength of the game's bot. */
export const BotLevel = Schema.Literal("easy", "medium", "hard")
export type BotLevel = typeof BotLevel.Type

/** A player asks for a bot, which plays until another person joins. */
export const AddBot = Schema.TaggedStruct("add-bot", {
  level: BotLevel,
  /** The bot's seat token, by which a tab's node recognises a repeated request. Other nodes ignore it. */
  token: optional(SeatToken)
})

/**
 * Asks to be admitted to a room, or with null only to the room list and to `find`. It is sent again to renew the token.
 * The node holds back the requests that follow it until it has answered.
 */
const SignIn = Schema.TaggedStruct("sign-in", {
  token: Schema.NullOr(Schema.String.pipe(Schema.maxLength(tokenLengthMax))),
  room: Schema.NullOr(RoomId),
  /** The secret of the client's guest, if the node admits guests. */
  guest: optional(Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/)))
})

/** See `OwnRoomOrder.ts`. */
export const OwnRoomsAfter = Schema.Struct({ id: Schema.String.pipe(Schema.maxLength(256)), isOver: Schema.Boolean })

/**
 * Asks for a room to join: an existing one by its name, a new one with a code, or one that quick match chooses. `own` asks
 * for a page of the rooms in which the client's account has a seat, `player` for that account's saved data, and `leaderboard`
 * for a page of one.
 */
const Find = Schema.TaggedStruct("find", {
  id: Count,
  wanted: Schema.Union(
    Schema.TaggedStruct("existing", {
      room: RoomId,
      /**
       * The client waits in this room of a quick match. The answer is held back until it names a room to move to, or this
       * one because the match has begun, or is `no-room` because the client should search again.
       */
      waits: optional(Schema.Struct({ avoided: Schema.Array(RoomId).pipe(Schema.maxItems(avoidedMax)) }))
    }),
    Schema.TaggedStruct("unlisted", { options: RoomOptions, isParty: optional(Schema.Literal(true)) }),
    Schema.TaggedStruct("quick", { options: RoomOptions, token: SeatToken, except: Schema.NullOr(RoomId) }),
    Schema.TaggedStruct("own", { after: optional(OwnRoomsAfter) }),
    Schema.TaggedStruct("player", {}),
    Schema.TaggedStruct("leaderboard", LeaderboardQuery.fields),
    Schema.TaggedStruct("guest-link", { request: GuestLinkRequest }),
    Schema.TaggedStruct("replay", { query: ReplayQuery })
  )
})

/** Gives up a game whose rules have failed, for a new one. Repeated until the `room-fault` is over. */
const Restart = Schema.TaggedStruct("restart", {})

/** Sets the option `roomList` of `connect`, which applies before any `join` too. A repetition asks for a whole `cluster`. */
const ListRooms = Schema.TaggedStruct("list-rooms", { roomList: Schema.Literal(true, false, "lobby") })
export type RoomListOption = boolean | "lobby"

export const ClientMessage = Schema.Union(
  Inputs,
  Ping,
  Read,
  Resync,
  Join,
  Leave,
  Cancel,
  SayAct,
  Open,
  AddBot,
  SendActions,
  SignIn,
  Find,
  Restart,
  ListRooms
)
export type ClientMessage = typeof ClientMessage.Type
