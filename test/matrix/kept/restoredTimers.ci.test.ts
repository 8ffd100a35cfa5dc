/** A restore gives players two minutes to return, and moves no timer further than that needs. */
import { assert, it } from "vitest"
import { game, keepsDate, Schema } from "../../../src/entries/games.ts"
import { inModes } from "../inModes.ts"
import type { Way } from "../modes.ts"
import { story } from "../ways.ts"
import { backUp, restore } from "./backing.ts"
import { asServers } from "./stage.ts"

const minute = 60_000
const day = 24 * 60 * minute

const Auction = game({
  lifetime: { roomMs: 5 * day },
  State: Schema.Struct({ log: Schema.Array(Schema.String), minutesLeft: Schema.Array(Schema.Int) }),
  setup: () => ({ log: [], minutesLeft: [] }),
  moves: {
    open: (_, ctx) => {
      ctx.after(10_000.7, "note", { key: "first" })
      ctx.after(10_000.9, "note", { key: "second" })
      ctx.after(2 * minute, "note", { key: "dated", keepsDate: true })
      ctx.after(3 * minute, "sell")
      ctx.after(20 * day, "note", { key: "late" })
      ctx.after(21 * day, "sell", { key: "late" })
    },
    look: (state, ctx) => {
      state.minutesLeft = [ctx.timeLeft("note", "late")!, ctx.timeLeft("sell", "late")!].map((ms) =>
        Math.round(ms / minute)
      )
    }
  },
  timers: {
    note: (state, ctx) => void state.log.push(`${ctx.key}`),
    sell: keepsDate((state) => void state.log.push("sold"))
  }
})

inModes(it)<[Way, number, ReadonlyArray<string>]>([
  ["runners", 10 * day, ["dated", "sold"]],
  ["peers", 10 * day, ["dated", "sold"]],
  ["runners", 0, []]
])("%s: %i ms after its backup, only keepsDate timers run at once", async (way, ageMs, atOnce) => {
  let rooms: ReadonlyArray<string> = []
  const options = { release: asServers, nodes: ["server"], limitMs: 11 * day }
  await story(way, Auction, null, async (running, world) => {
    await (await running.join("Ada", { room: "vase" })).moves.open!()
    await world.sleep(500)
    rooms = await backUp(running)
  }, options)

  await story(way, Auction, null, async (running, world) => {
    await running.stop("server")
    await world.sleep(ageMs)
    await running.start("server")
    await running.settle()
    await restore(running, rooms)
    const ada = await running.join("Ada", { room: "vase", create: false })
    await ada.moves.look!()
    await world.sleep(110_000)
    assert.deepEqual(ada.view.log, atOnce)
    assert.deepEqual(ada.view.minutesLeft, [20, 21].map((days) => (days * day - ageMs) / minute))
    await world.sleep(15_000)
    assert.deepEqual(ada.view.log.filter((line: string) => line === "first" || line === "second"), ["first", "second"])
  }, { ...options, seed: 2 })
})
