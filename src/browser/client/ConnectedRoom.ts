/** The `Room` that `connect` returns: a client with listeners and promises, which changes node without leaving the page. */
import type { Download } from "../../core/client/session/PieceReader.ts"
import { playedOf, positionOf, type PositionStore } from "../../core/client/session/Positions.ts"
import { PositionWriter } from "../../core/client/session/PositionWriter.ts"
import type { ReceivedView } from "../../core/client/session/Views.ts"
import { isOptionsProblem } from "../../core/room/context/PlayerChoice.ts"
import { moveProblem } from "../../core/room/context/RuleNames.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import type { OwnSeat } from "../../core/tab/Joining.ts"
import { toolsOf } from "../../games/ClientTools.ts"
import { movesOf } from "../../games/form/Moves.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { ReplayTicket } from "../../protocol/MatchReplay.ts"
import { awaitsRepair } from "../../protocol/Repair.ts"
import { withRoom } from "../../protocol/RoomLink.ts"
import { isShowing } from "../../protocol/RoomName.ts"
import type { BotLevel, FullCause, Welcome } from "../../protocol/Session.ts"
import { codeOfRoom, isUnlisted } from "../../protocol/Unlisted.ts"
import type { RoomView } from "../../protocol/View.ts"
import { Client, type ClientEvents } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import type { QueuePlace } from "./Connection.ts"
import { type ContextState, Countdowns } from "./Context.ts"
import { Events } from "./Events.ts"
import { farewellOf } from "./Farewell.ts"
import { Finder } from "./Finder.ts"
import { Listeners } from "./Listeners.ts"
import { frameLoop, subscribeTo, viewListener } from "./Listening.ts"
import { fullError } from "./Nodes.ts"
import type { Opening, Options } from "./Opening.ts"
import { OptimisticViews } from "./OptimisticViews.ts"
import { Orders } from "./Orders.ts"
import { type Motion, waitingAfterMs } from "./Play.ts"
import { replaced } from "./QuickSearch.ts"
import { keepPass } from "./ReplayPasses.ts"
import type { Frame, HostChange, JoinOptions, Rollback, Room, RoomState } from "./Room.ts"
import { gameLinkOf, NodeAvoidance, otherGame, seekerOf } from "./RoomNode.ts"
import { RoomNotices } from "./RoomNotices.ts"
import type { SavedSeat } from "./RoomSession.ts"
import { contextOf, stateOf } from "./RoomState.ts"
import { MatchKeeper } from "./saved/MatchKeeper.ts"
import { invalid, Seating } from "./Seating.ts"
import { SeatQueue } from "./SeatQueue.ts"
import { defaultName } from "./Seats.ts"
import type { NodeInTab, Restart } from "./tab/NodeInTab.ts"
import type { TabStatus } from "./tab/TabStatus.ts"
import type { Endpoint, NodeRequest } from "./Transport.ts"

/**
 * Tells a tab's node which seat is its own player's, and whether that player has played. The node may not hold the
 * room.
 */
class SeatReporter {
  private own: OwnSeat | null = null
  private hasInput = false

  constructor(private readonly node: Pick<NodeInTab, "claim" | "willPlay">) {}

  seated(own: OwnSeat): void {
    this.hasInput = false
    this.own = own
    this.node.claim(own)
  }

  viewed({ acks, room, seats }: RoomView, seat: number | null): void {
    const { node, own } = this
    if (own?.room !== room || own.seat !== seat) return
    // The moderator may have renamed the player.
    const name = seats[seat]?.profile.name ?? own.name
    if (name !== own.name) {
      this.own = { ...own, name }
      node.claim(this.own)
    }
    if (!this.hasInput && (acks[seat]?.[0] ?? 0) > 0) {
      this.hasInput = true
      node.willPlay()
    }
  }
}

export interface Setup
  extends Motion<unknown>, Pick<Options, "game" | "relocate" | "storage" | "token">, Pick<JoinOptions, "room">
{
  readonly spectate?: boolean | "if-full" | undefined
  readonly keepSeat?: boolean | undefined
  readonly roomList?: boolean | "lobby" | undefined
  readonly onProgress?: ((download: Download) => void) | undefined
}

