/**
 * The events in a room's log, and the snapshot that replaces a prefix of the log.
 *
 * Inputs and game states are `unknown` here. Each game supplies its own schemas, which are checked when the log is
 * applied.
 */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { Actions, actionsPerBatchMax, Actor, digest, Receipts, Seen, vouched } from "./Action.ts"
import { announcedFields } from "./Announced.ts"
import { BackendRecord, FormerAccounts, keyBytes } from "./BackendRecord.ts"
import { bodyBytesMax } from "./Frame.ts"
import {
  Clock,
  Count,
  InputNumber,
  PeerId,
  Profile,
  RoomId,
  RoomSecret,
  SeatId,
  seatsMax,
  Seq,
  TokenHash
} from "./Ids.ts"
import { LineageEntry } from "./Lineage.ts"
import { Act, Match, RoomOptions } from "./Match.ts"
import { bannedMax, BarredEarlier, Measure, Moderation } from "./Moderation.ts"
import { optional } from "./Optional.ts"
import { Outbox, salt, Settlement } from "./Outbox.ts"
import { Pause, Placement } from "./Placement.ts"
import { bytesUpTo } from "./PlainData.ts"
import { MatchStart, Team } from "./Players.ts"
import { Lineup, Queue, Roster } from "./Queue.ts"
import { MatchRequest, OpenRooms } from "./QuickMatch.ts"
import { ReignCause, ReignRef } from "./Reign.ts"
import { Leavers, MatchResult, StoredResult } from "./Results.ts"
import { Outages, RoomTime } from "./RoomTime.ts"
import { RulesId, Stranded, Undo } from "./RulesId.ts"
import { CurrentToken } from "./SeatTokens.ts"
import { Cause, Suspension } from "./Suspension.ts"

export { seatsMax }

/** The maximum number of inputs in one tick, across all seats. */
export const inputsPerTickMax = 512

const numbered = { seq: Seq }
const current = optional(CurrentToken)
const account = optional(Account)
/** Other hashes by which a guest, or a former guest, is known: those of its client's first token and of its guest id. */
const aliases = optional(Schema.Array(TokenHash).pipe(Schema.maxItems(2)))
/** What the player has brought along. */
const playerOptions = optional(RoomOptions)
/** A reign's random number. See `core/room/Nonces.ts`. */
const nonce = optional(Count)
/** Set if the reign's host logs only events that it has applied. If one of them fails, the fault is the reader's alone. */
const isTried = optional(Schema.Literal(true))
/** Set between tabs. From here on, the room records its `playedAt`. */
const marksPlay = optional(Schema.Literal(true))
/** The rules that order the log. Missing in logs that 0.4.0 or earlier wrote. */
const rules = optional(RulesId)
/** The host's date, in milliseconds since 1970. Set for rules with a context. Missing in logs that 0.6.0 or earlier wrote. */
const dateMs = optional(Count)
/** See `currentEdition`. Missing in logs that 0.7.0 or earlier wrote. */
const edition = optional(Count)

/**
 * The version of what hostless itself does around a game's rules. A host logs it in its first event, and the entries before that
 * keep their results. Edition 1 brings results with places, the order of play, and points that forget their past.
 */
export const currentEdition = 1

/**
 * Why a room ended while it still had players.
 * - `rules`: the game's rules threw an error.
 * - `numbers`: a counter came close to its maximum, which only forged messages can cause.
 * - `elsewhere`: the room ended while this node was not following it.
 * - `closed`: the moderator or the rules closed it.
 * - `expired`: no player came for as long as the game's `lifetime` allows.
 * - `undone`: a change of the rules has set it aside.
 */
export const EndReason = Schema.Literal("rules", "numbers", "elsewhere", "closed", "expired", "undone")
export type EndReason = typeof EndReason.Type

/**
 * Identifies the previous room of the same name, for nodes that missed its end. The new room continues its event
 * numbers but has a different seed. `why` is set if the previous room ended while it had players.
 */
export const Predecessor = Schema.Struct({
  seed: Schema.Int,
  why: optional(EndReason)
})

export { RoomSecret }

