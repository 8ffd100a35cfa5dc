/** `npm run classrooms`: simulates evenings of up to 30 tabs, and fails if the oracle finds anything. */
import { parseArgs } from "node:util"
import { planOf, play } from "./Evening.ts"

const usage = `Usage: npm run classrooms -- [--seed N] [--seeds N] [--trace]

  --seed N   the first seed (default: 1)
  --seeds N  the number of evenings (default: 1)
  --trace    prints what happens`

const [number, flag] = [{ type: "string", default: "1" }, { type: "boolean" }] as const
const { values } = parseArgs({ options: { seed: number, seeds: number, trace: flag, help: flag } })
if (values.help || !/^\d+$/.test(values.seed) || !/^[1-9]\d*$/.test(values.seeds)) {
  console.log(usage)
  process.exit(values.help ? 0 : 2)
}

const total = { seconds: 0, confirmed: 0, lost: 0, notices: 0, roleChanges: 0 }
let findings = 0
for (let count = 0; count < Number(values.seeds); count++) {
  const plan = planOf(Number(values.seed) + count)
  const result = await play(plan, values.trace ? console.log : undefined).catch((cause) => {
    throw new Error(`Seed ${plan.seed} has crashed.`, { cause })
  })
  for (const name of Object.keys(total) as Array<keyof typeof total>) total[name] += result[name]
  if (result.finding === null) continue
  findings++
  console.log(`seed ${plan.seed} (${plan.tabs} tabs, ${plan.replicas} replicas): ${result.finding}`)
}
console.log(
  `${values.seeds} evenings, ${Math.round(total.seconds / 60)} minutes: ${total.confirmed} actions confirmed, `
    + `${total.lost} lost, ${total.notices} notices, ${total.roleChanges} changes of role, ${findings} findings`
)
process.exitCode = findings === 0 ? 0 : 1
