import { assert, describe, it } from "vitest"
import { ReadWindow } from "../../../../src/layers/consensus/raft/ReadWindow.ts"

const make = () => {
  const window = new ReadWindow(100, { waitingMax: 10, timeoutTicks: 1_000, askAgainTicks: 5 })
  const answered: Array<string> = []
  return {
    answered,
    read: (name: string) => window.add(() => answered.push(name), () => answered.push(`${name} failed`)),
    run: (ticks: number) => {
      for (let tick = 0; tick < ticks; tick++) {
        window.ask(() => true)
        window.tick()
      }
    },
    confirm: (id: number) => {
      window.settled({ _tag: "ready", id, index: 7 })
      window.answer(7)
    }
  }
}

describe("a Raft read whose request was repeated", () => {
  for (const ticks of [5, 6, 23]) {
    it(`is answered once by a confirmation that takes ${ticks} ticks`, () => {
      const { answered, confirm, read, run } = make()
      read("a")
      run(ticks)
      confirm(100)
      assert.deepStrictEqual(answered, ["a"])
      for (let id = 100; id < 110; id++) confirm(id)
      assert.deepStrictEqual(answered, ["a"])
    })
  }

  it("is not answered by a request that is older than the read, or that was never sent", () => {
    const { answered, confirm, read, run } = make()
    read("a")
    run(5)
    read("b")
    run(5)
    read("c")
    for (const id of [99, 102]) confirm(id)
    assert.isEmpty(answered)
    confirm(100)
    assert.deepStrictEqual(answered, ["a"])
    confirm(101)
    assert.deepStrictEqual(answered, ["a", "b"])
  })
})
