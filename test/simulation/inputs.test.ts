/** The oracle that tracks unacknowledged inputs. */
import { assert, describe, it } from "vitest"
import type { BotRecord } from "../../src/layers/clients/BotsPlaying.ts"
import type { SeatId } from "../../src/protocol/Ids.ts"
import { InputOracle } from "../../src/simulation/oracles/Inputs.ts"
import type { World } from "../../src/simulation/oracles/World.ts"
import type { SimulatedProcess } from "../../src/simulation/SimulatedProcess.ts"

const client = { name: "P1.1", isUp: true } as SimulatedProcess
const seat = 1 as SeatId

/** A player who sends input 1 at 100 ms and input 2 at 900 ms. */
const afterTwoInputs = () => {
  let nowMs = 0
  const oracle = new InputOracle({ nowMs: () => nowMs, reignsOf: () => [], alive: () => [] } as unknown as World)
  const record = (atMs: number, entry: BotRecord): void => {
    nowMs = atMs
    oracle.played(client, null, 0, entry)
  }
  record(0, { _tag: "seated", seat })
  record(100, { _tag: "input", seat, number: 1, input: null })
  record(900, { _tag: "input", seat, number: 2, input: null })
  return { oracle, record }
}

describe("a player is waiting for an acknowledgement", () => {
  it("since its oldest unacknowledged input, even if it keeps sending", () => {
    const { oracle, record } = afterTwoInputs()
    assert.deepEqual(oracle.unheard(500), ["P1.1-0"])
    record(950, { _tag: "acknowledged", epoch: 1, seat, number: 1, hash: 0, verdict: "ok" })
    assert.isEmpty(oracle.unheard(500))
    assert.deepEqual(oracle.unheard(1_000), ["P1.1-0"])
  })

  it("only until it learns that it has lost its seat", () => {
    const { oracle } = afterTwoInputs()
    oracle.unseated(client, 0)
    assert.isEmpty(oracle.unheard(1_000))
  })
})
