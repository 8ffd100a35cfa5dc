/** A running game: everything that a story can do to its nodes, its network and its players' pages. */
import type { Context } from "effect"
import type { ClientError, Room } from "../../../src/browser/client/index.ts"
import type { AnyGame } from "../../../src/entries/games.ts"
import type { MemoryDisk } from "../../../src/layers/peer/journal/JournalMemory.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import type { RoomsClient } from "../../../src/services/backend/RoomsClient.ts"
import { NodeStatus } from "../../../src/services/node/NodeStatus.ts"
import { promise, type World } from "../../layers/tab/evenings/World.ts"
import type { Operation } from "../ledger/History.ts"
import type { Cuts } from "./Cuts.ts"
import { type Driver, type Ending, isGateway, type JoinOptions, type Release, type Servers } from "./Driver.ts"

export const roomName = "table"

/** Longer than any documented wait for a missing node. */
export const patienceMs = 150_000
const pollMs = 250

export interface Observer {
  readonly operated: (operation: Operation) => void
  readonly opened: (player: string, room: Room, version: number) => void
  readonly closed: (player: string) => void
}

interface Page {
  readonly options: JoinOptions
  readonly joined: Promise<Room>
  room: Room | null
  isOpen: boolean
}

export class Running {
  private readonly known = new Set<string>()
  private readonly pages = new Map<string, Page>()

  constructor(
    private readonly world: World,
    private readonly driver: Driver,
    private readonly cuts: Cuts,
    /** Nodes and pages run this from their next start. */
    public release: Release,
    private readonly observer?: Observer
  ) {}

  /** The nodes that are running, gateways included. */
  get nodes(): ReadonlyArray<string> {
    return [...this.known].filter(this.driver.isUp)
  }

  /** The network and the disks of nodes and runners. */
  get servers(): Servers {
    if (this.driver.servers === undefined) throw new Error("story: tabs have no servers")
    return this.driver.servers
  }

  /** The players whose pages are open or loading. */
  get players(): ReadonlyArray<string> {
    return [...this.pages].filter(([, { isOpen }]) => isOpen).map(([player]) => player)
  }

  /** Opens the player's page, or reloads it. It has the same browser as before, and by default the same options. */
  readonly join = (player: string, options = this.pages.get(player)?.options ?? {}): Promise<Room> => {
    this.close(player)
    if (this.driver.start === null) this.record("start", player)
    const given = { game: this.release.game, name: player, room: roomName, ...options }
    const joined = this.driver.join(player, given).then((room) => {
      if (page.isOpen) this.observer?.opened(player, room, given.game.version)
      else room.close()
      return page.room = room
    }, (error: unknown) => {
      if (page.isOpen) this.close(player)
      throw error
    })
    const page: Page = { options, joined, room: null, isOpen: true }
    this.pages.set(player, page)
    return joined
  }

  /** Opens a page that the ledger does not watch. */
  async visit(name: string, options: JoinOptions = {}): Promise<Room> {
    const room = await this.driver.join(name, { game: this.release.game, name, room: roomName, ...options })
    room.onRollback(() => this.world.log(`story: ${name} is told of a rollback`))
    return room
  }

  /** The room of the player's latest page, once it has loaded. */
  roomOf(player: string): Promise<Room> {
    return this.pages.get(player)!.joined
  }

  /** Closes these players' pages. */
  close(...players: ReadonlyArray<string>): void {
    for (const player of players.filter((one) => this.pages.get(one)?.isOpen)) {
      if (this.driver.start === null) void this.stop(player)
      else this.dropPage(player).room?.close()
    }
  }

  /** Starts nodes with the disks that they had. A new name adds a node; between tabs, that is a spectator. */
  async start(...nodes: ReadonlyArray<string>): Promise<void> {
    await Promise.all(nodes.map(async (node) => {
      if (this.driver.isUp(node)) throw new Error(`story: ${node} is already running`)
      if (this.driver.start === null) return this.openTab(node)
      this.record("start", node)
      await this.driver.start(node, this.release)
    }))
  }

  /** Like SIGTERM, or closing a tab. */
  async stop(...nodes: ReadonlyArray<string>): Promise<void> {
    await Promise.all(nodes.map((node) => this.end(node, "stop")))
  }

  /** Like `kill -9`, or the crash of a tab. */
  kill(...nodes: ReadonlyArray<string>): void {
    for (const node of nodes) void this.end(node, "kill")
  }

  /** Kills nodes, whose disks lose the writes that were not synced. A browser's storage loses nothing. */
  cutPower(...nodes: ReadonlyArray<string>): void {
    for (const node of nodes) void this.end(node, "power cut")
  }

  /** Like SIGSTOP: the node falls silent, and its connections stay open. The ledger does not know this fault. */
  freeze(node: string): void {
    this.world.log(`story: freeze ${node}`)
    this.driver.freeze(node)
  }

  /** Kills nodes if they are running, and empties their disks. */
  wipe(...nodes: ReadonlyArray<string>): void {
    for (const node of nodes) {
      if (this.driver.isUp(node) || !this.known.has(node)) this.kill(node)
      this.record("wipe", node)
      this.driver.wipe(node)
    }
  }

  /** Stops those of the nodes that are running, and then starts them all. */
  async restart(...nodes: ReadonlyArray<string>): Promise<void> {
    await this.stop(...nodes.filter(this.driver.isUp))
    await this.start(...nodes)
  }

