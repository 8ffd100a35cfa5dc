/** What the Vite plugin gives a page in the place of its game. */
import { Schema } from "effect"
import { rolldown } from "rolldown"
import { parseAst } from "rolldown/parseAst"
import { assert, describe, it } from "vitest"
import { z } from "zod"
import { describedViewCodec } from "../../../src/core/client/session/DescribedViews.ts"
import { viewCodec } from "../../../src/core/client/session/ViewCodec.ts"
import { BitWriter, readAs } from "../../../src/core/data/codec/Bits.ts"
import { notAnAction, sendable } from "../../../src/core/room/Actions.ts"
import { explained } from "../../../src/core/room/Explanations.ts"
import { game, move, Pong } from "../../../src/entries/games.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import type { SharedView } from "../../../src/protocol/View.ts"
import { describeGames, viewsOf } from "../../../src/tools/vite/GameDescription.ts"
import { redirect } from "../../../src/tools/vite/GameImports.ts"
import { split } from "../../../src/tools/vite/PlainExports.ts"

const Even = Schema.Int.pipe(Schema.filter((n) => n % 2 === 0 || "must be even"))
const gameOf = (State: object, first: unknown, more: object = {}): AnyGame =>
  game({ State: State as Schema.Schema<unknown>, setup: () => first, moves: { add: move(Even, () => {}) }, ...more })

const viewOf = (clock: number, shown: unknown): SharedView =>
  ({
    room: "main",
    seq: clock,
    clock,
    lineage: [{ reign: { epoch: 1, host: "00000000-0000-0000-0000-000000000000" }, seq: 1, clock: 0 }],
    seats: {},
    match: null,
    ended: false,
    game: shown
  }) as never

describe("a description", () => {
  const states = [{ n: 2, items: ["a", "b"], by: { x: 1 } }, { n: 4, items: ["c", "a"], by: { y: null } }]
  it.each([
    [
      "Effect",
      Schema.Struct({
        n: Even,
        items: Schema.Array(Schema.String),
        by: Schema.Record({ key: Schema.String, value: Schema.Unknown })
      })
    ],
    ["Zod", z.object({ n: z.int(), items: z.array(z.string()), by: z.record(z.string(), z.int().nullable()) })]
  ])("reads the views that a node writes, with the schemas of %s", (_, State) => {
    const whole = gameOf(State, states[0])
    const writer = viewCodec(whole)
    const reader = describedViewCodec(viewsOf(whole)!, whole)
    assert.strictEqual(reader.hash, writer.hash)
    let base: SharedView | undefined
    for (const [clock, state] of states.entries()) {
      const out = Object.assign(new BitWriter(), { encoding: "edits" as const })
      const view = viewOf(clock, state)
      writer.write(out, view, base)
      const read = readAs("edits", out.taken(), (from) => reader.read(from, base)) as SharedView
      assert.deepStrictEqual(read.game, state)
      base = read
    }
  })

  it("leaves the views to the rules if a filter decides the member of a union", () => {
    const State = Schema.Struct({ n: Schema.Union(Even, Schema.Number) })
    assert.isNull(viewsOf(gameOf(State, { n: 1 })))
  })

  it("imports the rules only if the page runs them", () => {
    const State = Schema.Struct({ n: Schema.Int })
    const { plain, pong, predicted, prepared, other } = describeGames({
      plain: gameOf(State, { n: 0 }),
      predicted: gameOf(State, { n: 0 }, { predictMoves: { add: () => {} } }),
      prepared: gameOf(State, { n: 0 }, { prepare: async () => {} }),
      pong: Pong,
      other: 21
    }, "/game.ts")
    assert.notInclude(plain, "/game.ts")
    assert.match(predicted!, /"views".*"loadRules"/s)
    assert.match(pong!, /^import\("\/game.ts"\)/m)
    assert.deepStrictEqual([prepared, other], [undefined, undefined])
  })

  it("has nothing of the saved data, whose rules only the server runs", () => {
    const { shop } = describeGames({
      shop: gameOf(
        Schema.Struct({ n: Schema.Int }),
        { n: 0 },
        {
          Saved: Schema.Struct({ coins: Schema.Int, voucher: Schema.String }),
          savedDefaults: { coins: 0, voucher: "WELCOME" },
          savedMigrations: [(old) => ({ ...old, coins: 0 })],
          leaderboards: { richest: (saved) => saved.coins }
        }
      )
    }, "/game.ts")
    assert.include(shop, "describedGame(")
    assert.notMatch(shop!, /coins|WELCOME|richest/)
  })

  it("gets the refusal from its node that a client with the rules gives itself", () => {
    const whole = gameOf(Schema.Struct({ n: Schema.Int }), { n: 0 })
    const action = { move: "add", arg: 3 }
    const { refusals } = explained(whole, [action], { number: 1, seq: 1 as never, refusals: [[0, notAnAction]] })
    assert.include(refusals![0]![1], "must be even")
    assert.strictEqual(refusals![0]![1], sendable(action, whole))
  })
})

