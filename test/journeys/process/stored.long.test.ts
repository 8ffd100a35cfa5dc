/** On every server setup, no acknowledged move and no move whose effect was delivered is ever lost. */
import { randomBytes } from "node:crypto"
import { assert, describe, test } from "vitest"
import type { Room } from "../../../src/browser/client/index.ts"
import { soaked } from "../../setup/soak.ts"
import { mayMount } from "./broken.ts"
import { eventually, sleep } from "./nodes.ts"
import { hasPostgres } from "./postgres.ts"
import { type Setup, setup, type SetupName, setupNames, usesDatabase } from "./setups.ts"

const ledgerOf = (servers: Setup) => {
  const acknowledged: Array<string> = []
  let count = 0
  return {
    /** Resolves to whether the move was acknowledged. */
    move: (room: Room, padding = ""): Promise<boolean> => {
      const move = `move ${++count} ${padding}`.trim()
      return room.moves.play(move).then(() => acknowledged.push(move) > 0, () => false)
    },
    audit: async (version = 1): Promise<Room> => {
      const room = await servers.join("ada", "table", version)
      assert.includeMembers(
        [...room.view as Array<string>],
        [...acknowledged, ...servers.effects().filter((one) => one.startsWith("move"))]
      )
      assert.equal(room.seat, 1)
      return room
    }
  }
}

const waits = async (move: Promise<unknown>, ms: number): Promise<boolean> =>
  await Promise.race([move, sleep(ms).then(() => "waiting")]) === "waiting"

/** One setup for each storage. */
const names = soaked<ReadonlyArray<SetupName>>(["one server", "PostgreSQL", "three servers"], setupNames)

describe.each(names)("%s (skipped without PostgreSQL or the right to mount)", (name) => {
  test.skipIf(!hasPostgres || !mayMount)("loses nothing to a kill, a full disk, an outage or a rollback", async () => {
    const servers = await setup(name, { hasSmallDisks: true })
    const { audit, move } = ledgerOf(servers)
    await servers.start()
    let ada = await audit()

    for (let moves = 0; moves < 20; moves++) await move(ada)
    await servers.kill()
    ada.close()
    await servers.start()
    ada = await audit()

    servers.fill()
    // Files have some space left in their last blocks.
    let last: Promise<boolean>
    do last = move(ada, randomBytes(200).toString("hex"))
    while (!await waits(last, 5_000))
    await eventually("the player to be told", async () => ada.connection.waitsFor === "storage" || null)
    assert.isFalse(ada.connection.isSaved)
    await eventually("/ready to fail", async () => (await servers.answers("ready")).includes(false) || null)
    assert.include(await servers.answers("serving"), true)
    assert.match(servers.logs(), /storage problem/)
    const newcomer = servers.join("cy", "table", 1, undefined, 5_000)
    assert.match(await newcomer.then(() => "joined", String), /storage is failing/)
    servers.free()
    assert.isTrue(await last)
    servers.fill()
    do last = move(ada, randomBytes(200).toString("hex"))
    while (!await waits(last, 3_000))
    await servers.kill()
    ada.close()
    servers.free()
    await servers.start()
    ada = await audit()

    if (usesDatabase(name)) {
      await move(ada)
      await servers.database!.crash()
      assert.isTrue(await waits(move(ada), 61_000))
      await servers.stop(10_000)
      ada.close()
      await servers.database!.start()
      await servers.start()
      ada = await audit()
    }

    for (const version of [2, 1, 2]) {
      ada.close()
      await servers.stop()
      await servers.start(version)
      if (version === 1) await (await servers.join("bo", "den")).moves.play("meanwhile")
      else await move(ada = await servers.join("ada", "table", version))
    }
    assert.deepEqual((await servers.join("bo", "den", 2)).view, ["meanwhile"])
    await audit(2)
  })
})

test.skipIf(!hasPostgres)("an owner that is deposed while it is paused can store nothing afterwards", async () => {
  const servers = await setup("runners and gateways")
  const { audit, move } = ledgerOf(servers)
  await servers.start()
  const ada = await audit()
  // One of the two owns the room, and has a move to store when it continues.
  for (const runner of soaked([0, 1], [0, 1, 0])) {
    await move(ada)
    servers.signal(runner, "SIGSTOP")
    for (let moves = 0; moves < 5; moves++) assert.isTrue(await move(ada))
    servers.signal(runner, "SIGCONT")
    await eventually("the runner to rejoin", async () => {
      assert.isTrue(await move(ada))
      return servers.logs().split("considered this runner dead").length > 1 &&
          (await servers.answers("ready")).every(Boolean)
        || null
    }, { timeoutMs: 60_000 })
    await sleep(4_000)
  }
  const seen = ada.view
  await servers.kill()
  ada.close()
  await servers.start()
  assert.deepEqual((await audit()).view, seen)
})

test("a paused server keeps the embedded storage to itself", async () => {
  const servers = await setup("one server")
  const { audit, move } = ledgerOf(servers)
  await servers.start()
  const ada = await audit()
  await move(ada)
  servers.signal(0, "SIGSTOP")
  const late = move(ada)
  const twin = servers.twin()
  assert.equal((await twin.end(60_000)).code, 1)
  servers.signal(0, "SIGCONT")
  assert.match(twin.stderr, /is in use by another process/)
  assert.isTrue(await late)
  await servers.kill()
  ada.close()
  await servers.start()
  await audit()
})