/** See `Create` in `RoomChange.ts`. `digest` is the hash of that request. */
const Creation = Schema.Struct({
  digest: Count,
  atMs: Count,
  seats: Schema.Array(Schema.Struct({ account: Account, profile: Profile, tokenHash: TokenHash })).pipe(
    Schema.maxItems(seatsMax)
  ),
  isOpen: Schema.Boolean,
  isWatchable: optional(Schema.Literal(true)),
  start: Schema.Boolean
})

/** Creates the room with a seed and the game's options. Always the first event. */
export const Opened = Schema.TaggedStruct("opened", {
  ...numbered,
  room: RoomId,
  seed: Schema.Int.pipe(Schema.between(0, 0xffffffff)),
  /** Set if the game has secrets. */
  secret: optional(RoomSecret),
  options: optional(RoomOptions),
  /** The hash of the moderator's secret. Without it the room has no moderator. */
  moderator: optional(TokenHash),
  predecessor: optional(Predecessor),
  /** Set if the backend has created the room. */
  creation: optional(Creation),
  /** Set if the backend has imported or restored the room: the encoded state from which it continues. */
  snapshot: optional(bytesUpTo(bodyBytesMax)),
  /** Set if the room's effects are delivered. */
  salt,
  isTried,
  marksPlay,
  rules,
  dateMs,
  edition
})

/** A new host orders the log from here on. It is the first event of every reign except the one that opened the room. */
export const Reigned = Schema.TaggedStruct("reigned", {
  ...numbered,
  reign: ReignRef,
  cause: ReignCause,
  salt,
  nonce,
  isTried,
  marksPlay,
  rules,
  dateMs,
  edition
})

/** A player took a new seat. */
export const Seated = Schema.TaggedStruct("seated", {
  ...numbered,
  seat: SeatId,
  tokenHash: TokenHash,
  profile: Profile,
  node: PeerId,
  current,
  account,
  aliases,
  options: playerOptions
})

/** A guest has signed in, and the seat now belongs to that account. */
const Adopted = Schema.TaggedStruct("adopted", {
  ...numbered,
  seat: SeatId,
  tokenHash: TokenHash,
  name: Profile.fields.name,
  account: Account
})

/** The seat's node or client disconnected. The seat is kept for a while. */
export const Away = Schema.TaggedStruct("away", { ...numbered, seat: SeatId })

/** The seat's player reconnected at `node`. `current` replaces the seat's token. */
export const Back = Schema.TaggedStruct("back", {
  ...numbered,
  seat: SeatId,
  node: PeerId,
  current,
  /** The player was never away, so the rules' `back` is not called. */
  isMove: optional(Schema.Literal(true)),
  /** The first arrival at a reserved seat brings these. */
  arrival: optional(Schema.Struct({ account: Account, name: Profile.fields.name }))
})

/** The seat was given up or expired. */
export const Left = Schema.TaggedStruct("left", { ...numbered, seat: SeatId })

/** A seat became ready or unready, or voted for the start attempt numbered `ballot`. */
export const Acted = Schema.TaggedStruct("acted", {
  ...numbered,
  seat: SeatId,
  act: Act,
  ballot: Count
})

/** A bot takes over a seat whose player stayed away. */
export const Substituted = Schema.TaggedStruct("substituted", { ...numbered, seat: SeatId })

/** All players of the match have stayed away, so it ends without a winner. */
const Abandoned = Schema.TaggedStruct("abandoned", numbered)

/** A batch of game actions (see `Action.ts`). `batch` is missing for a substitute bot, which needs no receipt. */
export const ActionsTaken = Schema.TaggedStruct("actions", {
  ...numbered,
  by: Actor,
  actions: Actions,
  batch: optional(Schema.Struct({ sender: TokenHash, number: Count, digest })),
  /** See `Batch`. Without it, no action is late. */
  seen: optional(Seen),
  ...vouched,
  /** `[index, action]` for each action at which the rules have failed. `actions` has a placeholder there. */
  failed: optional(Schema.Array(Schema.Tuple(Count, Schema.Unknown)).pipe(Schema.maxItems(actionsPerBatchMax))),
  /** The errors of the first few of those, with which every node can save a recording. */
  errors: optional(
    Schema.Array(Schema.Struct({ index: Count, rule: Schema.String, message: Schema.String, stack: Schema.String }))
      .pipe(Schema.maxItems(actionsPerBatchMax))
  )
})

