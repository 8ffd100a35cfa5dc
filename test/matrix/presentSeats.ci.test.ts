/** A page can take over a seat that still counts as present. That needs no event, so an idle room has no next view to show it. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import type { Room } from "../../src/browser/client/index.ts"
import { type AnyGame, game, move } from "../../src/entries/games.ts"
import { inModes } from "./inModes.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

const Notes = Schema.Array(Schema.String)
type Notes = Array<string>

const kinds = {
  "without private views": {},
  "with private views": { View: Notes, view: (notes: Notes) => notes, PrivateView: Schema.Int, privateView: () => 7 }
}

const notesFor = (way: Way, rules: object): AnyGame =>
  game({
    name: "notes",
    ...modes[way].ordering === "committed" ? { ordering: "committed" } : { tickRate: 2 },
    State: Notes,
    setup: (): Notes => [],
    moves: { note: move(Schema.String, (notes: Notes, note) => notes.push(note)) },
    ...rules
  } as never)

inModes(describe)(["peers", "Raft", "committed", "runners"] as const)("%s", (way) => {
  it.each(Object.entries(kinds))(
    "a page replaces a connection that is still open, %s",
    (_, rules) =>
      story(way, notesFor(way, rules), null, async (running, world) => {
        const through = running.nodes.at(-1)!
        const [bo, first] = [await running.join("Bo", { through }), await running.join("Ada", { through })]
        const { seat } = first
        await first.moves.note!("first")
        await world.sleep(1_000)
        const second: Room | void = await Promise.race([running.visit("Ada", { through }), world.sleep(1_000)])
        assert.equal(second?.seat, seat)
        await second!.moves.note!("second")
        await world.sleep(500)
        assert.deepEqual(bo.view, ["first", "second"])
      })
  )
})

inModes(describe)(["tabs", "committed tabs"] as const)("%s", (way) => {
  it.each(["Ada", "Bo"])(
    "%s's tab crashes, and returns before it is missed",
    (player) =>
      story(way, notesFor(way, {}), null, async (running, world) => {
        const rooms = { Ada: await running.join("Ada"), Bo: await running.join("Bo") }
        const [cy, first] = [await running.join("Cy"), rooms[player as keyof typeof rooms]]
        const { seat } = first
        await first.moves.note!("first")
        await world.sleep(5_000)
        running.kill(player)
        const second: Room | void = await Promise.race([running.join(player), world.sleep(5_000)])
        assert.equal(second?.seat, seat)
        await second!.moves.note!("second")
        await world.sleep(1_000)
        assert.deepEqual(cy.view, ["first", "second"])
      }, { nodes: [] })
  )
})
