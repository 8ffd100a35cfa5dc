/**
 * The entries of a room's log, and the snapshot that stands for a prefix of it.
 *
 * Inputs and game states are `unknown` here: each game brings its own schemas, and whoever folds a log checks them.
 */
import { Schema } from "effect"
import { Clock, Count, InputNumber, PeerId, Profile, RoomId, SeatId, Seq, TokenHash } from "./Ids.ts"
import { Act, Match, RoomOptions } from "./Match.ts"
import { Measure, Moderation } from "./Moderation.ts"
import { ReignCause, ReignRef } from "./Reign.ts"

/** The most inputs that one tick applies, over all seats: what a host takes per seat and tick, times the seats. */
export const inputsPerTickMax = 512

const numbered = { seq: Seq }

/**
 * Why a room ended though people played in it: what the game's `rules` threw; `numbers` near the end of what can be counted,
 * which only a lie brings about; that it had ended `elsewhere`, out of this node's sight; or that its moderator `closed` it.
 */
export const EndReason = Schema.Literal("rules", "numbers", "elsewhere", "closed")
export type EndReason = typeof EndReason.Type

/**
 * The last room of that name, to whoever has missed its end: the next one counts its events on, and has another seed. `why` it ended
 * though people played in it.
 */
export const Predecessor = Schema.Struct({
  seed: Schema.Int,
  why: Schema.optionalWith(EndReason, { exact: true })
})

/** The room exists from here on; its game starts from this seed, with the game's own options. Always the first event. */
export const Opened = Schema.TaggedStruct("opened", {
  ...numbered,
  room: RoomId,
  seed: Schema.Int.pipe(Schema.between(0, 0xffffffff)),
  options: Schema.optionalWith(RoomOptions, { exact: true }),
  /** Hash of the secret by which somebody is in charge here; nobody is without it. */
  moderator: Schema.optionalWith(TokenHash, { exact: true }),
  predecessor: Schema.optionalWith(Predecessor, { exact: true })
})

/** The first event of every reign but the one that opened the room: from here on another host orders the log. */
export const Reigned = Schema.TaggedStruct("reigned", { ...numbered, reign: ReignRef, cause: ReignCause })

export const Seated = Schema.TaggedStruct("seated", {
  ...numbered,
  seat: SeatId,
  tokenHash: TokenHash,
  profile: Profile,
  node: PeerId
})

/** The seat's node or screen vanished; the seat is kept for a while. */
export const Away = Schema.TaggedStruct("away", { ...numbered, seat: SeatId })

/** The seat is played again, at this node. */
export const Back = Schema.TaggedStruct("back", { ...numbered, seat: SeatId, node: PeerId })

export const Left = Schema.TaggedStruct("left", { ...numbered, seat: SeatId })

/** A seat is ready for a match, or not any more, or votes for the start with this number. */
export const Acted = Schema.TaggedStruct("acted", {
  ...numbered,
  seat: SeatId,
  act: Act,
  ballot: Count
})

/** The program plays on for a seat whose player stayed away. */
export const Substituted = Schema.TaggedStruct("substituted", { ...numbered, seat: SeatId })

/** Whoever is in charge has done this. */
export const Moderated = Schema.TaggedStruct("moderated", { ...numbered, measure: Measure })

/** `[seat, number, input]`: one applied input. */
export const AppliedInput = Schema.Tuple(SeatId, InputNumber, Schema.Unknown)
export type AppliedInput = typeof AppliedInput.Type

/** The number of inputs by which the program plays for a seat: its player's own start from 1. */
export const bySubstitute = 0 as InputNumber

/** One tick of the game, with the inputs applied in it, sorted by seat, then by number. */
export const Tick = Schema.TaggedStruct("tick", {
  ...numbered,
  inputs: Schema.Array(AppliedInput).pipe(Schema.maxItems(inputsPerTickMax))
})

/** Nothing follows in this room. Without a reason: nobody was there. */
export const Ended = Schema.TaggedStruct("ended", {
  ...numbered,
  why: Schema.optionalWith(EndReason, { exact: true })
})

export const Event = Schema.Union(Tick, Opened, Reigned, Seated, Away, Back, Left, Acted, Substituted, Moderated, Ended)
export type Event = typeof Event.Type
export type EventOf<T extends Event["_tag"]> = Extract<Event, { readonly _tag: T }>

/** A seat as the room's state keeps it. */
export const SeatRecord = Schema.Struct({
  seat: SeatId,
  tokenHash: TokenHash,
  profile: Profile,
  node: PeerId,
  /** The clock at which the seat was left alone, or null while it is played. */
  awaySince: Schema.NullOr(Clock),
  /** The last input applied: inputs are applied once, in order, by number. */
  lastInput: InputNumber,
  /** Running hash over the applied inputs and their numbers, so that a screen can check what became of its inputs. */
  inputHash: Count
})
export type SeatRecord = typeof SeatRecord.Type

/** The most seats that a room's state keeps, those that are away included. */
export const seatsMax = 256

/** The most reigns that a room remembers. */
export const lineageMax = 32

/** A reign of a room: the first event it ordered, and the clock before that. */
export const LineageEntry = Schema.Struct({ reign: ReignRef, seq: Seq, clock: Clock })
export type LineageEntry = typeof LineageEntry.Type

/** A room's whole folded state. */
export const RoomSnapshot = Schema.Struct({
  room: RoomId,
  seq: Seq,
  clock: Clock,
  /** The reign that ordered event `seq`. */
  reign: ReignRef,
  /** The room's last reigns, oldest first: where two logs parted is found by comparing theirs. */
  lineage: Schema.Array(LineageEntry).pipe(Schema.minItems(1), Schema.maxItems(lineageMax)),
  seed: Schema.Int,
  /** What the room was opened with. */
  options: Schema.NullOr(RoomOptions),
  ended: Schema.Boolean,
  /** Of a room that has ended though people played in it. */
  why: Schema.optionalWith(EndReason, { exact: true }),
  predecessor: Schema.optionalWith(Predecessor, { exact: true }),
  nextSeat: SeatId,
  seats: Schema.Array(SeatRecord).pipe(Schema.maxItems(seatsMax)),
  /** Null where people come and go while the game is played. */
  match: Schema.NullOr(Match),
  /** Where somebody is in charge. */
  moderation: Schema.optionalWith(Moderation, { exact: true }),
  game: Schema.Unknown
})
export type RoomSnapshot = typeof RoomSnapshot.Type

/**
 * How far a room's log goes: the reign of its last event, and that event's number. Compared in this order. `seed` tells rooms of
 * one name apart, of which one was opened when the other had ended. `ended`: by that event, and there is no more of it than this;
 * `why`, though people played in it.
 */
export const Head = Schema.Struct({
  room: RoomId,
  reign: ReignRef,
  seq: Seq,
  seed: Schema.optionalWith(Schema.Int, { exact: true }),
  ended: Schema.optionalWith(Schema.Literal(true), { exact: true }),
  why: Schema.optionalWith(EndReason, { exact: true }),
  /** It is as the node's journal had it at the start: nobody has played on since, for all that the node knows. */
  restored: Schema.optionalWith(Schema.Literal(true), { exact: true })
})
export type Head = typeof Head.Type

/** The most rooms that one cluster carries. */
export const roomsMax = 1_024

/** How far a room's log goes by its numbers alone: the last event that its host has ordered, or that somebody holds. */
export const Cut = Schema.Struct({ room: RoomId, seq: Seq })
export type Cut = typeof Cut.Type

/** Of all rooms, at the most. */
export const Cuts = Schema.Array(Cut).pipe(Schema.maxItems(roomsMax))
