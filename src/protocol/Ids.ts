/** The identifiers used in messages. They are branded types, so one cannot be passed as another. */
import { Schema } from "effect"
import { limited } from "./described/Limited.ts"
import { optional } from "./Optional.ts"
import { joiner } from "./Text.ts"

export { isNormalised, isReadable, nameOf, readable } from "./Text.ts"

/** A node's id: a lower-case UUID. It is opaque, except that the election ranks nodes by its string order. */
export const PeerId = Schema.String.pipe(
  Schema.pattern(/^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/),
  Schema.brand("hostless/PeerId")
)
export type PeerId = typeof PeerId.Type

/**
 * What a room id cannot contain: controls, spaces, capitals of ASCII, characters that file names exclude, and marks that
 * change the direction of text. The ranges are spelt out so that every engine agrees, whatever its Unicode version.
 */
const notInRoomId = "\\0-\\x20\\x7f-\\xa0A-Z\"*/:<>?\\\\|\\u061c\\u1680\\u2000-\\u200b\\u200e\\u200f\\u2028-\\u202f"
  + "\\u205f-\\u206f\\u3000\\ud800-\\udfff\\ufeff\\ufff9-\\uffff"

/** Text of the characters of a room id. It accepts whatever any version of Unicode takes for normalisation form C. */
export const roomText = (lengthMax: number): Schema.Schema<string> => {
  const pattern = new RegExp(`^[^${notInRoomId}]{1,${lengthMax}}$`, "u")
  return Schema.String.pipe(
    limited(
      { pattern, isNormalised: true },
      {
        description: `1 to ${lengthMax} characters without spaces, capitals or any of "*/:<>?\\|`,
        jsonSchema: { pattern: pattern.source },
        arbitrary: () => (fc) => fc.stringMatching(new RegExp(`^[a-z0-9а-я-]{1,${lengthMax}}$`))
      }
    )
  )
}

/** A room's name within its cluster: 1 to 32 characters in any script. `roomIdOf` makes one from what a person typed. */
export const RoomId = roomText(32).pipe(Schema.brand("hostless/RoomId"))
export type RoomId = typeof RoomId.Type

/** The default room, which exists from the start. */
export const mainRoom = RoomId.make("main")

/** A Raft group's unique id: 1 to 32 of `a-z 0-9`. Random unless configured. */
export const GroupId = Schema.String.pipe(Schema.pattern(/^[a-z0-9]{1,32}$/), Schema.brand("hostless/GroupId"))
export type GroupId = typeof GroupId.Type

/** The highest seat id. */
export const seatIdMax = 0x7fff_ffff

/** A player's seat in a room. Seat ids increase and are never reused within a room. */
export const SeatId = Schema.Int.pipe(
  Schema.between(1, seatIdMax),
  // Stored hashes of games' schemas cover the brand. The type drops it, because games compute with seats.
  Schema.brand("hostless/SeatId")
) as Schema.Schema.AnyNoContext as Schema.filter<typeof Schema.Int>
export type SeatId = number

/**
 * The upper bound of all counters. Reaching it takes 37,000 years at 240 a second, so a value near it must be forged.
 */
export const countMax = 2 ** 48

/** A non-negative integer up to `countMax`. */
export const Count = Schema.Int.pipe(Schema.between(0, countMax))

/** The number of a reign (one host's period in charge), from 1. It is 0 before the first host is elected. */
export const Epoch = Count.pipe(Schema.brand("hostless/Epoch"))
export type Epoch = typeof Epoch.Type

/** An event's number in its room's log, from 1. 0 is before the first event. */
export const Seq = Count.pipe(Schema.brand("hostless/Seq"))
export type Seq = typeof Seq.Type

/** A room's logical clock: game ticks so far. */
export const Clock = Count.pipe(Schema.brand("hostless/Clock"))
export type Clock = typeof Clock.Type

/** An input's number within its seat, from 1, without gaps. */
export const InputNumber = Count.pipe(Schema.brand("hostless/InputNumber"))
export type InputNumber = typeof InputNumber.Type

/**
 * The secret that owns a seat: 128 random bits in hex. The player's client keeps it and presents it to claim the seat.
 */
export const SeatToken = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/), Schema.brand("hostless/SeatToken"))
export type SeatToken = typeof SeatToken.Type

/** The 128 random bits, in hex, from which a game with secrets deals. Only nodes ever receive them. */
export const RoomSecret = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))
export type RoomSecret = typeof RoomSecret.Type

/** The SHA-256 of a seat token, in hex. Rooms store only this hash. */
export const TokenHash = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{64}$/), Schema.brand("hostless/TokenHash"))
export type TokenHash = typeof TokenHash.Type

/**
 * A pattern for any character but controls, format characters, surrogates and private use. Unlike `\P{C}`, it accepts
 * characters that this engine does not know yet. Stored names depend on it, so it must never exclude more.
 */
const printableCharacter = "[^\\0-\\x1f\\x7f-\\x9f\\xad\\u0600-\\u0605\\u061c\\u06dd\\u070f\\u0890\\u0891\\u08e2"
  + "\\u180e\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u206f\\ud800-\\uf8ff\\ufdd0-\\ufdef\\ufeff\\ufff0-\\ufffb\\ufffe\\uffff"
  + "\\u{110bd}\\u{110cd}\\u{13430}-\\u{1343f}\\u{1bca0}-\\u{1bca3}\\u{1d173}-\\u{1d17a}\\u{e0000}-\\u{e007f}"
  + "\\u{f0000}-\\u{10ffff}]"

/** 1 to `most` printable characters, with the pattern `between` before each but the first. */
export const printableText = (most: number, between = ""): Schema.filter<typeof Schema.String> => {
  const pattern = new RegExp(`^${printableCharacter}(?:${between}${printableCharacter}){0,${most - 1}}$`, "u")
  // `Schema.pattern` would generate examples from the pattern without its `u` flag.
  return Schema.String.pipe(
    limited(
      { pattern },
      {
        description: `1 to ${most} printable characters`,
        jsonSchema: { pattern: pattern.source },
        arbitrary: () => (fc) => fc.stringMatching(new RegExp(`^[ -~À-ž]{1,${most}}$`))
      }
    )
  )
}

/** 1 to `most` printable characters, joiners included. */
const printable = (most: number) => printableText(most, `${joiner}?`).pipe(limited({ maxCodePoints: most }))

/** A cluster's or game's name: 1 to 48 printable characters. */
export const Name = printable(48)

/**
 * A player's name and colour (`#rrggbb`). If the colour is already used in the room, the player gets a different one.
 */
export const Profile = Schema.Struct({
  name: printable(24),
  color: Schema.String.pipe(Schema.pattern(/^#[0-9a-f]{6}$/)),
  /** Marks a bot, which gives up its seat when a person needs it. */
  bot: optional(Schema.Literal(true))
})
export type Profile = typeof Profile.Type

/** The maximum number of seats in a room, including those whose players are away. */
export const seatsMax = 256
