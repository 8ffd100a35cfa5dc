/** The messages that a node forwards to the host for its clients. They are rate-limited per seat and tick. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import * as Action from "./Action.ts"
import { Count, InputNumber, PeerId, RoomId, SeatId, SeatToken, TokenHash } from "./Ids.ts"
import { inputsPerMessageMax } from "./Limits.ts"
import { Act, Applicant, RoomOptions } from "./Match.ts"
import { Measure } from "./Moderation.ts"
import { optional } from "./Optional.ts"
import { Settlement } from "./Outbox.ts"
import { MatchRequest } from "./QuickMatch.ts"
import { ReignRef } from "./Reign.ts"
import { CurrentToken } from "./SeatTokens.ts"
import { SeatRefusal } from "./Subscription.ts"
import { Attempt, Cause } from "./Suspension.ts"

export { inputsPerMessageMax }

export const NumberedInput = Schema.Tuple(InputNumber, Schema.Unknown)
export type NumberedInput = typeof NumberedInput.Type

const ofRoom = { reign: ReignRef, room: RoomId }
const ofSeat = { ...ofRoom, seat: SeatId }

/** All inputs of a seat that no view has acknowledged yet, oldest first, without gaps. */
export const SeatInputs = Schema.TaggedStruct("inputs", {
  ...ofSeat,
  inputs: Schema.Array(NumberedInput).pipe(Schema.minItems(1), Schema.maxItems(inputsPerMessageMax)),
  /**
   * In a game with `prediction`, the tick at which each input should count. The ticks are hints to the host, and enter
   * neither the log nor the input hash.
   */
  ticks: optional(Schema.Array(Count).pipe(Schema.maxItems(inputsPerMessageMax)))
})

/**
 * Requests a new seat, or the token's existing one. Repeated until the log shows the seat or `seat-refused` arrives.
 */
export const TakeSeat = Schema.TaggedStruct("take-seat", {
  ...ofRoom,
  tokenHash: TokenHash,
  profile: Applicant,
  node: PeerId,
  /** The seat's current token, without which an existing seat does not move. */
  proof: optional(SeatToken),
  /** The token that the seat has afterwards. */
  next: optional(CurrentToken),
  /** The account that the node has verified. It needs `proof` only to adopt a guest's seat. */
  account: optional(Account),
  /** For a guest, or an account that wants its guest's seat: the hash of the client's first token. */
  alias: optional(TokenHash),
  /** With `account`, the hash of the seat's current token, so that a delayed request cannot take the seat back. */
  replaces: optional(TokenHash),
  /** The game options for the room, if this request opens it. A host may have dropped the `open-room` before it. */
  options: optional(RoomOptions)
})

/** Opens a room with the given game options unless it exists. Repeated until the log shows it. */
export const OpenRoom = Schema.TaggedStruct("open-room", { ...ofRoom, options: RoomOptions })

/** A match action. For `vote`, `ballot` identifies the start attempt. Repeated until the view shows it. */
export const SeatAct = Schema.TaggedStruct("act", { ...ofSeat, act: Act, ballot: Count })

/** A batch of game actions. Repeated until the log shows its receipt. */
export const TakeActions = Schema.TaggedStruct("actions", { ...ofRoom, ...Action.Request.fields })

/** A moderation action, authorised by the hash of the moderator's secret. Repeated until the log shows it. */
export const Moderate = Schema.TaggedStruct("moderate", { ...ofRoom, moderator: TokenHash, measure: Measure })

/** Reports how an effect ended. Repeated until the log shows it. */
const Settle = Schema.TaggedStruct("settle", { ...ofRoom, ...Settlement.fields })

/** A request for quick match, to the main room. Repeated until the log shows it. */
const FindMatch = Schema.TaggedStruct("match", { ...ofRoom, request: MatchRequest })

/** A rule has not returned on the sender, or its players get no view, so the room should be suspended. Repeated for a while. */
const Halt = Schema.TaggedStruct("halt", { ...ofRoom, ...Attempt.fields, ...Cause.fields })

/** A player gives up a game whose rules have failed. Repeated until the log shows it. */
const Restart = Schema.TaggedStruct("restart", { ...ofRoom, ...Attempt.fields })

/** A client of the sender would take an idle room for a stalled one. Repeated while it watches the room. */
const KeepTicking = Schema.TaggedStruct("keep-ticking", ofRoom)

export { SeatRefusal }

export const SeatRefused = Schema.TaggedStruct("seat-refused", {
  ...ofRoom,
  tokenHash: TokenHash,
  /** `refused`: the rules have failed to open the room or to seat the player. */
  reason: Schema.Literal(...SeatRefusal.literals, "refused")
})
export type SeatRefused = typeof SeatRefused.Type

/**
 * The seat's client has disconnected (`away`) or left for good (`leave`). With `load`, the absent player's page is loading from
 * the sender, which need not have served the seat. With `graceMs`, the player also cancels a search (see `Cancel`), and with `stay`
 * that is all.
 */
export const QuitSeat = Schema.TaggedStruct("quit-seat", {
  ...ofSeat,
  for: Schema.Literal("away", "leave", "load", "stay"),
  graceMs: optional(Count)
})

export const InputMessage = Schema.Union(
  SeatInputs,
  TakeSeat,
  SeatRefused,
  QuitSeat,
  SeatAct,
  OpenRoom,
  Moderate,
  TakeActions,
  Settle,
  FindMatch,
  Halt,
  Restart,
  KeepTicking
)
export type InputMessage = typeof InputMessage.Type
