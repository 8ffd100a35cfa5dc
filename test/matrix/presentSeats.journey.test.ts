/** A page can take over a seat that still counts as present. That needs no event, so an idle room has no next view to show it. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import type { Room } from "../../src/client/index.ts"
import { type AnyGame, define } from "../../src/games/index.ts"
import { modes } from "./modes.ts"
import { story } from "./ways.ts"

const Notes = Schema.Array(Schema.String)
type Notes = typeof Notes.Type

const kinds = {
  "without secrets": {},
  "with secrets": { View: Notes, view: (notes: Notes) => notes, PrivateView: Schema.Int, privateView: () => 7 }
}

describe.each(["servers", "Raft", "committed", "runners"] as const)("%s", (way) => {
  it.each(Object.entries(kinds))("a page replaces a connection that is still open, %s", (_, rules) => {
    const game: AnyGame = define({
      name: "notes",
      ...modes[way].ordering === "committed" ? { ordering: "committed" } : { tickRate: 2 },
      State: Notes,
      Action: Schema.String,
      initial: (): Notes => [],
      onAction: (notes: Notes, note: string) => [...notes, note],
      ...rules
    } as never)
    return story(way, game, null, async (running, world) => {
      const through = running.nodes.at(-1)!
      const [bo, first] = [await running.join("Bo", { through }), await running.join("Ada", { through })]
      const { seat } = first
      await first.send("first")
      await world.sleep(1_000)
      const second: Room | void = await Promise.race([running.visit("Ada", { through }), world.sleep(1_000)])
      assert.equal(second?.seat, seat)
      await second!.send("second")
      await world.sleep(500)
      assert.deepEqual(bo.view, ["first", "second"])
    })
  })
})
