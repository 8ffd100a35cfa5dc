import { assert, describe, it } from "vitest"
import { failureOf } from "../../../matrix/guests.ts"
import { atRink, frameMs, settleMs, type Skater } from "./rinks.ts"
import { Skaters, skatersWith } from "./skaters.ts"

/** Records what a listener gets, such as `turn 1 predicted`. */
const listen = ({ room }: Skater, predicted = true) => {
  const heard: Array<string> = []
  room.onEvent(({ seat, type }, info) => heard.push(`${type} ${seat} ${info.predicted ? "predicted" : "confirmed"}`), {
    predicted,
    onCancel: ({ seat, type }) => heard.push(`${type} ${seat} cancelled`)
  })
  return heard
}

describe.each(["peers", "runners", "tabs"] as const)("with %s", (shape) => {
  it("shows an action at once and only once, and takes back one that the host refuses", () =>
    atRink(shape, Skaters, async ({ join, world }) => {
      const [ada, bo] = [await join({ delay: 0 }), await join({ jitter: 30 })]
      const [heard, confirmed] = [listen(bo), listen(bo, false)]
      await world.sleep(settleMs)
      const from = bo.frames.length
      const bought = bo.room.moves.buy()
      assert.deepStrictEqual(bo.room.frame().view.hats, [2])
      assert.isEmpty(bo.room.view.hats)
      await bought
      await world.sleep(500)
      for (const { view } of bo.frames.slice(from)) assert.deepStrictEqual(view.hats, [2])
      assert.deepStrictEqual(heard.splice(0), ["hat 2 predicted", "receipt 2 predicted"])
      assert.deepStrictEqual(confirmed, ["hat 2 confirmed", "receipt 2 confirmed"])

      void ada.room.moves.buy()
      const refused = failureOf(bo.room.moves.buy())
      assert.deepStrictEqual(bo.room.frame().view.hats, [2, 2])
      assert.strictEqual(await refused, "refused: Sold out.")
      assert.deepStrictEqual(bo.room.frame().view.hats, [2, 1])
      await world.sleep(500)
      assert.deepStrictEqual(heard, [
        "hat 2 predicted",
        "receipt 2 predicted",
        "hat 1 confirmed",
        "receipt 1 confirmed",
        "hat 2 cancelled",
        "receipt 2 cancelled"
      ])
    }))

  it("gives each event once through corrections, late inputs and a failover", () =>
    atRink(shape, Skaters, async ({ join, silenceHost, world }) => {
      const players = []
      for (const name of ["Ada", "Bo", "Cy"]) players.push({ name, ...await join({ name, delay: 60, jitter: 20 }) })
      await world.sleep(settleMs)
      const [one, other] = players.filter(({ name, room }) => room.connection.hostPlayer !== name)
      const heard = listen(one!)
      one!.network.conditions.loss = 5
      const { epoch } = one!.room.connection
      for (let turn = 0; turn < 40; turn++) {
        if (turn === 20) await silenceHost()
        for (const { room } of [one!, other!]) room.setInput(turn % 2 === 0 ? -1 : 1)
        await world.sleep(7 * frameMs)
      }
      for (const { room } of [one!, other!]) room.setInput(0)
      assert.isTrue(await world.until(() => one!.room.view.skaters[one!.seat]!.turns === 41, 20_000))
      await world.sleep(1_000)
      assert.isAbove(one!.room.connection.epoch, epoch)
      assert.deepStrictEqual(
        heard.filter((line) => line.startsWith("turn")).sort(),
        [
          ...Array(40).fill(`turn ${one!.seat} predicted`),
          ...Array(40).fill(`turn ${other!.seat} confirmed`)
        ].sort()
      )
    }))
})

it("cancels an event that another player has prevented", () =>
  atRink("peers", Skaters, async ({ join, world }) => {
    const [ada, bo] = [await join({ delay: 0 }), await join()]
    const heard = listen(bo)
    await world.sleep(settleMs)
    ada.room.setInput(1)
    await world.sleep(450)
    ada.room.setInput(0)
    await world.sleep(1_000)
    assert.isNull(bo.room.view.flag)
    assert.deepStrictEqual(heard, ["turn 1 confirmed", "flag 1 predicted", "flag 1 cancelled"])
  }))

it("keeps a player's inputs in the picture while an action's result is uncertain", () =>
  atRink("peers", Skaters, async ({ join, world }) => {
    const [ada, bo] = [await join({ delay: 0 }), await join()]
    const heard = listen(bo)
    await world.sleep(settleMs)
    bo.room.setInput(-1)
    await world.sleep(100)
    const from = bo.frames.length
    await Promise.all([bo.room.moves.buy(), ada.room.moves.buy()])
    await world.sleep(500)
    for (const { view } of bo.frames.slice(from)) assert.strictEqual(view.skaters[2]!.turns, 1)
    assert.deepStrictEqual(bo.frames.at(-1)!.view.hats, [1, 2])
    assert.deepStrictEqual(heard, [
      "turn 2 predicted",
      "hat 2 predicted",
      "receipt 2 predicted",
      "hat 1 confirmed",
      "receipt 1 confirmed"
    ])
  }))

it.each([true, false])(
  "gives confirmed events to an app that draws no frames, with prediction: %s",
  (prediction) =>
    atRink("peers", skatersWith({ prediction }), async ({ join, world }) => {
      const ada = await join({ draws: false })
      const heard = listen(ada)
      await ada.room.moves.buy()
      await world.sleep(500)
      assert.deepStrictEqual(heard, ["hat 1 confirmed", "receipt 1 confirmed"])
    })
)
