/** Ties each cell of docs/features.md to the story or the message that shows it. Other files run the rest. */
import { assert, it } from "vitest"
import { cells } from "./cells.ts"
import { ofCommands, ofGame } from "./messages.ts"
import { assertQuoted, nameOf, quotes, table } from "./page.ts"

it("the table has a row for each story, and a column for each way", () => {
  const ways = ["LAN", "Peers", "Broker", "Servers", "Tabs", "Committed"]
  const expected = Object.keys(cells).flatMap((feature) => ways.map((way) => nameOf({ feature, way })))
  assert.sameMembers(table.map(nameOf), expected)
  assert.includeMembers(["yes", "partly", "no"], table.map(({ answer }) => answer))
})

it("every cell but a plain yes has a message, which the page quotes", () => {
  const limited = table.filter(({ answer }) => answer !== "yes").map(nameOf)
  assert.sameMembers(limited, Object.keys({ ...ofGame, ...ofCommands }))
  assert.sameMembers(limited, [...quotes.keys()])
})

it.each(Object.entries(ofGame))("game refuses %s", async (cell, message) => assertQuoted(cell, await message()))
