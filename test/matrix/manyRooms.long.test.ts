/** More than 1,024 awake rooms, which a process of 0.5.0 could not list. */
import { Effect, Schema } from "effect"
import { assert, it, onTestFinished, vi } from "vitest"
import { define } from "../../src/entries/games.ts"
import * as OwnIntroduction from "../../src/layers/network/links/OwnIntroduction.ts"
import { story } from "./ways.ts"

const idOf = (number: number): string => `0b9f6c1e-7a52-4d38-9c44-${`${number}`.padStart(12, "0")}`

it("a runner exceeds 1,024 rooms once no older process is linked, and another one takes them all over", () => {
  const older = new Set(["gateway 2"])
  const { make } = OwnIntroduction
  const spy = vi.spyOn(OwnIntroduction, "make").mockImplementation((...given) =>
    Effect.map(make(...given), (own) => older.has(own.name) ? { ...own, eventFormat: 2 } : own)
  )
  onTestFinished(() => spy.mockRestore())
  const game = define({
    name: "count",
    State: Schema.Int,
    Action: Schema.Null,
    initial: () => 0,
    onAction: (n) => n + 1
  })
  return story("runners", game, { onAuth: ({ token }) => ({ id: token! }) }, async (running, world) => {
    running.release = { ...running.release, roomsMax: 2_000 }
    await running.start("A", "gateway 1", "gateway 2")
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
    const refusals = await create(0, 1_050)
    assert.closeTo(refusals.length, 26, 1, refusals[0])
    assert.match(refusals[0]!, /0\.5\.0/)

    running.kill("gateway 2")
    await world.sleep(2_000)
    assert.deepEqual(await create(1_050, 100), [])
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
