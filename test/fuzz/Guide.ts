/**
 * Tracks each input's coverage and picks inputs to mutate. Reading the block counters (`Blocks.ts`) takes microseconds.
 * Hit counts matter, so running a block twice or a hundred times differs from running it once.
 */
import type { Chance } from "./Mutation.ts"

declare global {
  /** How often each block ran, modulo 256. */
  var $blocks: Uint8Array | undefined
  /** The string literals in the code. */
  var $words: ReadonlyArray<string> | undefined
}

/** 0: never; 1, 2, 3, 4–7, 8–15, 16–31, 32–127, 128–255 times: 1 to 8. */
const often = Uint8Array.from(
  { length: 256 },
  (_, times) => times < 4 ? times : times < 8 ? 4 : times < 16 ? 5 : times < 32 ? 6 : times < 128 ? 7 : 8
)
const kinds = 9

/** The sample size. Of the sampled features, the rarest is chosen. */
const drawn = 4

export class Guide {
  private readonly blocks = globalThis.$blocks!
  /** The same counters, four at a time, because most are zero. */
  private readonly fours = new Uint32Array(this.blocks.buffer)
  /** How many inputs reached each combination of block and hit count. */
  private readonly inputs = new Uint32Array(this.blocks.length * kinds)
  private readonly reached: Array<number> = []
  /** The shortest input for each of these. */
  private readonly shortest = new Map<number, Uint8Array>()
  private readonly lengths = new Uint32Array(this.inputs.length)

  /** Starts recording the next input. */
  begin(): void {
    this.blocks.fill(0)
  }

  /** Whether the input run since `begin` reached new coverage. */
  learn(input: Uint8Array): boolean {
    const { blocks, fours } = this
    let isNew = false
    for (let four = 0; four < fours.length; four++) {
      if (fours[four] === 0) continue
      for (let block = 4 * four; block < 4 * four + 4; block++) {
        const times = blocks[block]!
        if (times > 0 && this.note(block * kinds + often[times]!, input)) isNew = true
      }
    }
    return isNew
  }

  private note(what: number, input: Uint8Array): boolean {
    const before = this.inputs[what]!
    this.inputs[what] = before + 1
    if (before === 0) this.reached.push(what)
    if (before === 0 || input.length < this.lengths[what]!) {
      this.shortest.set(what, input)
      this.lengths[what] = input.length
    }
    return before === 0
  }

  /** Picks an input to mutate, favouring rare coverage. */
  pick(chance: Chance): Uint8Array {
    let rarest = this.reached[Math.floor(chance() * this.reached.length)]!
    for (let i = 1; i < drawn; i++) {
      const what = this.reached[Math.floor(chance() * this.reached.length)]!
      if (this.inputs[what]! < this.inputs[rarest]!) rarest = what
    }
    return this.shortest.get(rarest)!
  }

  /** The blocks that ran. */
  edges(): number {
    return new Set(this.reached.map((what) => Math.floor(what / kinds))).size
  }

  /** A set of inputs that covers everything reached. */
  kept(): ReadonlyArray<Uint8Array> {
    return [...new Set(this.shortest.values())]
  }
}
