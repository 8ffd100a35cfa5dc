/**
 * A GameClient without a cluster, which runs its rooms in one process with the same guarantees as the real one. It can
 * simulate losing its host, a host change and a lost split, so that gateways and pages can be tested alone.
 */
import { Effect, Layer, Schema, Stream } from "effect"
import { createHash } from "node:crypto"
import { ownState, withOwnState } from "../../../../src/core/room/context/OwnState.ts"
import { chainInput } from "../../../../src/core/room/InputLedger.ts"
import { apply, numbered, type RoomState, view as viewOf } from "../../../../src/core/room/Room.ts"
import { optionRulesOf } from "../../../../src/core/room/Rules.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import type { Epoch, Profile, RoomId, SeatId } from "../../../../src/protocol/Ids.ts"
import { PeerId } from "../../../../src/protocol/Ids.ts"
import type { RoomOptions } from "../../../../src/protocol/Match.ts"
import type { HostChanged, Lost, NodeView } from "../../../../src/protocol/Session.ts"
import type { Status } from "../../../../src/protocol/Status.ts"
import { hasSecrets, type OwnView, type RoomView, type SeatView } from "../../../../src/protocol/View.ts"
import {
  type ClusterView,
  type GameClient,
  type Notice,
  SeatError,
  type ShownView
} from "../../../../src/services/clients/GameClient.ts"
import { type Served, ServedClient } from "../../../../src/services/clients/ServedClient.ts"
import type { Place } from "../../../../src/services/Discovery.ts"
import { Election, type ElectionService } from "../../../../src/services/Election.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../../src/services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import { type Links, PeerLinks } from "../../../../src/services/PeerLinks.ts"

export const peer = (number: number): PeerId =>
  Schema.decodeSync(PeerId)(`${String(number).padStart(8, "0")}-0000-4000-8000-000000000000`)

interface Seat {
  readonly seat: SeatId
  readonly tokenHash: string
  readonly profile: Profile
  readonly node: PeerId
  away: boolean
  lastInput: number
  inputHash: number
  waiting: Map<number, unknown>
  /** A bot's memory. */
  readonly bot: Record<string, unknown> | undefined
}

interface Room {
  readonly room: RoomId
  /** The engine runs the rules on it. The seats and numbers that clients see are kept beside it. */
  snapshot: RoomState
  /** The game's own state, which a test may replace. */
  state: unknown
  seq: number
  clock: number
  nextSeat: number
  readonly seats: Map<number, Seat>
  readonly watchers: Set<(view: ShownView) => void>
}

export interface MemoryNode {
  readonly peerId: PeerId
  readonly name: string
  /** Its address for thin clients, if any. */
  readonly clients?: Place
}

export interface MemoryGameOptions {
  readonly game: AnyGame
  /** The options of every room. */
  readonly options?: RoomOptions | undefined
  readonly rooms?: ReadonlyArray<string>
  readonly nodes?: ReadonlyArray<MemoryNode>
  /** Defaults to the first node. */
  readonly self?: PeerId
  readonly pages?: ReadonlyArray<{ readonly name: string; readonly page: string }>
}

const hash = (token: string): string => createHash("sha256").update(token).digest("hex")

/** Everything is synchronous, and time advances only through `tick`. */
export class MemoryGame {
  readonly rooms = new Map<string, Room>()
  readonly disputes: Array<string> = []
  missing: ReadonlyArray<string> = []
  private deploy: ClusterView["deploy"]
  /** Whether the broker is down. */
  isCutOff = false
  epoch = 1
  /** The current lineage, numbered by how many preceded it. */
  line = 1
  host: MemoryNode | null
  nodes: Array<MemoryNode & { state: NodeView["state"] }>
  pages: ReadonlyArray<{ readonly name: string; readonly page: string }>
  readonly self: PeerId
  /** While false, `tick` does nothing, as during a failover. */
  running = true
  inputsApplied = 0
  inputsDuplicate = 0
  private readonly notices = new Set<(notice: Notice) => void>()
  private readonly clusters = new Set<(view: ClusterView) => void>()

