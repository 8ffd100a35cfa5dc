/** Bugs in the rules of real servers. */
import { assert, describe, test } from "vitest"
import { kinds, serverFor } from "../broker/servers.ts"
import { buggyServers, survivesLoop, until } from "./buggyProject.ts"

test.each([["bully", "draw"], ["UDP", "draw"], ["committed", "draw"], ["runners", "draw"], ["Raft", "hoard"]] as const)(
  "a looping move suspends only its room: %s, %s",
  (kind, move) => survivesLoop(kind, move)
)

const nats = kinds.find(({ name }) => name === "NATS")!

describe.skipIf(nats.missing !== null)("through NATS", () => {
  const server = serverFor(nats.make)
  test("a looping move suspends only its room", () => survivesLoop("bully", "draw", ["--transport", server().url]))
})

test.each(["bully", "runners"] as const)(
  "a typo in a timer suspends three sleeping matches, whose timers fire once after the fix: %s",
  async (kind) => {
    const { deployFix, enter, lines, nodes } = await buggyServers(kind, 1)
    const rooms = ["a", "b", "c"]
    for (const room of await Promise.all(rooms.map((name) => enter(name)))) {
      await room.moves.play("wait").then(room.close)
    }
    const areAsleep = async () => !(await nodes()[0]!.status()).rooms.some(({ room }) => rooms.includes(room))
    await until("their sleep", areAsleep)
    assert.isEmpty(lines(/^onError.*/gm))
    await until("the failures", () => lines(/^onError.*/gm).length >= 3)
    await until("their next sleep", areAsleep)
    assert.sameMembers(
      lines(/^onError.*/gm),
      rooms.map((room) => `onError ${room} timers.turn suspended ReferenceError`)
    )

    await deployFix()
    await until("the deadlines", () => lines(/^deadline.*/gm).length >= 3)
    for (const room of rooms) assert.deepEqual((await enter(room, true)).view, ["late"])
    assert.sameMembers(lines(/^deadline.*/gm), rooms.map((room) => `deadline in ${room}`))
  }
)
