/** Processes on a virtual LAN, and the clients that connect to them. Nodes and runners share this. */
import { Context, Effect, Exit, Layer, Scope } from "effect"
import { connectIn } from "../../../src/browser/client/connect.ts"
import type { Endpoint } from "../../../src/browser/client/index.ts"
import * as ClientGatewayUdp from "../../../src/layers/clients/sessions/ClientGatewayUdp.ts"
import * as SessionsServed from "../../../src/layers/clients/sessions/SessionsServed.ts"
import * as ServerFile from "../../../src/layers/hosting/backend/ServerFile.ts"
import { EncodedAnswer } from "../../../src/layers/http/rooms/BackendRoutes.ts"
import * as BackupRoutes from "../../../src/layers/http/rooms/BackupRoutes.ts"
import * as RoomsOverPort from "../../../src/layers/http/rooms/RoomsOverPort.ts"
import * as NodeIdentityFixed from "../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as VirtualClients from "../../../src/layers/node/virtual/VirtualClients.ts"
import type { VirtualLan } from "../../../src/layers/node/virtual/VirtualLan.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { type RoomsClient, RoomsFailure } from "../../../src/services/backend/RoomsClient.ts"
import { Capacity, ofPlayer } from "../../../src/services/clients/Capacity.ts"
import { Rejections } from "../../../src/services/clients/Rejections.ts"
import { Rooms } from "../../../src/services/clients/Rooms.ts"
import type { RoomsError } from "../../../src/services/clients/RoomsError.ts"
import { Sessions } from "../../../src/services/clients/Sessions.ts"
import type { CurrentGame } from "../../../src/services/host/CurrentGame.ts"
import { NodeStatus } from "../../../src/services/node/NodeStatus.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { promise, Thread, type World } from "../../layers/tab/evenings/World.ts"
import type { Cuts } from "./Cuts.ts"
import type { Driver, Release, Servers } from "./Driver.ts"
import { endpointOf } from "./endpoint.ts"

/** Heartbeats are most of a story's cost, so they are slower than by default. */
export const settingsOf = ({ settings, undoVersion }: Release) => ({
  beatEveryMs: 150,
  suspectAfterMs: 450,
  stallMs: 600,
  ...settings,
  ...undoVersion !== undefined && { undoVersion }
})

interface Program
  extends Pick<Release, "hasClientPort" | "hooks" | "isTraced" | "roomsMax" | "screensMax" | "services">
{
  readonly peerId: PeerId
  readonly servesClients: boolean
  readonly layerOf: (thread: Thread) => Layer.Layer<never, unknown, unknown>
}

interface Process {
  readonly peerId: PeerId
  readonly thread: Thread
  readonly scope: Scope.CloseableScope
  /** Null until the process has started. */
  services: Context.Context<never> | null
  readonly onExit: Set<() => void>
}

export class Processes {
  private readonly running = new Map<string, Process>()
  /** The node of every id that has been used. */
  private readonly names = new Map<PeerId, string>()
  private readonly servers = new Set<string>()
  private readonly storages = new Map<string, WebStorage>()

  constructor(readonly world: World, readonly lan: VirtualLan, readonly cuts: Cuts) {
    cuts.listeners.add(() => this.applyCuts())
  }

  readonly isUp: Driver["isUp"] = (node) => this.running.has(node)

  readonly service: Driver["service"] = (node, tag) => Context.unsafeGet(this.running.get(node)!.services!, tag)

  readonly freeze: Driver["freeze"] = (node) => this.running.get(node)!.thread.freeze(false)

  readonly join: Driver["join"] = (player, { address, tap, through, ...options }) => {
    const storage = this.storages.get(player) ?? this.storages.set(player, new WebStorage()).get(player)!
    const first = through ?? [...this.servers][[...this.storages.keys()].indexOf(player) % this.servers.size]!
    const endpoints = async () => this.endpoints(player, { address, tap, through: first })
    const given = { token: player, storage, transport: { endpoints }, ...options }
    return connectIn(given, null, new Thread(this.world).clock)
  }

  readonly endpoints: Servers["endpoints"] = (player, { address = "127.0.0.1", tap = (one) => one, through }) =>
    [...new Set([...through === undefined ? [] : [through], ...this.servers])]
      .map((node) => tap(this.endpoint(player, address, node)))