export class ConnectedRoom implements Room {
  readonly seating: Seating
  readonly client: Client
  readonly finder: Finder
  readonly notices: RoomNotices
  readonly queue: SeatQueue
  readonly keeper: MatchKeeper | null
  private readonly events: Events
  private readonly avoidance: NodeAvoidance
  private readonly position: PositionWriter
  private optimism: OptimisticViews | undefined
  /** The game that the client uses. Null without a game, and until a description has loaded what it lacks. */
  private played: AnyGame | null = null
  isLoading = false
  readonly updates = new Listeners<void>()
  /** Each notice of the node's queue. Null ends the wait. */
  readonly queued = new Listeners<QueuePlace | null>()
  readonly moves: ReturnType<typeof movesOf<Promise<void>>>
  private readonly countdowns: Countdowns
  state: RoomState & Partial<ContextState<AnyGame>> | null = null
  private shown: ReceivedView | null = null
  /** Why reconnecting has failed so far, or why the room was closed. */
  error: ClientError | null = null
  isClosed = false
  /** Settles the pending `connect`, `join` or `watch`. */
  private arrival: ((error: ClientError | null) => void) | null = null
  private isRequested = false
  /** Set if a room that awaits repair has unseated the player, who asks for the seat again when the room continues. */
  private isSeatOwed = false
  /** The room that has last removed this client. */
  private removedFrom: RoomId | null = null
  /** That of the latest match in which this client has played. */
  replayTicket: ReplayTicket | null = null
  private framedAtMs: number | null = null
  private readonly changes = new Listeners<void>()
  private readonly errors = new Listeners<ClientError>()

  private readonly reporter: SeatReporter | null
  private readonly unwatchTab: ReadonlyArray<() => void>

  constructor(private readonly setup: Setup, private readonly opening: Opening) {
    const { clock, seats, tab } = opening
    const { game } = setup
    const tokens = () => seats.tokensOf(this.client.session.room!)
    this.client = new Client(
      {
        link: () => this.refresh(),
        progress: () => this.progressed(),
        seek: seekerOf(this, opening.nodes, setup.relocate),
        output: this.handle,
        error: this.report,
        resumed: () => {
          this.enter()
          this.finder.ask()
        },
        refused: (error) => this.end(error)
      },
      { read: () => tokens().read(), write: (chain) => tokens().write(chain) },
      clock,
      setup.token,
      (name) => name === game?.name ? game.version : undefined,
      { roomList: setup.roomList, skipsEmptyTicks: tab !== null }
    )
    if (game !== undefined && toolsOf(game).load === null) this.use(game)
    this.client.signIn.guest = () => opening.guest(this.client.connection.endpoint?.address)
    this.seating = new Seating(this.client, game, seats, setup.room === undefined, setup.keepSeat)
    this.finder = new Finder(
      this.client,
      this.seating,
      (choose) => this.go(choose),
      this.report,
      optionRulesOf(game)?.defaults
    )
    this.notices = new RoomNotices(this.client, () => this.position.write(), tab?.announce)
    this.position = new PositionWriter({
      ...clock,
      session: () => this.client.session,
      unreportedTicks: () => this.notices.unreportedTicks,
      // While a tab's node restarts, its storage may already be that of another match.
      store: () =>
        this.isClosed || tab?.node.status.stage === "starting"
          ? null
          : this.positionIn(this.client.session.room)
    })
    this.queue = new SeatQueue(this.client, tab?.node, game)
    this.reporter = tab && new SeatReporter(tab.node)
    this.keeper = opening.index && new MatchKeeper(this, opening, opening.index)
    this.avoidance = new NodeAvoidance(this.client, opening.nodes, setup.relocate !== undefined)
    this.events = new Events(this.client)
    this.moves = movesOf(game, (action) =>
      this.sendMove(action).catch((error: ClientError) => {
        throw error.reason === "invalid"
          ? new ClientError("invalid", moveProblem(action, error.message))
          : error
      }))
    this.countdowns = new Countdowns(game, () => clock.nowMs())
    this.unwatchTab = tab === null
      ? []
      : [
        tab.node.onStatus(this.tabChanged),
        tab.node.restarts.add(this.restarted),
        tab.node.moves.add(() => this.refresh())
      ]
  }