/** The rules have failed, and no event reaches them until the room is `resumed` or `restarted`. */
const Suspended = Schema.TaggedStruct("suspended", { ...numbered, ...Cause.fields, atMs: Count })

/** `repair` replaces the game's state. `call` is the hash of the backend's key. */
const Resumed = Schema.TaggedStruct("resumed", {
  ...numbered,
  atMs: Count,
  repair: optional(Schema.Struct({ call: Count, game: Schema.Unknown }))
})

/** A command from the backend. `mark` stands for its key (see `core/room/CommandKeys.ts`). */
const Commanded = Schema.TaggedStruct("commanded", {
  ...numbered,
  command: Schema.Unknown,
  mark: bytesUpTo(keyBytes - 1),
  atMs: Count
})

/** The backend has taken away a player's seat, or their admission, or both. */
const Removed = Schema.TaggedStruct("removed", {
  ...numbered,
  seat: Schema.NullOr(SeatId),
  account: Schema.NullOr(Account.fields.id),
  /** Set if the room also forgets the account. Only a game with `onErase` has such events. */
  erases: optional(Schema.Literal(true)),
  /** Set if the account may not watch either. */
  bans: optional(Schema.Literal(true))
})

/** The backend has ended the match. */
const Finished = Schema.TaggedStruct("finished", { ...numbered, call: Count, result: StoredResult })

/** A player has given up a game whose rules have failed, and a new one begins in the same room. */
const Restarted = Schema.TaggedStruct("restarted", { ...numbered, atMs: Count })

/** An action by the moderator. */
export const Moderated = Schema.TaggedStruct("moderated", { ...numbered, measure: Measure })

/** An effect has been handled. */
const Settled = Schema.TaggedStruct("settled", { ...numbered, ...Settlement.fields })

/** A step of quick match. */
const Matched = Schema.TaggedStruct("matched", { ...numbered, request: MatchRequest })

/** The host's clock, in milliseconds since 1970. It is logged when time has passed without ticks. */
const Timed = Schema.TaggedStruct("timed", {
  ...numbered,
  atMs: Count,
  /** Turns `RoomTime.pauses` on or off. */
  countsPauses: optional(Schema.Boolean),
  /** The parts of that time in which nobody could play (see `core/room/Outages`). */
  outages: optional(Outages),
  dateMs
})

/** The room moves to this version of the game. Its present rules apply nothing more. */
const Sealed = Schema.TaggedStruct("sealed", { ...numbered, version: Count })

/** A dev node pauses the room in this encoded position, which has the number `at` on its timeline. */
const Placed = Schema.TaggedStruct("placed", {
  ...numbered,
  at: Seq,
  position: bytesUpTo(bodyBytesMax),
  /** Set if the position belongs to a new timeline. */
  isNew: optional(Schema.Literal(true)),
  /** For a position from another room: `[from, to]` for each player who keeps a seat. */
  seats: optional(Schema.Array(Schema.Tuple(SeatId, SeatId)).pipe(Schema.maxItems(seatsMax)))
})

/** Ends that pause. `settled` has the known answers to the position's effects. */
const Continued = Schema.TaggedStruct("continued", {
  ...numbered,
  atMs: Schema.Finite,
  settled: Pause.fields.settled,
  /** A timeline leaves the pause out, and has the paused room here instead, encoded without its game. */
  room: optional(bytesUpTo(bodyBytesMax))
})

/** Carries the room's timeline to the dev nodes that lack it, and changes nothing. */
const Recalled = Schema.TaggedStruct("recalled", {
  ...numbered,
  to: Schema.Array(PeerId),
  timeline: bytesUpTo(bodyBytesMax)
})

/** `[seat, number, input]`: one applied input. */
export const AppliedInput = Schema.Tuple(SeatId, InputNumber, Schema.Unknown)
export type AppliedInput = typeof AppliedInput.Type

/** The input number of a substitute bot or the inspector. A player's own inputs are numbered from 1. */
export const bySubstitute = 0 as InputNumber

/** One tick of the game, with the inputs applied in it, sorted by seat, then by number. */
export const Tick = Schema.TaggedStruct("tick", {
  ...numbered,
  inputs: Schema.Array(AppliedInput).pipe(Schema.maxItems(inputsPerTickMax))
})

