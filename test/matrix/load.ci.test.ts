/** The load test, against servers in virtual time. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { Endpoint } from "../../src/browser/client/Transport.ts"
import { type AnyGame, define, refuse } from "../../src/entries/games.ts"
import { type Plan, run } from "../../src/programs/measure/load/LoadTest.ts"
import { describe, isSound, type Report } from "../../src/programs/measure/load/Report.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { Thread } from "../layers/tab/evenings/World.ts"
import { story } from "./ways.ts"

const delayMs = 300

const gameWith = (changes: Partial<AnyGame> = {}): AnyGame =>
  define({
    name: "sums",
    version: 1,
    tickRate: 10,
    ordering: "tick",
    seats: { min: 1, max: 2 },
    State: Schema.Int,
    Input: Schema.Int,
    Action: Schema.Boolean,
    initial: () => 0,
    join: (sum) => sum,
    leave: (sum) => sum,
    step: (sum) => sum,
    onAction: (sum, isFair) => isFair ? sum + 1 : refuse("Unfair."),
    view: (sum) => sum,
    outcome: () => ({ standings: [], winner: null, over: false }),
    bot: { start: 0, think: (_view, _seat, turn) => ({ input: turn, action: turn % 2 === 0, memory: turn + 1 }) },
    ...changes
  } as AnyGame)

/** Everything that players send is delayed. */
const reportOf = async (
  game: AnyGame,
  changes: Partial<Plan> = {},
  hooks: ServerHooks | null = null,
  killMs?: number
) => {
  let report!: Report
  await story(game.ordering === "tick" ? "LAN" : "committed runners", game, hooks, async (running, world) => {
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
    const plan = { game, bot: game.bot!, endpoint, players: 4, roomSize: 2, seconds: 4, rate: 10, options: undefined }
    report = await run({ ...plan, tokens: [], ...changes }, clock)
  }, { nodes: game.ordering === "tick" ? ["A"] : ["A", "gateway 1"], limitMs: 90_000 })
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
  const match = {
    Options: Schema.Struct({}),
    defaults: {},
    players: () => ({ min: 2, max: 2 }),
    absence: () => "bot" as const
  }
  const game = gameWith({ match, outcome: (sum) => ({ standings: [], winner: null, over: sum >= 4 }) })
  let ended = 0
  const report = await reportOf(game, { players: 2, seconds: 20 }, { onMatchEnd: () => void ended++ })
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
  const bot = { start: 0, think: () => assert.fail("No idea.") }
  assert.match(describe(await reportOf(gameWith({ bot }), { seconds: 1 })), /FAILED \(bot.*No idea/)
})