  constructor(readonly options: MemoryGameOptions) {
    const nodes = options.nodes ?? [{ peerId: peer(1), name: "Ada" }]
    this.nodes = nodes.map((node) => ({ ...node, state: "up" as const }))
    this.host = nodes[0]!
    this.self = options.self ?? nodes[0]!.peerId
    this.pages = options.pages ?? []
    if (hasSecrets(options.game)) this.client = { ...this.client, viewer: (token) => this.viewerOf(token) }
    for (const room of options.rooms ?? ["main"]) this.open(room as RoomId)
  }

  open(room: RoomId): Room {
    const existing = this.rooms.get(room)
    if (existing !== undefined) return existing
    const { game, options = optionRulesOf(game)?.defaults } = this.options
    const opened: Room = {
      room,
      snapshot: this.after(null, { _tag: "opened", room, seed: room.length * 7919, secret: "0".repeat(32), options }),
      get state() {
        return ownState(this.snapshot.game)
      },
      set state(state) {
        this.snapshot = { ...this.snapshot, game: withOwnState(this.snapshot.game, state) }
      },
      seq: 1,
      clock: 0,
      nextSeat: 1,
      seats: new Map(),
      watchers: new Set()
    }
    this.rooms.set(room, opened)
    this.tellCluster()
    return opened
  }

  private after(before: RoomState | null, draft: object): RoomState {
    const reign = { epoch: 1 as Epoch, host: this.self }
    const next = apply(this.options.game, before, numbered(draft as never, before), reign)
    if (typeof next === "string") throw new Error(`The room has refused an event: ${next}`)
    return next
  }

  private log(room: Room, draft: object): void {
    room.snapshot = this.after(room.snapshot, draft)
  }

  /** In a game with a lobby, the match begins as soon as it has enough players, and without a countdown. */
  private beginMatch(room: Room): void {
    if (room.snapshot.match?.stage !== "lobby") return
    for (const act of ["ready", "vote"]) {
      for (const seat of room.seats.keys()) {
        this.log(room, { _tag: "acted", seat, act, ballot: room.snapshot.match!.ballot })
      }
    }
    while (room.snapshot.match!.stage as string === "countdown") this.log(room, { _tag: "tick", inputs: [] })
  }

  /** One tick of every room. */
  tick(random: () => number = Math.random): void {
    if (!this.running) return
    for (const room of this.rooms.values()) this.tickRoom(room, random)
  }

  /** Advances time, without showing views, until the condition holds. */
  skipUntil(holds: () => boolean, ticksMax: number): void {
    const watched = [...this.rooms.values()].map((room) => [room, [...room.watchers]] as const)
    for (const [room] of watched) room.watchers.clear()
    let ticks = 0
    for (; !holds() && ticks < ticksMax; ticks++) this.tick()
    for (const [room, watchers] of watched) for (const watcher of watchers) room.watchers.add(watcher)
    if (!holds()) throw new Error(`it has not come about within ${ticks} ticks`)
  }

  private tickRoom(room: Room, random: () => number): void {
    const { game } = this.options
    const inputs: Array<readonly [seat: SeatId, number: number, input: unknown]> = []
    for (const seat of [...room.seats.values()].sort((a, b) => a.seat - b.seat)) {
      if (seat.bot !== undefined && game.bot !== undefined) {
        const { game: view } = viewOf(game, room.snapshot)
        const thought = game.bot({ view, privateView: null, seat: seat.seat, memory: seat.bot, random })
        if (thought.input !== null) seat.waiting.set(seat.lastInput + 1, thought.input)
      }
      for (let applied = 0; applied < 4 && seat.waiting.has(seat.lastInput + 1); applied++) {
        const number = seat.lastInput + 1
        const input = seat.waiting.get(number)
        seat.waiting.delete(number)
        seat.lastInput = number
        seat.inputHash = chainInput(seat.inputHash, number, input)
        inputs.push([seat.seat, number, input])
        this.inputsApplied++
      }
    }
    // A committed game has no ticks, so it advances only on input.
    if (game.ordering === "committed" && inputs.length === 0) return
    this.log(room, { _tag: "tick", inputs })
    room.clock++
    this.happened(room)
  }

  /** Numbers and applies an event, and shows the resulting view. */
  happened(room: Room): void {
    room.seq++
    const shown = this.shown(room)
    for (const watcher of room.watchers) watcher(shown)
  }

