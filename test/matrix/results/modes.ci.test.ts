/** What pages see of results, timers and records in each mode. */
// oxlint-disable typescript/no-explicit-any, no-sequences -- the rules differ from case to case, and are one line each
import { Schema } from "effect"
import { expect, it } from "vitest"
import { z } from "zod"
import Race from "../../../docs/fragments/results-game.ts"
import type { GameRoom } from "../../../src/browser/client/index.ts"
import { game, keepsDate } from "../../../src/entries/games.ts"
import { inModes } from "../inModes.ts"
import { allWays, modes } from "../modes.ts"
import { story } from "../ways.ts"

const names = ["Ada", "Bo", "Cy", "Di"]
const isCommitted = (way: string) => way.includes("committed")

inModes(it)(allWays.filter((way) => !isCommitted(way)))(
  "a race's winner leaves, the host dies, and the result still has everybody: %s",
  (way) =>
    story(way, Race, null, async (running, world) => {
      const pages: Array<GameRoom<typeof Race>> = []
      for (const name of names) pages.push(await running.join(name) as never)
      const [ada, bo, cy, di] = pages as [GameRoom<typeof Race>, ...typeof pages]
      const run = (page = ada) => Promise.all(Array.from({ length: 10 }, () => page.moves.run()))
      await running.settle()
      for (const page of pages) page.setReady()
      expect(await world.until(() => pages.every(({ match }) => match?.stage === "playing"), 20_000)).toBe(true)
      await run(ada)
      await expect(ada.moves.run()).rejects.toThrow("You have finished this match.")
      ada.leave()
      await world.sleep(500)
      running.close("Ada")
      await bo!.moves.resign()
      await world.sleep(1_000)
      const host = await running.killHost()
      if (modes[way].isAlone) await running.restart(host)
      await running.settle()
      await run(di)
      await run(cy)
      await world.sleep(1_000)
      expect(bo!.result!.players.map(({ exit, left, name, place }) => [name, place, exit, left])).toEqual([
        ["Ada", 1, "finished", true],
        ["Bo", 4, "resigned", false],
        ["Cy", 3, "finished", false],
        ["Di", 2, "finished", false]
      ])
      expect(JSON.stringify(bo!.result)).not.toContain("\"id\"")
    })
)

const rotate = (line: Record<string, number>): void => {
  const [[name, turns]] = Object.entries(line) as [[string, number]]
  delete line[name]
  line[name] = turns
}

const Line = Schema.Record({ key: Schema.String, value: Schema.Int })
const line = () => ({ cy: 0, ada: 0, bo: 0 })
const lines = (state: any) => ({ line: { ...state.line } })
const kinds = {
  "its own schema": { State: Schema.Struct({ line: Line }) },
  "Zod": { State: z.object({ line: z.record(z.string(), z.int()) }) },
  "views without schemas": { State: Schema.Struct({ line: Line }), view: lines, privateView: lines }
}

inModes(it)(allWays.map((way, at) => [way, Object.keys(kinds)[at % 3]!] as const))(
  "all pages see a record's keys in the rules' order: %s, with %s",
  (way, kind) => {
    const rules = game({
      ...kinds[kind as keyof typeof kinds],
      ...isCommitted(way) && { ordering: "committed" },
      setup: () => ({ line: line() }),
      moves: { next: (state: any) => rotate(state.line) }
    } as never)
    return story(way, rules, null, async (running, world) => {
      const early = await running.join("Ada") as GameRoom<any>
      await early.moves["next"]!()
      const late = await running.join("Bo") as GameRoom<any>
      for (const order of ["ada bo cy", "bo cy ada"]) {
        await world.sleep(1_000)
        const seen = [early, late].flatMap(({ privateView, view }) => [view, privateView ?? view])
        expect(seen.map((one) => Object.keys(one.line).join(" "))).toEqual(Array(4).fill(order))
        await early.moves["next"]!()
      }
    })
  }
)

it("holds timeLeft while the server is away, except for a timer that keeps its date", () => {
  const Auction = game({
    State: Schema.Struct({}),
    turns: { ms: 60_000 },
    setup: (ctx) => (ctx.after(60_000, "sell"), {}),
    timers: { sell: keepsDate(() => {}) },
    shownTimers: ["sell"],
    moves: { pass: (_state, ctx) => ctx.endTurn() }
  })
  return story("embedded", Auction, null, async (running, world) => {
    const ada = await running.join("Ada") as GameRoom<typeof Auction>
    const host = await running.killHost()
    await world.until(() => ada.connection.status !== "connected", 10_000)
    await world.sleep(500)
    const [turnMs, sellMs] = [ada.timeLeft()!, ada.timeLeft("sell")!]
    await world.sleep(8_000)
    expect(ada.timeLeft()).toBe(turnMs)
    expect(ada.timeLeft("sell")).toBeCloseTo(sellMs - 8_000, -2)
    await running.restart(host)
    await world.until(() => ada.connection.status === "connected", 20_000)
    const resumedMs = ada.timeLeft()!
    await world.sleep(2_000)
    expect(resumedMs - ada.timeLeft()!).toBeGreaterThan(1_000)
  })
})
