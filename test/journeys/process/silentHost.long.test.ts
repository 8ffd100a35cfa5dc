/** The `duel` template on three servers, whose host is stopped while the players on the other two keep moving. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import { onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import type { Input, View } from "../../../program/templates/duel/schemas.ts"
import { connect, type Room } from "../../../src/browser/client/index.ts"
import type { Game } from "../../../src/games/Game.ts"
import { soaked } from "../../setup/soak.ts"
import { copyTemplate } from "../browser/templatePages.ts"
import { edit } from "../browser/templateProject.ts"
import { relaxed, stopwatch } from "./machine.ts"
import { agreed, eventually, Lan, now, sleep, split, untilAll } from "./nodes.ts"
import { withoutMajority } from "./peers.ts"

/** The duel, with a list of each seat's applied moves in its state. Returns the game's file. */
const recordedDuel = (): string => {
  const project = copyTemplate("duel")
  const file = join(project, "game.ts")
  const moves = "moves: Schema.Record({ key: Schema.String, value: Schema.Array(Schema.Int) }),"
  edit(join(project, "schemas.ts"), "tick: Schema.Int,", `$& ${moves}`)
  edit(file, "tick: 0,", "$& moves: {},")
  edit(file, "state.tick++", "$&\nfor (const { input, seat } of inputs) (state.moves[seat] ??= []).push(input.move)")
  return file
}

type Recorded = View & { readonly moves: Readonly<Record<number, ReadonlyArray<number>>> }
type Duel = Game<never, Input, Recorded>

/** Longer than a failover takes with the default timeouts. After that much silence the picture may stop. */
const bridgedMs = 400

/** Turns round every few frames, and checks each frame. */
const fighterIn = (room: Room<Duel>) => {
  const [seat, made, faults] = [room.seat!, [] as Array<number>, [] as Array<string>]
  let [acknowledged, viewedAtMs, unseen, stillMs] = [[] as ReadonlyArray<number>, now(), 0, 0]
  room.onRollback(({ cause }) => faults.push(`a rollback after a ${cause}`))
  room.onView(({ moves: { [seat]: moves = [] } }) => {
    if (acknowledged.some((move, at) => moves[at] !== move)) faults.push(`${acknowledged} became ${moves}`)
    acknowledged = moves
    viewedAtMs = now()
  })
  const turn = async (): Promise<void> => {
    const move = made.length % 2 === 0 ? 1 : -1
    made.push(move)
    room.setInput({ move, jump: false, block: false, quick: false, heavy: false })
    let [lastX, movedAtMs] = [NaN, now()]
    for (let count = 0; count < 5; count++) {
      await sleep(16)
      const { points, view } = room.frame()
      if (count === 0 && Math.sign(view.fighters[seat]!.vx) !== move) faults.push(`move ${made.length} was not drawn`)
      if (count === 0 && now() - viewedAtMs > 50) unseen++
      if (points[seat]![0] !== lastX) [lastX, movedAtMs] = [points[seat]![0]!, now()]
      else if (now() - viewedAtMs < bridgedMs) stillMs = Math.max(stillMs, now() - movedAtMs)
    }
  }
  return { made, turn, result: () => ({ acknowledged, faults, stillMs, unseen }) }
}

const timeouts = [
  ["the default timeouts", {}],
  ["a failover of two seconds", relaxed(2_000)]
].slice(0, soaked(1, 2))

test.each(timeouts)(
  "fighters respond while the host is silent, and each input counts once, with %s",
  async (_, env) => {
    const file = recordedDuel()
    const { default: game }: { readonly default: Duel } = await import(file)
    const nodes = await new Lan().startAll(3, {
      command: ["serve", "--game", file, "--no-preempt", ...withoutMajority],
      env
    })
    const running = () => untilAll("one host", nodes, (status, all) => agreed(status, all) && status.clock > 120)
    const { host, others } = split(nodes, await running())
    const rooms = await Promise.all(others.map(({ name, page }) =>
      connect({
        game,
        name,
        url: page,
        WebSocket,
        // A busy machine would otherwise count as a slow device.
        budgetMs: Infinity,
        track: (view) => Object.fromEntries(Object.entries(view?.fighters ?? {}).map(([seat, { x }]) => [seat, [x]]))
      })
    ))
    for (const room of rooms) {
      onTestFinished(room.close)
      room.setReady()
    }
    await eventually("the fight", async () => rooms.every(({ view }) => view?.phase === "fight") || null)

    const fighters = rooms.map(fighterIn)
    const turns = async (count: number): Promise<void> => {
      for (let turn = 0; turn < count; turn++) await Promise.all(fighters.map((fighter) => fighter.turn()))
    }
    const watch = stopwatch()
    await turns(10)
    assert.deepEqual(rooms.map(({ connection }) => connection.host), [host.name, host.name])
    host.signal("SIGSTOP")
    await eventually("a new host", async () => {
      await turns(1)
      return rooms.every(({ connection }) => connection.host !== null && connection.host !== host.name) || null
    }, { everyMs: 1 })
    await turns(10)
    host.signal("SIGCONT")
    await turns(10)
    await running()
    const { tick } = rooms[0]!.view
    await eventually("another second of play", async () => rooms.every(({ view }) => view.tick > tick + 60) || null)

    for (const [at, { made, result }] of fighters.entries()) {
      const { acknowledged, faults, stillMs, unseen } = result()
      assert.deepEqual(faults, [])
      assert.ok(unseen > 0, "no move was made during the silence")
      watch.within("the fighter stood still", stillMs, 35)
      assert.deepEqual(acknowledged, made)
      assert.deepEqual(rooms[1 - at]!.view.moves[rooms[at]!.seat!], made)
    }
  }
)