  /** The match state in views. It has no effect here. */
  match: RoomView["match"] = null

  shown(room: Room): ShownView {
    const seats: Record<string, SeatView> = {}
    const acks: Record<string, readonly [number, number]> = {}
    for (const seat of room.seats.values()) {
      seats[seat.seat] = { profile: seat.profile, node: seat.node, away: seat.away }
      acks[seat.seat] = [seat.lastInput, seat.inputHash]
    }
    const view = {
      ...viewOf(this.options.game, room.snapshot),
      seq: room.seq,
      clock: room.clock,
      lineage: [{ reign: { epoch: this.line, host: this.self }, seq: 1, clock: 0 }],
      seats,
      acks,
      match: this.match
    }
    return { epoch: this.epoch, view: view as unknown as RoomView } as ShownView
  }

  /** The games that run here have no private views. An unchanged part keeps its identity. */
  private viewerOf(token: string): (shown: ShownView) => OwnView | null {
    const tokenHash = hash(token)
    let last: OwnView | null = null
    return ({ view }) => {
      const seats = [...this.rooms.get(view.room)?.seats.values() ?? []]
      const seat = seats.find((one) => one.tokenHash === tokenHash)?.seat
      const ack = seat && view.acks[seat]
      if (!seat || !ack) return null
      if (last?.seat !== seat || last.ack[0] !== ack[0]) last = { seat, ack, privateView: null }
      return last
    }
  }

  seat(
    room: Room,
    token: string,
    profile: Profile,
    { bot = false, node = this.self }: { readonly bot?: boolean; readonly node?: PeerId } = {}
  ): Seat | null {
    const { game } = this.options
    const tokenHash = hash(token)
    for (const seat of room.seats.values()) {
      if (seat.tokenHash !== tokenHash) continue
      seat.away = false
      this.log(room, { _tag: "back", seat: seat.seat, node: seat.node })
      this.happened(room)
      return seat
    }
    if (room.seats.size >= game.seats.max) return null
    const seat: Seat = {
      seat: room.nextSeat++ as SeatId,
      tokenHash,
      profile,
      node,
      away: false,
      lastInput: 0,
      inputHash: 0,
      waiting: new Map(),
      bot: bot ? {} : undefined
    }
    room.seats.set(seat.seat, seat)
    this.log(room, { _tag: "seated", seat: seat.seat, tokenHash, profile, node })
    this.beginMatch(room)
    this.happened(room)
    this.tellCluster()
    return seat
  }

  quit(room: Room, seat: Seat, how: "away" | "leave"): void {
    if (room.seats.get(seat.seat) !== seat) return
    if (how === "leave") {
      room.seats.delete(seat.seat)
      this.log(room, { _tag: "left", seat: seat.seat })
    } else {
      seat.away = true
      this.log(room, { _tag: "away", seat: seat.seat })
    }
    this.happened(room)
    this.tellCluster()
  }

  /** Loses the host. There are no ticks until `succeed`. */
  interrupt(state: NodeView["state"] = "down"): void {
    this.running = false
    this.nodes = this.nodes.map((node) => node.peerId === this.host?.peerId ? { ...node, state } : node)
    this.host = null
    this.tellCluster()
  }

  /** Another node takes over from the same state. */
  succeed(
    to: PeerId,
    change: Pick<HostChanged, "cause" | "nothingLost" | "failoverMs">,
    from: MemoryNode | null
  ): void {
    const host = this.nodes.find(({ peerId }) => peerId === to)!
    this.epoch++
    this.host = host
    this.running = true
    for (const room of this.rooms.values()) this.happened(room)
    this.tell({
      _tag: "host-changed",
      epoch: this.epoch,
      from,
      to: { peerId: host.peerId, name: host.name, self: host.peerId === this.self },
      ...change
    } as HostChanged)
    this.tellCluster()
  }

  lose(room: RoomId, lost: Omit<Lost, "_tag" | "epoch" | "tickRate">): void {
    this.line++
    this.tell({
      room,
      lost: { _tag: "lost", epoch: this.epoch, tickRate: this.options.game.tickRate, ...lost } as Lost
    })
  }

