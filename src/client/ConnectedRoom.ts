/** The `Room` that `connect` returns: a client with listeners and promises, which changes node without leaving the page. */
import type { ReceivedView } from "../core/screen/Views.ts"
import type { AnyGame } from "../games/Game.ts"
import { protocolVersion } from "../protocol/Discovery.ts"
import type { BotLevel, Welcome } from "../protocol/Session.ts"
import { Client, type ClientEvents } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import { Listeners } from "./Listeners.ts"
import type { Nodes } from "./Nodes.ts"
import { type Motion, waitingAfterMs } from "./Play.ts"
import type { Frame, HostChange, JoinOptions, Room, RoomState } from "./Room.ts"
import { stateOf } from "./RoomState.ts"
import { Seating } from "./Seating.ts"
import { type TabStore, tokensIn } from "./TabStore.ts"
import type { Endpoint } from "./Transport.ts"

export interface Setup extends Motion<unknown> {
  readonly game: AnyGame
  readonly spectate?: boolean | "if-full" | undefined
}

const otherGame = (theirs: string, { name }: AnyGame): ClientError =>
  new ClientError("game", `The node runs the game "${theirs}", but this app plays "${name}". Check the URL.`)

const mismatchOf = (node: typeof Welcome.Type, game: AnyGame): ClientError | null => {
  if (node.game !== game.name) return otherGame(node.game, game)
  const [what, theirs, ours] = node.version === protocolVersion
    ? [game.name, node.gameVersion ?? game.version, game.version]
    : ["protocol", node.version, protocolVersion]
  return theirs === ours ? null : new ClientError(
    "version",
    `The node runs ${what} version ${theirs}, but this app has version ${ours}. Reload the page, or update the node.`
  )
}

const nextFrame = (draw: () => void): unknown => globalThis.requestAnimationFrame?.(draw) ?? setTimeout(draw, 16)

export class ConnectedRoom implements Room {
  readonly seating: Seating
  private readonly client: Client
  private state: RoomState | null = null
  private shown: ReceivedView | null = null
  private error: ClientError | null = null
  private isClosed = false
  /** Settles the pending `connect`, `join` or `watch`. */
  private arrival: ((error: ClientError | null) => void) | null = null
  private isRequested = false
  private awaitsFreeSeat = false
  private isDrawing = false
  private framedAtMs: number | null = null
  private readonly changes = new Listeners<void>()
  private readonly frames = new Listeners<Frame<unknown>>()
  private readonly hostChanges = new Listeners<HostChange>()
  private readonly errors = new Listeners<ClientError>()

  constructor(private readonly setup: Setup, private readonly nodes: Nodes, store: TabStore) {
    this.client = new Client(
      { link: () => this.refresh(), seek: this.seek, output: this.handle, error: this.report },
      tokensIn(store)
    )
    this.client.use(setup, setup.game.tickRate)
    this.seating = new Seating(this.client, setup.game, store)
  }

  get id() {
    return this.state!.id
  }
  get view() {
    return this.state!.view
  }
  get privateView() {
    return this.state!.privateView
  }
  get seat() {
    return this.state!.seat
  }
  get players() {
    return this.state!.players
  }
  get match() {
    return this.state!.match
  }
  get rooms() {
    return this.state!.rooms
  }
  get connection() {
    return this.state!.connection
  }

  /** Resolves once the chosen room and seat are shown. */
  start(endpoint: Endpoint): Promise<void> {
    const arrived = this.arrive()
    this.client.start(endpoint)
    return arrived
  }

  readonly subscribe = (listener: () => void): () => void => this.changes.add(listener)
  readonly onHostChange = (listener: (change: HostChange) => void): () => void => this.hostChanges.add(listener)
  readonly onError = (listener: (error: ClientError) => void): () => void => this.errors.add(listener)

  readonly onView = (listener: (view: unknown) => void): () => void => {
    let { privateView, view } = this
    listener(view)
    return this.subscribe(() => {
      if (view === this.view && privateView === this.privateView) return
      ;({ privateView, view } = this)
      listener(view)
    })
  }

  readonly onFrame = (listener: (frame: Frame<unknown>) => void): () => void => {
    if (!this.isDrawing) nextFrame(this.draw)
    this.isDrawing = true
    return this.frames.add(listener)
  }

  readonly frame = (): Frame<unknown> => {
    const { client, players, seat, view } = this
    const nowMs = performance.now()
    const passedMs = Math.min(250, nowMs - (this.framedAtMs ?? nowMs))
    this.framedAtMs = nowMs
    client.play.flush(nowMs)
    const drawn = client.play.draw(nowMs) ?? { view, points: this.setup.track?.(view) ?? {} }
    return { ...drawn, players, seat, waiting: client.silentMs(nowMs) > waitingAfterMs, nowMs, passedMs }
  }

  readonly setInput = (input: unknown): void => this.client.setInput(input)

