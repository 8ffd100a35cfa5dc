/** Fixes the templates' random choices and lengthens their timers, so that neither luck nor load changes a test's course. */
import { join } from "node:path"
import { edit, installTemplate } from "./templateProject.ts"

type Edit = readonly [file: string, from: string | RegExp, to: string]

/** Without its third argument, `initial` derives the generator's secret from the seed. */
const fixedSecret: Edit = [
  "game.ts",
  /export default ([^]*)/,
  `const made = $1
  export default { ...made, initial: () => made.initial(1) }`
]

const edits = {
  arena: [fixedSecret, ["physics.ts", /gemsToWin: \d+/, "gemsToWin: 10000"]],
  cards: [["game.ts", "ctx.random.shuffle(allCards)", "[...allCards].reverse()"], [
    "cards.ts",
    /turnSeconds: \d+/,
    "turnSeconds: 600"
  ]],
  duel: [["fighter.ts", /roundMs: .*,/, "roundMs: 600_000,"]],
  party: [
    ["turns.ts", "ctx.random.shuffle(", "("],
    ["settings.ts", /(choosing|drawing): \d+/g, "$1: 600"]
  ],
  swarm: [fixedSecret, ["physics.ts", /crowd: \d+/, "crowd: 0"]]
} satisfies Record<string, ReadonlyArray<Edit>>

export type AppTemplate = keyof typeof edits

/** Edits the template's project, and returns its directory. */
export const script = (template: AppTemplate, project: string): string => {
  for (const [file, from, to] of edits[template]) edit(join(project, file), from, to)
  return project
}

/** Returns the directory of the installed project. */
export const installScripted = async (template: AppTemplate): Promise<string> =>
  script(template, await installTemplate(template))
