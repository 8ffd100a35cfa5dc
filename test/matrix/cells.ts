/** For each feature, the story that shows it working. Every story can run in every way. */
import { assert } from "vitest"
import type { ClientError, Room } from "../../src/browser/client/index.ts"
import { Replay, verifyReplay } from "../../src/core/index.ts"
import { refuse, type ServerHooks } from "../../src/server/index.ts"
import { Journal, Replays } from "../../src/services/index.ts"
import { promise, type World } from "../layers/tab/evenings/World.ts"
import { type Feature, gameWith, type View } from "./game.ts"
import { roomName, type Running } from "./harness/Running.ts"
import type { Way } from "./modes.ts"
import { story } from "./ways.ts"

export const viewOf = (room: Room) => room.view as View
export const ownOf = (room: Room, view: unknown = room.view) => (view as View).players[room.seat!]!
export const reasonOf = (attempt: Promise<unknown>) => attempt.then(() => null, ({ reason }: ClientError) => reason)

export const until = async (world: World, holds: () => boolean) =>
  assert.isTrue(await world.until(holds, 30_000), `${holds}`)

/** The events that the room's listener gets from now on. A gap is the text `gap`. */
export const listen = (room: Room, predicted = false) => {
  const heard: Array<unknown> = []
  const onCancel = (event: unknown) => heard.push(`cancelled ${event}`)
  room.onEvent((event) => heard.push(event), { predicted, onCancel, onGap: () => heard.push("gap") })
  return heard
}

/** Draws frames for this long, as a page does. */
export const draw = async (world: World, forMs: number, ...rooms: ReadonlyArray<Room>) => {
  for (const endMs = world.nowMs + forMs; world.nowMs < endMs; await world.sleep(20)) {
    for (const room of rooms) room.frame()
  }
}

/** The rooms of two players. Between tabs neither may resolve before the other has come. */
export const both = async (running: Running) => {
  const rooms = await Promise.all([running.join("Ada"), running.join("Bo")])
  await running.settle()
  return rooms
}

export const startMatch = async (world: World, ...rooms: ReadonlyArray<Room>) => {
  for (const room of rooms) room.setReady()
  await until(world, () => rooms.every(({ match }) => match!.stage === "playing"))
}

/** Returns once every page has been closed for `forMs`. No process may hold the room by then. */
export const sleep = async (way: Way, running: Running, world: World, forMs: number) => {
  running.close(...running.players)
  await world.sleep(forMs)
  assert.isFalse(await running.isAwake())
  if (way === "tabs") await running.start("Founder")
}

/** Verifies the room's replay, and returns a client that watches it from the start. */
export const watchReplay = async (running: Running, world: World, game = gameWith([])) => {
  // A recording is listed from its first checkpoint.
  await world.sleep(10_000)
  const through = running.nodes[0]!
  const journal = running.service(through, Journal as never) as Journal["Type"]
  const { id } = (await promise(world, journal.recordings)).find(({ id }) => id.includes(roomName))!
  const segments = await promise(world, journal.read(id))
  assert.isNull(verifyReplay(game, Replay.seal(game, segments)))
  const { room } = await promise(world, running.service(through, Replays).open({ segments }))
  return running.join("Viewer", { room, through, spectate: true })
}

export const signIn: ServerHooks = { onAuth: ({ token }) => token === "wrong" ? refuse("Sign in.") : { id: token! } }

/** `base` is empty, or makes the game a committed one. */
type Cell = (way: Way, base: ReadonlyArray<Feature>) => Promise<void>

