/** Fixes the templates' random choices and lengthens their timers, so that neither luck nor load changes a test's course. */
import { join } from "node:path"
import * as SecretRandom from "../../src/core/SecretRandom.ts"
import { edit, installTemplate } from "./templateProject.ts"

type Edit = readonly [file: string, from: string | RegExp, to: string]

const fixedSecret = `random: ${JSON.stringify(SecretRandom.forTest(1))}`

const edits = {
  arena: [["game.ts", "Random.make(seed)", "Random.make(1)"], ["physics.ts", /gemsToWin: \d+/, "gemsToWin: 10000"]],
  cards: [["game.ts", "chat: [], random", `chat: [], ${fixedSecret}`], [
    "cards.ts",
    /turnSeconds: \d+/,
    "turnSeconds: 600"
  ]],
  duel: [["fighter.ts", /roundTicks: .*,/, "roundTicks: 600 * 60,"]],
  party: [
    ["game.ts", /^ {4}random\b/m, fixedSecret],
    ["settings.ts", /(choose|draw)Seconds: \d+/g, "$1Seconds: 600"]
  ],
  swarm: [["game.ts", "Random.make(seed)", "Random.make(1)"], ["physics.ts", /crowd: \d+/, "crowd: 0"]]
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
