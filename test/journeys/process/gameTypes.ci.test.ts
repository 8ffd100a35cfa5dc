/** What strict TypeScript says about a game from `game()`, with each schema library and the built declarations. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { join } from "node:path"
import { test } from "vitest"
import { root } from "./commands.ts"
import { projectWith } from "./gameFile.ts"

const libraries = {
  effect: `import { Schema as S } from "effect"
const [object, int, text, literals, list] = [S.Struct, S.Int, S.String, S.Literal("bid", "sold"), S.Array]
const length = S.transform(text, int, { decode: (line) => line.length, encode: String })`,
  zod: `import { z } from "zod"
const [object, int, text, literals, list] = [z.object, z.int(), z.string(), z.enum(["bid", "sold"]), z.array]
const length = text.transform((line) => line.length)`,
  valibot: `import * as v from "valibot"
const [object, int, text, literals, list] = [v.object, v.number(), v.string(), v.picklist(["bid", "sold"]), v.array]
const length = v.pipe(text, v.transform((line) => line.length))`,
  arktype: `import { type Type, type } from "arktype"
const [int, text, literals] = [type("number"), type("string"), type("'bid' | 'sold'")]
const object = <Fields extends Record<string, Type<any>>>(fields: Fields) =>
  type.raw(fields) as unknown as Type<{ [Name in keyof Fields]: Fields[Name]["infer"] }>
const list = (item: Type<string>) => item.array()
const length = text.pipe((line) => line.length)`
}

const source = `
import { Effect, Stream } from "effect"
import { connect, type GameRoom } from "hostless/client"
import { type BotContext, type Context, game, move, moveForEveryone, type PlayerContext, Schema, timer, withoutDraft } from "hostless/games"
import { mainRoom } from "hostless/protocol"
import { useLobby, useMoves, useSecondsLeft, useView } from "hostless/react"
import { gameClient } from "hostless/services"
import { testRoom } from "hostless/testkit"

const countDown = (ctx: Context<{ timer: "sell"; options: { floor: number } }>) => ctx.after(1, "sell")
const roll = (ctx: Context) => ctx.random.die()
const bot = ({ view }: BotContext<{ high: number }>) => ({ move: "bid", arg: view.high + 1 }) as const

const reset = (ctx: PlayerContext) => ctx.cancel("any", ctx.seat)
const floorOf = (ctx: Context<{ options: { floor: number } }>) => ctx.options.floor + roll(ctx)
const mixed = (ctx: PlayerContext<{ timer: "sell" }>) => [roll(ctx), reset(ctx), countDown(ctx), floorOf(ctx)]
const remind = (ctx: Context<{ timer: "note"; timerArgs: { note: string } }>) => ctx.after(2, "note", { arg: "soon" })
const fine = timer(int, (state: { high: number }, coins) => state.high -= coins)

export const auction = game({
  players: { min: 2, max: 4 },
  State: object({ high: int, phase: literals, log: list(text) }),
  Options: object({ floor: int }),
  defaults: { floor: 1 },
  PlayerOptions: object({ hat: text }),
  playerDefaults: { hat: "cap" },
  Event: object({ sold: int }),
  setup: (ctx) => ({ high: ctx.options.floor, phase: "bid", log: [] }),
  moves: {
    bid: move(int, (state, coins, ctx) => {
      if (coins <= state.high) return ctx.refuse("Bid higher.")
      state.high = coins
      ctx.after(10_000, "sell")
      countDown(ctx)
      roll(ctx)
      reset(ctx)
      mixed(ctx)
      remind(ctx)
      ctx.after(3, "fine", { arg: 3 })
      ctx.after(4, "note", { key: 1, arg: "late" })
    }),
    spell: move(length, (state, letters) => state.high = letters),
    pass: (state, ctx) => state.log.push(ctx.name),
    double: move(int, withoutDraft((state, by, ctx) => ({ ...state, high: by * ctx.seat })))
  },
  timers: {
    fine,
    sell: (state, ctx) => ctx.announce({ sold: state.high }),
    note: timer(text, (state, line) => state.log.push(line))
  },
  shownTimers: ["sell"],
  lobby: {
    State: object({ chat: list(text) }),
    setup: () => ({ chat: [] }),
    moves: { say: moveForEveryone(text, (lobby, line, ctx) => lobby.chat.push(ctx.name + line)) }
  },
  view: ({ high, phase }) => ({ high, phase }),
  privateView: (state, seat) => ({ isHigh: state.high > seat }),
  predictMoves: { bid: ({ view }, coins) => view.high = coins },
  bot
})

const room = await connect({ game: auction, options: { floor: 2 }, playerOptions: { hat: "top" } })
await room.join({ options: { floor: 3 } })
await room.moves.spell("five")
await room.moves.bid(5)
export const high: number | undefined = room.view?.high
export const useTable = (joined: GameRoom<typeof auction>) => [
  useMoves(joined).moves.bid(6),
  useView(joined)?.phase,
  useLobby(joined).chat,
  useSecondsLeft(joined, "sell")
]
testRoom(auction).moves(1).bid(7)
export const views = Effect.map(gameClient(auction), ({ watch }) => Stream.map(watch(mainRoom), ({ view }) => view.game?.high))

const walk = game({
  State: object({ x: int, phase: literals }),
  Input: object({ dx: int }),
  setup: () => ({ x: 0, phase: "bid" }),
  step: (state, inputs, ctx) => inputs.forEach(({ input }) => state.x += input.dx + roll(ctx)),
  bot: ({ view }) => ({ input: { dx: -view.x } })
})
export const x: number = (await connect({ game: walk })).view.x

const only = game({
  State: object({ n: int }),
  setup: () => ({ n: 0 }),
  moves: { add: move(length, (state, by) => state.n += by) },
  predictMoves: { add: ({ view }, by: number) => view.n += by }
})
testRoom(only).moves(1).add("nine")

const either = Schema.Union(Schema.Struct({ left: Schema.Int }), Schema.Struct({ right: Schema.Int }))
const sideOf = (one: { left: number } | { right: number }) => "left" in one ? one.left : one.right
export const unions = game({
  State: either,
  Input: either,
  Command: either,
  setup: () => ({ left: 0 }),
  step: (state, inputs) => sideOf(state) + sideOf(inputs[0]!.input),
  join: (state) => sideOf(state),
  timers: { turn: (state) => sideOf(state) },
  onCommand: (state, command) => sideOf(state) + sideOf(command)
})
`

/** Each replaces a piece of the source, and must give an error on that line. */
const mistakes: ReadonlyArray<readonly [from: string, to: string, message: RegExp]> = [
  ["room.moves.bid(5)", "room.moves.bdi(5)", /'bdi' does not exist/],
  ["room.moves.bid(5)", `room.moves.bid("5")`, /'string' is not assignable/],
  ["moves.bid(6)", "moves.bdi(6)", /'bdi' does not exist/],
  ["moves.bid(6)", "moves.bid()", /Expected 1 argument/],
  ["moves(1).bid(7)", "moves(1).bdi(7)", /'bdi' does not exist/],
  ["moves(1).bid(7)", "moves(1).pass(7)", /Expected 0 arguments/],
  ["state.high = coins", "state.hihg = coins", /'hihg' does not exist/],
  ["state.high = coins", "state.phase = coins", /'number' is not assignable/],
  [`ctx.after(10_000, "sell")`, `ctx.after(10_000, "sel")`, /"sel"/],
  [`ctx.after(1, "sell")`, `ctx.after(1, "sel")`, /"sel"/],
  ["{ sold: state.high }", "{ sodl: state.high }", /'sodl' does not exist/],
  ["ctx.options.floor", "ctx.options.flor", /'flor' does not exist/],
  ["room.view?.high", "room.view.high", /possibly 'null'/],
  ["room.view?.high", "room.view?.log", /'log' does not exist/],
  ["view.game?.high", "view.game?.hihg", /'hihg' does not exist/],
  ["input.dx +", "input.dy +", /'dy' does not exist/],
  ["  Input:", "  playerView: () => 1, Input:", /'playerView' does not exist/],
  [`spell("five")`, "spell(5)", /'number' is not assignable/],
  [`add("nine")`, "add(9)", /'number' is not assignable/],
  ["state.high = letters", "state.log.push(letters)", /'number' is not assignable/],
  ["{ arg: 3 }", `{ arg: "3" }`, /'string' is not assignable/],
  [`"fine", { arg: 3 }`, `"fine"`, /Expected 3 arguments/],
  [`{ arg: "soon" }`, "{ arg: 2 }", /'number' is not assignable/],
  ["predictMoves: { bid:", "predictMoves: { bdi:", /'bdi' does not exist/],
  ["predictMoves: { add:", "predictMoves: { dad:", /'dad' does not exist/],
  ["by: number) => view.n += by", "by: string) => view.n += by.length", /'number' is not assignable/],
  ["{ floor: 2 }", "{ flor: 2 }", /'flor' does not exist/],
  [`{ hat: "top" }`, "{ hat: 1 }", /'number' is not assignable/],
  ["{ floor: 3 }", `{ floor: "3" }`, /'string' is not assignable/],
  [`({ x: 0, phase: "bid" })`, `({ phase: "bid" })`, /'x' is missing/],
  [`({ x: 0, phase: "bid" })`, `({ x: 0, phase: "bdi" })`, /"bdi"/],
  ["{ dx: -view.x }", `{ dx: "left" }`, /dx: "left"/],
  ["-view.x", "-view.y", /'y' does not exist/],
  ["walk })).view.x", "walk })).view.y", /'y' does not exist/]
]

test.each(Object.entries(libraries))("a typo is a type error with %s", (_, header) => {
  const right = header + source
  const files = mistakes.map(([from, to], at) => [`${at}.mts`, right.replace(from, to)] as const)
  const project = projectWith({ "game.mts": right, ...Object.fromEntries(files) }, "zod", "valibot", "arktype")
  const flags = "--strict --noEmit --skipLibCheck --module nodenext --target es2022 game.mts".split(" ")
  const { stdout } = spawnSync(join(root, "node_modules/.bin/tsc"), [...flags, ...files.map(([name]) => name)], {
    cwd: project,
    encoding: "utf8"
  })
  const errors = stdout.split(/^(?=\S)/m)
  assert.deepEqual(errors.filter((one) => !/^\d+\.mts/.test(one)), [])
  mistakes.forEach(([from, to, message], at) => {
    const line = right.slice(0, right.indexOf(from)).split("\n").length
    assert.match(errors.find((one) => one.startsWith(`${at}.mts(${line},`)) ?? assert.fail(`${to}: ${stdout}`), message)
  })
})
