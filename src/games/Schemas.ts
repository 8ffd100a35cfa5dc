/** Schemas shared by the built-in games. */
import { Schema } from "effect"
import { SeatId } from "../protocol/Ids.ts"
import { optional } from "../protocol/Optional.ts"

/** An annotation that rejects extra fields. */
export const strict = { parseOptions: { onExcessProperty: "error" } } as const

export const Seat = Schema.typeSchema(SeatId)
const isSeat = Schema.is(SeatId)

/** A record keyed by seat number. */
export const bySeat = <A>(value: Schema.Schema<A>) =>
  Schema.Record({
    key: Schema.String.pipe(Schema.filter((key) => String(Number(key)) === key && isSeat(Number(key)))),
    value
  })

const listed = /* @__PURE__ */ new WeakMap<object, ReadonlyArray<SeatId>>()

/** The seats of such a record, in ascending order. Listing numeric keys is slow, so pass a record that seldom changes. */
export const seatsIn = (record: object): ReadonlyArray<SeatId> => {
  let seats = listed.get(record)
  if (seats === undefined) {
    seats = Object.keys(record).map((key) => Number(key) as SeatId)
    listed.set(record, seats)
  }
  return seats
}

export const Count = Schema.NonNegativeInt
export const Ordinal = /* @__PURE__ */ Schema.Int.pipe(Schema.positive())

/** An optional flag that is either `true` or absent. */
export const flag = optional(Schema.Literal(true))

const Word = Schema.Int.pipe(Schema.between(0, 0xffffffff))

/** The state of `core/data/Random`. */
export const Random = Schema.Tuple(Word, Word, Word, Word)