  tell(notice: Notice): void {
    for (const listener of this.notices) listener(notice)
  }

  tellCluster(): void {
    const view = this.cluster()
    for (const listener of this.clusters) listener(view)
  }

  /** Hosting is blocked until these members return. */
  misses(missing: ReadonlyArray<string>): void {
    this.missing = missing
    this.tellCluster()
  }

  /** The other nodes continue with a newer version of the game. */
  supersede(): void {
    this.deploy = { version: 1, inForce: 2, lacksRules: true }
    this.tellCluster()
  }

  cluster(): ClusterView {
    const host = this.missing.length > 0 || this.isCutOff || this.deploy ? null : this.host
    return {
      epoch: this.epoch,
      ...(this.missing.length === 0 ? {} : {
        missing: this.missing as NonNullable<ClusterView["missing"]>,
        voters: this.nodes.length
      }),
      ...(this.isCutOff ? { waitsFor: "broker" } : {}),
      ...this.deploy && { deploy: this.deploy },
      host: host && {
        peerId: host.peerId,
        name: host.name,
        self: host.peerId === this.self,
        rttMs: host.peerId === this.self ? null : 1.4
      },
      nodes: this.nodes.map(({ clients, name, peerId, state }, index) => ({
        peerId,
        name,
        address: clients?.address ?? `127.0.0.${index + 1}`,
        clientPort: clients?.port ?? null,
        self: peerId === this.self,
        role: peerId === host?.peerId ? "host" : "peer",
        state,
        rttMs: peerId === this.self ? null : 0.4 + index * 0.7,
        epoch: this.epoch
      })),
      rooms: [...this.rooms.values()].map((room) => ({
        room: room.room,
        players: room.seats.size,
        seatsMax: this.options.game.seats.max,
        clock: room.clock,
        stage: null,
        options: null,
        isOurs: true
      })),
      log: this.options.game.ordering === "committed"
        ? {
          term: this.epoch,
          index: [...this.rooms.values()].reduce((sum, { seq }) => sum + seq, 0),
          voters: this.nodes.length
        }
        : null,
      pages: this.pages
    } as unknown as ClusterView
  }

  readonly client: Served = {
    admitted: () => undefined,
    banned: () => undefined,
    barred: () => Effect.never,
    hasSeat: () => false,
    isOutdated: () => false,
    isRemoved: () => false,
    isSealed: () => false,
    keepTicking: () => Effect.void,
    placement: () => undefined,
    reigns: () => undefined,
    relay: () => Effect.void,
    restart: () => Effect.void,
    resultIn: () => null,
    runners: null,
    seatFinder: () => () => undefined,
    spectatorAction: () => Effect.void,
    viewFailed: () => {},
    viewer: null,
    cluster: Stream.asyncPush<ClusterView>((emit) =>
      Effect.acquireRelease(
        Effect.sync(() => {
          const listener = (view: ClusterView) => void emit.single(view)
          this.clusters.add(listener)
          listener(this.cluster())
          return listener
        }),
        (listener) => Effect.sync(() => this.clusters.delete(listener))
      ), { bufferSize: 16, strategy: "sliding" }),
    notices: Stream.asyncPush<Notice>((emit) =>
      Effect.acquireRelease(
        Effect.sync(() => {
          const listener = (notice: Notice) => void emit.single(notice)
          this.notices.add(listener)
          return listener
        }),
        (listener) => Effect.sync(() => this.notices.delete(listener))
      ), { bufferSize: 64, strategy: "sliding" }),
    moderate: () => Effect.void,
    watch: (name) =>
      Stream.asyncPush<ShownView>((emit) => this.client.follow(name, (view) => emit.single(view)), {
        bufferSize: 1,
        strategy: "sliding"
      }),
    follow: (name, listener) =>
      Effect.suspend(() => {
        const room = this.open(name)
        room.watchers.add(listener)
        listener(this.shown(room))
        return Effect.addFinalizer(() => Effect.sync(() => room.watchers.delete(listener)))
      }),
    take: (name, { profile, token }) =>
      Effect.uninterruptible(Effect.suspend(() => {
        const room = this.open(name)
        const seat = this.seat(room, token, profile)
        if (seat === null) return Effect.fail(new SeatError({ reason: "full" }))
        return Effect.as(
          Effect.addFinalizer(() => Effect.sync(() => this.quit(room, seat, "away"))),
          {
            seat: seat.seat,
            seats: Stream.make(seat.seat),
            within: ({ view }) => view.seats[seat.seat] === undefined ? null : seat.seat,
            input: (inputs) =>
              Effect.sync(() => {
                for (const [number, input] of inputs) {
                  if (number <= seat.lastInput) this.inputsDuplicate++
                  else if (!seat.waiting.has(number)) seat.waiting.set(number, input)
                }
              }),
            followSeats: (listener) => Effect.zipRight(Effect.sync(() => listener(seat.seat)), Effect.never),
            inputNow: () => false,
            action: () => Effect.void,
            relay: () => Effect.void,
            own: this.client.viewer?.(token) ?? (() => null),
            privateView: () => null,
            name: () => undefined,
            grant: () => undefined,
            handOver: () => {},
            moveOn: () => {},
            act: () => Effect.void,
            present: () => Effect.void,
            cancel: (_graceMs: number, then: string) =>
              Effect.sync(() => then === "leave" && this.quit(room, seat, "leave")),
            leave: Effect.sync(() => this.quit(room, seat, "leave"))
          }
        )
      })),
    open: (room) => Effect.sync(() => void this.open(room)),
    dispute: (room, seat, detail) => Effect.sync(() => void this.disputes.push(`${room}/${seat}: ${detail}`)),
    disputed: Effect.sync(() => this.disputes.length)
  }

