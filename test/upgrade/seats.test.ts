/** The seat that a client of 0.3.0 has stored moves to its room's own entries. */
import { assert, it } from "vitest"
import { Seats } from "../../src/browser/client/Seats.ts"
import { TabStore } from "../../src/browser/client/TabStore.ts"
import type { RoomId } from "../../src/protocol/Ids.ts"

const room = "attic" as RoomId
const seat = { room, profile: { name: "Ada", color: "#3f9bdc" }, token: "a".repeat(32) }
const tokens = JSON.stringify({ token: seat.token, current: "b".repeat(32) })

it("keeps the seat and its tokens if the page is closed at any write", () => {
  for (let writesMax = 0; writesMax <= 2; writesMax++) {
    const entries = new Map([["game:seat", JSON.stringify(seat)], ["game:tokens", tokens]])
    const open = (writesLeft: number): Seats =>
      new Seats(
        new TabStore("game", {
          getItem: (key) => entries.get(key) ?? null,
          setItem: (key, value) => void (writesLeft-- > 0 && entries.set(key, value))
        }),
        null
      )
    open(writesMax)
    assert.deepEqual<unknown>(open(Infinity).of(room), seat)
    assert.equal(entries.get("game:tokens:attic"), tokens, `after ${writesMax} writes`)
  }
})
