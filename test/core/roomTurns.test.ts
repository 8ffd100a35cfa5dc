import { assert, it } from "vitest"
import { eventsWeightMax } from "../../src/core/data/codec/Weight.ts"
import { RoomTurns } from "../../src/core/host/sequencer/RoomTurns.ts"

const rooms = ["a", "b", "c", "d", "e"]

/** The rooms that take inputs in each of three ticks, if each room's inputs have this many bytes. */
const served = (bytes: number) => {
  const turns = new RoomTurns()
  return [1, 2, 3].map(() => {
    let taken = ""
    const logs = turns.tick(rooms.map((id) => ({ id })) as never, ({ id: room }, takesInputs) => {
      if (takesInputs) taken += room
      return { room, drafts: [{ _tag: "tick", inputs: takesInputs ? [[1, 1, new Uint8Array(bytes)]] : [] }] } as never
    })
    assert.sameMembers(logs.map(({ room }) => `${room}`), rooms, "every room ticks")
    return taken
  })
}

it("all rooms take their inputs in every tick", () => assert.deepEqual(served(100), ["abcde", "abcde", "abcde"]))

it("rooms take turns while their inputs would not fit into one message", () =>
  assert.deepEqual(served(eventsWeightMax / 2), ["ab", "cd", "ea"]))
