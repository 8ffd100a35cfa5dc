/** Fixes the templates' random choices and lengthens their timers, so that neither luck nor load changes a test's course. */
import { join } from "node:path"
import { edit, installTemplate } from "./templateProject.ts"

type Edit = readonly [file: string, from: string | RegExp, to: string]

const fixedDice = `import { type Dice as FixedDice, SecretRandom } from "hostless/games"

function fixedDice(seed: number): FixedDice {
  let generator = SecretRandom.forTest(seed)
  const int = (min: number, max: number): number => {
    const [drawn, next] = SecretRandom.nextInt(generator, max - min + 1)
    generator = next
    return min + drawn
  }
  return { int, die: (sides = 6) => int(1, sides) } as FixedDice
}
`

/** The first world and the place of each player are the same in every room. */
const fixedStart: ReadonlyArray<Edit> = [
  ["game.ts", /^/, fixedDice],
  ["game.ts", "setup: ({ random }) => {", "setup: () => {\n    const random = fixedDice(1)"],
  ["game.ts", /join: \(state, \{ random, seat \}\)([^]*?)\brandom\b/, "join: (state, { seat })$1fixedDice(1 + seat)"]
]

const edits = {
  arena: [...fixedStart, ["physics.ts", /gemsToWin: \d+/, "gemsToWin: 10000"]],
  cards: [
    ["game.ts", "ctx.random.shuffle(allCards)", "[...allCards].reverse()"],
    ["cards.ts", /turnSeconds: \d+/, "turnSeconds: 600"]
  ],
  duel: [["fighter.ts", /roundMs: .*,/, "roundMs: 600_000,"]],
  party: [
    ["turns.ts", "ctx.random.shuffle(", "("],
    ["settings.ts", /(choosing|drawing): \d+/g, "$1: 600"]
  ],
  swarm: [...fixedStart, ["physics.ts", /crowd: \d+/, "crowd: 0"]]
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
