import { assert, describe, it } from "vitest"
import { audit } from "../../src/programs/look/demo/Failover.ts"
import type { Status } from "../../src/protocol/Status.ts"

const status = ({ clock = 100, gamesWon = 1, lastInput = 40, lossesTold = 0, seat = 1 } = {}): Status =>
  ({
    name: "Node 2",
    clock,
    seq: clock,
    players: [{ room: "main", seat, name: "Ada", score: 3, gamesWon, lastInput }],
    counters: { inputsDisputed: 0, regressions: 0, lossesTold }
  }) as unknown as Status

const bot = { seat: 1, acknowledged: 40, disputed: 0 }
const problems = (after: Status, own = bot) =>
  audit([own], [{ before: status(), after: status() }, { before: status(), after }]).problems

describe("the failover demo's check that nothing was lost", () => {
  it("passes if every survivor has every acknowledged input", () => {
    const after = status({ clock: 120, lastInput: 41 })
    assert.deepEqual(audit([bot], [{ before: status(), after }]), { inputsChecked: 40, inputsLost: 0, problems: [] })
  })

  it("fails if any survivor lacks an input or a seat", () => {
    assert.deepEqual(problems(status({ lastInput: 38 })), ["Acknowledged inputs missing: 2."])
    assert.deepEqual(problems(status({ seat: 2 })), ["Acknowledged inputs missing: 40."])
  })

  it("fails if an input was altered, or the clock or a score went back", () => {
    assert.lengthOf(problems(status(), { ...bot, disputed: 1 }), 1)
    for (const change of [{ clock: 99 }, { gamesWon: 0 }, { lossesTold: 1 }]) {
      assert.deepEqual(problems(status(change)), ["Play was undone on Node 2."])
    }
  })
})
