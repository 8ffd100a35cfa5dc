/** More than 1,024 awake rooms, which is as many as one message lists. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import { game } from "../../src/entries/games.ts"
import { story } from "./ways.ts"

const idOf = (number: number): string => `0b9f6c1e-7a52-4d38-9c44-${`${number}`.padStart(12, "0")}`

it("a runner exceeds 1,024 rooms, and another one takes them all over", () => {
  const count = game({
    name: "count",
    State: Schema.Struct({ count: Schema.Int }),
    setup: () => ({ count: 0 }),
    moves: { add: (state) => state.count++ }
  })
  return story("runners", count, { onAuth: ({ token }) => ({ id: token! }) }, async (running, world) => {
    running.release = { ...running.release, roomsMax: 2_000 }
    await running.start("A", "gateway 1")
    await running.settle()
    const backend = running.backend("gateway 1")
    const create = async (from: number, count: number) => {
      const results: Array<string> = []
      for (let first = from; first < from + count; first += 50) {
        const ids = Array.from({ length: 50 }, (_, at) => idOf(first + at))
        results.push(
          ...await Promise.all(
            ids.map((id) =>
              backend.create({ id, seats: [{ account: "Ada" }] }).then(() => "", ({ message }) => message)
            )
          )
        )
      }
      return results.filter((problem) => problem !== "")
    }
    assert.deepEqual(await create(0, 1_150), [])
    assert.isAbove((await running.status("A")).rooms.length, 1_024)

    const ada = await running.join("Ada", { room: idOf(1_149) })
    await running.start("B")
    await running.settle()
    await running.stop("A")
    await world.sleep(3_000)
    assert.equal(ada.connection.status, "connected")
    assert.isAbove((await running.status("B")).rooms.length, 1_024)
  }, { nodes: [], limitMs: 120_000 })
}, 600_000)
