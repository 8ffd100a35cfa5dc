/** The load test, against servers in virtual time. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { Endpoint } from "../../src/browser/client/Transport.ts"
import { type AnyGame, type BotContext, type Context, game, move } from "../../src/entries/games.ts"
import { type Plan, run } from "../../src/programs/measure/load/LoadTest.ts"
import { describe, isSound, type Report } from "../../src/programs/measure/load/Report.ts"
import { refuse, type ServerHooks } from "../../src/server/index.ts"
import { Thread } from "../layers/tab/evenings/World.ts"
import type { Definition } from "../setup/definition.ts"
import { story } from "./ways.ts"

const delayMs = 300

/** With a lobby, a match ends at a sum of 4. */
const gameWith = (changes: Definition = {}): AnyGame =>
  game({
    name: "sums",
    tickRate: 10,
    players: { max: 2 },
    State: Schema.Struct({ sum: Schema.Int }),
    Input: Schema.Int,
    setup: () => ({ sum: 0 }),
    step: () => {},
    moves: {
      add: move(Schema.Boolean, (state: { sum: number }, isFair, ctx: Context) => {
        if (!isFair) return ctx.refuse("Unfair.")
        state.sum++
        if (state.sum >= 4 && changes.players !== undefined) ctx.end()
      })
    },
    bot: ({ memory }: BotContext) => {
      const turn = memory.turn ?? 0
      memory.turn = turn + 1
      return { input: turn, move: "add", arg: turn % 2 === 0 }
    },
    ...changes
  } as never)

/** Everything that players send is delayed. */
const reportOf = async (
  rules: AnyGame,
  changes: Partial<Plan> = {},
  hooks: ServerHooks | null = null,
  killMs?: number
) => {
  let report!: Report
  await story(rules.ordering === "tick" ? "LAN" : "committed runners", rules, hooks, async (running, world) => {
    const near = (await running.join("Ada") as ConnectedRoom).client.connection.endpoint!
    const { clock } = new Thread(world)
    const endpoint: Endpoint = {
      ...near,
      open: (events) => {
        const socket = near.open(events)
        return { close: socket.close, send: (body) => void clock.after(delayMs, () => socket.send(body)) }
      }
    }
    if (killMs !== undefined) world.after(killMs, () => void running.kill("A"))
    const plan = {
      game: rules,
      bot: rules.bot!,
      endpoint,
      players: 4,
      roomSize: 2,
      seconds: 4,
      rate: 10,
      options: undefined
    }
    report = await run({ ...plan, tokens: [], ...changes }, clock)
  }, { nodes: rules.ordering === "tick" ? ["A"] : ["A", "gateway 1"], limitMs: 90_000 })
  return report
}

for (const ordering of ["tick", "committed"] as const) {
  it(`measures the delay of moves, and counts bytes and refusals: ${ordering}`, async () => {
    const report = await reportOf(gameWith({ ordering }))
    const { bytesPerSecond: { received, sent }, latencyMs: { action, input }, moves, players, rooms } = report
    assert.deepEqual([isSound(report), players.seated, rooms], [true, 4, 2], describe(report))
    for (const { p50 } of [action, input]) assert.ok(p50! >= delayMs && p50! < delayMs + 150, describe(report))
    assert.ok(moves.refused > 10 && Math.abs(action.samples - 2 * moves.refused) <= 4)
    assert.ok(received.p50! > 50 && sent.p50! > 50)
  })
}

it("plays one match after another", async () => {
  const duel = gameWith({ players: { min: 2, max: 2 } })
  let ended = 0
  const report = await reportOf(duel, { players: 2, seconds: 20 }, { onMatchEnd: () => void ended++ })
  assert.ok(
    isSound(report) && ended > 1 && report.latencyMs.input.max! < 1_000,
    `${ended} matches. ${describe(report)}`
  )
})

it("signs each player in, and asks for tokens if there are none", async () => {
  const hooks: ServerHooks = { onAuth: ({ token }) => token ? { id: token } : refuse("Sign in.") }
  assert.ok(isSound(await reportOf(gameWith(), { tokens: ["a", "b", "c", "d"], seconds: 1 }, hooks)))
  assert.match(describe(await reportOf(gameWith(), {}, hooks)), /No player could join[^]*auth, 1 time.*--tokens/)
})

it("fails if the server dies, or if the bot throws", async () => {
  const report = await reportOf(gameWith(), { seconds: 6 }, null, 5_000)
  assert.ok(!isSound(report) && report.moves.unanswered > 0)
  assert.match(describe(report), /disconnected, 4 times/)
  const bot = () => assert.fail("No idea.")
  assert.match(describe(await reportOf(gameWith({ bot }), { seconds: 1 })), /FAILED \(bot.*No idea/)
})
