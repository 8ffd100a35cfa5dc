/** Connects a definition's `rewind` to its envelope, and to the stamps of its moves and inputs. */
import { Schema } from "effect"
import {
  jumpedSince,
  pointsAt,
  type RewindLimits,
  seenTick,
  withFrame,
  withoutPoints,
  withStamp
} from "../../core/client/smoothing/Rewinding.ts"
import type { Point, Points } from "../../core/client/smoothing/Smoothing.ts"
import { fitsExactly } from "../../core/data/ClientValues.ts"
import type { SeatInput } from "../../core/room/Rules.ts"
import { isRecord } from "../../protocol/Records.ts"
import type { Envelope, Facts } from "../../protocol/RuleEnvelope.ts"
import { hasStamp } from "../../protocol/Stamps.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import { adaptedAs } from "../StandardSchemas.ts"
import type { Form, RewindOptions } from "./Form.ts"

type AnySchema = Schema.Schema.AnyNoContext

export const Stamp = Schema.Int.pipe(Schema.nonNegative())

const isPoint = (point: unknown): point is Point => Array.isArray(point) && point.every(Number.isFinite)

const withRewind = (envelope: Envelope, rewind: Envelope["rewind"]): Envelope =>
  rewind === envelope.rewind ? envelope : { ...envelope, rewind: rewind! }

export class Rewinder {
  /** The game's `Input`, with or without a stamp. */
  readonly Input: AnySchema | undefined
  private readonly Stamped: AnySchema | undefined
  private readonly limits: RewindLimits

  constructor(private readonly form: Form, private readonly options: RewindOptions<unknown>, tickRate: number) {
    const Input = adaptedAs("Input", form.Input) as AnySchema | undefined
    this.Stamped = Input && Schema.Struct({ "~at": Stamp, input: Input })
    this.Input = Input && Schema.Union(this.Stamped!, Input)
    this.limits = { ticksMax: options.ms * tickRate / 1_000, snapBeyond: options.snapBeyond ?? Infinity }
  }

  /** Copies, because the result may hold parts of a twin. @throws TypeError if `of` returns anything but named points. */
  pointsOf(state: unknown): Points {
    const given: unknown = this.options.of(state)
    if (!isRecord(given)) throw new TypeError("rewind.of must return an object of points, such as { ball: [10, 20] }.")
    const points: Record<string, Point> = {}
    for (const [name, point] of Object.entries(given)) {
      if (!isPoint(point)) {
        throw new TypeError(`rewind.of must return lists of finite numbers, but "${name}" is not one.`)
      }
      // Adding 0 turns -0, which no snapshot could hold, into 0.
      points[name] = point.map((value) => value + 0)
    }
    return points
  }

  stamped(envelope: Envelope, seat: number, stamp: number | undefined, tick: number): Envelope {
    return withRewind(envelope, withStamp(envelope.rewind, seat, stamp, tick, this.limits))
  }

  /** Takes the stamps off a tick's inputs, and notes them. A game's own input may also have a field named `~at`. */
  received(
    before: Envelope,
    given: ReadonlyArray<SeatInput<unknown>>,
    tick: number
  ): { readonly envelope: Envelope; readonly inputs: ReadonlyArray<SeatInput<unknown>> } {
    let envelope = before
    const inputs = given.map(({ input, seat }) => {
      const stamped = hasStamp(input) && fitsExactly(this.Stamped!, input) ? input : null
      envelope = this.stamped(envelope, seat, stamped?.["~at"], tick)
      return { seat, input: stamped === null ? input : stamped.input }
    })
    return { envelope, inputs }
  }

  /** Records the points of a state that has lasted until `tick`, now that the envelope has another. */
  replaced(envelope: Envelope, state: unknown, tick: number): Envelope {
    return withRewind(envelope, withFrame(envelope.rewind, tick, () => this.pointsOf(state), this.limits))
  }

  forgotten(envelope: Envelope, names: ReadonlyArray<string>): Envelope {
    return withRewind(envelope, envelope.rewind && withoutPoints(envelope.rewind, names))
  }

  /** A page that predicts its player's own objects draws those in the present. */
  seen(envelope: Envelope, seat: number, { edition, tick }: Facts): Record<string, Array<number>> {
    const { predict, predictPrivate } = this.form
    const present = this.pointsOf(envelope[stateKey])
    const seen = seenTick(envelope.rewind, seat, tick)
    const points = pointsAt(envelope.rewind, present, seen, this.limits)
    for (const name of edition === undefined ? [] : jumpedSince(envelope.rewind, present, seen, this.limits)) {
      delete points[name]
    }
    for (const [name, point] of Object.entries(present)) {
      const isPredicted = name === String(seat)
        ? (predict ?? predictPrivate) !== undefined
        : predictPrivate !== undefined && name.startsWith(`${seat}:`)
      if (isPredicted) points[name] = [...point]
    }
    return points
  }
}
