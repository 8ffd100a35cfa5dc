/** A platform rolls a deploy back. Only `--undo-version` discards play. */
import { assert, it } from "vitest"
import type { Withdrawal } from "../../../src/server/index.ts"
import { slow } from "../../setup/slow.ts"
import type { Running } from "../harness/Running.ts"
import { inModes } from "../inModes.ts"
import type { View } from "../ledger/game.ts"
import { story } from "../ways.ts"
import { asServers, gameOf, movesIn, play, refusal, replaceAll } from "./stage.ts"

const hooks = { onEffect: () => {} }
const options = { release: asServers }

const closedRooms = async (running: Running): Promise<string> =>
  (await Promise.all(running.nodes.map((node) => running.status(node)))).map((one) => one.closedRooms ?? "").join("")

slow(inModes(it)([["peers", false], ["Raft", false], ["Raft", true], ["runners", true]] as const))(
  "an older build keeps newer rooms closed, and serves the rest (%s, asleep: %s)",
  (way, sleeps) => {
    const rules = sleeps ? { lifetime: { roomMs: 45_000, seatMs: 40_000 } } : {}
    const [one, two] = [gameOf(way, rules), gameOf(way, { ...rules, version: 2 })]
    return story(way, one, hooks, async (running, world) => {
      const { seat } = await play(running, "Ada", "table", "old")
      await running.update(two)
      const ada = await running.join("Ada", { room: "table" })
      await ada.moves.play!({ move: "new", ...sleeps && { deadlineMs: 30_000 } })
      running.close("Ada")
      await world.sleep(sleeps ? 8_000 : 100)

      await replaceAll(running, { game: one })
      await running.settle()
      assert.include(["migration", "outdated"], await refusal(running, "Ada", "table"))
      await play(running, "Bo", "den", "meanwhile")
      await world.sleep(50_000)
      assert.match(await closedRooms(running), /Deploy version 2 or later.*--undo-version 2/)

      await replaceAll(running, { game: two })
      await running.settle()
      await world.sleep(3_000)
      const back = await running.join("Ada", { room: "table" })
      assert.deepEqual([back.seat, movesIn(back), (back.view as View).deadlines], [seat, ["old", "new"], []])
      assert.isEmpty(await closedRooms(running))
    }, options)
  }
)

it("a committed game stays wholly closed", () => {
  const [one, two] = [gameOf("committed"), gameOf("committed", { version: 2 })]
  return story("committed", one, null, async (running, world, logs) => {
    await running.update(two)
    await play(running, "Ada", "table", "new")
    await replaceAll(running, { game: one })
    await world.sleep(5_000)
    assert.match(await closedRooms(running), /--undo-version 2/)
    assert.isTrue(logs.some((line) => line.includes("--undo-version 2")))
    await replaceAll(running, { game: two })
    assert.deepEqual((await play(running, "Ada", "table")).moves, ["new"])
  })
})

it("one newer server that returns takes the closed rooms over", () => {
  const [one, two] = [gameOf("Raft"), gameOf("Raft", { version: 2 })]
  return story("Raft", two, hooks, async (running) => {
    await play(running, "Ada", "table", "new")
    await replaceAll(running, { game: one })
    await running.settle()
    await replaceAll(running, { game: two }, ["B"])
    assert.deepEqual((await play(running, "Ada", "table", "again")).moves, ["new", "again"])
  }, options)
})

it.each(["Raft", "runners"] as const)("an account is erased from a closed room (%s)", (way) => {
  const rules = { lifetime: { roomMs: 600_000 } }
  const [one, two] = [gameOf(way, rules), gameOf(way, { ...rules, version: 2 })]
  return story(way, two, { ...hooks, onAuth: ({ token }) => ({ id: token! }) }, async (running, world) => {
    const { id } = await running.backend().create({ seats: [{ account: "ada" }] })
    await world.sleep(8_000)
    await replaceAll(running, { game: one })
    await running.settle()
    assert.deepEqual((await running.backend().erase("ada")).rooms.map((room) => room.id), [id])
    await replaceAll(running, { game: two })
    await running.settle()
    assert.equal(await running.backend().read(id).catch(({ reason }) => reason), "not-found")
  }, options)
})

it.each([["Raft", false], ["Raft", true], ["runners", true], ["committed", false]] as const)(
  "an undo waits until onUndo has heard of it (%s, asleep: %s)",
  (way, sleeps) => {
    const rules = sleeps ? { lifetime: { roomMs: 600_000 } } : {}
    const [one, two] = [gameOf(way, rules), gameOf(way, { ...rules, version: 2 })]
    const calls: Array<Withdrawal> = []
    let isDown = true
    const onUndo = (withdrawal: Withdrawal) => {
      calls.push(withdrawal)
      if (isDown) throw new Error("the backend is down")
    }
    return story(way, one, { ...hooks, onUndo }, async (running, world) => {
      await play(running, "Ada", "table", "old")
      await running.update(two)
      await play(running, "Ada", "table", "new", "newer")
      await play(running, "Bo", "den", "first")
      await world.sleep(sleeps ? 8_000 : 100)
      await replaceAll(running, { game: one, undoVersion: 2 })
      await world.sleep(5_000)
      const keys = new Set(calls.splice(0).map(({ key }) => key))
      assert.isNotEmpty(keys)

      isDown = false
      await replaceAll(running, { game: one, undoVersion: 2 })
      await world.sleep(5_000)
      assert.deepEqual((await play(running, "Ada", "table")).moves, ["old"])
      assert.includeMembers(calls.map(({ key }) => key), [...keys])
      assert.sameDeepMembers(
        [...new Map(calls.map(({ key, ...rest }) => [key, rest])).values()],
        [
          { room: "table", version: 2, rounds: [], effects: 2, isDiscarded: false },
          { room: "den", version: 2, rounds: [], effects: 1, isDiscarded: true }
        ]
      )
    }, options)
  }
)

it("between tabs, an earlier build keeps the match for the later one", () => {
  const [one, two] = [gameOf("tabs"), gameOf("tabs", { version: 2 })]
  return story("tabs", two, null, async (running, world) => {
    const ada = await running.join("Ada")
    await ada.moves.play!({ move: "new" })
    await world.sleep(1_500)
    running.release = { ...running.release, game: one }
    assert.equal(await running.join("Ada").then(() => "admitted", ({ reason }) => reason), "migration")
    running.release = { ...running.release, game: two }
    assert.deepEqual(movesIn(await running.join("Ada")), ["new"])
  }, { nodes: [] })
})
