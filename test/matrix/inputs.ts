/** Clients of a game with `prediction` get inputs instead of states, from every kind of node. */
import { assert } from "vitest"
import { Balls } from "../../docs/fragments/physics.ts"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { Room } from "../../src/browser/client/index.ts"
import { hash } from "../../src/core/data/StateHash.ts"
import { withSource } from "../../src/core/host/faults/Revision.ts"
import { type AnyGame, prepare } from "../../src/entries/games.ts"
import { Substitutes } from "../../src/tools/simulation/Substitutes.ts"
import { Dust, dustWith, type Dusty, step, stir } from "../layers/clients/prediction/dust.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import type { Running } from "./harness/Running.ts"
import type { Way } from "./modes.ts"
import { story } from "./ways.ts"

const clientOf = (room: Room) => (room as ConnectedRoom).client
const resyncsOf = (room: Room) => clientOf(room).session.counters.resyncs

const gather = async (running: Running, ...players: ReadonlyArray<string>): Promise<Array<Room>> => {
  const rooms = await Promise.all(players.map((name) => running.join(name, { spectate: name === "Spectator" })))
  await running.settle()
  return rooms
}

/** All players change their input 20 times a second, and must agree on each state. Returns each one's bytes a second. */
const play = async (world: World, rooms: ReadonlyArray<Room>, seconds: number): Promise<Array<number>> => {
  const [bytes, hashes] = [rooms.map(() => 0), new Map<number, number>()]
  const seqs = rooms.map(() => new Set<number>())
  rooms.forEach((room, at) => {
    clientOf(room).connection.cable = (direction, size, deliver) => {
      if (direction === "down") bytes[at]! += size / seconds
      deliver()
    }
  })
  for (let turn = 0; turn < 20 * seconds; turn++, await world.sleep(50)) {
    rooms.forEach((room, at) => {
      if (room.seat !== null) room.setInput((turn + at) % 2 * 2 - 1)
      const { seq, state } = clientOf(room).play.shown!.view
      assert.equal(hashes.get(seq) ?? hash(state), hash(state))
      hashes.set(seq, hash(state))
      seqs[at]!.add(seq)
    })
  }
  for (const { size } of seqs) assert.isAbove(size, 10 * seconds, "views keep coming")
  return bytes
}

const warningsOf = async (task: () => Promise<unknown>): Promise<ReadonlyArray<string>> => {
  const [warnings, substitutes] = [[] as Array<string>, new Substitutes()]
  substitutes.put(console, "warn", (text: string) => warnings.push(text))
  await task().finally(() => substitutes.restore())
  return warnings
}

const limits = { limitMs: 60_000 }

export const throughFaults = (way: Way): Promise<void> =>
  story(way, Dust, null, async (running, world) => {
    const rooms = await gather(running, "Ada", "Bo", "Spectator")
    const [ada, bo] = rooms as [Room, Room]
    const [bytes] = await Promise.all([play(world, rooms, 2), ada.moves.say!("yes"), running.join("Cy")])
    assert.isBelow(Math.max(...bytes), 2_500)
    await running.killHost()
    await bo.moves.say!("yes")
    await running.settle()
    assert.deepEqual(rooms.map(resyncsOf), [0, 0, 0])

    clientOf(bo).useRules(dustWith({ step: () => assert.fail("only here") }))
    const warnings = await warningsOf(async () => {
      const [ofAda, ofBo, ofSpectator] = await play(world, rooms, 2)
      // After a failover, other messages than views arrive too.
      assert.isBelow(Math.max(ofAda!, ofSpectator!), 3_000)
      assert.isAbove(ofBo!, 20_000)
      await bo.moves.say!("yes")
    })
    assert.deepEqual([rooms.map(resyncsOf), (bo.view as Dusty).moves, warnings.length], [[0, 3, 0], 3, 1])
    assert.match(warnings[0]!, /only here.*now receives differences/)
  }, limits)

export const throughDeploy = (): Promise<void> => {
  const signed = (game: AnyGame, fingerprint: string) => withSource(game, () => ({ digest: fingerprint, fingerprint }))
  const edited = signed(
    dustWith({
      step: (state, inputs) => {
        step(state, inputs)
        stir(state, 1)
      }
    }),
    "edited"
  )
  return story("peers", signed(dustWith(), "first"), null, async (running, world) => {
    const rooms = await gather(running, "Ada")
    const warnings = await warningsOf(async () => {
      await running.redeploy({ game: edited })
      rooms.push(...await gather(running, "Bo"))
      const [ofAda, ofBo] = await play(world, rooms, 2)
      assert.deepEqual([ofAda! > 20_000, ofBo! < 2_500], [true, true])
    })
    assert.deepEqual([rooms.map(resyncsOf), warnings.length], [[3, 0], 1])
  }, limits)
}

export const withRapier = async (): Promise<void> => {
  await prepare(Balls)
  await story("peers", Balls, null, async (running, world) => {
    const rooms = await gather(running, ..."12345678".split("").map((digit) => `Player ${digit}`))
    const bytes = await play(world, rooms, 3)
    assert.isBelow(Math.max(...bytes), 5_000)
    for (const room of rooms) {
      assert.equal(resyncsOf(room), 0)
      assert.isAbove(clientOf(room).play.ledger!.acknowledged[0], 50)
      assert.isAbove(room.frame().prediction!.depthTicks, 0)
    }
  }, limits)
}
