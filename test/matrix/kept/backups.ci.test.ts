/** A backup is taken from one installation and restored into another, to which the players return with their browsers. */
import { assert, it } from "vitest"
import type { Room } from "../../../src/browser/client/index.ts"
import * as RoomFile from "../../../src/layers/http/rooms/RoomFile.ts"
import type { Definition } from "../../setup/definition.ts"
import { slow } from "../../setup/slow.ts"
import type { Running } from "../harness/Running.ts"
import { inModes } from "../inModes.ts"
import type { View } from "../ledger/game.ts"
import type { Way } from "../modes.ts"
import { story } from "../ways.ts"
import { backUp, beginBackup, beginRestore as check, operate, restore } from "./backing.ts"
import { asServers, gameOf, movesIn, play } from "./stage.ts"

const lasting = { lifetime: { roomMs: 200_000 } }

/** A browser that a player takes from one installation to the next. */
const browser = () => {
  const items = new Map<string, string>()
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key)
  }
}

const noticesOf = (room: Room): ReadonlyArray<unknown> => {
  const notices: Array<unknown> = []
  room.onRollback((notice) => notices.push(notice))
  return notices
}

slow(
  inModes(it)<[Way, Way, Definition]>([
    ["Raft", "runners", lasting],
    ["runners", "Raft", lasting],
    ["runners", "peers", {}],
    ["peers", "runners", { ...lasting, version: 2 }]
  ])
)("rooms move from %s to %s", async (from, to, rules) => {
  const storages = { Ada: browser(), Bo: browser() }
  const keys: Array<[string, string]> = []
  const hasTime = rules.lifetime !== undefined
  let isDown = false
  let rooms: ReadonlyArray<string> = []
  const onEffect = (move: string, { key }: { key: string }) => {
    keys.push([move, key])
    if (isDown) throw new Error("the backend is down")
  }
  const join = (running: Running, name: "Ada" | "Bo") =>
    running.join(name, { room: name === "Ada" ? "table" : "main", storage: storages[name] })

  await story(from, gameOf(from, { ...rules, version: 1 }), { onEffect }, async (running, world) => {
    const [ada, bo] = [await join(running, "Ada"), await join(running, "Bo")]
    await bo.moves.play!({ move: "kept" })
    await world.sleep(500)
    isDown = true
    await ada.moves.play!({ move: "waiting", ...hasTime && { deadlineMs: 30_000 } })
    // Only the deadline is left of the move's timers.
    await world.sleep(1_500)
    running.close("Ada")
    rooms = await backUp(running)
    await bo.moves.play!({ move: "lost" })
    await world.sleep(500)
    running.close("Bo")
    assert.equal(await check(running, rooms), "conflict")
  }, { release: asServers })

  isDown = false
  await story(to, gameOf(to, rules), { onEffect }, async (running, world) => {
    await world.sleep(hasTime ? 100_000 : 0)
    assert.deepEqual(
      [await check(running, rooms, { game: "other" }), await check(running, rooms, { version: 3 })],
      ["invalid", "invalid"]
    )
    assert.equal(await check(running, rooms), "fits")
    assert.deepEqual(await restore(running, rooms), { main: "restored", table: "restored" })
    const { nodes } = running
    running.cutPower(...nodes)
    await running.start(...nodes)
    await running.settle()
    assert.deepEqual(await restore(running, rooms), { main: "present", table: "present" })

    const [ada, bo] = [await join(running, "Ada"), await join(running, "Bo")]
    const notices = [noticesOf(ada), noticesOf(bo)]
    await ada.moves.play!({ move: "next" })
    await bo.moves.play!({ move: "again" })
    await world.sleep(2_000)
    assert.deepEqual([movesIn(ada), movesIn(bo)], [["waiting", "next"], ["kept", "again"]])
    assert.deepEqual([ada.seat, bo.seat, ...notices.map(({ length }) => length)], [1, 1, 0, 1])
    assert.deepEqual((ada.view as View).deadlines, [])
    await world.sleep(hasTime ? 120_000 : 0)
    assert.lengthOf((ada.view as View).deadlines, Number(hasTime))
  }, { release: asServers, seed: 2 })
  // Each effect has one key, and each key one effect.
  const distinct = (of: (pair: [string, string]) => string) => new Set(keys.map(of)).size
  assert.deepEqual([distinct(([move]) => move), distinct(([, key]) => key)], Array(2).fill(distinct(String)))
})

