/** Features that meet in one game, on each of the three engines. */
import { assert, describe, it } from "vitest"
import type { Room } from "../../src/browser/client/index.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { slow } from "../setup/slow.ts"
import { both, cells, draw, listen, ownOf, signIn, sleep, startMatch, until, viewOf, watchReplay } from "./cells.ts"
import { type Feature, gameWith, type View } from "./game.ts"
import { inModes } from "./inModes.ts"
import { story } from "./ways.ts"

const drawn = (room: Room) => room.frame().view as View

/** Checks that an action is drawn and heard before it is confirmed, and that everybody ends with the same picture. */
const playPredicted = async (world: World, note: number, player: Room, ...others: ReadonlyArray<Room>) => {
  const heard = [player, ...others].map((room) => listen(room, true))
  await draw(world, 600, player, ...others)
  const sent = player.moves.note!(note)
  assert.deepEqual([drawn(player).notes.at(-1), heard[0]], [note, [`note ${note}`]])
  assert.notInclude(viewOf(player).notes, note)
  const { x } = ownOf(player)
  player.setInput(1)
  await draw(world, 500, player, ...others)
  player.setInput(0)
  await Promise.all([sent, draw(world, 1_000, player, ...others)])
  assert.isAbove(ownOf(player).x, x)
  for (const room of [player, ...others]) assert.deepEqual(drawn(room), viewOf(player))
  assert.deepEqual(heard, heard.map(() => [`note ${note}`]))
}

inModes(describe)(["peers", "runners", "tabs"] as const)("%s", (way) => {
  it("prediction and events follow a match into its rematch, also for a spectator", () =>
    story(way, gameWith(["matches", "prediction", "events"]), null, async (running, world) => {
      const [ada, bo] = await both(running)
      const cy = await running.join("Cy", { spectate: true })
      for (const note of [1, 2]) {
        await startMatch(world, ada, bo)
        await playPredicted(world, note, ada, bo, cy)
        const heard = [ada, bo, cy].map((room) => listen(room, true))
        bo.setInput(1)
        await Promise.all([ada.moves.win!(), draw(world, 1_000, ada, bo, cy)])
        bo.setInput(0)
        assert.deepEqual(heard, [["won"], ["won"], ["won"]])
        for (const room of [ada, bo, cy]) assert.deepEqual([room.match!.stage, drawn(room)], ["over", viewOf(ada)])
      }
    }))

  it("events reach only their seats in a game with secrets", () => cells.events(way, ["private views"]))

  const fancy: ReadonlyArray<Feature> = ["prediction", "events", "sleeping"]
  slow(it.each([["gains", [], fancy], ["keeps", fancy, fancy], ["loses", fancy, []]] as const))(
    "a running match %s prediction, events and a lifetime in an update",
    (_, before, after) =>
      story(way, gameWith(["matches", ...before]), null, async (running, world) => {
        const old = await both(running)
        const seats = old.map(({ seat }) => seat)
        for (const room of old) room.onError(() => {})
        await startMatch(world, ...old)
        await old[0].moves.note!(1)
        await world.sleep(1_000)
        await running.update(gameWith(["matches", ...after], { version: 2 }))
        const [ada, bo] = await both(running)
        await until(world, () => ada.match!.stage === "playing" && bo.match!.stage === "playing")
        if (after.length > 0) await playPredicted(world, 2, ada, bo)
        else await ada.moves.note!(2)
        assert.deepEqual([[ada.seat, bo.seat], viewOf(ada).notes, ada.match!.round], [seats, [1, 2], 1])
        assert.equal(ada.frame().prediction !== undefined, after.length > 0)
      })
  )

  it("a predicted match wakes without its old events, and announces its next deadline once", () =>
    story(way, gameWith(["matches", ...fancy]), null, async (running, world) => {
      const before = await both(running)
      await startMatch(world, ...before)
      await playPredicted(world, 1, ...before)
      await sleep(way, running, world, 25_000)
      const [ada, bo] = await both(running)
      await playPredicted(world, 2, ada, bo)
      const heard = [listen(ada, true), listen(bo)]
      await Promise.all([ada.moves.arm!(1_000), draw(world, 2_000, ada, bo)])
      assert.deepEqual([heard, viewOf(bo).notes], [[["deadline"], ["deadline"]], [1, 2]])
    }))

  it("a sleeping room keeps its hands, seats and deadline through an update", () => {
    const features: ReadonlyArray<Feature> = ["private views", "events", "sleeping"]
    return story(way, gameWith(features), way === "tabs" ? null : signIn, async (running, world) => {
      const before = await both(running)
      const hands = before.map(({ privateView }) => privateView)
      await before[0].moves.whisper!({ note: 1, to: before[1].seat })
      await before[0].moves.arm!(45_000)
      await sleep(way, running, world, 20_000)
      await running.update(gameWith(features, { version: 2 }))
      const [ada, bo] = await both(running)
      const heard = [listen(ada), listen(bo)]
      await ada.moves.whisper!({ note: 2, to: bo.seat })
      // All tabs closed at once, which was an outage for their players.
      if (way === "tabs") await world.sleep(20_000)
      await until(world, () => viewOf(ada).deadlines === 1 && viewOf(bo).deadlines === 1)
      assert.deepEqual([ada.privateView, bo.privateView], hands)
      assert.deepEqual(heard, [["deadline"], ["note 2", "deadline"]])
    })
  })
})

