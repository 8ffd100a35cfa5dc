/** Adds what stories about sleeping rooms need to the matrix's servers, which are numbered here by their rank. */
import { Clock, type Context, Effect } from "effect"
import type { AnyGame } from "../../../../src/games/Game.ts"
import type { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { type PeerId, RoomId } from "../../../../src/protocol/Ids.ts"
import { Election } from "../../../../src/services/Election.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import type { Archive, JoinOptions } from "../../../matrix/harness/Driver.ts"
import type { Running } from "../../../matrix/harness/Running.ts"
import * as Matrix from "../../../matrix/ways.ts"
import { promise, type World } from "../../tab/evenings/World.ts"
import { dayMs, type Post, post } from "./post.ts"

const ways = { bully: "peers", quorum: "quorum", raft: "Raft" } as const

export type Mode = keyof typeof ways

export interface Options {
  readonly mode?: Mode
  readonly game?: AnyGame
  readonly seed?: number
  readonly roomsMax?: number
  /** Whether clients sign in, with their names as tokens. */
  readonly signsIn?: boolean
  readonly trace?: ((line: string) => void) | undefined
}

class Machine {
  readonly name: string
  readonly peerId: PeerId
  readonly archive: Archive
  readonly sleeping: MemoryDisk
  /** Whether its process has started, and has not ended. */
  isReady = false

  constructor(readonly rank: number, private readonly running: Running) {
    this.name = `server-${rank}`
    this.peerId = running.servers.peerIdOf(this.name)
    this.archive = running.servers.archive!(this.name)
    this.sleeping = this.archive.disk
  }

  get<I, S>(tag: Context.Tag<I, S>): S {
    return this.running.service(this.name, tag)
  }

  get files(): ReadonlyArray<string> {
    return [...this.sleeping.files.keys()].filter((name) => !name.endsWith(".peer"))
  }
}

export class Servers {
  private readonly machines: Array<Machine> = []
  private readonly started = new Set<number>()

  constructor(
    readonly matrix: Running,
    readonly world: World,
    readonly logs: ReadonlyArray<string>,
    /** The keys with which each effect has been delivered. */
    private readonly effects: ReadonlyMap<number, ReadonlySet<string>>
  ) {}

  get game(): AnyGame {
    return this.matrix.release.game
  }

  set game(game: AnyGame) {
    this.matrix.release = { ...this.matrix.release, game, undoVersion: game.undoVersion }
  }

  get running(): ReadonlyArray<Machine> {
    return this.machines.filter(({ isReady }) => isReady)
  }

  get host(): Machine | undefined {
    return this.running.find((one) => one.get(Election).now().role === "host")
  }

  /** The deadlines that have fired. One that fired twice is listed twice. */
  get fired(): ReadonlyArray<number> {
    return [...this.effects].flatMap(([move, keys]) => [...keys].map(() => move)).sort((a, b) => a - b)
  }

  at(rank: number): Machine {
    while (this.machines.length <= rank) this.machines.push(new Machine(this.machines.length, this.matrix))
    return this.machines[rank]!
  }

  /** Whether any running server has the room in memory. */
  isAwake(room: string): boolean {
    return this.running.some((one) => one.get(Replica).now(RoomId.make(room)) !== null)
  }

  run<A>(effect: Effect.Effect<A, unknown>): Promise<A> {
    return promise(this.world, effect)
  }

  wallMs(): Promise<number> {
    return this.run(Effect.map(Clock.currentTimeMillis, Math.round))
  }

  /** Starts the servers, and gives them time to find each other. */
  async start(...ranks: ReadonlyArray<number>): Promise<void> {
    await Promise.all(ranks.map(async (rank) => {
      this.started.add(rank)
      await this.matrix.start(this.at(rank).name)
      this.at(rank).isReady = true
    }))
    await this.world.sleep(this.started.size === 1 ? 1_500 : 4_000)
  }

  /** Kills those of the servers that are running. */
  kill(...ranks: ReadonlyArray<number>): void {
    for (const machine of this.running.filter(({ rank }) => ranks.includes(rank))) {
      machine.isReady = false
      this.matrix.kill(machine.name)
    }
  }

  async stop(rank: number): Promise<void> {
    this.at(rank).isReady = false
    await this.matrix.stop(this.at(rank).name)
  }

  /** The players of one name share a storage, and so a seat. `through` is the server that the client tries first. */
  join(name: string, { through, ...options }: Omit<JoinOptions, "through"> & { through?: number }) {
    const first = through === undefined ? this.running[0] : this.at(through)
    return this.matrix.visit(name, { room: undefined, ...first && { through: first.name }, ...options })
  }

  /** Joins, makes the move if there is one, and disconnects. Returns the room as the player saw it last. */
  async visit(name: string, room: string, action?: { move: number; withinMs?: number }, through?: number) {
    const client = await this.join(name, { room, ...(through !== undefined && { through }) })
    if (action !== undefined) await client.moves.play(action)
    await this.world.sleep(150)
    const { players, seat, view } = client
    client.close()
    return { ...view as Post & { stamps?: number }, seat, players }
  }

  async asleep(...rooms: ReadonlyArray<string>): Promise<void> {
    if (await this.world.until(() => !rooms.some((room) => this.isAwake(room)), 15_000)) {
      // A server updates its list of rooms once a second.
      return this.world.sleep(1_100)
    }
    throw new Error(`sleep: ${rooms.filter((room) => this.isAwake(room)).join(", ")} did not fall asleep`)
  }
}

export type Story = (servers: Servers, world: World) => Promise<void>

export const story = (options: Options, tell: Story): Promise<void> => {
  const { game = post, mode = "bully", roomsMax = 1_024, seed = 1, signsIn, trace } = options
  const effects = new Map<number, Set<string>>()
  return Matrix.story(
    ways[mode],
    game,
    {
      ...signsIn && { onAuth: ({ token }) => ({ id: token! }) },
      onEffect: (move, { key }) => void effects.set(move, (effects.get(move) ?? new Set<string>()).add(key))
    },
    (running, world, logs) => tell(new Servers(running, world, logs, effects), world),
    // Months pass while the servers are down.
    { limitMs: 365 * dayMs, nodes: [], release: { roomsMax }, seed, trace }
  )
}