  get game() {
    return this.setup.game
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
  get hasMoreRooms() {
    return this.state!.hasMoreRooms === true
  }
  get connection() {
    return this.state!.connection
  }
  get moderation() {
    return this.state!.moderation
  }
  get link() {
    return this.state!.link
  }
  get lobby() {
    return this.state!.lobby
  }
  get turn() {
    return this.state!.turn
  }
  get search() {
    return this.state!.search
  }
  get rated() {
    return this.state!.rated
  }
  get result() {
    return this.state!.result
  }
  get options() {
    return this.state!.options
  }

  /** Completes a game's description while the connection opens. Returns what must be awaited before entering a room. */
  load(): Promise<void> | null {
    const { game, track, trackPrivate } = this.setup
    const load = game && toolsOf(game).load
    if (game === undefined || !load || this.played !== null) return null
    const { optional, required } = load((track ?? trackPrivate) !== undefined)
    optional?.then(
      (whole) => this.predictBy(whole),
      (error) => console.error("hostless: cannot load the game's predictMoves, so moves appear once confirmed.", error)
    )
    if (required === null) {
      this.use(game)
      return null
    }
    this.checkOpen()
    this.isLoading = true
    required.then((loaded) => {
      this.isLoading = false
      this.use(loaded)
      this.arrival?.(null)
    }).catch((error) => this.end(new ClientError("unreachable", `Cannot load the game's code: ${error}`)))
    return this.arrive()
  }

  private use(game: AnyGame): void {
    this.played = game
    this.client.use({ ...this.setup, game }, this.client.session.node?.tickRate ?? game.tickRate)
    if (toolsOf(game).rules !== null) this.predictBy(game)
  }

  private predictBy(whole: AnyGame): void {
    this.client.useSchemas(whole)
    this.optimism ??= whole.predictMove && new OptimisticViews(whole.predictMove, whole)
  }

  start(endpoint: Endpoint, openMs?: number): void {
    const { nodes, tab } = this.opening
    // A light client's Worker replaces a silent replica, and the page must not give up before it does.
    this.client.connection.slackMs = 2 * (nodes.answerMs + (tab?.node.settings.timeouts.suspectAfterMs ?? 0))
    this.client.start(endpoint, openMs)
  }

  readonly subscribe = subscribeTo<RoomState>(this.changes, () => this.state)
  readonly onHostChange = (listener: (change: HostChange) => void): () => void => this.notices.hostChanges.add(listener)
  readonly onRollback = (listener: (rollback: Rollback) => void): () => void => this.notices.onRollback(listener)
  readonly onError = (listener: (error: ClientError) => void): () => void => this.errors.add(listener)

  readonly onEvent: Room["onEvent"] = (listener, options) => {
    const { game } = this.setup
    if (game !== undefined && game.Event === undefined) console.warn("hostless: this game defines no Event.")
    return this.events.listen(listener, options)
  }

  readonly onView: Room["onView"] = viewListener(this.subscribe, () => this.state!)

  readonly onFrame: Room["onFrame"] = frameLoop(() => this.frame(), () => this.isClosed)

  readonly frame = (): Frame<unknown> => {
    const { client, players, privateView, seat, view } = this
    const nowMs = client.clock.nowMs()
    const passedMs = Math.min(250, nowMs - (this.framedAtMs ?? nowMs))
    this.framedAtMs = nowMs
    client.play.flush(nowMs)
    const drawn = client.play.draw(nowMs) ?? { view, points: this.setup.track?.(view) ?? {} }
    this.events.framed()
    // A view that is neither extrapolated nor predicted shows the pending actions, as the room's does.
    const own = drawn.view === this.shown?.view.game && { view }
    const waiting = client.silentMs(nowMs) > waitingAfterMs
    return { privateView, ...drawn, ...own, players, seat, waiting, nowMs, passedMs }
  }

  readonly timeLeft = (timer?: string, key?: unknown): number | null => this.countdowns.timeLeft(timer, key)

  readonly setInput = (input: unknown): void => this.client.setInput(input)

  /** Sends a move as the wire has it, which is `{ move, arg }`. */
  readonly sendMove = async (action: unknown): Promise<void> => {
    this.checkOpen()
    const { client, opening: { tab }, setup: { game } } = this
    if (game !== undefined && game.Action === undefined) {
      throw new ClientError("invalid", "This game has no moves.")
    }
    if (this.seating.superseded !== null && game !== undefined && !game.has.spectatorMoves) {
      throw new ClientError("refused", "Your seat is now being played on another device or in another tab.")
    }
    tab?.node.willPlay()
    const sent = client.send(action)
    if (this.optimism !== undefined) this.refresh()
    await (this.optimism === undefined ? sent : sent.finally(() => this.refresh()))
    this.position.write()
  }

  readonly setReady = (isReady = true): void => {
    if (!this.takeTurns(isReady)) this.client.setReady(isReady)
    if (isReady) this.finder.quick.readied()
    this.refresh()
  }

  readonly addBot = (level: BotLevel = "medium"): void => {
    const { game } = this.setup
    if (game !== undefined && game.bot === undefined) invalid("This game defines no bot.")
    if (!["easy", "medium", "hard"].includes(level)) invalid(`A bot's level is easy, medium or hard, not ${level}.`)
    this.client.addBot(level, this.opening.tab !== null)
  }

  readonly request = async (path: string, init?: NodeRequest): Promise<Response> => {
    const request = this.client.connection.endpoint?.request
    if (request === undefined) throw new ClientError("invalid", "This transport cannot send requests to the node.")
    return request(path, init)
  }

  private readonly orders = new Orders(this, () => this.opening.tab?.node)
  readonly lock = this.orders.lock
  readonly remove = this.orders.remove
  readonly restart = this.orders.restart
  readonly recover = this.orders.recover

  readonly offerCode: Room["offerCode"] = (listener) => {
    const { tab } = this.opening
    if (tab !== null) return tab.offerCode(listener, () => this.link)
    const code = codeOfRoom(this.id) ?? invalid("Only an unlisted room has a code. Connect with unlisted: true.")
    listener({ code, end: null, guests: [] })
    return () => {}
  }

  readonly join = async (options: JoinOptions = {}): Promise<void> => {
    this.checkOpen()
    const claiming = this.keeper?.claim(options, "play")
    if (claiming) await claiming
    await this.finder.enter(options, "play", false).catch((error: ClientError) => {
      if (error.isOutdated) this.end(error)
      throw error
    })
  }
  readonly playHere = (): Promise<void> => this.go(() => this.seating.reclaim())
  readonly watch = (room?: string): Promise<void> =>
    this.go(() => {
      this.seating.choose({ room }, "watch")
      this.finder.quick.stop()
    })
  readonly resume = (seat: SavedSeat): Promise<void> =>
    this.go(() => {
      if (seat.seen !== undefined) this.opening.positions.handOver(seat.room, positionOf(seat.seen))
      this.seating.adopt(seat)
    })

  readonly leave = (): void => {
    if (this.isClosed) return
    // A spectator may have opened the room, and gets that quota back.
    if (this.seating.wanted.token === null) this.client.connection.send({ _tag: "leave" })
    const farewell = farewellOf(this.client, this.opening, this.setup.token)
    this.seating.leave()
    farewell?.()
    this.opening.seats.created = null
    this.keeper?.left()
    this.close()
  }

  readonly close = (): void => {
    const { client, isClosed, seating } = this
    if (!isClosed && client.session.seat !== null) {
      seating.seats.closed = seating.wanted.room
      // The vote has been cast, so the match would begin without the player.
      if (client.mayCancel && client.play.shown?.view.match?.stage === "starting") client.setReady(false)
    }
    this.end(null)
  }

  /** Closes the room for good, because of `error` if there is one. */
  end(error: ClientError | null): void {
    if (this.isClosed) return
    this.position.write()
    this.isClosed = true
    this.error = error
    for (const stop of this.unwatchTab) stop()
    this.keeper?.close(error)
    this.queue.leave()
    this.avoidance.reset()
    // A page that is about to reload shows a notice only briefly, so the next one has to repeat it.
    const wasOwed = this.notices.isOwed
    this.client.close()
    this.notices.reportRollbacks()
    // The updated page finds out whether the play so far has survived the update.
    if (error?.isOutdated && this.opening.tab === null && this.shown !== null && !wasOwed) {
      this.opening.positions.handOver(this.shown.view.room, positionOf(this.client.session.played ?? this.shown.view))
    }
    this.refresh()
    const failure = error ?? new ClientError("cancelled", "The room was closed.")
    const wasFinding = this.finder.cancel(failure)
    if (this.arrival !== null) this.arrival(failure)
    else if (error !== null && !wasFinding) this.report(error)
  }

  checkOpen(): void {
    if (this.isClosed) throw new ClientError("cancelled", "This room is closed. Call connect() again.")
  }

  /** Resolves once the chosen room and seat are shown. */
  async go(choose: () => void): Promise<void> {
    this.checkOpen()
    this.position.write()
    choose()
    this.finder.cancel(replaced())
    this.queue.leave()
    this.opening.tab?.enter?.(this.seating.wanted.room)
    const arrived = this.arrive()
    this.enter()
    this.refresh()
    await arrived
  }

  /** Waits between two attempts to enter. Like them, it rejects if the room is closed or refused. */
  async pause(ms: number): Promise<void> {
    this.checkOpen()
    await this.arrive().finally(this.opening.clock.after(ms, () => this.arrival?.(null)))
  }

  private enter(): void {
    const { link, session } = this.client
    this.isSeatOwed = false
    this.isRequested = this.seating.isChosen && session.isWelcome && link.standing._tag === "open"
    if (!this.isRequested) return
    const { room } = this.seating.wanted
    const stored = room === session.room ? null : this.positionIn(room)?.read() ?? null
    if (room !== session.room) this.notices.isContinued = stored !== null && stored.untilMs === undefined
    this.seating.request(playedOf(stored, this.opening.clock.dateMs()))
  }

  private positionIn(room: RoomId | null): PositionStore | null {
    return room === null || isShowing(room) ? null : this.opening.positions.of(room, this.client.session.node!.cluster)
  }

  private arrive(): Promise<void> {
    this.arrival?.(replaced())
    return new Promise((resolve, reject) => {
      this.arrival = (error) => {
        this.arrival = null
        if (error === null) resolve()
        else reject(error)
      }
    })
  }

  private readonly report = (error: ClientError): void =>
    this.errors.isEmpty ? console.error(error) : this.errors.emit(error)

  private readonly handle: ClientEvents["output"] = (output) => {
    if (this.isClosed) return output._tag === "set-back" ? this.notices.handle(output) : undefined
    if (output._tag === "action-settled") return this.position.handle(output)
    if (output._tag === "stranger") return this.end(otherGame(output.game, this.client.session.node!.game))
    if (output._tag === "welcomed") this.welcomed(output.node)
    else if (output._tag === "refused") {
      this.refused(new ClientError(isOptionsProblem(output.detail) ? "invalid" : output.reason, output.detail))
    } else if (output._tag === "behind") this.behind(output.detail)
    else if (output._tag === "seated") this.seated(output.seat)
    else if (output._tag === "passed" && output.message._tag === "cluster") {
      this.opening.nodes.learn(output.message.elsewhere)
      if (this.opening.tab === null) this.avoidance.check()
    } else if (output._tag === "passed" && output.message._tag === "busy") this.turnedAway(output.message.cause)
    else if (output._tag === "passed" && output.message._tag === "queued") {
      this.queued.emit(this.client.connection.queue)
    } else if (output._tag === "passed" && output.message._tag === "found") this.finder.found(output.message)
    else if (output._tag === "passed" && output.message._tag === "replay-ticket") {
      this.replayTicket = output.message
      if (output.message.pass !== null) keepPass(this.setup.storage, output.message.pass)
    } else if (output._tag === "passed" && output.message._tag === "room-placed") {
      this.client.play.placed(output.message.isPaused)
    } else if (output._tag === "viewed") {
      this.notices.showing(this.opening.tab?.node.place.match ?? "")
      const { seat, shown } = this.client.play
      if (shown !== null) this.reporter?.viewed(shown.view, seat)
      this.takeTurns(this.client.isReady)
      this.finder.quick.viewed()
      if (this.isSeatOwed) this.enter()
    }
    this.refresh()
    this.seating.checkOptions()
    this.notices.handle(output)
    this.position.handle(output)
    this.events.update(this.seating.isNew)
  }

  private progressed(): void {
    const download = this.client.connection.pieces.download(this.opening.clock.nowMs())
    if (download === undefined) return
    if (this.arrival !== null) {
      this.opening.tab?.showProgress?.(download)
      this.setup.onProgress?.(download)
    }
    this.refresh()
  }

  private seated(seat: SeatId): void {
    const { profile: { name }, room, token } = this.seating.wanted
    if (token !== null) this.reporter?.seated({ room, seat, token, name })
    this.seating.seated(seat)
    this.opening.tab?.showRemoval?.(false)
    this.finder.quick.wait()
    this.queue.leave()
    if (name !== defaultName) this.opening.tab?.node.introduce({ name })
  }

  /** Takes a seat that has become free, or gives one up for a player who waits. Returns whether it has done either. */
  private takeTurns(isReady: boolean): boolean {
    const { queue, seating } = this
    if (this.setup.spectate !== "if-full") return false
    const role = queue.isSeatFree ? "play" : queue.isTurnOver(isReady) ? "watch" : null
    if (role === null) return false
    if (role === "play") queue.request()
    else queue.enter(true)
    seating.choose({}, role)
    this.client.setReady(false)
    this.enter()
    return true
  }

  private readonly restarted = (restart: Restart): void => {
    this.notices.switched(restart === "abandoned" && this.shown !== null ? this.shown.view.clock : null)
    this.client.reset()
    this.seating.restore()
    this.isRequested = false
    this.refresh()
  }

  private readonly tabChanged = ({ failure, mustReload, stage }: TabStatus): void => {
    if (mustReload) return this.end(new ClientError("outdated", "The game was updated. Reload the page to continue."))
    if (stage === "refused") return this.end(new ClientError("removed", failure!))
    // A node that is about to restart must confirm nothing more.
    if (stage === "starting") this.client.connection.hangUp()
    this.refresh()
  }

  private welcomed(node: typeof Welcome.Type): void {
    const { game } = this.setup
    if (game !== undefined && node.game !== game.name) return this.end(otherGame(node.game, game.name))
    this.error = null
    this.avoidance.reset()
    if (this.state === null && this.played !== null && node.tickRate !== this.played.tickRate) this.use(this.played)
    if (!this.isRequested) this.enter()
    this.finder.ask()
  }

  /** A deploy has not reached this node yet. Another node, or another attempt through a load balancer, may do. */
  private behind(detail: string): void {
    const { connection } = this.client
    this.error = new ClientError("version", detail)
    this.opening.nodes.demote(connection.endpoint!)
    connection.hangUp()
  }

  /** The node is full. Another node, or another attempt through a load balancer, may do. */
  private turnedAway(cause: FullCause): void {
    const { connection } = this.client
    // A message has just arrived from it.
    const endpoint = connection.endpoint!
    this.error = fullError(cause)
    this.opening.nodes.demote(endpoint)
    connection.hangUp()
  }

  private refused(error: ClientError): void {
    const { reason } = error
    // The tokens stay in the storage, for a reload or for `keepSeat`.
    if (reason === "outdated" || reason === "version" || (reason === "auth" && this.client.session.node?.accounts)) {
      return this.end(error)
    }
    this.keeper?.refused(error)
    if (reason === "removed") this.removedFrom = this.seating.wanted.room
    // The built-in page, which has no game, explains a removal itself.
    if (reason === "removed" && this.game !== undefined) this.opening.tab?.showRemoval?.(true)
    // The seat is still in the stored room, and a repair brings it back.
    this.isSeatOwed = awaitsRepair(reason) && this.arrival === null && this.seating.wanted.token !== null
    if (!awaitsRepair(reason)) this.seating.refused(reason === "token")
    if ((reason === "no-room" || reason === "expired") && isUnlisted(this.seating.wanted.room)) this.seating.forget()
    if (this.arrival === null && this.finder.quick.recover(error)) return
    const waitsForSeat = this.setup.spectate === "if-full" && !this.finder.quick.isRunning
    if (waitsForSeat && (reason === "full" || reason === "started")) return this.queue.enter(false)
    this.queue.leave()
    // A listener may look at `connection`.
    if (this.arrival === null && (reason === "token" || reason === "removed")) this.refresh()
    if (this.arrival === null) this.report(error)
    else if (reason !== "token" || this.seating.retry === undefined) this.arrival(error)
  }

  private refresh(): void {
    const { client, error, isClosed, opening: { tab }, state: before } = this
    this.shown = client.play.shown ?? this.shown
    if (this.shown !== null) {
      const circumstances = {
        error,
        isClosed,
        isSuperseded: this.seating.superseded !== null,
        isRemoved: this.removedFrom === this.shown.view.room && client.play.seat === null,
        link: withRoom(gameLinkOf(client, this.opening), this.shown.view.room),
        tab: tab?.node
      }
      const confirmed = stateOf(before, client, this.shown, circumstances)
      this.countdowns.see(this.shown, confirmed.connection.status)
      const predicted = this.optimism?.views(
        this.shown,
        client.session.actions,
        confirmed.seat,
        client.play.idles
      )
      const context = contextOf(before, this.shown, confirmed.seat, this.game, client.clock, this.replayTicket)
      const state = {
        ...confirmed,
        ...predicted,
        ...context,
        ...context && this.seating.superseded && { search: null }
      }
      this.state = state
      if (!isClosed && this.isRequested && this.seating.hasArrived) this.arrival?.(null)
      if (Object.entries(state).some(([name, value]) => value !== before?.[name as keyof RoomState])) {
        this.changes.emit()
      }
    }
    if (!this.isClosed) this.keeper?.update()
    this.updates.emit()
  }
}
