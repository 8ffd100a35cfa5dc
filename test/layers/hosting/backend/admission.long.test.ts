import { assert, it } from "vitest"
import { failureOf } from "../../../matrix/guests.ts"
import { story } from "../../peer/sleeping/Servers.ts"
import { ofAllWays } from "./admission.ts"

it.each(Object.entries(ofAllWays))("on servers, %s", (_, tell) => tell("Raft"))

it("on servers, a player at the quota of seats returns to sleeping matches", () =>
  story({ signsIn: true }, async (servers, world) => {
    await servers.start(1)
    const join = (room: string) => servers.join("ann", { room, address: "192.0.2.1" })
    const rooms = Array.from({ length: 10 }, (_, at) => `r${at}`)
    for (const room of rooms) {
      ;(await join(room)).close()
      await servers.asleep(room)
    }
    for (const room of rooms) (await join(room)).close()
    ;(await join("new")).close()
    await world.sleep(15_000)
    for (const room of rooms) assert.equal((await join(room)).seat, 1)
    assert.match(await failureOf(join("newer")), /^address/)
  }))
