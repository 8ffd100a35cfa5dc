/** A cluster of the previous release is upgraded one process at a time, as docs/run-a-cluster.md describes. */
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../src/browser/client/connect.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { relaxed } from "../journeys/process/machine.ts"
import { eventually, Lan, type Launcher, RealNode, temporaryDirectory, untilAll } from "../journeys/process/nodes.ts"
import { hasPostgres, postgres } from "../journeys/process/postgres.ts"
import { previousCommand, previousVersion, whyNoPrevious } from "./previous.ts"
import { commandOf, head, up } from "./releases.ts"

const [linkPort, httpPort] = ["23943", "23944"]
const patience = { timeoutMs: 120_000 }
/** All gateways accept the same key. */
const key = "0123456789abcdef0123456789abcdef"
const env = { ...relaxed(), GAME_KEY: key }
const roomNames = ["north", "south", "east", "west"]

/** Seats two players in each room. They look up `url` again when their gateway stops. */
const seatPlayers = (url: () => string) =>
  Promise.all(roomNames.flatMap((room) =>
    ["Ada", "Bo"].map(async (name) => {
      const options = { game: Gather, url, key, room, name, timeoutMs: patience.timeoutMs }
      const client = await connect({ ...options, WebSocket: WebSocket as never })
      onTestFinished(client.close)
      const errors: Array<string> = []
      client.onError(({ message }) => errors.push(message))
      return { client, errors, seat: client.seat, dx: 0 }
    })
  ))

test.for(["Raft", "PostgreSQL"])(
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
    const startGateway = (launcher: Launcher) =>
      machine(lan.nextAddress(), "gateway", ...places.flatMap((place) => ["--peer", place]))(launcher)
    const starts = addresses.map((address) => {
      const disk = kind === "Raft" ? ["--data-dir", temporaryDirectory()] : []
      return machine(address, "runner", "--link-port", linkPort, "--storage", storage, ...disk)
    })
    const runners = await Promise.all(starts.map((start) => start(previous)))
    let gateway = await startGateway(previous)
    const ready = (nodes = [gateway, ...runners]) =>
      untilAll(
        "all to be ready",
        nodes,
        ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3,
        patience
      )
    await ready()
    const players = await seatPlayers(() => gateway.url)

    /** Every player turns around, and sees it happen. */
    const move = async (): Promise<void> => {
      for (const player of players) {
        player.dx = player.dx === 1 ? -1 : 1
        player.client.setInput({ dx: player.dx, dy: 0 })
      }
      const hasTurned = ({ client, dx, seat }: typeof players[0]): boolean => client.view.players[seat!]?.dx === dx
      await eventually("every player to turn around", async () => players.every(hasTurned) || null, patience)
    }
    const stop = async (node: RealNode): Promise<void> => {
      node.signal("SIGTERM")
      await node.end(patience.timeoutMs)
      await move()
    }

    await move()
    const [old, fresh] = [gateway, await startGateway(commandOf(head))]
    await ready([fresh])
    gateway = fresh
    await stop(old)
    for (const [at, start] of starts.entries()) {
      await stop(runners[at]!)
      runners[at] = await start(commandOf(head))
      await ready()
      await move()
    }

    for (const { counters } of await ready()) assert.deepInclude(counters, { lossesTold: 0, inputsDisputed: 0 })
    for (const { client, errors, seat } of players) assert.deepStrictEqual([client.seat, errors], [seat, []])
  }
)
