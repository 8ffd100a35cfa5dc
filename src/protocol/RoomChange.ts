/** What a backend asks of a room's host, and the answer. Every change is idempotent, so callers retry it across a failover. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { RoomSnapshot, seatsMax } from "./Event.ts"
import { Profile, SeatId } from "./Ids.ts"
import { RoomOptions } from "./Match.ts"
import { optional } from "./Optional.ts"
import { PlayerRecord } from "./Players.ts"

const perSeat = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(seatsMax))

export const ChangeKey = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(255))

/** A seat's number, or the id of the account that has it. */
export const PlayerRef = Schema.Union(SeatId, Account.fields.id)
export type PlayerRef = typeof PlayerRef.Type

/** `name` and `data` stand in for what `onAuth` returns, because the rules may need them before the player connects. */
export const ReservedSeat = Schema.Struct({
  account: Account.fields.id,
  name: optional(Profile.fields.name),
  data: optional(Schema.Unknown),
  record: optional(PlayerRecord)
})

export const Create = Schema.TaggedStruct("create", {
  /** Missing options get the game's defaults. */
  options: optional(RoomOptions),
  /** They get the numbers 1, 2 and so on. */
  seats: perSeat(ReservedSeat),
  /** Lets anybody who knows the id watch, or take a free seat. */
  isOpen: optional(Schema.Boolean),
  /** Lets anybody who knows the id watch. */
  isWatchable: optional(Schema.Literal(true)),
  /** Begins the match at once, instead of when all players are connected and ready. */
  start: optional(Schema.Boolean)
})

export const Command = Schema.TaggedStruct("command", { key: ChangeKey, command: Schema.Unknown })

export const Remove = Schema.TaggedStruct("remove", { player: PlayerRef })

/** Like `Remove`, but the game's `onErase` and the room itself then forget the account. */
export const Erase = Schema.TaggedStruct("erase", { account: Account.fields.id })

/** The game's `scores` supply whatever is missing. `key` is random, and the same in each retry of one call. */
export const End = Schema.TaggedStruct("end", {
  key: ChangeKey,
  winner: optional(Schema.NullOr(PlayerRef)),
  voided: optional(Schema.Boolean),
  scores: optional(perSeat(Schema.Struct({ player: PlayerRef, score: Schema.JsonNumber })))
})

/** `state` replaces the game's state. `key` is as in `End`. */
export const Resume = Schema.TaggedStruct("resume", { key: ChangeKey, state: optional(Schema.Unknown) })

/** The snapshot must be of the game's present version. */
export const Import = Schema.TaggedStruct("import", { snapshot: RoomSnapshot })

export const RoomChange = Schema.Union(Create, Command, Remove, Erase, End, Resume, Import)
export type RoomChange = typeof RoomChange.Type
export type ChangeOf<T extends RoomChange["_tag"]> = Extract<RoomChange, { readonly _tag: T }>

/**
 * - `invalid`: the request is wrong in `field`.
 * - `not-found`: there is no such room, or no such player in it.
 * - `conflict`: the id or key was used with other contents, or the room's state does not allow the change.
 * - `refused`: `onCommand` has refused, and `detail` is its reason. The key is spent.
 * - `failed`: a rule has failed. The change is not applied, and its key is not spent.
 * - `suspended`: the room waits for a fix of its rules.
 * - `limit`: there is no space for another key or room.
 * - `unsupported`: this game or cluster cannot do it.
 * - `busy`: the host cannot decide yet. Only this reason calls for an automatic retry.
 */
export const Rejection = Schema.Literal(
  "invalid",
  "not-found",
  "conflict",
  "refused",
  "failed",
  "suspended",
  "limit",
  "unsupported",
  "busy"
)
export type Rejection = typeof Rejection.Type

export const ChangeAnswer = Schema.Union(
  /** `isRepeat`: the room had the change already. */
  Schema.TaggedStruct("applied", { isRepeat: Schema.Boolean }),
  Schema.TaggedStruct("rejected", { reason: Rejection, detail: Schema.String, field: optional(Schema.String) })
)
export type ChangeAnswer = typeof ChangeAnswer.Type
