/**
 * Feeds mutated inputs to a target. Guided mode also mutates inputs that reached new coverage; random mode mutates only
 * the seeds.
 */
import { chanceOf } from "../setup/chance.ts"
import { Guide } from "./Guide.ts"
import { mutated } from "./Mutation.ts"
import type { Target } from "./Target.ts"

export interface Options {
  /** CPU time rather than wall time, so that other processes have no effect. */
  readonly seconds: number
  readonly guided: boolean
  /** A different seed gives different mutations. */
  readonly turn?: number
  /** Inputs in addition to the target's seeds. */
  readonly corpus?: ReadonlyArray<Uint8Array>
  /** Called before each input runs, so that the cause of a hang is known. */
  readonly trying?: (input: Uint8Array) => void
}

export interface Outcome {
  readonly runs: number
  readonly guide: Guide
  readonly slowestMs: number
}

/** The target threw an unexpected error. `input` reproduces it. */
export class Fault extends Error {
  constructor(target: string, readonly input: Uint8Array, thrown: unknown) {
    super(`${target}: ${thrown instanceof Error ? thrown.stack : String(thrown)}`)
  }
}

/** The number of inputs between clock checks. */
const batch = 32

/** How often a splice draws on the target's seeds, which are valid messages. */
const freshShare = 0.3

/** This process's CPU time, in seconds. */
export const processorSeconds = (): number => {
  const { system, user } = process.cpuUsage()
  return (user + system) / 1e6
}

export const fuzz = async (
  target: Target,
  { corpus = [], guided, seconds, trying, turn = 0 }: Options
): Promise<Outcome> => {
  const chance = chanceOf(`${target.name}, ${guided ? "guided" : "at random"}, ${turn}`)
  const guide = new Guide()
  const first = [...target.seeds(), ...corpus]
  let [runs, slowestMs] = [0, 0]

  const run = async (input: Uint8Array): Promise<void> => {
    trying?.(input)
    guide.begin()
    const began = performance.now()
    try {
      const running = target.run(input)
      if (running !== undefined) await running
    } catch (thrown) {
      throw new Fault(target.name, input, thrown)
    }
    slowestMs = Math.max(slowestMs, performance.now() - began)
    runs += 1
    guide.learn(input)
  }

  const oneOfFirst = (): Uint8Array => first[Math.floor(chance() * first.length)]!
  const pick = guided ? () => guide.pick(chance) : oneOfFirst
  const pickOther = () => chance() < freshShare ? oneOfFirst() : pick()
  const endsAt = processorSeconds() + seconds
  for (const input of first) await run(input)
  while (processorSeconds() < endsAt && runs < (target.runsMax ?? Infinity)) {
    for (let i = 0; i < batch; i++) await run(mutated(chance, pick(), pickOther()))
  }
  return { runs, guide, slowestMs }
}
