/** The oracle that tracks the inputs that players send. */
import { assert, describe, it } from "vitest"
import { chainInput } from "../../../src/core/room/InputLedger.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import type { BotRecord } from "../../../src/layers/clients/BotsPlaying.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"
import { InputOracle } from "../../../src/tools/simulation/oracles/Inputs.ts"
import type { World } from "../../../src/tools/simulation/oracles/World.ts"
import type { SimulatedProcess } from "../../../src/tools/simulation/SimulatedProcess.ts"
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

/** A player who has had 400 inputs applied in the room with seed 1. */
const afterLongPlay = () => {
  const endedRooms = new Set<number>()
  const { broken, world } = worldOf([], { endedRooms })
  const oracle = new InputOracle(world)
  const hashes = [0]
  /** Sends the same input under each of these numbers, and has a node apply `applied` for it. */
  const play = (seed: number, [first, last]: [number, number], input: string, applied = input): void => {
    oracle.played(client, null, 0, { _tag: "seated", seat })
    for (let number = first; number <= last; number++) {
      oracle.played(client, null, 0, { _tag: "input", seat, number, input })
      hashes[number] = chainInput(hashes[number - 1]!, number, applied)
      const seats = [{ seat, profile: { name: "P1.1-0" }, lastInput: number, inputHash: hashes[number] }]
      oracle.applied(knownOf(1, {}), { seed, seats } as unknown as RoomState)
    }
  }
  play(1, [1, 400], "left")
  return { broken, endedRooms, play }
}

describe.each([
  { after: "the same seat is given again in the next room", seed: 2, first: 1 },
  { after: "a long rollback", seed: 1, first: 20 }
])("after $after", ({ first, seed }) => {
  const playAgain = (last: number, applied: string): ReadonlyArray<string> => {
    const { broken, endedRooms, play } = afterLongPlay()
    if (seed !== 1) endedRooms.add(1)
    play(seed, [first, last], "right", applied)
    return broken
  }

  it("the inputs that the player sends are accepted", () => {
    assert.isEmpty(playAgain(400, "right"))
  })

  it("the first input that the player did not send is reported", () => {
    assert.deepEqual(playAgain(first, "up"), ["3"])
  })
})
