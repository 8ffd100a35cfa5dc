/** Servers with disks in virtual time, behind the public client. */
import { Clock, Context, Effect, Exit, Layer, Scope } from "effect"
import { connectIn, type ConnectOptions } from "../../src/client/connect.ts"
import type { Endpoint } from "../../src/client/index.ts"
import { sourceOf } from "../../src/core/admission/Source.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as ServerFile from "../../src/layers/backend/ServerFile.ts"
import * as Shutdown from "../../src/layers/engine/Shutdown.ts"
import { MemoryDisk } from "../../src/layers/journal/JournalMemory.ts"
import * as ScreensServed from "../../src/layers/screens/ScreensServed.ts"
import * as VirtualLan from "../../src/layers/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/virtual/VirtualNode.ts"
import { RoomId } from "../../src/protocol/Ids.ts"
import { Capacity } from "../../src/services/Capacity.ts"
import { Election } from "../../src/services/Election.ts"
import { JournalError } from "../../src/services/Journal.ts"
import { Replica } from "../../src/services/Replica.ts"
import { Screens } from "../../src/services/Screens.ts"
import { SimulatedDisk } from "../../src/simulation/SimulatedDisk.ts"
import { WebStorage } from "../evenings/Browser.ts"
import { Thread, World } from "../evenings/World.ts"
import { post } from "./post.ts"

export type Mode = "bully" | "quorum" | "raft"

export interface Options {
  readonly mode?: Mode
  readonly game?: AnyGame
  readonly seed?: number
  readonly roomsMax?: number
  /** Whether clients sign in, with their names as tokens. */
  readonly signsIn?: boolean
  readonly trace?: ((line: string) => void) | undefined
}

/** What outlives a server's process. */
class Machine {
  readonly disk: SimulatedDisk
  readonly sleeping: MemoryDisk
  /** How long a sync of a sleeping room's file takes, or null if it fails. */
  syncMs: number | null = 3
  process: { thread: Thread; scope: Scope.CloseableScope; services: Context.Context<never> | null } | null = null

  constructor(readonly rank: number, world: World) {
    this.disk = new SimulatedDisk(VirtualNode.peerIdOf(rank), world.chance.stream(`disk ${rank}`), "100ms")
    const full = new JournalError({ reason: "disk", detail: "the disk is full" })
    const sync = Effect.suspend(() => this.syncMs === null ? Effect.fail(full) : Effect.sleep(this.syncMs))
    this.sleeping = new MemoryDisk({ write: Effect.sleep(1), sync })
  }

  get<I, S>(tag: Context.Tag<I, S>): S {
    return Context.unsafeGet(this.process!.services!, tag)
  }

  get files(): ReadonlyArray<string> {
    return [...this.sleeping.files.keys()].filter((name) => !name.endsWith(".peer"))
  }
}

export class Servers {
  game: AnyGame
  /** The keys with which each effect has been delivered. */
  readonly effects = new Map<number, Set<string>>()
  private readonly machines = new Map<number, Machine>()
  private readonly storages = new Map<string, WebStorage>()
  private lan!: VirtualLan.VirtualLan

  constructor(readonly world: World, readonly logs: ReadonlyArray<string>, private readonly options: Options) {
    this.game = options.game ?? post
  }

  get network() {
    return this.lan.network
  }

  get running(): ReadonlyArray<Machine> {
    return [...this.machines.values()].filter(({ process }) => process?.services != null)
  }

  get host(): Machine | undefined {
    return this.running.find((one) => one.get(Election).now().role === "host")
  }

  /** The deadlines that have fired. One that fired twice is listed twice. */
  get fired(): ReadonlyArray<number> {
    return [...this.effects].flatMap(([move, keys]) => [...keys].map(() => move)).sort((a, b) => a - b)
  }

  at(rank: number): Machine {
    return this.machines.get(rank) ?? this.machines.set(rank, new Machine(rank, this.world)).get(rank)!
  }

  /** Whether any running server has the room in memory. */
  isAwake(room: string): boolean {
    return this.running.some((one) => one.get(Replica).now(RoomId.make(room)) !== null)
  }

  run<A>(effect: Effect.Effect<A, unknown>, name = "", thread?: Thread): Promise<A> {
    return new Promise((onSuccess, onFailure) =>
      this.world.fork(Effect.match(effect, { onSuccess, onFailure }), name, thread)
    )
  }

  wallMs(): Promise<number> {
    return this.run(Effect.map(Clock.currentTimeMillis, Math.round))
  }

  /** Starts the servers, and gives them time to find each other. */
  async start(...ranks: ReadonlyArray<number>): Promise<void> {
    this.lan ??= await this.run(
      Effect.flatMap(Scope.make(), (scope) => Scope.extend(VirtualLan.make({ latencyMs: 2 }), scope))
    )
    await Promise.all(ranks.map((rank) => this.launch(rank)))
    await this.world.sleep(this.machines.size === 1 ? 1_500 : 4_000)
  }