describe("a page's import of the game", () => {
  const redirected = (code: string): Promise<string | null> =>
    redirect(
      code,
      parseAst(code),
      async (name) => name === "./game.ts",
      (name, isUsed) => `${isUsed ? "value" : "described"}:${name}`
    )

  it.each([
    [`import game from "./game.ts"\nconnect({ game, name: game.name })`, `import game from "described:default"`],
    [`import { Taps as T } from "./game.ts"\nconnect({ game: T })`, `import T from "described:Taps"`],
    [
      `import game, { target } from "./game.ts"\nconnect({ game }); show(target)`,
      `import game from "described:default";\nimport target from "value:target"`
    ]
  ])("gets the description in %s", async (code, expected) => {
    const result = (await redirected(code))!
    assert.include(result, expected)
    assert.strictEqual(result.indexOf("connect"), code.indexOf("connect"))
  })

  it.each([
    `import game from "./game.ts"\nconnect({ game }); game.view(state)`,
    `import game from "./game.ts"\nexport default game`,
    `import game from "./game.ts"\nrunNode(game)`,
    `import game, { target } from "./game.ts"\nshow(game.view(target))`,
    `import * as all from "./game.ts"\nconnect({ game: all })`,
    `import game from "./game.ts"\nimport "hostless/testkit"\nplay({ game })`
  ])("gets the whole file in %s", async (code) => assert.isNull(await redirected(code)))
})

describe("the plain exports of a game's file", () => {
  const splitOf = (code: string) => split(code, parseAst(code), "plain")
  const moduleOf = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`

  it("load without the rest, which shares them", async () => {
    const { names, plain, rest } = splitOf(`const size = 4, kind = { edge: "wall" }
      export const field = { width: 2 * size, kind }
      export function around(x) { return Math.abs(x) % field.width }
      globalThis.rulesAreLoaded = true
      export default Object.freeze({ kind, field })`)!
    assert.deepStrictEqual(names, ["field", "around"])
    const helpers = await import(moduleOf(plain))
    assert.deepStrictEqual([helpers.around(-9), "rulesAreLoaded" in globalThis], [1, false])
    const whole = await import(moduleOf(rest.replace(`"plain"`, JSON.stringify(moduleOf(plain)))))
    Reflect.deleteProperty(globalThis, "rulesAreLoaded")
    assert.deepStrictEqual(Object.keys(whole).sort(), ["around", "default", "field"])
    assert.strictEqual(whole.default.kind, helpers.field.kind)
  })

  it.each([
    `export const deck = makeDeck()`,
    `export const names = new Map()`,
    `export let score = 0`,
    `let calls = 0; export const count = () => calls`,
    `import { z } from "zod"; export const isCard = (value) => z.int().safeParse(value).success`,
    `const State = struct(); const shape = () => State; export const fields = { shape }`,
    `export const cards = []; const ace = register(cards)`,
    `export const cards = ["joker"]; const add = (card) => cards.push(card); const ace = add("ace")`,
    `export const sizes = { small: 1 }; const all = Object.assign(sizes, more)`,
    `export const sizes = { small: { x: 1 } }; const x = sizes.small.x++`,
    `export const sizes = { small: 1 }; complete(sizes)`,
    `try { var limit = read() } catch {}; export const isLarge = (n) => n > limit`,
    `export const { x } = { x: 1 }`,
    `export { target } from "./settings.ts"`,
    `export default function setup() {}`
  ])("do not include %s", (code) => assert.isNull(splitOf(code)))
})

it("connects without importing Effect", async () => {
  const importers: Array<string | undefined> = []
  const bundle = await rolldown({
    input: ["src/browser/client/connect.ts", "src/browser/client/DescribedGame.ts", "src/browser/react/index.ts"],
    logLevel: "silent",
    external: (id, importer) => {
      if (/^@?effect\b/.test(id)) importers.push(importer)
      // The build replaces these modules with data.
      return /^@?effect\b|^react|\.inlined\.ts$/.test(id)
    }
  })
  await bundle.generate()
  assert.deepStrictEqual(importers, [])
})