/** Stands for this many ticks without inputs, in a game without `step`. */
const Idled = Schema.TaggedStruct("idled", { ...numbered, ticks: Count.pipe(Schema.positive()) })

/** The room's last event. Without `why`, the room ended because it was empty. */
export const Ended = Schema.TaggedStruct("ended", {
  ...numbered,
  why: optional(EndReason)
})

export const Event = Schema.Union(
  Tick,
  Opened,
  Reigned,
  Seated,
  Away,
  Back,
  Left,
  Acted,
  Substituted,
  Moderated,
  Ended,
  ActionsTaken,
  Settled,
  Matched,
  Timed,
  Sealed,
  Suspended,
  Resumed,
  Restarted,
  Adopted,
  Commanded,
  Removed,
  Finished,
  Placed,
  Continued,
  Recalled,
  Idled,
  Abandoned
)
export type Event = typeof Event.Type
export type EventOf<T extends Event["_tag"]> = Extract<Event, { readonly _tag: T }>

/** A seat in the room's state. */
export const SeatRecord = Schema.Struct({
  seat: SeatId,
  /** The hash of the player's first token, which names the seat. */
  tokenHash: TokenHash,
  /** The token that moves the seat. Missing if that is still the first one. */
  current,
  /** Set if the seat belongs to an account. */
  account,
  aliases,
  profile: Profile,
  options: playerOptions,
  /** The player's team in the running or the last match. */
  team: optional(Team),
  node: PeerId,
  /** The tick at which the player went away, or null while the player is present. */
  awaySince: Schema.NullOr(Clock),
  /** The number of the last applied input. Inputs are applied exactly once, in order. */
  lastInput: InputNumber,
  /** A running hash of the applied inputs and their numbers, with which a client can verify them. */
  inputHash: Count
})
export type SeatRecord = typeof SeatRecord.Type

/** The maximum number of reigns in a room's lineage. */
export const lineageMax = 32

export { LineageEntry }