inModes(describe)(["peers", "runners"] as const)("%s, with a server file", (way) => {
  it("one player starts a match, and a spectator and another player come once it has slept", () => {
    const game = gameWith(["matches", "sleeping"], { players: { min: 1, max: 2 }, lateJoin: true })
    return story(way, game, signIn, async (running, world) => {
      await startMatch(world, await running.join("Ada"))
      await sleep(way, running, world, 15_000)
      const cy = await running.join("Cy", { spectate: true })
      await world.sleep(12_000)
      assert.deepEqual([Object.keys(viewOf(cy).players), await running.isAwake()], [["1"], true])
      await sleep(way, running, world, 15_000)
      const bo = await running.join("Bo")
      assert.deepEqual([bo.match!.stage, bo.match!.players, ownOf(bo).account], ["playing", [1, 2], "Bo"])
    })
  })

  it("an effect is handled once, however often its action is predicted", () => {
    const keys: Array<string> = []
    const onEffect: ServerHooks["onEffect"] = ({ coins }, { key }) => keys.push(key) && coins
    return story(way, gameWith(["effects", "prediction", "events"]), { onEffect }, async (running, world) => {
      const [ada, bo] = await both(running)
      const heard = listen(ada, true)
      await draw(world, 500, ada, bo)
      await Promise.all([ada.moves.buy!(5), draw(world, 2_000, ada, bo)])
      assert.deepEqual([keys.length, ownOf(ada, drawn(bo)).coins, heard], [1, 5, ["paid"]])
    })
  })

  it(
    "a room gains effects and accounts in an update, and no account gets an earlier seat",
    () =>
      story(way, gameWith([]), null, async (running, world) => {
        const old = await both(running)
        const seats = old.map(({ seat }) => seat)
        for (const room of old) room.onError(() => {})
        await running.update(gameWith(["effects"], { version: 2 }), { ...signIn, onEffect: ({ coins }) => coins })
        const [ada, bo] = await both(running)
        await ada.moves.buy!(5)
        await until(world, () => ownOf(ada).coins === 5)
        assert.sameMembers([...seats, ada.seat, bo.seat], [1, 2, 3, 4])
      })
  )
})

slow(it)("a replay of a predicted match with a sleep in it plays its events, and calls no handler", () => {
  const game = gameWith(["matches", "prediction", "events", "effects", "sleeping"])
  let calls = 0
  return story("peers", game, { ...signIn, onEffect: () => ++calls }, async (running, world) => {
    const before = await both(running)
    await startMatch(world, ...before)
    await playPredicted(world, 1, ...before)
    await before[0].moves.buy!(1)
    await before[0].moves.arm!(30_000)
    await sleep("peers", running, world, 45_000)
    const [ada] = await both(running)
    await ada.moves.win!()
    const viewer = await watchReplay(running, world, game)
    const heard = listen(viewer, true)
    await draw(world, 40_000, viewer)
    assert.deepEqual([heard, calls], [["note 1", "paid", "deadline", "won"], 1])
    assert.deepEqual([drawn(viewer), viewer.frame().prediction], [viewOf(ada), undefined])
  })
})
