/** The matrix for stories that are written as Effects, because they call services or step a client's session by hand. */
import { Effect, type Scope } from "effect"
import type { AnyGame } from "../../src/games/Game.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import { promise, type World } from "../layers/tab/evenings/World.ts"
import { isGateway, type Release } from "./harness/Driver.ts"
import type { Running } from "./harness/Running.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

export interface Socket {
  readonly isAlive: () => boolean
  readonly send: (body: Uint8Array) => void
  readonly close: () => void
}

/** Connects to one of the nodes that serve clients. Successive attempts choose different ones. */
export type Dial = (attempt: number, receive: (body: Uint8Array) => void) => Socket

export interface Cluster {
  readonly running: Running
  /** The running nodes that serve clients. */
  readonly entrances: () => ReadonlyArray<string>
  readonly dial: Dial
  /** Waits until the main room has a host, and returns it. */
  readonly host: Effect.Effect<string>
  /** Kills the main room's host, and restarts it once another node has taken over. Returns that host. */
  readonly failover: Effect.Effect<string>
}

/** Polls until `look` returns something other than undefined or false. */
export const eventually = <A>(what: string, look: Effect.Effect<A | undefined | false>): Effect.Effect<A> =>
  Effect.gen(function*() {
    for (let waitedMs = 0; waitedMs < 60_000; waitedMs += 20) {
      const found = yield* look
      if (found !== undefined && found !== false) return found
      yield* Effect.sleep(20)
    }
    return yield* Effect.dieMessage(`liveness: timed out waiting until ${what}`)
  })

const clusterOf = (running: Running): Cluster => {
  const entrances = () => running.nodes.some(isGateway) ? running.nodes.filter(isGateway) : running.nodes
  const dial: Dial = (attempt, receive) => {
    const through = entrances()[attempt % entrances().length]!
    let isAlive = true
    const socket = running.servers.endpoints("client", { through })[0]!.open({
      opened: () => {},
      message: (body) => receive(body as Uint8Array),
      closed: () => isAlive = false
    })
    const close = (): void => {
      isAlive = false
      socket.close()
    }
    return { isAlive: () => isAlive, send: socket.send, close }
  }
  const failover = Effect.promise(async () => {
    const killed = await running.killHost(mainRoom)
    await running.host(mainRoom)
    await running.start(killed)
    await running.settle()
    return killed
  })
  return { running, entrances, dial, host: Effect.promise(() => running.host(mainRoom)), failover }
}

/** Runs the body beside three servers, or three runners and two gateways, and returns its result. */
export const inCluster = async <A>(
  way: Way,
  game: AnyGame,
  body: (cluster: Cluster) => Effect.Effect<A, unknown, Scope.Scope>,
  release: Partial<Release> = {}
): Promise<A> => {
  let result!: A
  const nodes = ["A", "B", "C", ...modes[way].engine === "runners" ? ["gateway 1", "gateway 2"] : []]
  const tell = async (running: Running, world: World) => {
    result = await promise(world, Effect.scoped(body(clusterOf(running))))
  }
  await story(way, game, null, tell, { nodes, release })
  return result
}