/** A room's complete state. */
export const RoomSnapshot = Schema.Struct({
  room: RoomId,
  seq: Seq,
  clock: Clock,
  /** The reign that ordered event `seq`. */
  reign: ReignRef,
  /**
   * The room's recent reigns, oldest first, ending with `reign`. Their events and clocks ascend, and none is beyond `seq`
   * or `clock`. Comparing two lineages shows where two logs diverged.
   */
  lineage: Schema.Array(LineageEntry).pipe(Schema.minItems(1), Schema.maxItems(lineageMax)),
  /** `[seq, nonce]` for each recent `reigned` event that has a nonce. */
  nonces: optional(Schema.Array(Schema.Tuple(Seq, Count)).pipe(Schema.maxItems(lineageMax))),
  seed: Schema.Int,
  /** Set if the game has secrets. */
  secret: optional(RoomSecret),
  /** The options that the room was opened with, or that its lobby has chosen since. */
  options: Schema.NullOr(RoomOptions),
  ended: Schema.Boolean,
  /** Set if the room is over for its players, and ends once its effects have been handled. It has no seats. */
  closing: optional(Schema.Literal(true)),
  /** Set if the room ended while it had players. */
  why: optional(EndReason),
  predecessor: optional(Predecessor),
  /** Above the number of every seat, until it reaches `seatIdMax`. */
  nextSeat: SeatId,
  /** No two have the same number, and no `awaySince` is beyond `clock`. */
  seats: Schema.Array(SeatRecord).pipe(Schema.maxItems(seatsMax)),
  /** Null for drop-in games, which have no matches. */
  match: Schema.NullOr(Match),
  /** The events at which play and the current turn began. `play` is null until the countdown is over. */
  began: optional(Schema.Struct({ play: Schema.NullOr(Seq), turn: Seq })),
  /** Set between tabs: the event of the latest move or input of a person, or 0 if there has been none. */
  playedAt: optional(Seq),
  /** The tick at which a player last returned to a match from which all were away. */
  reunitedAt: optional(Clock),
  /** Set if the room has a moderator, or its rules have locked it or removed a player. */
  moderation: optional(Moderation),
  /** The aliases of removed players. */
  barredAliases: optional(Moderation.fields.barred),
  /** Who may neither play nor watch: the hash of an account's token, or of a client's `sender`. Oldest first. */
  banned: optional(Schema.Array(TokenHash).pipe(Schema.maxItems(bannedMax))),
  barredEarlier: optional(BarredEarlier),
  /** Set if the game has actions. A sender has at most one receipt. Their events ascend, and none is beyond `seq`. */
  receipts: optional(Receipts),
  /** Set if the room's effects are delivered. */
  outbox: optional(Outbox),
  ...announcedFields(),
  /** The rooms that quick match is filling. */
  fillings: optional(OpenRooms),
  /** Only the main room has it. */
  queue: optional(Queue),
  /** Set if the room's players search as one. */
  isParty: optional(Schema.Literal(true)),
  /** Set if the queue has opened the room for a match. */
  lineup: optional(Lineup),
  roster: optional(Roster),
  /** Set once the players' records have been loaded for a match. */
  start: optional(MatchStart),
  /** Set from the start of a match until its result is made. */
  leavers: optional(Leavers),
  /** Set from the end of a match until the next one begins. */
  result: optional(MatchResult),
  edition,
  /** Set if the game has a lifetime or deadlines. */
  time: optional(RoomTime),
  /** The last date in the log, and the tick at which it was logged. A room without `time` counts its date from there. */
  dated: optional(Schema.Struct({ dateMs: Count, clock: Count })),
  /** Set once the room has been given up to this version of the game. */
  sealed: optional(Count),
  /** Set if the room was taken back after a seal or an update: its first position after that. */
  unsealedAt: optional(Seq),
  /** The latest migration: the version that the room came from, and its last event there. */
  migrated: optional(Schema.Struct({ from: Count, seq: Seq })),
  isTried,
  rules,
  stranded: optional(Stranded),
  undo: optional(Undo),
  /** Set while the room waits for a fix of its rules. */
  suspended: optional(Suspension),
  /** The recording of a suspension that has ended at this tick. It stays until the next action or suspension. */
  retried: optional(Schema.Struct({ recording: Schema.Uint8ArrayFromSelf, clock: Clock })),
  /** How often the room's game has been started again after a failure. */
  restarts: optional(Count),
  /** Set once the backend has created or changed the room. */
  backend: optional(BackendRecord),
  former: optional(FormerAccounts),
  /** Only dev nodes set these. */
  placed: optional(Placement),
  paused: optional(Pause),
  game: Schema.Unknown
})
export type RoomSnapshot = typeof RoomSnapshot.Type

/** What `core/replication/Forks` needs to know of a copy of a room. */
export const LastPlay = Schema.Struct({
  /** The room's `playedAt`. */
  seq: Seq,
  lineage: RoomSnapshot.fields.lineage,
  /** The version of the room's rules. */
  version: Count,
  /** Whether the node knows that no unconfirmed move is at the end of its log. */
  isConfirmed: Schema.Boolean
})

/**
 * The end of a room's log. Heads are compared by the reign of the last event, then by its number. `seed` distinguishes
 * successive rooms of the same name. `ended` means that the last event ended the room, and `why` is set if it still had
 * players.
 */
export const Head = Schema.Struct({
  room: RoomId,
  reign: ReignRef,
  seq: Seq,
  seed: optional(Schema.Int),
  ended: optional(Schema.Literal(true)),
  why: optional(EndReason),
  /** Set if it exceeds `seq`, as in a room that has been idle. */
  clock: optional(Clock),
  /** The nonce of `reign` in this log. */
  nonce,
  /** The log was restored from the journal at start-up and, as far as the node knows, has not advanced since. */
  restored: optional(Schema.Literal(true)),
  /** Set only in a sync between tabs, and never stored. */
  play: optional(LastPlay)
})
export type Head = typeof Head.Type

/** The maximum number of rooms on nodes that each hold all of them. It also bounds the lists in messages and snapshots. */
export const roomsMax = 1_024

/** A position in a room's log, such as the last event that a host ordered or that a follower holds. */
export const Cut = Schema.Struct({ room: RoomId, seq: Seq })
export type Cut = typeof Cut.Type

/** Positions in the logs of several rooms. */
export const Cuts = Schema.Array(Cut).pipe(Schema.maxItems(roomsMax))
