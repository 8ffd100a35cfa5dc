/** Clients and gateways with different versions of a game. */
import { Context, Effect, Stream } from "effect"
import { assert, expect, it } from "vitest"
import type { AnyGame } from "../../../src/games/Game.ts"
import { RoomId, type SeatToken } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { notebook, type Notes, writing } from "../../layers/hosting/actions/notebook.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { slow } from "../../setup/slow.ts"
import { withPools } from "./pools.ts"

const one = notebook("tick")
const two = { ...one, version: 2 }

it("an old client is outdated at a new gateway, and a new one passes over an old gateway", () =>
  withPools(async ({ join, pool, world }) => {
    const [old, next] = [await pool(one), await pool(two)]
    await expect(join(one, () => [next])).rejects.toMatchObject({ reason: "outdated", isOutdated: true })

    const [balancer, storage] = [{ target: old }, new WebStorage()]
    const ada = await join(one, () => [balancer.target], { storage })
    const stored = storage.getItem("hostless:app:notebook:seat")
    ada.onError(() => {})
    const sent = [1, 2].map((note) => ada.moves.write({ note }).catch(({ reason }) => reason))
    ada.setInput({ note: 3 })
    balancer.target = next
    old.hangUp()
    assert.deepEqual(await Promise.all(sent), ["unknown", "cancelled"])
    assert.deepEqual([ada.connection.status, ada.connection.error?.reason], ["outdated", "outdated"])
    assert.equal(storage.getItem("hostless:app:notebook:seat"), stored)

    const bo = await join(two, () => [old, next], { spectate: true })
    assert.deepEqual([bo.view, bo.players], [{}, []])
    balancer.target = old
    const joining = join(two, () => [balancer.target])
    await world.sleep(3_000)
    balancer.target = next
    assert.equal((await joining).connection.status, "connected")
    const error = await join(two, () => [old], { timeoutMs: 2_000 }).catch((thrown) => thrown)
    assert.deepEqual([error.reason, error.isOutdated], ["version", false])
    assert.include(error.message, "runs notebook version 1, but this app has version 2")
  }))

/** The migration fails for a room in which seat 1 has written 13. */
const migrating: AnyGame = notebook("tick", {
  version: 2,
  migrations: { 1: (notes: Notes) => ({ ...notes, migrated: String(notes[1]) === "13" ? ["unlucky"] : [] }) }
})

slow(it)(
  "a room that moves settles every action, and its players return to their seats",
  () =>
    withPools(async ({ join, pool, promise, world }) => {
      const old = await pool(one)
      const storages = [new WebStorage(), new WebStorage()]
      const ada = await join(one, () => [old], { unlisted: true, storage: storages[0] })
      const bo = await join(one, () => [old], { room: ada.id, storage: storages[1] })
      const watcher = await join(one, () => [old], { room: ada.id, spectate: true })
      const writers = [ada, bo, watcher].map(async (room) => {
        room.onError(() => {})
        const [applied, failures] = [[] as Array<number>, new Set<string>()]
        for (let note = 1; room.connection.status !== "outdated"; note++) {
          await room.moves.write({ note }).then(() => applied.push(note), ({ reason }) => failures.add(reason))
          await world.sleep(room === ada ? 0 : 90)
        }
        assert.includeMembers(["refused", "cancelled"], [...failures])
        return applied
      })
      const client = Context.get(old.gateway.services, GameClient)
      const profile = { name: "Cy", color: "#e8503a" }
      const held = await promise(client.take(RoomId.make(ada.id), { token: "c".repeat(32) as SeatToken, profile }))
      const lost = promise(Effect.flip(Stream.runDrain(held.seats)))

      const next = await pool(migrating)
      await old.drain()
      const applied = await Promise.all(writers)
      assert.equal((await lost).reason, "outdated")
      assert.equal((await promise(Effect.flip(held.action!(writing(1))))).reason, "cancelled")
      const rollbacks: Array<unknown> = []
      for (const waitMs of [0, 5_000]) {
        await world.sleep(waitMs)
        for (const options of [{ room: ada.id }, { room: ada.id, spectate: true }, { room: ada.id, create: false }]) {
          // A spectator may get the room's last view first.
          const error = await join(one, () => [old], options).then(
            (room) => new Promise(room.onError),
            (thrown) => thrown
          )
          assert.isTrue(error.isOutdated, JSON.stringify(options))
        }
        if (waitMs > 0) continue
        for (const [at, storage] of storages.entries()) {
          const back = await join(migrating, () => [old, next], { storage, unlisted: at === 0 })
          assert.deepEqual([back.id, back.seat], [ada.id, at + 1])
          assert.deepEqual(back.view, { 1: applied[0], 2: applied[1], Player: applied[2], migrated: [] })
          back.onRollback((rollback) => rollbacks.push(rollback))
        }
      }
      assert.isEmpty(rollbacks)
    })
)

slow(it)(
  "a room that cannot be migrated says so to players and spectators without details, and keeps their seats",
  () =>
    withPools(async ({ join, pool, world }) => {
      const old = await pool(one)
      const rooms = []
      for (const where of [{ room: "den" }, { unlisted: true }]) {
        const storage = new WebStorage()
        const ada = await join(one, () => [old], { ...where, storage })
        await ada.moves.write({ note: 13 })
        ada.close()
        rooms.push({ id: ada.id, storage, seat: storage.getItem(`hostless:app:notebook:seat:${ada.id}`)! })
      }
      const next = await pool(migrating)
      for (const { id, seat, storage } of rooms) {
        for (const options of [{ storage }, { spectate: true }, { create: false }]) {
          const error = await join(migrating, () => [next], { room: id, ...options }).catch((thrown) => thrown)
          assert.equal(error.reason, "migration", error.message)
          assert.include(error.message, `Room "${id}" cannot be migrated from version 1 to 2`)
          assert.notInclude(error.message, "migrated.0")
        }
        assert.equal(JSON.parse(storage.getItem(`hostless:app:notebook:seat:${id}`)!).token, JSON.parse(seat).token)
      }
      await world.sleep(100)
    })
)
