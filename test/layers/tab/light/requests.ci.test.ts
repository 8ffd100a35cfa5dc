/** Requests that have no answer take effect once, even if the replica that serves the light client fails. */
import assert from "node:assert/strict"
import { it } from "vitest"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom } from "./Classroom.ts"
import type { Pupil } from "./Pupil.ts"
import { serverOf, witness } from "./witness.ts"

type Fault = (c: Classroom<AnyGame>, light: Pupil, request: () => void) => Promise<void>

const afterCrash: Fault = async (c, light, request) => {
  serverOf(c, light).crash()
  request()
}
const beforeCrash = (byMs: number): Fault => async (c, light, request) => {
  const server = serverOf(c, light)
  request()
  await c.world.sleep(byMs)
  server.crash()
}
const duringOutage: Fault = async (c, light, request) => {
  light.tab.loseNetwork()
  await c.until("it is reconnecting", () => light.room!.connection.status === "reconnecting")
  request()
  light.tab.regainNetwork()
}

const play = (story: (c: Classroom<AnyGame>, light: Pupil) => Promise<void>) => () =>
  inClassroom({ game: witness({ lifetime: { roomMs: 3_600_000 } }), replicas: 2 }, async (c) => {
    await c.join(3)
    await c.settle(2)
    await c.world.sleep(5_000)
    await story(c, c.lights[0]!)
  })

for (
  const [when, fault, test] of [
    ["just after its replica has crashed", afterCrash, it],
    ["just before its replica crashes", beforeCrash(80), slow(it)],
    ["during an outage", duringOutage, slow(it)]
  ] as const
) {
  test(
    `a light client leaves ${when}`,
    play(async (c, light) => {
      const { leave, seat } = light.room!
      await fault(c, light, leave)
      assert.equal(light.room!.connection.status, "closed")
      await c.until("the seat is free", () => c.host?.room!.players.every((one) => one.seat !== seat) === true, 10_000)
      await c.until("its node has stopped", () => light.status!.stage === "stopped", 5_000)
    })
  )

  test(
    `a light client adds a bot ${when}`,
    play(async (c, light) => {
      const errors: Array<Error> = []
      light.room!.onError((error) => errors.push(error))
      await fault(c, light, () => light.room!.addBot())
      await c.world.sleep(12_000)
      assert.deepEqual(light.room!.players.filter(({ bot }) => bot).map(({ away }) => away), [false])
      assert.deepEqual(errors, [])
    })
  )
}

slow(it)(
  "a bot that has made way for a person is not added again at the next replica",
  play(async (c, light) => {
    const hasBot = () => light.room!.players.some(({ bot }) => bot)
    light.room!.addBot()
    await c.until("the bot plays", hasBot)
    await c.join(1)
    await c.until("the bot has left", () => !hasBot())
    serverOf(c, light).crash()
    await c.world.sleep(5_000)
    assert(light.isPlaying && !hasBot())
  })
)