export const cells = {
  matches: (way, base) =>
    story(way, gameWith([...base, "matches"]), null, async (running, world) => {
      const [ada, bo] = await both(running)
      await startMatch(world, ada, bo)
      await running.killHost()
      await bo.moves.win!()
      await until(world, () => ada.match!.stage === "over")
      assert.equal(viewOf(ada).winner, bo.seat)
      await startMatch(world, ada, bo)
      assert.deepEqual([ada.match!.round, viewOf(ada).winner], [2, null])
    }),

  moves: (way, base) =>
    story(way, gameWith(base), null, async (running, world) => {
      const [ada, bo] = await both(running)
      const send = (notes: ReadonlyArray<number>) => notes.map((note) => reasonOf(ada.moves.note!(note)))
      const before = send([1, 2, 3])
      await running.killHost()
      assert.deepEqual(await Promise.all([...before, ...send([-1, 4])]), [null, null, null, "refused", null])
      await until(world, () => `${viewOf(bo).notes}` === "1,2,3,4")
    }),

  "private views": (way, base) =>
    story(way, gameWith([...base, "private views"]), null, async (running) => {
      const rooms = [...await both(running), await running.join("Cy", { spectate: true })]
      const hands = rooms.map(({ privateView }) => privateView)
      assert.equal(new Set([...hands[0], ...hands[1]]).size, 10)
      assert.isNull(hands[2])
      await running.killHost()
      await Promise.all(rooms.slice(0, 2).map((room) => room.moves.note!(1)))
      assert.deepEqual(rooms.map(({ privateView }) => privateView), hands)
    }),

  accounts: (way, base) =>
    story(way, gameWith(base), signIn, async (running) => {
      const [, bo] = await both(running)
      const { seat } = bo
      assert.equal(await reasonOf(running.join("Eve", { token: "wrong" })), "auth")
      bo.onError(() => {})
      await running.killHost()
      const phone = await running.join("Phone", { token: "Bo" })
      assert.deepEqual([phone.seat, ownOf(phone).account], [seat, "Bo"])
    }),

  effects: (way, base) => {
    const keys: Array<string> = []
    // The first call never returns, so the next host has to repeat it.
    const onEffect: ServerHooks["onEffect"] = ({ coins }, { key }) => keys.push(key) > 1 ? coins : new Promise(() => {})
    return story(way, gameWith([...base, "effects"]), { onEffect }, async (running, world) => {
      const [ada] = await both(running)
      await ada.moves.buy!(5)
      await until(world, () => keys.length === 1)
      await running.killHost()
      await until(world, () => ownOf(ada).coins > 0)
      await world.sleep(2_000)
      assert.deepEqual([ownOf(ada).coins, keys], [5, [keys[0], keys[0]]])
    })
  },

  prediction: (way, base) =>
    story(way, gameWith([...base, "prediction"]), null, async (running, world) => {
      const [ada, bo] = await both(running)
      for (const speed of [1, 2]) {
        await draw(world, 500, ada, bo)
        ada.setInput(speed)
        await draw(world, 2_000, ada, bo)
        assert.isAbove(ada.frame().prediction!.depthTicks, 0)
        assert.equal(ownOf(ada, bo.frame().view).speed, speed)
        const sent = ada.moves.note!(speed)
        assert.deepEqual([(ada.frame().view as View).notes.at(-1), viewOf(ada).notes.length], [speed, speed - 1])
        await sent
        if (speed === 1) await running.killHost()
        await ada.moves.note!(-1).catch(() => {})
      }
      ada.setInput(0)
      await draw(world, 1_000, ada, bo)
      for (const room of [ada, bo]) assert.deepEqual(room.frame().view, ada.view)
    }),

  events: (way, base) =>
    story(way, gameWith([...base, "events"]), null, async (running, world) => {
      const rooms = [...await both(running), await running.join("Cy", { spectate: true })]
      await running.settle()
      const heard = rooms.map((room) => listen(room))
      const notes = Array.from({ length: 24 }, (_, note) => note)
      const sent = []
      // The notes go to Ada, to Bo and to everybody in turn, and some are on their way when the host dies.
      for (const note of notes) {
        sent.push(rooms[0]!.moves.whisper!({ note, to: rooms[note % 3]!.seat ?? undefined }))
        if (note === 12) await running.killHost()
        await world.sleep(note % 4 * 30)
      }
      await Promise.all(sent)
      const late = [listen(rooms[0]!), listen(await running.join("Di", { spectate: true }))]
      await rooms[0]!.moves.win!()
      await world.sleep(2_000)
      const dueTo = (at: number) => notes.filter((note) => [at, 2].includes(note % 3)).map((note) => `note ${note}`)
      assert.deepEqual([heard, late], [rooms.map((_, at) => [...dueTo(at), "won"]), [["won"], ["won"]]])
    }),

  migrations: (way, base) =>
    story(way, gameWith(base), null, async (running, world) => {
      const before = await both(running)
      const seats = before.map(({ seat }) => seat)
      for (const room of before) room.onError(() => {})
      await before[0].moves.note!(1)
      await world.sleep(3_000)
      await running.update(gameWith(base, { version: 2 }))
      const [ada, bo] = await both(running)
      await bo.moves.note!(2)
      assert.deepEqual([[ada.seat, bo.seat], viewOf(bo).notes, viewOf(bo).migrations], [seats, [1, 2], 1])
    }),

  sleeping: (way, base) =>
    story(way, gameWith([...base, "sleeping"]), null, async (running, world) => {
      const before = await both(running)
      const seats = before.map(({ seat }) => seat)
      await before[0].moves.arm!(20_000)
      await sleep(way, running, world, 40_000)
      const [ada, bo] = await both(running)
      await bo.moves.note!(1)
      if (way === "tabs") {
        // The last tabs closed during play, which is an outage, so the timer still has the time that it had then.
        assert.equal(viewOf(bo).deadlines, 0)
        await world.sleep(21_000)
      }
      assert.deepEqual([[ada.seat, bo.seat], viewOf(bo).deadlines], [seats, 1])
    }),

  replays: (way, base) =>
    story(way, gameWith(base), null, async (running, world) => {
      const [ada] = await both(running)
      await ada.moves.note!(1)
      await running.killHost()
      await ada.moves.note!(2)
      const viewer = await watchReplay(running, world)
      assert.isEmpty(viewOf(viewer).notes)
      await until(world, () => `${viewOf(viewer).notes}` === "1,2")
    })
} satisfies Record<string, Cell>
