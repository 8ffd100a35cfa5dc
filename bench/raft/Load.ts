/** A closed-loop load for any target: each proposer waits for its command to commit before sending the next. */
import { Effect } from "effect"
import * as Figures from "../../src/programs/cli/Figures.ts"
import type { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"

/** The size of each command, in bytes. */
export const payloadBytes = 64
/** The warm-up before measuring, in milliseconds. */
const warmUpMs = 1_000

/** Completes when the command is committed and, for a durable log, on a majority of disks. */
export type Propose = (command: Uint8Array) => Effect.Effect<void, BenchError>

export interface Measured {
  readonly proposers: number
  readonly commits: number
  readonly commitsPerSecond: number
  /** From a proposal to its result. */
  readonly latencyMs: Figures.Distribution
}

/** A unique, incompressible command. */
export const commandOf = (proposer: number, number: number): Uint8Array => {
  const bytes = Buffer.allocUnsafe(payloadBytes)
  for (let at = 0, word = proposer * 0x9e3779b1 + number | 0; at < payloadBytes; at += 4) {
    word = Math.imul(word ^ word >>> 15, 0x2c1b3c6d) + at | 0
    bytes.writeInt32BE(word, at)
  }
  bytes.writeUInt32BE(proposer, 0)
  bytes.writeUInt32BE(number, 4)
  return bytes
}

/** Summarises the operations that finished between two times. */
export const measuredOf = (
  proposers: number,
  latenciesMs: ReadonlyArray<number>,
  elapsedMs: number
): Measured => ({
  proposers,
  commits: latenciesMs.length,
  commitsPerSecond: elapsedMs > 0 ? Math.round(latenciesMs.length / elapsedMs * 1_000) : 0,
  latencyMs: Figures.distribution(latenciesMs, 2)
})

/** Stops at the first failed command. */
export const run = Effect.fnUntraced(function*(propose: Propose, proposers: number, seconds: number) {
  const latenciesMs: Array<number> = []
  const fromMs = performance.now() + warmUpMs
  const untilMs = fromMs + seconds * 1_000
  let lastMs = fromMs
  const proposer = Effect.fnUntraced(function*(proposer: number) {
    for (let number = 0, now = performance.now(); now < untilMs; number++) {
      const began = now
      yield* propose(commandOf(proposer, number))
      now = performance.now()
      if (now < fromMs || now > untilMs) continue
      latenciesMs.push(now - began)
      lastMs = now
    }
  })
  yield* Effect.forEach(Array.from({ length: proposers }, (_, i) => i), proposer, {
    concurrency: "unbounded",
    discard: true
  })
  return measuredOf(proposers, latenciesMs, lastMs - fromMs)
})
