import { assert, it } from "vitest"
import { CardTable } from "../../../src/core/tab/roles/CardTable.ts"
import { cardsMax } from "../../../src/protocol/Card.ts"
import { cardOf, idOf } from "./cards.ts"

const everybody = () => true

it("cards reach the whole party, fall quiet, and go with their tab's last link", () => {
  const roles = ["replica", "replica", "replica", "light", "light"] as const
  const tables = roles.map((_, tab) => new CardTable(idOf(tab)))
  const pairs = [[0, 1], [0, 2], [1, 2], [0, 3], [1, 3], [2, 4]] as const
  const links = pairs.flatMap(([a, b]) => [[a, b], [b, a]] as const)
  for (const [a, b] of links) tables[a]!.linked(idOf(b))
  const round = () =>
    links.filter(([from, to]) => {
      const [table, own] = [tables[from]!, cardOf(from, { role: roles[from] })]
      const news = table.takeNews({ peerId: idOf(to), role: roles[to] }, own, table.entries(everybody), false)
      if (news !== null) tables[to]!.receive(own.id, news)
      return news !== null
    }).length
  const sizesWithout = (a: number, b: number) => {
    tables[a]!.unlinked(idOf(b))
    tables[b]!.unlinked(idOf(a))
    assert.equal([round(), round(), round(), round()].at(-1), 0)
    return tables.map((table) => table.entries(everybody).size)
  }
  assert.deepEqual(sizesWithout(0, 3), [4, 4, 4, 4, 4])
  assert.deepEqual(sizesWithout(1, 3), [3, 3, 3, 0, 3])
})

it("bids are bounded, expire, and never replace a card from a link", () => {
  const table = new CardTable(idOf(0))
  table.linked(idOf(1))
  table.receive(idOf(1), { cards: [cardOf(1)], gone: [] })
  for (let tab = 0; tab < 1_000; tab++) table.hearBid(cardOf(tab, { revision: 9 }), 0)
  assert.isBelow(table.entries(everybody).size, cardsMax)
  assert.deepEqual([...table.entries((id) => id === idOf(1)).values()], [{ card: cardOf(1), via: "link" }])
  assert.equal(table.expire(table.expire(0)), Infinity)
  assert.equal(table.entries(everybody).size, 1)
})