  status(): Status {
    const room = [...this.rooms.values()][0]
    return {
      peerId: this.self,
      name: this.nodes.find(({ peerId }) => peerId === this.self)!.name,
      cluster: "test",
      game: this.options.game.name,
      shape: "mesh",
      role: this.host === null ? "electing" : this.host.peerId === this.self ? "host" : "peer",
      behind: null,
      epoch: this.epoch,
      host: this.host?.peerId ?? null,
      election: { by: "bully", group: null, term: null, voters: [], index: null },
      seq: room?.seq ?? 0,
      clock: room?.clock ?? 0,
      tickRate: this.options.game.tickRate,
      uptimeMs: 1,
      otherProtocols: [],
      firstViewMs: null,
      loadMs: null,
      peers: [],
      players: [],
      rooms: [],
      waitsFor: null,
      missing: this.missing,
      unanswered: [],
      tooSlow: [],
      reigns: [{ epoch: this.epoch, host: this.self, interregnumMs: null, cause: "start" }],
      counters: {
        framesIn: 0,
        framesOut: 0,
        framesRejected: 0,
        framesFenced: 0,
        inputsApplied: this.inputsApplied,
        inputsDuplicate: this.inputsDuplicate,
        eventsResent: 0,
        snapshotsSent: 0,
        inputsDisputed: this.disputes.length,
        regressions: 0,
        lossesTold: 0
      }
    } as unknown as Status
  }

  private readonly recover = Effect.sync(() => {
    const isNeeded = this.missing.length > 0
    this.misses([])
    return isNeeded
  })

  /** All the services that a gateway needs. */
  readonly layer: Layer.Layer<
    GameClient | ServedClient | PeerLinks | NodeStatus | Election | CurrentGame | ClusterConfig | NodeIdentity
  > = Layer
    .suspend(
      () =>
        Layer.mergeAll(
          ServedClient.layer(Effect.succeed(this.client)),
          Layer.succeed(PeerLinks, { peers: Effect.succeed([]) } as Partial<Links> as Links),
          Layer.succeed(NodeStatus, { status: Effect.sync(() => this.status()) }),
          Layer.succeed(Election, { recover: this.recover } as Partial<ElectionService> as ElectionService),
          CurrentGame.layer(this.options.game),
          ClusterConfig.layer({ cluster: "test" }),
          Layer.succeed(NodeIdentity, {
            peerId: this.self,
            name: this.nodes.find(({ peerId }) => peerId === this.self)!.name,
            incarnation: 0,
            acceptedBefore: null,
            accept: () => Effect.void
          })
        )
    )
}
