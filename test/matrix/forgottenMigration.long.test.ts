/** A version without a migration sets the matches aside. They return once the migration is added. */
import { assert, it } from "vitest"
import { movesOnly, rulesFor } from "./ledger/game.ts"
import { modes } from "./modes.ts"
import { story } from "./ways.ts"

it.each(["all at once", "one by one"])("the servers get the forgotten migration %s", (how) => {
  const gameOf = (changes: object) => rulesFor(modes.Raft, { ...movesOnly, ...changes })
  return story("Raft", gameOf({}), null, async (running, world) => {
    await (await running.join("Ada")).moves.play!({ move: "before" })
    const { nodes } = running
    const restart = async (changes: object, ...names: ReadonlyArray<string>) => {
      running.kill(...names)
      running.release = { ...running.release, game: gameOf(changes) }
      await running.start(...names)
      await world.sleep(5_000)
    }
    running.close("Ada")
    await restart({ version: 2, migrations: {} }, ...nodes)
    for (const names of how === "all at once" ? [nodes] : nodes.map((name) => [name])) {
      await restart({ version: 2 }, ...names)
    }
    const ada = await running.join("Ada")
    await ada.moves.play!({ move: "after" })
    await world.sleep(500)
    assert.deepEqual(ada.view, ["before", "after"])
  })
})