  readonly send = async (action: unknown): Promise<void> => {
    this.checkOpen()
    if (this.setup.game.Action === undefined) throw new ClientError("invalid", "This game defines no Action.")
    await this.client.send(action)
  }

  readonly setReady = (isReady = true): void => {
    this.client.setReady(isReady)
    this.refresh()
  }

  readonly addBot = (level: BotLevel = "medium"): void => {
    if (this.setup.game.bot === undefined) throw new ClientError("invalid", "This game defines no bot.")
    this.client.connection.send({ _tag: "add-bot", level })
  }

  readonly join = (options: JoinOptions = {}): Promise<void> => this.go(options, "play")
  readonly watch = (room?: string): Promise<void> => this.go({ room }, "watch")

  readonly leave = (): void => {
    if (this.isClosed) return
    this.client.leave()
    this.seating.forgetSeat()
    this.close()
  }

  readonly close = (): void => this.end(null)

  /** Closes the room for good, because of `error` if there is one. */
  end(error: ClientError | null): void {
    if (this.isClosed) return
    this.isClosed = true
    this.error = error
    this.client.close()
    this.refresh()
    if (this.arrival !== null) this.arrival(error ?? new ClientError("cancelled", "The room was closed."))
    else if (error !== null) this.report(error)
  }

  private checkOpen(): void {
    if (this.isClosed) throw new ClientError("cancelled", "This room is closed. Call connect() again.")
  }

  private async go(options: JoinOptions, role: "play" | "watch"): Promise<void> {
    this.checkOpen()
    this.seating.choose(options, role)
    this.awaitsFreeSeat = false
    const arrived = this.arrive()
    this.request()
    this.refresh()
    await arrived
  }

  private request(): void {
    this.isRequested = this.client.session.isWelcome && this.client.link.standing._tag === "open"
    if (this.isRequested) this.seating.request()
  }

  private arrive(): Promise<void> {
    this.arrival?.(new ClientError("cancelled", "A later call to join() or watch() has replaced this one."))
    return new Promise((resolve, reject) => {
      this.arrival = (error) => {
        this.arrival = null
        if (error === null) resolve()
        else reject(error)
      }
    })
  }

  private readonly draw = (): void => {
    this.isDrawing = !this.isClosed && !this.frames.isEmpty
    if (!this.isDrawing) return
    nextFrame(this.draw)
    this.frames.emit(this.frame())
  }

  private readonly report = (error: ClientError): void =>
    this.errors.isEmpty ? console.error(error) : this.errors.emit(error)

  private readonly seek = async (): Promise<Endpoint | null> => {
    const found = await this.nodes.find().catch((error: unknown) =>
      new ClientError("unreachable", `Cannot look up the nodes: ${error}`)
    )
    if (this.isClosed) return null
    if (!(found instanceof ClientError)) return found
    this.error = found
    this.refresh()
    return null
  }

  private readonly handle: ClientEvents["output"] = (output) => {
    if (this.isClosed) return
    if (output._tag === "stranger") return this.end(otherGame(output.game, this.setup.game))
    if (output._tag === "welcomed") this.welcomed(output.node)
    else if (output._tag === "refused") this.refused(new ClientError(output.reason, output.detail))
    else if (output._tag === "passed") {
      const { message } = output
      if (message._tag === "cluster") this.nodes.learn(message.elsewhere)
      else if (message._tag === "host-changed" && message.cause !== "start" && this.state !== null) {
        const { epoch, interregnumMs: failoverMs, room = this.id, to } = message
        if (room === this.id) this.hostChanges.emit({ epoch, host: to.name, failoverMs })
      }
    } else if (output._tag === "viewed" && this.awaitsFreeSeat && this.seating.isSeatFree) {
      this.awaitsFreeSeat = false
      this.seating.choose({}, "play")
      this.request()
    }
    this.refresh()
  }

  private welcomed(node: typeof Welcome.Type): void {
    const mismatch = mismatchOf(node, this.setup.game)
    if (mismatch !== null) return this.end(mismatch)
    this.error = null
    if (this.state === null && node.tickRate !== this.setup.game.tickRate) this.client.use(this.setup, node.tickRate)
    if (!this.isRequested) this.request()
  }

  private refused(error: ClientError): void {
    const { reason } = error
    if (reason === "version") return this.end(error)
    this.seating.forgetSeat()
    this.awaitsFreeSeat = this.setup.spectate === "if-full" && (reason === "full" || reason === "started")
    if (this.awaitsFreeSeat) return
    if (this.arrival === null) this.report(error)
    else this.arrival(error)
  }

  private refresh(): void {
    const { client, error, isClosed, state: before } = this
    this.shown = client.play.shown ?? this.shown
    if (this.shown === null) return
    const state = this.state = stateOf(before, client, this.shown, { error, isClosed })
    if (!isClosed && this.isRequested && this.seating.hasArrived) this.arrival?.(null)
    if (Object.entries(state).some(([name, value]) => value !== before?.[name as keyof RoomState])) this.changes.emit()
  }
}
