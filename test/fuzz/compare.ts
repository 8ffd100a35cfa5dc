/**
 * `npm run fuzz:compare -- [--seconds N] [--seeds N] [--only NAME]`: compares the coverage of guided and random
 * fuzzing, with the same seeds and CPU time. V8 counts the blocks afterwards, in a separate process.
 */
import { execFileSync } from "node:child_process"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import * as Corpus from "./corpus.ts"
import { fuzz } from "./fuzz.ts"
import { targets } from "./targets.ts"

const { values } = parseArgs({
  options: {
    seconds: { type: "string", default: "5" },
    seeds: { type: "string", default: "3" },
    only: { type: "string", default: "" }
  }
})

const scratch = mkdtempSync(join(tmpdir(), "hostless-fuzz-"))
const chosen = targets.filter(({ name }) => name.includes(values.only))
const ways = ["guided", "at random"] as const
const turns = Array.from({ length: Number(values.seeds) }, (_, turn) => turn + 1)
const directories = turns.flatMap((turn) => ways.map((way) => join(scratch, `${way} ${turn}`)))
const inputs = new Map<string, number>()

for (const target of chosen) {
  // Warm up first, because code is slow until it is compiled.
  await fuzz(target, { seconds: 1, guided: true })
  for (const turn of turns) {
    for (const way of turn % 2 === 0 ? ways : ways.toReversed()) {
      const { guide, runs } = await fuzz(target, { seconds: Number(values.seconds), guided: way === "guided", turn })
      Corpus.write(join(scratch, `${way} ${turn}`), target, guide.kept())
      inputs.set(`${target.name} ${way}`, (inputs.get(`${target.name} ${way}`) ?? 0) + runs)
    }
  }
}

for (const { close } of targets) await close?.()

const [viteNode, count] = ["../../node_modules/vite-node/dist/cli.mjs", "count.ts"]
  .map((path) => fileURLToPath(new URL(path, import.meta.url)))
const told = execFileSync(process.execPath, [viteNode!, count!, ...directories], { encoding: "utf8" })
rmSync(scratch, { recursive: true })
const edges = JSON.parse(told) as Readonly<Record<string, ReadonlyArray<number>>>
const mean = (numbers: ReadonlyArray<number>): number =>
  Math.round(numbers.reduce((sum, one) => sum + one, 0) / numbers.length)

const rows = chosen.map(({ name }) => {
  const [guided, random] = ways.map((_, i) => edges[name]!.filter((_, at) => at % ways.length === i))
  return {
    target: name,
    guided: mean(guided!),
    "at random": mean(random!),
    "guided reached more": `${turns.filter((_, i) => guided![i]! > random![i]!).length} of ${turns.length}`,
    "inputs, guided": inputs.get(`${name} guided`),
    "inputs, at random": inputs.get(`${name} at random`)
  }
})
const sum = (column: "guided" | "at random"): number => rows.reduce((sum, row) => sum + row[column], 0)
console.table(rows)
console.log(`Blocks in all: ${sum("guided")} guided, ${sum("at random")} at random.`)
