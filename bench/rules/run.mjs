// The CPU time of a rule from game() and its check, in two built checkouts:
//   node bench/rules/run.mjs OTHER_CHECKOUT [OBJECTS:LOAD[:zod]...]
// The loads are `tick` (visits all objects and moves a tenth), `index` and `find` (move one), and `shift` (takes the first to the
// end). The schemas are Effect's, or Zod's. Each figure is the median of three interleaved rounds.
import { execFileSync } from "node:child_process"
import { fileURLToPath } from "node:url"

const [other, ...chosen] = process.argv.slice(2)
if (other === undefined) throw new Error("Name the built checkout to compare with.")
const own = fileURLToPath(new URL("../..", import.meta.url))
const room = fileURLToPath(new URL("room.mjs", import.meta.url))
/** 85,000 objects nearly fill the largest state that a room may have. */
const usual = ["10:tick", "10:index", "2000:tick", "2000:index", "2000:find", "2000:shift", "85000:tick", "85000:index"]
  .flatMap((row) => [row, `${row}:zod`])

/** @type {(checkout: string, row: string) => number} */
const timeUs = (checkout, row) => Number(execFileSync(process.execPath, [room, checkout, ...row.split(":")]))
/** @param {Array<number>} values */
const median = (values) => values.sort((a, b) => a - b)[1] ?? NaN

for (const row of chosen.length > 0 ? chosen : usual) {
  const rounds = Array.from({ length: 3 }, () => ({ theirs: timeUs(other, row), ours: timeUs(own, row) }))
  const theirs = median(rounds.map((round) => round.theirs)).toFixed(1)
  const ours = median(rounds.map((round) => round.ours)).toFixed(1)
  const ratio = median(rounds.map((round) => round.ours / round.theirs)).toFixed(2)
  console.log(`${row.padEnd(16)} other ${theirs} µs, this ${ours} µs, ratio ${ratio}`)
}
