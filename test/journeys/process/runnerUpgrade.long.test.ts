/** A deploy with another `State`, on real runners, seen through the public client. */
import { assert, onTestFailed, test } from "vitest"
import type { ClientError } from "../../../src/browser/client/index.ts"
import { soaked } from "../../setup/soak.ts"
import { eventually, type RealNode, run, sleep } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"
import { project } from "./runnerPools.ts"

const migrationsOn = (runners: ReadonlyArray<RealNode>) =>
  runners.flatMap(({ stderr }) => stderr.split("\n").filter((line) => line.includes("room migrated")))

test.skipIf(!hasPostgres).each(soaked(["old"], ["old", "new"]))(
  "20 rooms in play keep their moves and seats, although one of the %s runners is killed (skipped without PostgreSQL)",
  async (victim) => {
    const { pool, started } = await project((await postgres()).url, false)
    onTestFailed(() => void console.log(started.map((one) => one.address + one.stderr.slice(-2_500)).join("\n")))
    const old = await pool(1, 3)
    const unlucky = await old.enter("unlucky", "Cy")
    await unlucky.moves.play(666)
    const next = await pool(2, 3)
    const deploy = { isOver: false }

    /** Makes numbered moves, and reloads when the game is outdated. */
    const play = async (name: string, token: string, started: () => void) => {
      let room = await old.enter(name, token)
      room.onError(({ isOutdated, message }) => assert.isTrue(isOutdated, message))
      const [seat, fates] = [room.seat!, new Map<number, string>()]
      for (let move = 1, after = 0; !deploy.isOver || after < 3; move++) {
        const fate = await room.moves.play(1_000 + move).then(() => "applied", ({ reason }: ClientError) => reason)
        fates.set(1_000 + move, fate)
        if (move === 1) started()
        if (room.connection.status === "outdated") room = await next.enter(name, token)
        else if (room.game!.version === 2) after++
        await sleep(250)
      }
      const moves = room.view.moves[seat] as ReadonlyArray<number>
      room.close()
      assert.strictEqual(room.game!.version, 2)
      assert.deepEqual(
        moves.filter((move) => fates.get(move) !== "unknown"),
        [...fates].flatMap(([move, fate]) => fate === "applied" ? move : []),
        `${name}: ${JSON.stringify([...fates].filter(([, fate]) => fate !== "applied"))}`
      )
      assert.strictEqual(new Set(moves).size, moves.length)
      return Object.keys(room.view.moves)
    }
    let playing = 0
    const players = Promise.all(
      Array.from({ length: 40 }, (_, at) => play(`room-${at >> 1}`, `player-${at}`, () => playing++))
    )
    await Promise.race([players, eventually("40 players", async () => playing === 40 || null, { timeoutMs: 60_000 })])

    const drains = old.runners.map(({ page }) => run(["drain", "--no-wait", "--url", page]))
    await eventually("the first migration", async () => migrationsOn(next.runners).length > 0 || null, {
      everyMs: 2,
      timeoutMs: 60_000
    })
    await (victim === "old" ? old : next).runners[0]!.kill()
    assert.isBelow(migrationsOn(next.runners).length, 20)
    await Promise.all(drains)
    deploy.isOver = true
    for (const seats of await players) assert.deepEqual(seats, ["1", "2"])

    const refusal = await next.enter("unlucky", "Cy").then(() => null, (error: ClientError) => error)
    assert.match(refusal!.message, /Room "unlucky" cannot be migrated from version 1 to 2 (?!.*an unlucky move)/)
    await unlucky.moves.play(7)
    assert.deepEqual(unlucky.view.moves, { 1: [666, 7] })
    unlucky.close()
  },
  240_000
)
