/** `npm run lab:probe`. */
import { played, probes, scenariosOf } from "./probes.ts"

const help = `Usage: npm run lab:probe -- CHAPTER [--seeds N]

Checks the claim of a chapter of the tutorial (1 to 13) against the current source. With --seeds it runs the chapter's
first scenario for 10 s with each of N seeds, until a promise is broken.`

const [first, option, count] = process.argv.slice(2)
const [chapter, seeds] = [Number(first), Number(count)]
if (!(chapter in probes) || (option !== undefined && !(option === "--seeds" && seeds > 0))) {
  console.log(help)
  process.exit(first === "--help" ? 0 : 2)
}
try {
  const scenarios = scenariosOf(chapter)
  if (option === undefined) probes[chapter](scenarios)
  for (let seed = 1; seed <= seeds; seed++) {
    played({ ...scenarios[0], seed }, 10_000)
    console.log(`Seed ${seed}: no promise is broken.`)
  }
  console.log("The claim holds.")
} catch (error) {
  if ((error as Error).name !== "AssertionError") throw error
  console.log(`The claim does not hold. ${(error as Error).message}`)
  process.exitCode = 1
}
