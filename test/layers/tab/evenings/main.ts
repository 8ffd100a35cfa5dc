/** `npm run evenings`: simulates evenings between tabs, and fails if the oracle finds anything. */
import { parseArgs } from "node:util"
import { planOf, play } from "./Evening.ts"

const usage = `Usage: npm run evenings -- [--seed N] [--minutes N] [--trace]

  --seed N     the first seed (default: 1)
  --minutes N  continues with the next seeds until this much time has been simulated (default: one evening)
  --trace      prints what happens`

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    minutes: { type: "string", default: "0" },
    trace: { type: "boolean" },
    help: { type: "boolean" }
  }
})
if (values.help || ![values.seed, values.minutes].every((text) => /^\d+$/.test(text))) {
  console.log(usage)
  process.exit(values.help ? 0 : 2)
}

const total = { evenings: 0, seconds: 0, confirmed: 0, undone: 0, rollbacks: 0, findings: 0 }
do {
  const plan = planOf(Number(values.seed) + total.evenings++)
  const result = await play(plan, values.trace ? console.log : undefined)
  for (const name of ["seconds", "confirmed", "undone", "rollbacks"] as const) total[name] += result[name]
  if (result.finding === null) continue
  total.findings++
  console.log(`seed ${plan.seed} (${plan.ordering}, ${plan.mood}): ${result.finding}`)
} while (total.seconds < 60 * Number(values.minutes))
console.log(
  `${total.evenings} evenings, ${Math.round(total.seconds / 60)} minutes: ${total.confirmed} actions confirmed, `
    + `${total.undone} undone, ${total.rollbacks} rollbacks reported, ${total.findings} findings`
)
process.exitCode = total.findings === 0 ? 0 : 1