it.each(["Raft", "runners"] as const)(
  "with --stop, no move follows the backup (%s)",
  (way) =>
    story(way, gameOf(way), { onEffect: () => {} }, async (running, world) => {
      const ada = await running.join("Ada", { room: "table" })
      const stop = async (id: number, step: "begin" | "keep" | "finish" | "cancel") =>
        (await operate(running)("stop", { id, step })).isStopped
      const waits = async (move: Promise<unknown>, ms: number) =>
        await Promise.race([move, world.sleep(ms).then(() => "waiting")]) === "waiting"

      await stop(1, "begin")
      const first = ada.moves.play!({ move: "after a failed backup" })
      assert.isTrue(await waits(first, 3_000))
      await stop(1, "cancel")
      await first

      await stop(2, "begin")
      await ada.moves.play!({ move: "after a killed backup" })
      assert.isFalse(await stop(2, "keep"))

      await stop(3, "begin")
      assert.isTrue(await stop(3, "finish"))
      const never = ada.moves.play!({ move: "too late" }).catch(() => "failed")
      const deletion = running.backend().delete("table").then(() => "deleted", ({ message }) => message)
      assert.match(await deletion, /stopped by "hostless backup --stop"/)
      await running.stop(await running.host())
      assert.isTrue(await waits(never, 150_000))
    }, { release: asServers })
)

it("a backup that will not fit is refused", () =>
  story("Raft", gameOf("Raft"), null, async (running) => {
    assert.deepEqual([await check(running, []), await check(running, [], { rooms: 100_000 })], ["fits", "limit"])
  }))

inModes(it)(["peers", "runners"] as const)("a restore never replaces another match (%s)", async (way) => {
  let rooms: ReadonlyArray<string> = []
  await story(way, gameOf(way), null, async (running) => {
    await play(running, "Ada", "table", "saved")
    rooms = await backUp(running)
  })
  await story(way, gameOf(way), null, async (running) => {
    await play(running, "Bo", "table", "other")
    assert.equal((await restore(running, rooms))["table"], "taken")
    assert.deepEqual((await play(running, "Bo", "table")).moves, ["other"])
  }, { seed: 2 })
})

const movesOf = (running: Running, line: string): ReadonlyArray<string> =>
  JSON.stringify((RoomFile.savedIn(running.release.game, line)).state.game).match(/move \d/g) ?? []

it("a backup is one moment, whatever is played or deleted while it is read", () =>
  story("runners", gameOf("runners"), null, async (running) => {
    await play(running, "Ada", "first", "move 1")
    await play(running, "Bo", "second", "move 2")
    const { end, rooms } = await beginBackup(running)
    await play(running, "Ada", "first", "move 3")
    await running.backend().delete("second")
    await play(running, "Cy", "third", "move 4")
    assert.deepEqual([...new Set((await rooms()).flatMap((line) => movesOf(running, line)))], ["move 1", "move 2"])
    await end()
    assert.match(await rooms().then(() => "read", String), /closed the snapshot/)
  }))

it("a snapshot closes by itself if its command has gone", () =>
  story("runners", gameOf("runners"), null, async (running, world) => {
    const { rooms } = await beginBackup(running)
    await world.sleep(50_000)
    await rooms()
    await world.sleep(61_000)
    assert.match(await rooms().then(() => "read", String), /a minute without a request/)
  }, { nodes: ["A", "gateway 1"] }))

inModes(it)(["peers", "Raft", "runners"] as const)(
  "backups share an origin until the disks are lost (%s)",
  (way) =>
    story(way, gameOf(way), null, async (running) => {
      const originsNow = async () => {
        const { end, origins } = await beginBackup(running)
        await end()
        return origins
      }
      if (way !== "runners") await play(running, "Ada", "table", "move 1")
      const first = await originsNow()
      const { nodes } = running
      running.cutPower(...nodes)
      await running.start(...nodes)
      await running.settle()
      assert.isNotEmpty((await originsNow()).filter((one) => first.includes(one)))

      // The runners' database outlives their disks, but a restore renews its id.
      if (way === "runners") assert.equal(await check(running, []), "fits")
      else {
        running.wipe(...nodes)
        await running.start(...nodes)
        await running.settle()
      }
      assert.isEmpty((await originsNow()).filter((one) => first.includes(one)))
    }, { release: asServers })
)
