/** Players who draw 60 frames a second behind a slow connection, on servers, on runners or between tabs. */
import { type ConnectOptions, type Frame, type Room, simulateNetwork } from "../../src/client/index.ts"
import type { AnyGame } from "../../src/games/index.ts"
import { story } from "../backend/clusters.ts"
import { Browser } from "../evenings/Browser.ts"
import { internetIn, Tab } from "../evenings/Tab.ts"
import { World } from "../evenings/World.ts"
import { type Skaters, track } from "./skaters.ts"

type Game = typeof Skaters
export type Drawn = Frame<ReturnType<Game["view"]>>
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

export const atRink = (shape: "servers" | "runners" | "tabs", game: AnyGame, tell: (rink: Rink) => Promise<void>) => {
  if (shape !== "tabs") {
    return story(shape, game, null, async (cluster, world) => {
      const opener = await cluster.join({ spectate: true })
      const host = await cluster.hostOf(opener.id)
      opener.close()
      const door = cluster.doors.findIndex(({ peerId }) => peerId !== host.peerId)
      await tell(rinkOf(world, (options) => cluster.join({ door, ...options }), async () => host.freeze()))
    })
  }
  const world = new World(1)
  return world.run(async () => {
    const internet = await internetIn(world)
    const tabs: Array<{ tab: Tab; room: Room }> = []
    const connect = async (options: Partial<ConnectOptions>) => {
      const tab = new Tab(world, internet, new Browser(`${tabs.length}`), `Tab ${tabs.length}`, tabs[0]?.room.link)
      const room = await tab.host({ game, ...options })
      tabs.push({ tab, room })
      return room
    }
    const silenceHost = async () =>
      tabs.find(({ room }) => room.connection.host === room.connection.node)!.tab.freeze(false)
    await tell(rinkOf(world, connect, silenceHost))
  })
}

/** How far a skater was drawn from one frame to the next. */
export const stridesOf = (frames: ReadonlyArray<Drawn>, seat: number): ReadonlyArray<number> =>
  frames.slice(1).map(({ points }, at) => points[seat]![0]! - frames[at]!.points[seat]![0]!)
