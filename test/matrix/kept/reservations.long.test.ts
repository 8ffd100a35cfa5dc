/** In a game with a lifetime, a version without a migration keeps the names of unfinished matches closed. */
import { assert, describe, it } from "vitest"
import { inModes } from "../inModes.ts"
import type { State } from "../ledger/game.ts"
import { story } from "../ways.ts"
import { asServers, gameOf, play, refusal, replaceAll } from "./stage.ts"

const lifetime = { roomMs: 60_000 }

inModes(describe)(
  [["peers", "table", 8_000], ["Raft", "table", 0], ["peers", "main", 0], ["runners", "table", 8_000]] as const
)("%s, in room %s after %i ms", (way, room, idleMs) => {
  const forgetful = gameOf(way, { lifetime, version: 2, migrations: {} })
  const told = (tell: Parameters<typeof story>[3]) => () =>
    story(way, gameOf(way, { lifetime }), { onEffect: () => {} }, async (running, world, logs) => {
      await play(running, "Ada", room, "one", "two", "three")
      await world.sleep(idleMs)
      await replaceAll(running, { game: forgetful })
      await running.settle()
      await tell(running, world, logs)
    }, { release: asServers })

  it(
    "the match continues once the migration arrives",
    told(async (running, _, logs) => {
      assert.equal(await refusal(running, "Ada", room), "migration")
      assert.isTrue(logs.some((line) => /migrations\[1\].*startsAfreshAt: 2/.test(line)))
      assert.equal(await running.backend().read(room).catch(({ reason }) => reason), "unreadable")
      await play(running, "Bo", "den", "meanwhile")
      await replaceAll(running, { game: gameOf(way, { lifetime, version: 2 }) })
      assert.deepEqual((await play(running, "Ada", room)).moves, ["one", "two", "three"])
      assert.deepEqual((await play(running, "Bo", "den")).moves, ["meanwhile"])
    })
  )

  it(
    "the name is free once the match has expired",
    told(async (running, world) => {
      await world.sleep(lifetime.roomMs)
      assert.deepEqual((await play(running, "Bo", room, "fresh")).moves, ["fresh"])
    })
  )

  it(
    "the name is free once the backend has deleted the match",
    told(async (running) => {
      assert.isTrue((await running.backend().delete(room)).existed)
      assert.deepEqual((await play(running, "Bo", room, "fresh")).moves, ["fresh"])
    })
  )

  it(
    "a version may start afresh, and the match that loses its name later can be recovered",
    told(async (running, world) => {
      await replaceAll(running, { game: { ...forgetful, startsAfreshAt: 2 } })
      await play(running, "Bo", room, "fresh")
      await world.sleep(idleMs)
      await replaceAll(running, { game: gameOf(way, { lifetime, version: 2 }) })
      const kept = (await play(running, "Cy", room)).moves
      const node = running.nodes.at(-1)!
      const { histories } = await running.servers.operate(node, "discarded", { after: null })
      assert.deepEqual(histories.map((one) => one.room), [room])
      const id = crypto.randomUUID()
      await running.servers.operate(node, "recover", { key: histories[0]!.key, id })
      const recovered = ((await running.backend().read(id)).state as State).moves
      assert.sameDeepMembers([kept, recovered], [["one", "two", "three"], ["fresh"]])
    })
  )
})
