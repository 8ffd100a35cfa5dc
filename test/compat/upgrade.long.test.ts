// @duration 120 s
/** A cluster of the previous release is upgraded one process at a time, as docs/run-a-cluster.md describes. */
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../src/client/connect.ts"
import { Gather } from "../../src/games/Gather.ts"
import { relaxed } from "../process/machine.ts"
import { eventually, Lan, type Launcher, RealNode, temporaryDirectory, untilAll } from "../process/nodes.ts"
import { hasPostgres, postgres } from "../process/postgres.ts"
import { sliceOf } from "../setup/slice.ts"
import { previousCommand, previousVersion, whyNoPrevious } from "./previous.ts"
import { commandOf, head, up } from "./releases.ts"

const [linkPort, httpPort] = ["23943", "23944"]
const patience = { timeoutMs: 120_000 }
/** The players' key must survive the gateway's restart. */
const key = "0123456789abcdef0123456789abcdef"
const env = { ...relaxed(), GAME_KEY: key }
const roomNames = ["north", "south", "east", "west"]

/** Seats two players in each room. They reconnect by themselves when their gateway restarts. */
const seatPlayers = (url: string) =>
  Promise.all(roomNames.flatMap((room) =>
    ["Ada", "Bo"].map(async (name) => {
      const options = { game: Gather, url, key, room, name, timeoutMs: patience.timeoutMs }
      const client = await connect({ ...options, WebSocket: WebSocket as never })
      onTestFinished(client.close)
      const errors: Array<string> = []
      client.onError(({ message }) => errors.push(message))
      return { client, errors, room, seat: client.seat, moves: 0 }
    })
  ))

test.for(sliceOf(["Raft", "PostgreSQL"], 2))(
  `with %s, players keep their seats and inputs while a cluster is upgraded from ${previousVersion}`,
  async (kind, { skip }) => {
    const reason = kind === "PostgreSQL" && !hasPostgres ? "PostgreSQL is not installed" : whyNoPrevious()
    if (reason !== null) skip(reason)
    const previous = await previousCommand()
    const lan = new Lan()
    const addresses = [lan.nextAddress(), lan.nextAddress(), lan.nextAddress()]
    const places = addresses.map((address) => `${address}:${linkPort}`)
    const storage = kind === "Raft" ? `raft:${places}` : (await postgres()).url

    /** Returns a function that starts the same process with either version. */
    const machine = (address: string, ...args: ReadonlyArray<string>) => (launcher: Launcher) =>
      up(new RealNode(address, address, [...args, "--ip", address, "--http-port", httpPort], env, launcher))
    const machines = [
      machine(lan.nextAddress(), "gateway", ...places.flatMap((place) => ["--peer", place])),
      ...addresses.map((address) => {
        const disk = kind === "Raft" ? ["--data-dir", temporaryDirectory()] : []
        return machine(address, "runner", "--link-port", linkPort, "--storage", storage, ...disk)
      })
    ]
    const running = await Promise.all(machines.map((start) => start(previous)))
    const ready = () =>
      untilAll(
        "all to be ready",
        running,
        ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3,
        patience
      )
    await ready()
    const players = await seatPlayers(running[0]!.url)

    /** Every player turns around. Each seat must then have had exactly as many inputs as its player has made. */
    const move = async (): Promise<void> => {
      await eventually(
        "every player to be connected",
        async () => players.every(({ client }) => client.connection.status === "connected") || null,
        patience
      )
      for (const player of players) player.client.setInput({ dx: player.moves++ % 2 === 0 ? 1 : -1, dy: 0 })
      const wanted = players.map(({ moves, room, seat }) => `${room} ${seat} ${moves}`).sort()
      await untilAll(`the seats and inputs ${wanted.join(", ")}`, running.slice(0, 1), (status) => {
        const present = status.players.filter(({ away }) => !away)
        return `${present.map(({ lastInput, room, seat }) => `${room} ${seat} ${lastInput}`).sort()}` === `${wanted}`
      }, patience)
    }

    await move()
    for (const [at, start] of machines.entries()) {
      running[at]!.signal("SIGTERM")
      await running[at]!.end(patience.timeoutMs)
      // Play continues while a runner is away.
      if (at > 0) await move()
      running[at] = await start(commandOf(head))
      await ready()
      await move()
    }

    for (const { counters } of await ready()) assert.deepInclude(counters, { lossesTold: 0, inputsDisputed: 0 })
    for (const { client, errors, seat } of players) assert.deepStrictEqual([client.seat, errors], [seat, []])
  }
)
