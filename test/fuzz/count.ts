/**
 * `vite-node test/fuzz/count.ts -- DIRECTORY...`: prints V8's block coverage for each target and corpus directory, as
 * JSON.
 */
import * as Corpus from "./corpus.ts"
import { Coverage, type Reached } from "./Coverage.ts"

const coverage = new Coverage()
const { targets } = await import("./targets.ts")
const directories = process.argv.slice(2)
const rows: Record<string, ReadonlyArray<number>> = {}
for (const target of targets) {
  const all: Array<Reached> = []
  for (const directory of directories) {
    coverage.take()
    for (const input of Corpus.read(directory, target)) await target.run(input)
    all.push(coverage.take())
  }
  rows[target.name] = all.map((reached) => reached.edges(all))
}
for (const { close } of targets) await close?.()
console.log(JSON.stringify(rows))