  async launch(rank: number): Promise<void> {
    const { mode = "bully", roomsMax = 1_024, signsIn } = this.options
    const machine = this.at(rank)
    const { disk, sleeping } = machine
    const node = VirtualNode.layerOf(this.lan, {
      game: this.game,
      identity: disk.identity(`server-${rank}`),
      journal: disk.journal(),
      groups: disk.groups(),
      sleeping,
      election: mode === "raft" ? mode : "bully",
      settings: { beatEveryMs: 150, suspectAfterMs: 450, stallMs: 600, quorum: mode !== "bully" }
    })
    const hooks = ServerFile.layer({
      ...(signsIn && { onAuth: ({ token }) => ({ id: token! }) }),
      onEffect: (move, { key }) => void this.effects.set(move, (this.effects.get(move) ?? new Set<string>()).add(key))
    })
    const layer = Layer.merge(ScreensServed.layer, Shutdown.layer).pipe(
      Layer.provideMerge(node),
      Layer.provide([hooks, Layer.succeed(Capacity, { screens: 4_096, rooms: roomsMax })])
    )
    const process: Machine["process"] = {
      thread: new Thread(this.world),
      scope: Effect.runSync(Scope.make()),
      services: null
    }
    machine.process = process
    process.services = await this.run(Layer.buildWithScope(layer, process.scope), `${rank}`, process.thread)
  }

  /** Like `kill -9`. */
  kill(...ranks: ReadonlyArray<number>): void {
    for (const machine of ranks.map((rank) => this.at(rank))) {
      machine.process?.thread.process.crash()
      machine.process = null
      machine.disk.crash(false)
      this.network.crash(machine.disk.peerId)
    }
  }

  /** Like Ctrl-C. */
  async stop(rank: number): Promise<void> {
    const { scope, thread } = this.at(rank).process!
    await this.run(Scope.close(scope, Exit.void), `${rank}`, thread)
    this.kill(rank)
  }

  /** The players of one name share a storage, and so a seat. `through` is the server that the client tries first. */
  join(name: string, { through, ...options }: Partial<ConnectOptions> & { through?: number; address?: string }) {
    const storage = this.storages.get(name) ?? this.storages.set(name, new WebStorage()).get(name)!
    const endpoints = async () =>
      [...through === undefined ? [] : [this.at(through)], ...this.running].map((one) =>
        this.endpointOf(one, options.address)
      )
    const given = { game: this.game, name, token: name, storage, transport: { endpoints }, ...options }
    return connectIn(given, null, new Thread(this.world).clock)
  }

  /** Joins, makes the move if there is one, and disconnects. Returns the room as the player saw it last. */
  async visit(name: string, room: string, action?: { move: number; withinMs?: number }, through?: number) {
    const client = await this.join(name, { room, ...(through !== undefined && { through }) })
    if (action !== undefined) await client.send(action)
    await this.world.sleep(150)
    const { players, seat, view } = client
    client.close()
    return { ...view as typeof post.State.Type & { stamps?: number }, seat, players }
  }

  async asleep(...rooms: ReadonlyArray<string>): Promise<void> {
    if (await this.world.until(() => !rooms.some((room) => this.isAwake(room)), 15_000)) {
      // A server updates its list of rooms once a second.
      return this.world.sleep(1_100)
    }
    throw new Error(`sleep: ${rooms.filter((room) => this.isAwake(room)).join(", ")} did not fall asleep`)
  }

  private endpointOf(machine: Machine, address = "127.0.0.1"): Endpoint {
    const { world } = this
    return {
      address: machine.disk.peerId,
      probe: async () => machine.process?.services != null ? "open" : null,
      open: (events) => {
        const { process } = machine
        const carry = (deliver: () => void) => void world.after(1, () => machine.process === process && deliver())
        if (process?.services == null) return { send: () => {}, close: () => {} }
        carry(events.opened)
        const screen = machine.get(Screens).attach({
          isOpen: () => true,
          bufferedBytes: () => 0,
          send: (body) => ((copy) => carry(() => events.message(copy)))(body.slice()),
          sendNewest: null,
          ask: () => carry(() => screen.heard()),
          end: () => carry(() => events.closed(false))
        }, sourceOf(address))
        return { send: (body) => carry(() => screen.receive(body)), close: () => carry(screen.gone) }
      }
    }
  }
}

export type Story = (servers: Servers, world: World) => Promise<void>

export const story = (options: Options, tell: Story): Promise<void> => {
  const logs: Array<string> = []
  const world = new World(options.seed ?? 1, (line) => {
    logs.push(line)
    options.trace?.(line)
  })
  return world.run(async () => {
    await tell(new Servers(world, logs, options), world)
    const stopped = logs.find((line) => line.includes("Node stopped"))
    if (stopped !== undefined) throw new Error(`crash: ${stopped}`)
  })
}
