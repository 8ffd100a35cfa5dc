/** Options work up to each of their limits. Past one they are refused at once, although the game's schema allows them. */
import assert from "node:assert/strict"
import { it, onTestFinished, vi } from "vitest"
import { z } from "zod"
import { game } from "../../src/entries/games.ts"
import { failureOf } from "./guests.ts"
import { inModes } from "./inModes.ts"
import { story } from "./ways.ts"

const Options = z.record(z.string(), z.union([z.string(), z.array(z.string())]).optional())

const Garden = game({
  Options,
  defaults: {},
  PlayerOptions: Options,
  playerDefaults: {},
  State: z.object({}),
  setup: () => ({}),
  moves: { pass: () => {} }
})

const sized = {
  "characters": [64, (count) => ({ title: "x".repeat(count), unset: undefined })],
  "characters in a list": [64, (count) => ({ tags: ["x".repeat(count)] })],
  "items": [32, (count) => ({ tags: Array(count).fill("x") })],
  "options": [16, (count) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`o${at}`, "x"]))]
} as const

inModes(it)(["embedded", "LAN"] as const)("%s", (way) =>
  story(way, Garden, null, async (running, world) => {
    for (const [at, [what, [limit, optionsOf]]] of Object.entries(sized).entries()) {
      const room = await running.join(`Ada ${at}`, {
        room: `bed-${at}`,
        options: optionsOf(limit),
        playerOptions: optionsOf(limit)
      })
      assert.deepEqual(room.options, JSON.parse(JSON.stringify(optionsOf(limit))), what)
      for (
        const where of [{ room: "garden" }, { room: undefined, unlisted: true }, { room: undefined, quickMatch: true }]
      ) {
        for (const name of ["options", "playerOptions"]) {
          const beganMs = world.nowMs
          const failure = await failureOf(running.join("Bo", { ...where, [name]: optionsOf(limit + 1) }))
          assert.match(failure, new RegExp(`^invalid: .*up to ${limit} `), `${what} in ${name}`)
          assert.ok(world.nowMs - beganMs < 1_000)
        }
      }
    }
  }))

inModes(it)(["embedded", "LAN"] as const)(
  "the first client does not choose the main room's options: %s",
  (way) =>
    story(way, Garden, null, async (running) => {
      const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
      onTestFinished(() => warn.mockRestore())
      const room = await running.join("Ada", { room: "main", options: { title: "Mine" } })
      assert.deepEqual(room.options, {})
    })
)
