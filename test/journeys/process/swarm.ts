/** The `swarm` template on real servers, played by its bot on the public client while the host is killed. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { WebSocket } from "ws"
import type swarm from "../../../program/templates/swarm/game.ts"
import type { PrivateView } from "../../../program/templates/swarm/schemas.ts"
import { type ClientError, connect, type Room } from "../../../src/browser/client/index.ts"
import * as Random from "../../../src/core/data/Random.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { copyTemplate } from "../browser/templatePages.ts"
import { relaxed, stopwatch } from "./machine.ts"
import { agreed, eventually, figure, Lan, now, type RealNode, split, untilAll } from "./nodes.ts"
import { withoutMajority } from "./peers.ts"

type Swarm = typeof swarm

const tickMs = 50

export const serveSwarm = async (servers: number) => {
  const file = join(copyTemplate("swarm"), "game.ts")
  const command = ["serve", "--game", file, "--share", "--no-preempt", ...withoutMajority]
  const nodes = await new Lan().startAll(servers, { command, env: relaxed() })
  return { file, ...split(nodes, await untilAll("one host", nodes, agreed)) }
}

/** The range is computed here, so that a mistake in the template's own functions cannot hide an object. */
const outOfRange = ({ jellies, me, plankton, shoals }: PrivateView) => {
  const range = 676 + 12 * Math.sqrt(me.fish) + 1e-6
  return [...shoals, ...plankton, ...jellies].filter(({ x, y }) => (x - me.x) ** 2 + (y - me.y) ** 2 > range ** 2)
}

/** Plays with the game's bot, and checks every view that arrives. */
const playerIn = (room: Room<Swarm>, { bot }: Swarm, faults: Array<string>) => {
  const seat = room.seat!
  const player = { room, seat, views: 0, objects: 0 }
  const random = Random.source(seat)
  const report = (fault: string) => faults.push(`seat ${seat}: ${fault}`)
  room.onError(({ message }) => report(message))
  room.onRollback(({ cause }) => report(`a rollback after a ${cause}`))
  room.onView((view) => {
    const seen = room.privateView
    if (seen === null) return
    player.views++
    player.objects += seen.plankton.length
    if (seen.me.id !== seat) report(`the view of seat ${seen.me.id}`)
    if (JSON.stringify(view).includes(`"x"`)) report("a position in the shared view")
    for (const object of outOfRange(seen)) report(`${JSON.stringify(object)} seen by ${JSON.stringify(seen.me)}`)
  })
  const memory = {}
  let isActing = false
  const timer = setInterval(() => {
    const { action, input } = bot!({ view: room.view, privateView: room.privateView, seat, random, memory })
    if (input !== null) room.setInput(input)
    if (action === undefined || isActing) return
    isActing = true
    room.moves[action.move]().catch(({ message, reason }: ClientError) => reason === "refused" || report(message))
      .finally(() => isActing = false)
  }, tickMs)
  onTestFinished(() => {
    clearInterval(timer)
    room.close()
  })
  return player
}

interface Crowd {
  readonly servers: number
  readonly clients: number
  /** The clients of the host all reconnect at once when it dies. */
  readonly at: "the host" | "all servers"
  /** How long to play before the kill, and again after it. */
  readonly ticks: number
  /** Whether to check the tick rate, which needs a long run on an idle machine. */
  readonly isTimed?: true
}

export const outliveHost = async ({ at, clients, isTimed, servers, ticks }: Crowd): Promise<void> => {
  const { file, host, others } = await serveSwarm(servers)
  const { default: game }: { readonly default: Swarm } = await import(file)
  assert.equal(game.tickRate, 1_000 / tickMs)
  assert.ok(testRoom(game).state.plankton.length >= 2_000)

  const faults: Array<string> = []
  const nodes = at === "the host" ? [host] : [host, ...others]
  const players = await Promise.all(Array.from({ length: clients }, async (_, index) => {
    const own = { name: `Player ${index}`, url: nodes[index % nodes.length]!.page }
    return playerIn(await connect({ game, ...own, roomList: false, timeoutMs: 120_000, WebSocket }), game, faults)
  }))
  const seats = new Map(players.map(({ seat }, index) => [seat, `Player ${index}`]))
  assert.equal(seats.size, clients)

  const play = async (node: RealNode, when: string): Promise<void> => {
    const watch = stopwatch()
    const [first, startMs] = [await node.status(), now()]
    const inputs = new Map(first.players.map(({ lastInput, seat }) => [seat, lastInput]))
    for (const player of players) player.views = player.objects = 0
    const [last] = await untilAll(
      `everybody to play ${when}`,
      [node],
      (status) =>
        status.clock >= first.clock + ticks && players.every(({ objects }) => objects > 0) &&
        status.players.every(({ away, lastInput, seat }) => !away && lastInput > (inputs.get(seat) ?? 0)),
      { everyMs: 500, timeoutMs: 120_000 }
    )
    const [played, passedMs] = [last!.clock - first.clock, now() - startMs]
    figure(`ticks ${when}`, 1_000 * played / passedMs, "per second")
    figure(`the fewest views ${when}`, 1_000 * Math.min(...players.map(({ views }) => views)) / passedMs, "per second")
    if (isTimed) watch.within(`${played} ticks ${when}`, passedMs, 1.05 * played * tickMs + 250)
    assert.deepEqual(new Map(last!.players.map(({ name, seat }) => [seat, name])), seats)
    assert.deepEqual(players.map(({ room }) => room.seat), [...seats.keys()])
    assert.deepEqual(faults.slice(0, 5), [])
  }

  await play(host, "before the kill")
  assert.equal((await host.status()).role, "host")
  await host.kill()
  const killedAtMs = now()
  await eventually(
    "every client to reach the new host",
    async () =>
      players.every(({ room: { connection } }) => connection.status === "connected" && connection.host !== host.name) ||
      null
  )
  figure("the last client is back after", now() - killedAtMs)
  await play(others[0]!, "after the kill")
}