  readonly backend = (node: string): RoomsClient => {
    const call = (name: keyof RoomsClient) => async (...args: ReadonlyArray<unknown>) => {
      const method = this.running.get(node)?.services && this.service(node, Rooms)[name]
      const effect: Effect.Effect<unknown, RoomsError> | undefined = method && Reflect.apply(method, null, args)
      const result = effect && await this.run(node, Effect.either(effect))
      if (result?._tag === "Right") return result.right
      throw new RoomsFailure(result?.left ?? { reason: "unavailable", detail: `${node} is down.` })
    }
    return new Proxy({} as RoomsClient, { get: (_, name) => call(name as keyof RoomsClient) })
  }

  /** Makes a call of `hostless backup` or `restore` through the node. */
  readonly operate: NonNullable<Servers["operate"]> = async (node, name, request) => {
    const routes = Effect.provide(
      BackupRoutes.make,
      this.running.get(node)!.services! as Context.Context<CurrentGame | NodeStatus>
    )
    const call = Effect.flatMap(routes, (all) => all[`POST /api/backend/${name}`]!(request))
    const result = await this.run(node, Effect.either(call))
    if (result?._tag === "Right") {
      const answer = result.right
      return answer instanceof EncodedAnswer ? JSON.parse(answer.body.read(answer.contentLength).toString()) : answer
    }
    throw new RoomsFailure(result?.left ?? { reason: "unavailable", detail: `${node} is down.` })
  }

  async start(node: string, program: Program): Promise<void> {
    const { hooks, layerOf, peerId, roomsMax = ofPlayer.rooms, servesClients, services = Layer.empty } = program
    const [thread, scope] = [new Thread(this.world), Effect.runSync(Scope.make())]
    const process: Process = { peerId, thread, scope, services: null, onExit: new Set() }
    thread.aheadMs = () => this.world.aheadMs.get(node) ?? 0
    this.running.set(node, process)
    this.names.set(peerId, node)
    if (servesClients) this.servers.add(node)
    this.applyCuts()
    const engine = Layer.provideMerge(RoomsOverPort.layer, layerOf(thread))
    const whole = servesClients
      ? Layer.provideMerge(SessionsServed.layer, Layer.provideMerge(engine, Rejections.layer))
      : engine
    const port = Layer.provide(VirtualClients.portLayer(this.lan), NodeIdentityFixed.layer({ peerId }))
    const withPort = program.hasClientPort && servesClients
      ? Layer.provide(Layer.provideMerge(ClientGatewayUdp.layer, whole), port)
      : whole
    const layer = Layer.provide(Layer.provide(withPort, services), [
      hooks === null ? Layer.empty : ServerFile.layer(hooks),
      Layer.succeed(Capacity, { screens: program.screensMax ?? ofPlayer.screens, rooms: roomsMax })
    ]) as unknown as Layer.Layer<never>
    const build = Layer.buildWithScope(layer, scope)
    process.services = await this.run(node, program.isTraced ? Effect.withSpan(build, "main") : build)
  }

  /** Runs the process's finalisers, as on SIGTERM. Call `kill` afterwards. */
  async shutDown(node: string): Promise<void> {
    await this.run(node, Scope.close(this.running.get(node)!.scope, Exit.void))
  }

  kill(node: string): void {
    const { onExit, peerId, thread } = this.running.get(node)!
    this.running.delete(node)
    thread.process.crash()
    this.lan.network.crash(peerId)
    for (const listener of onExit) listener()
  }

  /** A status's `name` is its node's. */
  statuses(): Promise<ReadonlyArray<Status>> {
    const started = [...this.running].filter(([, { services }]) => services !== null)
    return Promise.all(started.map(([node]) => promise(this.world, this.service(node, NodeStatus).status)))
  }

  /** Resolves to null if the process is killed first. */
  private run<A>(node: string, effect: Effect.Effect<A>): Promise<A | null> {
    const { onExit, thread } = this.running.get(node)!
    return new Promise((onSuccess, reject) => {
      onExit.add(() => onSuccess(null))
      const onFailure = (cause: unknown) => reject(new Error(`crash: ${node}: ${cause}`))
      this.world.fork(Effect.matchCause(effect, { onSuccess, onFailure }), node, thread)
    })
  }

  readonly listening: Servers["listening"] = (node) => {
    const process = this.running.get(node)
    return process?.services == null ? null : { ...process, screens: this.service(node, Sessions) }
  }

  private endpoint(player: string, address: string, node: string): Endpoint {
    const path = { isCut: () => this.cuts.keepFrom(player, node), bytesPerMs: () => this.cuts.bytesPerMs(player) }
    return endpointOf(this.world, node, address, path, () => this.listening(node))
  }

  private applyCuts(): void {
    for (const [from, one] of this.names) {
      for (const [to, other] of this.names) this.lan.network[this.cuts.separate(one, other) ? "cut" : "heal"](from, to)
    }
  }
}