  /** Restarts nodes with another release, one at a time and a second apart. */
  async redeploy(release: Partial<Release>, nodes = this.nodes): Promise<void> {
    this.release = { ...this.release, ...release }
    for (const node of nodes) {
      await this.restart(node)
      await this.world.sleep(1_000)
    }
  }

  /** Redeploys every node, and closes the pages that still have the old version. */
  async update(game: AnyGame, hooks = this.release.hooks): Promise<void> {
    await this.redeploy({ game, hooks })
    // Tabs have just reloaded, and may be waiting for players who are away.
    if (this.driver.start === null) return
    await this.settle()
    this.close(...this.players)
  }

  /** Separates these nodes and players from all others. The runners' database has the name `database`. */
  cut(...side: ReadonlyArray<string>): void {
    const unknown = side.find((name) => !this.known.has(name) && !this.pages.has(name) && name !== "database")
    if (unknown !== undefined) throw new Error(`story: there is no node or player named ${unknown}`)
    this.world.log(`story: cut ${side.join(", ")}`)
    this.observer?.operated({ type: "cut", side })
    this.cuts.add(side)
  }

  /** Separates these nodes, which need not have started yet, from all others but not from the database. */
  isolate(...side: ReadonlyArray<string>): void {
    this.world.log(`story: isolate ${side.join(", ")}`)
    this.observer?.operated({ type: "cut", side })
    this.cuts.isolate(side)
  }

  /** Limits the link of a player, who need not have joined yet. Between tabs, that is the link of the player's node. */
  narrow(player: string, kbitPerSecond: number): void {
    this.world.log(`story: narrow the link of ${player} to ${kbitPerSecond} kbit/s`)
    this.cuts.narrow(player, kbitPerSecond)
  }

  /** Ends every cut, and widens every link. */
  heal(): void {
    this.world.log("story: heal")
    this.observer?.operated({ type: "heal" })
    this.cuts.clear()
  }

  /** Waits until the running nodes have been one cluster for half a second, with all of them ready. */
  async settle(): Promise<void> {
    let polls = 0
    await this.poll("the nodes form one cluster", async () => {
      polls = await this.driver.isSettled() ? polls + 1 : 0
      return polls > 2 || undefined
    })
    this.observer?.operated({ type: "settled" })
  }

  /** Like `settle`, but returns whether the nodes have formed one cluster in time, and watches it for half as long. */
  async settlesWithin(ms: number): Promise<boolean> {
    let polls = 0
    for (const endMs = this.world.nowMs + ms; this.world.nowMs < endMs; await this.world.sleep(pollMs)) {
      polls = await this.driver.isSettled() ? polls + 1 : 0
      if (polls < 2) continue
      this.observer?.operated({ type: "settled" })
      return true
    }
    return false
  }

  /** Waits until exactly one node hosts the room, and returns it. */
  host(room = roomName): Promise<string> {
    return this.poll(`one node hosts ${room}`, async () => {
      const hosts = (await this.driver.holders(room)).filter(({ isHost }) => isHost)
      return hosts.length === 1 ? hosts[0]!.node : undefined
    })
  }

  /** Returns the node that it has killed. */
  async killHost(room = roomName): Promise<string> {
    const host = await this.host(room)
    this.kill(host)
    return host
  }

  /** Whether any node holds the room in memory. */
  async isAwake(room = roomName): Promise<boolean> {
    return (await this.driver.holders(room)).length > 0
  }

  /** The backend's calls through a node, by default the last one. They fail as `unavailable` if it is down or dies. */
  backend(node = this.nodes.at(-1)!): RoomsClient {
    return this.driver.backend!(node)
  }

  disks(node: string): ReadonlyArray<MemoryDisk> {
    return this.driver.disks?.(node) ?? []
  }

  service<I, S>(node: string, tag: Context.Tag<I, S>): S {
    return this.driver.service(node, tag)
  }

  status(node: string): Promise<Status> {
    return promise(this.world, this.service(node, NodeStatus).status)
  }

  /** A tab may wait for others before it shows its room, and the story may close it meanwhile. */
  private openTab(node: string): void {
    this.join(node, this.pages.get(node)?.options ?? { spectate: true }).catch((error: ClientError) => {
      if (error.reason !== "cancelled") throw error
    })
  }

  private end(node: string, how: Ending): Promise<void> {
    if (!this.driver.isUp(node)) throw new Error(`story: ${node} is not running`)
    this.record(how, node)
    if (this.driver.start === null) this.dropPage(node)
    return this.driver.end(node, how)
  }

  private dropPage(player: string): Page {
    this.observer?.closed(player)
    return Object.assign(this.pages.get(player)!, { isOpen: false })
  }

  private record(type: "start" | "wipe" | Ending, node: string): void {
    this.known.add(node)
    this.world.log(`story: ${type} ${node}`)
    if (!isGateway(node)) this.observer?.operated({ type, node })
  }

  private async poll<A>(what: string, find: () => Promise<A | undefined>): Promise<A> {
    for (const endMs = this.world.nowMs + patienceMs; this.world.nowMs < endMs; await this.world.sleep(pollMs)) {
      const found = await find()
      if (found !== undefined) return found
    }
    throw new Error(`stuck: timed out waiting until ${what}`)
  }
}
