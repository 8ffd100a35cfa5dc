/** Players who draw 60 frames a second behind a slow connection, on servers, on runners or between tabs. */
import { type ConnectOptions, type Frame, type Room, simulateNetwork } from "../../../../src/browser/client/index.ts"
import type { AnyGame } from "../../../../src/entries/games.ts"
import { withGuests } from "../../../matrix/guests.ts"
import { story } from "../../../matrix/ways.ts"
import type { World } from "../../tab/evenings/World.ts"
import { type Skaters, type State, track } from "./skaters.ts"

type Game = typeof Skaters
export type Drawn = Frame<typeof State.Type>
export const frameMs = 1_000 / 60

export interface Skater {
  readonly room: Room<Game>
  readonly seat: number
  readonly frames: Array<Drawn>
  readonly network: ReturnType<typeof simulateNetwork>
}

export interface Rink {
  readonly world: World
  /** `delay` is one way. The player's node is not the host, unless it is the first tab. */
  readonly join: (
    options?: Partial<ConnectOptions> & { delay?: number; jitter?: number; draws?: boolean }
  ) => Promise<Skater>
  /** Stops the host without closing its connections. */
  readonly silenceHost: () => Promise<void>
}

const rinkOf = (
  world: World,
  connect: (options: Partial<ConnectOptions>) => Promise<Room>,
  silenceHost: Rink["silenceHost"]
): Rink => ({
  world,
  silenceHost,
  join: async ({ delay = 100, draws = true, jitter = 0, ...options } = {}) => {
    const room = await connect({ track, ...options }) as Room<Game>
    const frames: Array<Drawn> = []
    const draw = () => {
      frames.push(room.frame())
      world.after(frameMs, draw)
    }
    const network = simulateNetwork(room, { delay: 0 })
    if (draws) draw()
    await world.sleep(100)
    Object.assign(network.conditions, { delay, jitter })
    return { room, seat: room.seat!, frames, network }
  }
})

/** The input clock follows the median of the pings, so it needs this long to learn a new delay. */
export const settleMs = 6_000

export const atRink = (engine: "peers" | "runners" | "tabs", game: AnyGame, tell: (rink: Rink) => Promise<void>) => {
  if (engine !== "tabs") {
    return withGuests(
      engine === "peers" ? "Raft" : engine,
      game,
      null,
      async ({ entrances, join, running }, world) => {
        const opener = await join({ spectate: true })
        const host = await running.host(opener.id)
        opener.close()
        const entrance = entrances.findIndex((node) => node !== host)
        await tell(rinkOf(world, (options) => join({ entrance, ...options }), async () => running.freeze(host)))
      }
    )
  }
  return story("tabs", game, null, (running, world) => {
    const connect = (options: Partial<ConnectOptions>) =>
      running.join(options.name ?? `Tab ${running.players.length}`, options)
    return tell(rinkOf(world, connect, async () => running.freeze(await running.host())))
  }, { nodes: [] })
}

/** How far a skater was drawn from one frame to the next. */
export const stridesOf = (frames: ReadonlyArray<Drawn>, seat: number): ReadonlyArray<number> =>
  frames.slice(1).map(({ points }, at) => points[seat]![0]! - frames[at]!.points[seat]![0]!)
