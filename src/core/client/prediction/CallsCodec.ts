/** Encodes calls of the rules with the game's schemas. Steps without inputs are run-length encoded. */
import type { Schema } from "effect"
import { type SeatId, seatIdMax } from "../../../protocol/Ids.ts"
import { gameViewOf } from "../../../protocol/View.ts"
import { type BitReader, type BitWriter, Unreadable } from "../../data/codec/Bits.ts"
import { compile } from "../../data/codec/Codec.ts"
import { readCount, writeCount } from "../../data/codec/Numbers.ts"
import type { PredictedRules } from "../../room/PredictedRules.ts"
import type { SeatInput } from "../../room/Rules.ts"
import { callsMax, type PublicCall } from "../../room/Trail.ts"

interface Whole<A> {
  readonly write: (out: BitWriter, value: A) => void
  readonly read: (from: BitReader) => A
}

// oxlint-disable-next-line typescript/no-explicit-any -- each rule has its own arguments
type Argument = Whole<any>

export const emptyStep: PublicCall = ["step", []]

export const isEmptyStep = ([rule, inputs]: PublicCall): boolean =>
  rule === "step" && (inputs as ReadonlyArray<unknown>).length === 0

/** Without a schema, a value is sent as MessagePack, as a view is. */
const exact = (schema: Schema.Schema.AnyNoContext = gameViewOf({})): Argument => compile(schema, { isExact: true })

const seat: Whole<SeatId> = {
  write: (out, value) => writeCount(out, value - 1),
  read: (from) => readCount(from, seatIdMax - 1) + 1 as SeatId
}

/** At least one input, each followed by a bit that says whether there is another. */
const inputsOf = (input: Argument): Whole<ReadonlyArray<SeatInput<unknown>>> => ({
  write: (out, inputs) => {
    inputs.forEach((one, at) => {
      seat.write(out, one.seat)
      input.write(out, one.input)
      out.bits(at + 1 < inputs.length ? 1 : 0, 1)
    })
  },
  read: (from) => {
    const inputs: Array<SeatInput<unknown>> = []
    do inputs.push({ seat: seat.read(from), input: input.read(from) })
    while (from.bits(1) === 1)
    return inputs
  }
})

export class CallsCodec {
  /** A rule is encoded as its position here plus 1, and the end of the calls as 0. */
  private readonly rules: ReadonlyArray<readonly [PublicCall[0], ...ReadonlyArray<Argument>]>

  constructor({ Action, Input, parsing }: PredictedRules) {
    this.rules = [["step", inputsOf(exact(Input))], ["move", exact(parsing?.Logged ?? Action), seat], ["timers"]]
  }

  write(out: BitWriter, calls: ReadonlyArray<PublicCall>): void {
    let emptySteps = 0
    for (const call of calls) {
      if (isEmptyStep(call)) {
        emptySteps++
        continue
      }
      const index = this.rules.findIndex(([rule]) => rule === call[0])
      const [, ...given] = this.rules[index]!
      writeCount(out, emptySteps)
      writeCount(out, index + 1)
      given.forEach((argument, at) => argument.write(out, call[at + 1]))
      emptySteps = 0
    }
    writeCount(out, emptySteps)
    writeCount(out, 0)
  }

  read(from: BitReader): ReadonlyArray<PublicCall> {
    const calls: Array<PublicCall> = []
    while (calls.length <= callsMax) {
      for (let steps = readCount(from, callsMax - calls.length); steps > 0; steps--) calls.push(emptyStep)
      const code = readCount(from, this.rules.length)
      if (code === 0) return calls
      const [rule, ...given] = this.rules[code - 1]!
      calls.push([rule, ...given.map((argument) => argument.read(from))] as unknown as PublicCall)
    }
    throw new Unreadable("too many calls")
  }
}
