/** What strict TypeScript says about a user's game, with the built declarations. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { join } from "node:path"
import { test } from "vitest"
import { root } from "./commands.ts"
import { projectWith } from "./gameFile.ts"

const game = `import { define, refuse, Schema } from "hostless/games"
import { SeatId } from "hostless/protocol"
import { testRoom } from "hostless/testkit"

const game = define({
  name: "typed", version: 3, tickRate: 10, ordering: "tick", seats: { min: 2, max: 2 },
  State: Schema.Struct({
    phase: Schema.Literal("bid", "play"),
    at: Schema.Tuple(Schema.Literal(0, 1), Schema.Int),
    turn: Schema.Int,
    goal: Schema.Int
  }),
  Input: Schema.Struct({ way: Schema.Literal("left", "right") }),
  Action: Schema.Union(Schema.TaggedStruct("bid", { amount: Schema.Int }), Schema.TaggedStruct("pass", {})),
  match: {
    Options: Schema.Struct({ points: Schema.Int }),
    defaults: { points: 3 },
    players: ({ points }) => ({ min: 2, max: points > 0 ? 2 : 3 }),
    absence: () => "bot"
  },
  initial: (_seed, options) => ({ phase: "bid", at: [0, 0], turn: 1, goal: options.points }),
  join: () => ({ phase: "play", at: [1, 0], turn: 1, goal: 1 }),
  migrations: {
    1: (old) => ({ round: old.round }),
    2: ({ round }) => ({ phase: "bid", at: [1, 1], turn: round, goal: 5 })
  },
  leave: (state) => state,
  step: (state, inputs) => inputs.map(({ seat }) => seat).includes(state.turn) ? { ...state, phase: "play" } : state,
  onAction: (state, action, seat) => action._tag === "bid" ? { ...state, turn: seat } : refuse("No."),
  view: (state) => ({ phase: state.phase }),
  outcome: (state) => ({ standings: [{ seat: 1, score: 0, gamesWon: 0 }], winner: state.turn, over: false }),
  bot: { start: null, think: () => ({ input: { way: "left" }, memory: null, action: { _tag: "pass" } }) }
})

// Released programs treat seats as a type of their own.
const Turn = Schema.Struct({ seat: SeatId })
export const turn: typeof Turn.Type = { seat: game.outcome(game.initial(1)).winner ?? SeatId.make(1) }

game.onAction(game.initial(1, game.match.defaults), { _tag: "pass" }, 1)
game.bot.think({ phase: "bid" }, 1, null, Math.random)
export const phase: "bid" | "play" = testRoom(game).view.phase

const small = define({
  State: Schema.Struct({ mood: Schema.Literal("calm", "wild") }),
  initial: () => ({ mood: "calm" }),
  bot: { start: 0, think: (view) => ({ input: null, memory: view.mood }) }
})
export const mood: "calm" | "wild" = testRoom(small).view.mood
export const noInput: null = small.Input.Type

// With explicit type arguments, the view is not assumed to be the state.
define<number, null>({ State: Schema.Int, initial: () => 0, view: (n) => [n] }).view(0).length
`

/** Each replaces a piece of the game, and must give one short error on that line. */
const mistakes = {
  missingField: [", turn: 1, goal: options.points", ", goal: options.points", /'turn' is missing/],
  wrongLiteral: ["{ phase: \"play\", at", "{ phase: \"plya\", at", /"plya"/],
  wrongOption: ["options.points })", "options.pionts })", /'pionts' does not exist/],
  wrongInput: ["way: \"left\" }, memory", "way: \"up\" }, memory", /"up"/],
  wrongMigration: ["turn: round, goal: 5", "turn: round", /'goal' is missing/],
  wrongDefaultView: ["(small).view.mood", "(small).view.mode", /'mode' does not exist/],
  wrongViewOfBot: ["memory: view.mood", "memory: view.mode", /'mode' does not exist/],
  misspeltRule: ["  leave:", "  awya: () => 1, leave:", /'awya' does not exist/]
} as const

test("types follow from the schemas, and a mistake is reported where it is", () => {
  const files = Object.entries(mistakes).map(([name, [from, to]]) => [`${name}.mts`, game.replace(from, to)])
  const project = projectWith({ "game.mts": game, ...Object.fromEntries(files) })
  const flags = "--strict --noEmit --skipLibCheck --module nodenext --target es2022 game.mts".split(" ")
  const { stdout } = spawnSync(join(root, "node_modules/.bin/tsc"), [...flags, ...files.map(([name]) => name!)], {
    cwd: project,
    encoding: "utf8"
  })
  const errors = stdout.split(/^(?=\S)/m)
  assert.equal(errors.length, files.length, stdout)
  for (const [name, [from, , message]] of Object.entries(mistakes)) {
    const line = game.slice(0, game.indexOf(from)).split("\n").length
    const error = errors.find((one) => one.startsWith(`${name}.mts(${line},`)) ?? assert.fail(`${name}: ${stdout}`)
    assert.match(error, message)
    // A migration may be a function or an object, so its error has a further first line that names that union.
    assert.ok((name === "wrongMigration" ? error.slice(error.indexOf("\n")) : error).length < 600, error)
  }
})
