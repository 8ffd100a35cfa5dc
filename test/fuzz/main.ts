/**
 * `npm run fuzz -- [--seconds N] [--only NAME] [--rounds N --in DIRECTORY] [--keep] [--json]`: fuzzes every parser of
 * untrusted input for N CPU seconds each, and reports the blocks reached. Prints the input and exits with code 1 if a
 * target throws unexpectedly, hangs or leaks memory.
 */
import { appendFileSync, existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { heapBytes } from "../layers/network/links/garbageBytes.ts"
import * as Corpus from "./corpus.ts"
import { Watch } from "./Watch.ts"

const { values } = parseArgs({
  options: {
    seconds: { type: "string", default: "10" },
    only: { type: "string", default: "" },
    /** The number of rounds over all targets, each continuing from the previous one's corpus. */
    rounds: { type: "string", default: "1" },
    /** Resumes from the corpus in this directory, and saves new inputs there with a log line per run. */
    in: { type: "string" },
    /** Writes a minimal corpus with the same coverage to `test/fuzz/corpus`, for `npm test`. */
    keep: { type: "boolean", default: false },
    json: { type: "boolean", default: false }
  }
})

/** The memory that a target may retain for bounded caches and compiled code, in bytes. */
const keptBytesMax = 48 * 1024 * 1024

const watch = new Watch()
const { targets } = await import("./targets.ts")
const { Fault, fuzz, processorSeconds } = await import("./fuzz.ts")
const tries = join(values.in ?? "", "tries.jsonl")
let turn = values.in !== undefined && existsSync(tries) ? readFileSync(tries, "utf8").split("\n").length : 0
type Row = Readonly<Record<string, string | number>>

const tryOut = async (target: (typeof targets)[number]): Promise<Row> => {
  const corpus = [Corpus.small, ...values.in === undefined ? [] : [values.in]].flatMap((at) => Corpus.read(at, target))
  const began = processorSeconds()
  const before = heapBytes()
  const { guide, runs, slowestMs } = await fuzz(target, {
    seconds: Number(values.seconds),
    guided: true,
    turn: turn++,
    corpus,
    trying: watch.trying
  })
  watch.rest()
  const kept = guide.kept()
  if (values.keep) Corpus.write(Corpus.small, target, await Corpus.fewest(target, kept))
  const ours = kept.reduce((sum, { buffer }) => sum + buffer.byteLength, 0)
  const keptBytes = heapBytes() - before - ours
  if (keptBytes > keptBytesMax) throw new Error(`${target.name} keeps ${keptBytes} bytes of what it was given`)
  const row = { target: target.name, inputs: runs, "slowest, ms": Math.round(slowestMs), edges: guide.edges() }
  if (values.in !== undefined) {
    Corpus.write(values.in, target, kept)
    const seconds = Math.round(processorSeconds() - began)
    appendFileSync(tries, `${JSON.stringify({ ...row, seconds, keptBytes })}\n`)
  }
  return row
}

const rows = new Map<string, Row>()
for (let round = 0; round < Number(values.rounds); round++) {
  for (const target of targets.filter(({ name }) => name.includes(values.only))) {
    try {
      rows.set(target.name, await tryOut(target))
    } catch (error) {
      console.error(error)
      if (error instanceof Fault) {
        console.error(
          `By this input, to be kept in test/fuzz/corpus:\n${Buffer.from(error.input).toString("base64")}\n`
        )
      }
      process.exitCode = 1
    }
  }
}
for (const { close } of targets) await close?.()
await watch.close()
if (values.json) console.log(JSON.stringify([...rows.values()]))
else console.table([...rows.values()])
