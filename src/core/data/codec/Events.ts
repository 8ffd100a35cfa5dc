/**
 * Encodes consecutive events of a room's log. Decoding needs only the first event's number, not the room's state. Ticks
 * without inputs are run-length encoded.
 */
import type { Schema, SchemaAST } from "effect"
import { type AppliedInput, Event, type EventOf, inputsPerTickMax } from "../../../protocol/Event.ts"
import { decodeBody } from "../../../protocol/Frame.ts"
import { InputNumber, SeatId, type Seq } from "../../../protocol/Ids.ts"
import { exactGuardOf, guardOf } from "../../../protocol/PlainForm.ts"
import { eventsPerFrameMax } from "../../../protocol/Replication.ts"
import { isRare } from "../../../protocol/Wire.ts"
import { hash } from "../StateHash.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import { type Codec, compile } from "./Codec.ts"
import { readBytes, writeBody } from "./Foreign.ts"
import { readCount, writeCount } from "./Numbers.ts"

export interface EventsCodec {
  /** See `Codec.hash`. */
  readonly hash: number
  /** The encoding of a single input. */
  readonly input: Pick<Codec<unknown>, "write"> & {
    readonly read: (from: BitReader) => unknown
    /** The order of the fields that `read` returns, if the input is a struct without rare fields. */
    readonly fieldOrder: ReadonlyArray<string> | null
  }
  /** Appends 1 to `eventsPerFrameMax` consecutively numbered events. */
  readonly write: (out: BitWriter, events: ReadonlyArray<Event>) => void
  /**
   * Reads the events, given the first one's number. Call it inside `readAll`. With `invalid`, an event that can be
   * skipped but not accepted is reported there and reading continues; the returned events must then be discarded.
   */
  readonly read: (from: BitReader, first: Seq, invalid?: (reason: string) => void) => ReadonlyArray<Event>
}

/** Increase it whenever the encoding changes. */
const layout = 2

const seats = compile(SeatId)
const numbers = compile(InputNumber)
const isEvent = guardOf(Event.ast)

type Applied = EventOf<"tick">["inputs"]
type Invalid = (reason: string) => void
interface Inputs extends Pick<Codec<unknown>, "hash" | "write"> {
  readonly read: (from: BitReader, invalid: Invalid) => unknown
}
/** The expected number of each seat's next input. */
type Turns = Map<SeatId, InputNumber>

const refuse: Invalid = (reason) => {
  throw new Unreadable(reason)
}

/** Reads a MessagePack value. Its length is known, so the reader can continue after an invalid one. */
const readBody = (from: BitReader, fits: (value: unknown) => boolean, invalid: Invalid, reason: string): unknown => {
  const bytes = readBytes(from)
  try {
    const value = decodeBody(bytes)
    if (fits(value)) return value
  } catch (thrown) {
    return invalid(String(thrown))
  }
  return invalid(reason)
}

/**
 * A lossless input codec, because all nodes must apply exactly the input that the host applied. An input that the
 * schema's codec would alter, by dropping a field or rounding a number, is sent as MessagePack.
 */
const exactly = (schema: Schema.Schema<unknown>): Inputs => {
  const codec = compile(schema)
  const fits = guardOf(schema.ast)
  const fitsExactly = exactGuardOf(schema.ast)
  return {
    hash: codec.hash,
    write: (out, input) => {
      const isExact = fitsExactly(input) && codec.held(input) === input
      out.bits(isExact ? 0 : 1, 1)
      if (isExact) codec.write(out, input)
      else writeBody(out, input)
      return true
    },
    read: (from, invalid) =>
      from.bits(1) === 0 ? codec.read(from) : readBody(from, fits, invalid, "input does not match the game's schema")
  }
}

const writeInputs = (out: BitWriter, applied: Applied, inputs: Inputs, turns: Turns): void =>
  applied.forEach(([seat, number, input], at) => {
    seats.write(out, seat, applied[at - 1]?.[0])
    numbers.write(out, number, turns.get(seat))
    inputs.write(out, input)
    turns.set(seat, number + 1 as InputNumber)
    out.bits(at + 1 < applied.length ? 1 : 0, 1)
  })

const readInputs = (from: BitReader, inputs: Inputs, turns: Turns, invalid: Invalid): Applied => {
  const applied: Array<AppliedInput> = []
  do {
    if (applied.length === inputsPerTickMax) throw new Unreadable("too many inputs in one tick")
    const seat = seats.read(from, applied.at(-1)?.[0])
    const number = numbers.read(from, turns.get(seat))
    applied.push([seat, number, inputs.read(from, invalid)])
    turns.set(seat, number + 1 as InputNumber)
  } while (from.bits(1) === 1)
  return applied
}

/**
 * Reads an event other than a tick. These are rare and use MessagePack, so old replays stay readable when events gain
 * fields.
 */
const readOther = (from: BitReader, seq: Seq, invalid: Invalid): Event => {
  // Reject ticks here, because their inputs would bypass validation.
  const fits = (event: unknown): boolean =>
    isEvent(event) && (event as Event).seq === seq && (event as Event)._tag !== "tick"
  return readBody(from, fits, invalid, "invalid or out-of-order event") as Event
}

/** Whether the event is a tick without inputs. */
export const isIdle = (event: Event | undefined): boolean => event?._tag === "tick" && event.inputs.length === 0

const noInputs: Applied = []

const fieldOrderOf = (ast: SchemaAST.AST): ReadonlyArray<string> | null => {
  if (ast._tag !== "TypeLiteral" || ast.indexSignatures.length > 0) return null
  const fields = ast.propertySignatures
  const isOrdinary = fields.every(({ annotations, name, type }) =>
    typeof name === "string" && name !== "toJSON" && !(name in {}) && !isRare(annotations) && !isRare(type.annotations)
  )
  return isOrdinary ? fields.map(({ name }) => String(name)) : null
}

/** Compiles the event codec for a game's input schema. */
export const compileEvents = <Input>(schema: Schema.Schema<Input>): EventsCodec => {
  const inputs = exactly(schema as Schema.Schema<unknown>)
  return {
    hash: hash([layout, seats.hash, numbers.hash, inputs.hash]),
    input: { write: inputs.write, read: (from) => inputs.read(from, refuse), fieldOrder: fieldOrderOf(schema.ast) },
    write: (out, events) => {
      writeCount(out, events.length - 1)
      let turns: Turns | undefined
      for (let at = 0; at < events.length; at++) {
        const first = at
        while (isIdle(events[at])) at++
        writeCount(out, at - first)
        const event = events[at]
        if (event === undefined) break
        out.bits(event._tag === "tick" ? 0 : 1, 1)
        if (event._tag === "tick") {
          turns ??= new Map()
          writeInputs(out, event.inputs, inputs, turns)
        } else writeBody(out, event)
      }
    },
    read: (from, first, invalid = refuse) => {
      const events: Array<Event> = []
      const length = 1 + readCount(from, eventsPerFrameMax - 1)
      let turns: Turns | undefined
      while (events.length < length) {
        for (let idle = readCount(from, length - events.length); idle > 0; idle--) {
          events.push({ _tag: "tick", inputs: noInputs, seq: first + events.length as Seq })
        }
        if (events.length === length) break
        const seq = first + events.length as Seq
        if (from.bits(1) === 1) events.push(readOther(from, seq, invalid))
        else {
          turns ??= new Map()
          events.push({ _tag: "tick", inputs: readInputs(from, inputs, turns, invalid), seq })
        }
      }
      return events
    }
  }
}
