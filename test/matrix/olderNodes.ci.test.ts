/** A node of 0.5.0 applies the same log, but would keep a field that a rule has set to `undefined`. */
import { Effect, Schema } from "effect"
import { assert, it, onTestFinished, vi } from "vitest"
import { define } from "../../src/entries/games.ts"
import * as OwnIntroduction from "../../src/layers/network/links/OwnIntroduction.ts"
import { failureOf } from "./guests.ts"
import { modes } from "./modes.ts"
import { story } from "./ways.ts"

const gameOf = (ordering: "tick" | "committed") =>
  define({
    name: "banner",
    version: 1,
    tickRate: 10,
    ordering,
    seats: { min: 1, max: 2 },
    State: Schema.Struct({ banner: Schema.optional(Schema.String) }),
    Input: Schema.Null,
    Action: Schema.NullOr(Schema.String),
    initial: () => ({}),
    join: (state) => state,
    leave: (state) => state,
    step: (state) => state,
    onAction: (_, banner) => ({ banner: banner ?? undefined }),
    view: (state) => state,
    outcome: () => ({ standings: [], winner: null, over: false })
  })

it.each(["servers", "committed", "runners"] as const)("such a rule fails until the last is upgraded: %s", (way) => {
  const older = new Set(["A"])
  const { make } = OwnIntroduction
  const spy = vi.spyOn(OwnIntroduction, "make").mockImplementation((...given) =>
    Effect.map(make(...given), (own) => older.has(own.name) ? { ...own, eventFormat: 2 } : own)
  )
  onTestFinished(() => spy.mockRestore())
  return story(way, gameOf(modes[way].ordering ?? "tick"), null, async (running) => {
    // The stand-in for the older node runs this release's checks, so it must neither host nor serve the player.
    const rooms = ["a", "b", "c", "d", "e", "f"]
    const join = () => running.join("Ada", { room: rooms.pop()!, through: running.nodes.at(-1)! })
    let ada = await join()
    while (await running.host(ada.id) === "A") ada = await join()
    await ada.send("Goal!")
    assert.match(await failureOf(ada.send(null)), /^refused/)
    older.clear()
    await running.restart("A")
    await running.settle()
    await ada.send(null)
    assert.deepEqual(ada.view, {})
  })
})
