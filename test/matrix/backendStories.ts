/** A backend's calls, on servers and on runners. */
import { roomIdOf } from "../../src/protocol/RoomName.ts"
import { roomOf } from "../layers/hosting/backend/api/ids.ts"
import { ada, bo, canSleep, check, cy, dayMs, emittedFrom, type Entry, id, reasonOf } from "./backendGame.ts"
import { modes } from "./modes.ts"

export const stories = {
  "a match is created, played, changed and ended": {
    tell: async ({ create, items, listed, rooms, running, send, until }) => {
      check("repeats", (await Promise.all([create(), create()])).filter(({ isRepeat }) => isRepeat).length, 1)
      check("other seats", await reasonOf(create(id, [cy])), "conflict")
      check(
        "no room",
        [await reasonOf(send(1, roomOf("none"))), await reasonOf(items(roomOf("none")))],
        ["not-found", "not-found"]
      )
      const room = await running.join(bo, { room: id })
      check("seat", room.seat, 2)
      check("stranger", await reasonOf(running.join(cy, { room: id })) !== null, true)
      await room.moves.add!(1)
      check("repeat", [(await send(2)).isRepeat, (await send(2)).isRepeat], [false, true])
      check("refusal", await reasonOf(send(-1)), "refused")
      check("items", await items(), [1, 2])
      check("view", (await rooms().read(id, { player: ada })).view, [1, 2])
      await until("the player sees the command", () => String(room.view) === "1,2")
      await rooms().remove(id, ada)
      await until("the seat is gone", async () => (await listed({ account: ada })).length === 0)
      await rooms().end(id, { winner: bo })
      await running.killHost(id)
      check("status", (await rooms().read(id)).status, "over")
      await until("it is listed as over", async () => String(await listed({ status: "over" })) === id)
    }
  },

  "sleeping rooms are listed and read as they are, and wake for a command": {
    needs: canSleep,
    tell: async ({ asleep, create, items, listed, reboot, rooms, running, send }) => {
      const all = [1, 2, 3, 4, 5].map((number) => roomOf(number))
      for (const room of all) await create(room, [room === roomOf("3") ? cy : ada])
      await send(1, roomOf("2"))
      for (const room of all) await asleep(room)
      check("items", await items(roomOf("2")), [1])
      check("asleep", [await listed({ status: "asleep" }), await running.isAwake(roomOf("2"))], [all, false])
      await reboot()
      check("repeat", [(await send(1, roomOf("2"))).isRepeat, (await send(2, roomOf("2"))).isRepeat], [true, false])
      check("created again", (await create(roomOf("4"), [ada])).isRepeat, true)
      const first = await rooms().list({ account: ada, limit: 3 })
      check("first page", first.rooms.map((one) => roomIdOf(one.id)!), [roomOf("1"), roomOf("2"), roomOf("4")])
      check("second page", await listed({ account: ada, after: first.next }), [roomOf("5")])
    }
  },

  "a suspended room resumes with a repaired state": {
    needs: (way) => modes[way].ordering === undefined,
    tell: async ({ create, items, listed, rooms, running, send, until }) => {
      await create()
      await running.join(ada, { room: id })
      await rooms().send(id, "break", { key: "break" })
      await until("suspension", async () => String(await listed({ status: "suspended" })) === id)
      check("invalid state", await reasonOf(rooms().resume(id, { state: { items: "none" } })), "invalid")
      const state = { accounts: [], items: [], isBroken: false, extra: 1 }
      check("unknown field", await reasonOf(rooms().resume(id, { state })), "invalid")
      await rooms().resume(id, { state: { accounts: [], items: [7], isBroken: false } })
      await running.killHost(id)
      await send(8)
      check("items", await items(), [7, 8])
    }
  },

  "an expired room is restored": {
    needs: canSleep,
    tell: async ({ asleep, create, items, rooms, running, send, until, world }) => {
      await create()
      await send(1)
      await asleep()
      for (const node of running.nodes) world.aheadMs.set(node, 31 * dayMs)
      await until("expiry", async () => await reasonOf(items()) === "not-found")
      await rooms().resume(id)
      await world.sleep(2_000)
      const room = await running.join(bo, { room: id })
      check("restored", [room.seat, room.view, (await send(1)).isRepeat], [2, [1], true])
    }
  },

  "a restored room has the changes of its last seconds": {
    needs: canSleep,
    rules: { lifetime: { roomMs: 30_000 } },
    tell: async ({ create, items, rooms, send, until, world }) => {
      const [left, over] = [roomOf("2"), roomOf("3")]
      await Promise.all([create(), create(left), create(over)])
      await world.sleep(23_000)
      await Promise.all([send(1), rooms().remove(left, ada), rooms().end(over, { winner: bo })])
      for (const room of [id, left, over]) {
        await until("expiry", async () => await reasonOf(items(room)) === "not-found")
        await rooms().resume(room)
      }
      check("command", [await items(), (await send(1)).isRepeat], [[1], true])
      check("seats", (await rooms().read(left)).players.map(({ account }) => account), [bo])
      check("winner", (await rooms().read(over)).winner, 2)
    }
  },

  "a room is exported, deleted and imported": {
    tell: async ({ create, effects, items, listed, rooms, running, send, until, world }) => {
      await create()
      const room = await running.join(ada, { room: id })
      const errors: Array<string> = []
      room.onError(({ reason }) => errors.push(reason))
      await send(emittedFrom)
      await until("the effect is handled", async () => (await rooms().read(id)).effects.length === 0)
      const file = await rooms().export(id)
      check("existed", [(await rooms().delete(id)).existed, (await rooms().delete(id)).existed], [true, false])
      await until("the player is disconnected", () => errors.includes("closed"))
      const late = room.moves.add!(1).catch(({ reason }) => reason)
      check("a late move", await Promise.race([late, world.sleep(1_000)]), "cancelled")
      check("deleted", [await reasonOf(items()), await listed()], ["not-found", []])
      check("repeats", [(await rooms().import(file)).isRepeat, (await rooms().import(file)).isRepeat], [false, true])
      await running.killHost(id)
      await send(emittedFrom)
      await world.sleep(3_000)
      check("imported", [await items(), effects.size], [[emittedFrom], 1])
    }
  },

  "an account is erased": {
    tell: async ({ create, listed, rooms, running }) => {
      await Promise.all([create(roomOf("1")), create(roomOf("2")), create(roomOf("3"), [bo])])
      await rooms().remove(roomOf("2"), ada)
      check("dry run", (await rooms().erase(ada, { dryRun: true })).rooms.map((one) => roomIdOf(one.id)!), [
        roomOf("1"),
        roomOf("2")
      ])
      check("without force", await reasonOf(rooms().erase(ada)), "conflict")
      await rooms().erase(ada, { force: true })
      await running.killHost(roomOf("3"))
      check("left", await listed(), [roomOf("3")])
    }
  },

  "1,000 commands, each sent twice at once while hosts are killed, are applied once each": {
    tell: async ({ create, items, running, send, world }) => {
      await create()
      await running.join(ada, { room: id })
      const deliver = async (item: number): Promise<void> => {
        const reason = await reasonOf(send(item))
        return reason === "unavailable" ? deliver(item) : check(`command ${item}`, reason, null)
      }
      const all = Array.from({ length: 1_000 }, (_, item) => item)
      for (let from = 0; from < all.length; from += 250) {
        const host = await running.host(id)
        const sent = all.slice(from, from + 250).map(async (item, at) => {
          await world.sleep(at)
          await Promise.all([deliver(item), deliver(item)])
        })
        await world.sleep(world.chance.between(50, 200))
        running.kill(host)
        await Promise.all(sent)
        await running.start(host)
        await running.settle()
      }
      check("items", (await items()).toSorted((a, b) => a - b), all)
    }
  },

  "a host that is cut off acknowledges nothing that is then lost": {
    needs: (way) => modes[way].hasMajority,
    tell: async ({ create, items, running, send, world }) => {
      await create()
      const host = await running.host(id)
      running.cut(host)
      const calls = [1, 1].map((item) => reasonOf(running.backend(host).send(id, item, { key: "order 1" })))
      const early = await Promise.race([...calls, world.sleep(2_000).then(() => "nothing")])
      check("answer", early, "nothing")
      running.heal()
      await Promise.all([...calls, send(1)])
      check("items", await items(), [1])
    }
  }
} satisfies Record<string, Entry>
