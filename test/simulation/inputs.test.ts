/** The oracle that tracks the inputs that players send. */
import { assert, describe, it } from "vitest"
import { chainInput } from "../../src/core/InputLedger.ts"
import type { RoomState } from "../../src/core/Room.ts"
import type { BotRecord } from "../../src/layers/clients/BotsPlaying.ts"
import type { SeatId } from "../../src/protocol/Ids.ts"
import { InputOracle } from "../../src/simulation/oracles/Inputs.ts"
import type { World } from "../../src/simulation/oracles/World.ts"
import type { SimulatedProcess } from "../../src/simulation/SimulatedProcess.ts"
import { knownOf, worldOf } from "./staged.ts"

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

describe("a player who gets the same seat number in the next room", () => {
  /** Plays 400 inputs in room 1, which then ends without the player's process being told. */
  const afterALongRoom = () => {
    const endedRooms = new Set<number>()
    const { broken, world } = worldOf([], { endedRooms })
    const oracle = new InputOracle(world)
    const play = (seed: number, count: number, appliedAs = (input: number) => input): void => {
      let inputHash = 0
      oracle.played(client, null, 0, { _tag: "seated", seat })
      for (let number = 1; number <= count; number++) {
        oracle.played(client, null, 0, { _tag: "input", seat, number, input: seed })
        inputHash = chainInput(inputHash, number, appliedAs(seed))
        const seats = [{ seat, profile: { name: "P1.1-0" }, lastInput: number, inputHash }]
        oracle.folded(knownOf(1, {}), { seed, seats } as unknown as RoomState)
      }
    }
    play(1, 400)
    endedRooms.add(1)
    return { broken, play }
  }

  it("is not blamed for its own inputs", () => {
    const { broken, play } = afterALongRoom()
    play(2, 400)
    assert.isEmpty(broken)
  })

  it("has its inputs checked from the first", () => {
    const { broken, play } = afterALongRoom()
    play(2, 1, () => 3)
    assert.deepEqual(broken, ["3"])
  })
})
