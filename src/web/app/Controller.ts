/**
 * Connects the parts of the page: routes messages from the node to `Play` and the atoms, passes frames to the scene,
 * and sends the player's actions to the node.
 */
import type { Atom, Registry } from "@effect-atom/atom-react"
import { Effect } from "effect"
import { isOpen } from "../../core/Match.ts"
import * as Acts from "../../core/screen/Acts.ts"
import { type KeptSeat, offered } from "../../core/screen/KeptSeats.ts"
import type * as NodeLink from "../../core/screen/NodeLink.ts"
import * as Session from "../../core/screen/State.ts"
import { step } from "../../core/screen/Step.ts"
import * as Views from "../../core/screen/Views.ts"
import { protocolVersion } from "../../protocol/Discovery.ts"
import { mainRoom, type Profile, type RoomId, type SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { BotLevel, Cluster, HostChanged, Welcome } from "../../protocol/Session.ts"
import { isShowing } from "../../protocol/Showing.ts"
import { guard } from "../../protocol/Validation.ts"
import { RoomView } from "../../protocol/View.ts"
import type { ScenePlayer } from "../Scene.ts"
import { Controls } from "./controls/Controls.ts"
import type { Carried } from "./net/Carried.ts"
import * as Connection from "./net/Connection.ts"
import type { Arrival } from "./net/Moving.ts"
import { pageInfo } from "./net/PageInfo.ts"
import * as Place from "./net/Place.ts"
import { bannerOf, newest, type Situation } from "./play/Banner.ts"
import { BotDepartures } from "./play/BotDepartures.ts"
import * as Evening from "./play/Evening.ts"
import * as Halt from "./play/Halt.ts"
import { machineOf, seatAtHost } from "./play/Machines.ts"
import { isSame, matchShown } from "./play/MatchShown.ts"
import { isMuted, Measures } from "./play/Measures.ts"
import { Play, waitingAfterMs } from "./play/Play.ts"
import { Replaying } from "./play/Replaying.ts"
import { scoreLines } from "./play/ScoreLines.ts"
import { SceneHost } from "./scenes/SceneHost.ts"
import { Sounds } from "./sound/Sounds.ts"
import * as state from "./state.ts"
import { reducedMotion, theme } from "./theme.ts"
import { words } from "./words/words.ts"

const pingEveryMs = 1_000
/** Ping interval during a match. The match freezes if the node hears nothing from a player for `freezeAfterMs`. */
const heardEveryMs = 90
const pingsKept = 5
/** Inputs are resent on a timer too, because a hidden page draws no frames. */
const flushEveryMs = 100
const reignsMax = 32

const isView = guard(RoomView)

export class Controller {
  readonly controls: Controls
  readonly sounds: Sounds
  readonly play: Play
  readonly field: SceneHost
  readonly replaying: Replaying
  session = Session.initial({ version: protocolVersion, isView, foresees: true })
  readonly connection: Connection.Connection
  private players: ReadonlyMap<number, ScenePlayer> = new Map()
  private link: NodeLink.NodeLink | null = null
  private changed: Situation["changed"] = null
  private lost: Situation["lost"] = null
  private readonly measures = new Measures()
  private readonly botDepartures = new BotDepartures()
  private moved: Required<Situation>["moved"] = null
  /** The state from before a move, until the game is visible again and the banner can explain it. */
  private unexplained: Carried | null = null
  private resumes = false
  private told = false
  private acts = Acts.initial
  private pingedAtMs = -Infinity
  private pings: ReadonlyArray<number> = []
  private framedAtMs = performance.now()

  constructor(private readonly registry: Registry.Registry, private readonly arrival: Arrival) {
    this.sounds = new Sounds(Place.isMuted())
    this.set(state.muted, Place.isMuted())
    this.set(state.demoUrl, Place.demoUrl())
    this.set(state.evening, Evening.fromText(Place.evening()))
    this.controls = new Controls(() => this.get(state.presence).stance === "playing")
    this.connection = Connection.make(this.arrival.key, {
      link: this.linked,
      connected: () => this.put({ _tag: "connected" }),
      message: (message) => this.put({ _tag: "received", message }),
      elsewhere: () => this.get(state.cluster)?.elsewhere ?? [],
      luggage: this.luggage,
      carried: this.carried
    })
    this.play = new Play(60, this.connection.send)
    const { controls, play } = this
    this.field = new SceneHost(registry, {
      input: {
        onDirection: controls.onDirection,
        onPress: controls.onPress,
        get direction() {
          return controls.direction
        },
        set: (input) => play.want(input, performance.now())
      },
      sound: this.sounds,
      reducedMotion,
      theme,
      seat: () => play.seat,
      announce: (text) => this.set(state.spoken, text)
    })
    this.replaying = new Replaying(registry, {
      ask: (path, method, body) => this.ask(path, method, body),
      watch: (room) => this.watch(room),
      sit: (room, profile) => this.enter(room, "joining", { token: Place.token(), profile }),
      lobby: (room) => this.enter(room, "lobby")
    })
    const moved = this.arrival.moved
    if (moved !== null) Place.rememberProfile(moved.profile)
    const room = moved?.room ?? Place.playedRoom()
    const profile = moved?.profile ?? Place.profile()
    if (room !== null && profile !== null && (moved === null || moved.token !== null)) this.join(room, profile)
    else if (moved !== null) this.watch(moved.room)
    else if (Place.demoUrl() !== null) this.watch(mainRoom)
    if (arrival.carried !== null) this.restore(arrival.carried)
  }

  /** Starts the connection, the timers and the frame loop. They run until the page is closed. */
  start(): void {
    Effect.runFork(this.connection.run)
    setInterval(() => this.connection.send({ _tag: "ping", at: performance.now() }), pingEveryMs)
    setInterval(() => this.play.flush(performance.now()), flushEveryMs)
    requestAnimationFrame(this.frame)
    // Turning a phone changes the field's shape, and a committed game may send no view for a long time.
    addEventListener("resize", () => this.describe())
    this.replaying.start()
  }

  // ------------------------------------------------------------------ player actions

  /** Takes a seat. With `options`, first creates the room if it does not exist. */
  join(room: RoomId, profile: Profile, options: RoomOptions | null = null): void {
    if (options !== null) this.connection.send({ _tag: "open", room, options })
    Place.rememberProfile(profile)
    Place.rememberRoom(room)
    this.enter(room, "joining", { token: Place.token(), profile })
  }

  /** Shows a room without playing in it. */
  watch(room: RoomId): void {
    Place.rememberRoom(null)
    this.play.unseat()
    this.enter(room, "watching")
  }

  /** Resumes a seat whose tab was closed. */
  goOn({ profile, room, token }: KeptSeat): void {
    Place.useToken(token)
    this.join(room, profile)
  }

  /** Gives up the seat and returns to the lobby. The game stays visible behind it. */
  leave(): void {
    this.put({ _tag: "leave" })
    Place.forgetSeat()
    Place.rememberRoom(null)
    this.play.unseat()
    this.set(state.presence, { stance: "lobby", room: this.room, refusal: null })
  }

  /** Asks the node to continue without the missing members. The result arrives as a cluster update. */
  recover(): void {
    void this.ask("api/recover", "POST")
  }

  /** Adds a bot, which gives up its seat when another person joins. */
  addBot(level: BotLevel): void {
    this.connection.send({ _tag: "add-bot", level })
  }

  /** Takes the seat back from another window. */
  playHere(): void {
    const profile = Place.profile()
    if (this.room !== null && profile !== null) this.join(this.room, profile)
  }

  /** Leaves the seat to the other window, so that this one can join as a new player. */
  takeOther(): void {
    Place.renewToken()
    Place.rememberRoom(null)
    this.set(state.presence, { stance: "lobby", room: this.room, refusal: null })
  }

  /** Marks the player as ready, or no longer ready, for a match or rematch. */
  wantMatch(wants: boolean): void {
    this.acts = Acts.want(this.acts, wants)
    this.updateMatch()
  }

  setMuted(muted: boolean): void {
    this.sounds.mute(muted)
    Place.rememberMuted(muted)
    this.set(state.muted, muted)
    if (!muted) this.sounds.play("join")
  }

  /** Shows a room behind the lobby. */
  preview(room: RoomId): void {
    if (this.get(state.presence).stance === "lobby" && room !== this.room) this.enter(room, "lobby")
  }

  /** Sends an authenticated HTTP request to this page's node. */
  ask(path: string, method: "GET" | "POST" = "GET", body?: string | Blob): Promise<Response> {
    const headers = Place.headersWith(this.arrival.key)
    return fetch(Place.beside(path), { method, headers, cache: "no-store", ...(body !== undefined && { body }) })
  }

  private get room(): RoomId | null {
    return this.session.room
  }

  // ------------------------------------------------------------------ the field

  private async loadScene(game: string, tickRate: number): Promise<void> {
    const scene = await this.field.load(game, () => this.ask("game"))
    if (scene === null) return this.abandonMove()
    this.put({ _tag: "reads", codec: this.play.use(scene, tickRate) })
    this.describe()
    this.updatePlayers()
  }

  private readonly frame = (): void => {
    requestAnimationFrame(this.frame)
    const now = performance.now()
    this.controls.poll(now)
    this.play.flush(now)
    this.updateBanner(now)
    const drawn = this.play.draw(now)
    const shown = this.play.shown
    if (drawn !== null && shown !== null) {
      if (this.unexplained !== null && this.field.scene !== null) void this.explainMove(this.unexplained)
      const silentMs = this.silentMs(now)
      this.field.draw({
        ...drawn,
        players: this.players,
        seat: this.play.seat,
        seq: shown.view.seq,
        clock: shown.view.clock,
        epoch: shown.epoch,
        log: this.get(state.cluster)?.log ?? null,
        host: this.get(state.cluster)?.host?.name ?? null,
        silentMs,
        waiting: silentMs > waitingAfterMs,
        stage: shown.view.match?.stage ?? null,
        nowMs: now,
        passedMs: Math.min(250, now - this.framedAtMs)
      })
    }
    this.framedAtMs = now
  }

  // ------------------------------------------------------------------ messages

  private readonly linked = (link: NodeLink.NodeLink): void => {
    if (link.standing._tag !== "open") this.told = false
    this.link = link
    this.set(state.link, link.standing)
    this.updateBanner(performance.now())
  }

  private readonly luggage = (): Arrival["moved"] => {
    const { seat } = this.session
    const profile = seat?.profile ?? Place.profile()
    if (this.room === null || isShowing(this.room) || profile === null || this.get(state.presence).stance === "lobby") {
      return null
    }
    return { room: this.room, token: seat?.token ?? null, profile }
  }

  private readonly carried = (): Carried => ({
    frame: this.get(state.lastFrame) ?? this.field.snapshot(),
    aspect: this.get(state.aspect),
    goal: this.get(state.goal),
    scoreMax: this.get(state.scoreMax),
    scores: this.get(state.scores),
    evening: this.get(state.evening),
    reigns: this.get(state.reigns),
    isMuted: this.get(state.muted),
    node: this.get(state.node)?.name ?? words.halt.thisNode,
    epoch: this.play.shown?.epoch ?? this.get(state.cluster)?.epoch ?? 0
  })

  /** Shows what the previous page showed, until this one has caught up. */
  private restore(carried: Carried): void {
    this.moved = "arriving"
    this.unexplained = carried
    this.set(state.lastFrame, carried.frame)
    this.set(state.aspect, carried.aspect)
    this.set(state.goal, carried.goal)
    this.set(state.scoreMax, carried.scoreMax)
    this.set(state.scores, carried.scores)
    this.set(state.reigns, carried.reigns)
    this.set(state.evening, carried.evening)
    Place.rememberEvening(Evening.toText(carried.evening))
    if (carried.isMuted) this.setMuted(true)
  }

  /** The game may never appear after a move, so the page stops showing the old one. */
  private abandonMove(): void {
    this.unexplained = this.moved = null
    this.set(state.lastFrame, null)
  }

  /** The host change that made this page move was announced before it arrived, so the page asks for it. */
  private async explainMove({ epoch, node }: Carried): Promise<void> {
    this.unexplained = null
    const { lastChange } = await pageInfo((path) => this.ask(path)).catch(() => ({ lastChange: undefined }))
    const isMissed = lastChange !== undefined && lastChange.epoch > epoch && this.changed === null &&
      (lastChange.room ?? this.room) === this.room
    const atMs = performance.now()
    if (isMissed) this.hostChanged(lastChange, atMs)
    this.moved = { from: node, to: this.get(state.node)?.name ?? words.halt.thisNode, atMs }
  }

  /** Simulates a lost message, for tests. */
  dropBase(): void {
    this.session = { ...this.session, views: Views.reconnect(this.session.views) }
  }

  private put(input: Session.Input): void {
    const { outputs, state: next } = step(this.session, input, performance.now())
    this.session = next
    for (const output of outputs) this.handle(output)
  }

  private handle(output: Session.Output): void {
    const now = performance.now()
    switch (output._tag) {
      case "send":
        this.connection.send(output.message)
        return
      case "welcomed":
        return this.welcomed(output.node)
      case "stranger":
        return location.reload()
      case "viewed":
        this.play.viewed(output.shown, Session.seatIn(this.session, output.shown.view), now)
        return this.viewed()
      case "seated":
        this.play.seated(output.seat)
        this.keepSeat(output.seat)
        this.set(state.presence, { stance: "playing", room: this.room, refusal: null })
        return this.updatePlayers()
      case "refused":
        return this.refused(output.reason)
      case "lost":
        this.lost = { notice: output.lost, atMs: now }
        return
      case "set-back":
        return
      case "passed":
        return this.passed(output.message, now)
    }
  }

  private passed(message: Session.Passed, nowMs: number): void {
    switch (message._tag) {
      case "pong":
        return this.pinged(Math.max(0, nowMs - message.at))
      case "cluster":
        this.told = true
        this.set(state.cluster, message)
        if (this.room === null) this.preview(this.firstRoom(message.rooms))
        return this.updatePlayers()
      case "host-changed":
        return this.hostChanged(message, nowMs)
    }
  }

  /** The room to show first: one where this browser has a seat to resume, or else the first. */
  private firstRoom(rooms: Cluster["rooms"]): RoomId {
    const played = Place.keptSeats().find((kept) => rooms.some(({ room }) => room === kept.room))
    return played?.room ?? rooms[0]?.room ?? mainRoom
  }

  private keepSeat(number: SeatId): void {
    const { room, seat } = this.session
    if (room !== null && seat !== null && !isShowing(room)) {
      Place.keepSeat({ room, seat: number, token: seat.token, profile: seat.profile })
    }
  }

  /** Reports the lowest recent ping. Higher ones mostly measure how busy this page was. */
  private pinged(ms: number): void {
    this.pings = [...this.pings, ms].slice(-pingsKept)
    this.set(state.pingMs, Math.min(...this.pings))
  }

  private welcomed(node: typeof Welcome.Type): void {
    // If the request fails, the connection has broken too, and the next welcome asks again.
    void pageInfo((path) => this.ask(path)).then(({ resumes }) => this.resumes = resumes === true, () => {})
    this.set(state.node, node)
    this.pings = []
    this.play.reconnected()
    // Browsers cache failed module imports, so only a reload fetches the scene again.
    if (this.get(state.sceneError) !== null) return location.reload()
    void this.replaying.look(true)
    if (this.field.scene === null) void this.loadScene(node.game, node.tickRate)
  }

  private refused(reason: keyof typeof words.refusals): void {
    const detail = words.refusals[reason]
    this.abandonMove()
    this.play.unseat()
    if (reason === "started") return this.set(state.presence, { stance: "watching", room: this.room, refusal: detail })
    if (reason === "ended" || reason === "closed") this.play.enter()
    Place.rememberRoom(null)
    this.set(state.presence, {
      stance: reason === "token" ? "elsewhere" : "lobby",
      room: this.room,
      refusal: detail
    })
    this.updatePlayers()
  }

  private hostChanged(notice: HostChanged, atMs: number): void {
    const { from, to } = notice
    this.changed = {
      notice,
      atMs,
      from: from === null ? null : this.machineOf({ ...from, self: false }),
      to: this.machineOf(to)
    }
    this.set(state.reigns, [...this.get(state.reigns), notice].slice(-reignsMax))
    if (notice.cause !== "start") this.sounds.play("hostChange")
  }

  private enter(room: RoomId, stance: state.Stance, player: Session.Player | null = null): void {
    if (room !== this.room) {
      this.play.enter()
      this.set(state.hasView, false)
      this.set(state.scores, [])
    }
    this.set(state.presence, { stance, room, refusal: null })
    this.put({ _tag: "enter", room, player })
  }

  // ------------------------------------------------------------------ state derived from views

  private describe(): void {
    this.field.describe(this.play.shown?.view.game)
  }

  private viewed(): void {
    this.set(state.hasView, true)
    if (isShowing(this.room)) this.set(state.showingAt, this.play.shown!.view.clock)
    this.describe()
    this.updatePlayers()
    this.updateMatch()
    this.updateModeration()
  }

  private updateModeration(): void {
    const { view } = this.play.shown!
    this.measures.viewed(view, performance.now())
    this.botDepartures.viewed(view, performance.now())
    const moderation = view.moderation ?? null
    if (!isSame(moderation, this.get(state.moderation))) this.set(state.moderation, moderation)
  }

  /** Runs on each view rather than on a timer, because browsers throttle timers in hidden tabs. */
  private updateMatch(): void {
    const view = this.play.shown?.view
    const match = view?.match ?? null
    const { seat } = this.play
    if (view === undefined || match === null) return this.set(state.match, null)
    this.acts = Acts.viewed(this.acts, view)
    if (isOpen(match)) this.joinAfterMatch(view)
    if (seat !== null) {
      const now = performance.now()
      if (now - this.pingedAtMs >= heardEveryMs) {
        this.pingedAtMs = now
        this.connection.send({ _tag: "ping", at: now })
      }
      const [acts, due] = Acts.due(this.acts, view, seat, now)
      this.acts = acts
      if (due !== null) this.connection.send({ _tag: "act", ...due })
    }
    const summary = this.get(state.cluster)?.rooms.find(({ room }) => room === view.room)
    const shown = matchShown(view, {
      seat,
      wants: this.acts.wants,
      tickRate: this.get(state.node)?.tickRate ?? 60,
      seatsMin: summary?.seatsMax ?? 2,
      winner: this.field.scene?.winner?.(view.game) ?? null
    })
    if (!isSame(shown, this.get(state.match))) this.set(state.match, shown)
  }

  /** A player who arrived during a match has been watching. Seats them once there is room. */
  private joinAfterMatch({ room, seats }: RoomView): void {
    const { refusal, stance } = this.get(state.presence)
    const profile = Place.profile()
    if (stance !== "watching" || refusal === null || profile === null) return
    const seatsMax = this.get(state.cluster)?.rooms.find((summary) => summary.room === room)?.seatsMax ?? 0
    if (Object.values(seats).filter(({ away }) => !away).length < seatsMax) this.join(room, profile)
  }

  private updatePlayers(): void {
    const cluster = this.get(state.cluster)
    this.set(state.hostName, cluster?.host == null ? null : this.machineOf(cluster.host))
    const view = this.play.shown?.view
    if (view === undefined) return
    const hosting = isShowing(view.room) ? null : seatAtHost(cluster, view)
    const players = new Map<number, ScenePlayer>()
    for (const [key, { away, profile }] of Object.entries(view.seats)) {
      players.set(Number(key), { seat: Number(key), ...profile, away, hosts: Number(key) === hosting })
    }
    this.players = players
    const seated = [...players.values()]
    if (!isSame(seated, this.get(state.players))) this.set(state.players, seated)
    const mayGoOn = this.get(state.presence).stance === "lobby" && [...players.values()].some(({ away }) => away)
    const offers = mayGoOn ? offered(Place.keptSeats(), view) : []
    if (!isSame(offers, this.get(state.offers))) this.set(state.offers, offers)
    // Until the scene has loaded, the scores carried over from another node stay.
    const { scene } = this.field
    if (scene === null) return
    const lines = scoreLines(seated, scene.standings?.(view.game) ?? [], this.play.seat)
    if (!isSame(lines, this.get(state.scores))) {
      this.remember(Evening.winners(this.get(state.scores), lines))
      this.set(state.scores, lines)
    }
  }

  private remember(winners: ReturnType<typeof Evening.winners>): void {
    if (winners.length === 0 || isShowing(this.room)) return
    const evening = Evening.including(this.get(state.evening), winners, this.get(state.hostName))
    Place.rememberEvening(Evening.toText(evening))
    this.set(state.evening, evening)
  }

  /** How long the game has appeared to be stalled, judging by the last view. */
  private silentMs(nowMs: number): number {
    const isHosted = this.get(state.link)._tag === "open" && this.get(state.cluster)?.host != null
    return this.play.isRecorded || (this.play.isCommitted && isHosted) ? 0 : nowMs - this.play.viewedAtMs
  }

  private machineOf(node: Parameters<typeof machineOf>[0]): string {
    // In the demo every node is on this machine, so they go by their names.
    if (this.get(state.demoUrl) !== null) return node.name
    return machineOf(node, this.play.shown?.view.seats ?? {}, Place.isAtThisMachine)
  }

  /** Updates the banner and the halt card. */
  private updateBanner(nowMs: number): void {
    const cluster = this.get(state.cluster)
    const halt = this.halt(nowMs)
    const banner = halt !== null ? null : bannerOf({
      link: this.get(state.link),
      silentMs: this.play.shown === null ? null : this.silentMs(nowMs),
      host: cluster?.host == null ? null : this.machineOf(cluster.host),
      tooSlow: cluster?.tooSlow ?? [],
      told: this.told,
      isMuted: isMuted(this.play.shown?.view.moderation, this.play.seat),
      measure: newest(this.measures.last, this.botDepartures.last),
      moved: this.moved,
      changed: this.changed,
      lost: this.lost
    }, nowMs)
    if (!isSame(halt, this.get(state.halt))) this.set(state.halt, halt)
    if (!isSame(banner, this.get(state.banner))) this.set(state.banner, banner)
  }

  private halt(nowMs: number): Halt.Halt | null {
    const { link } = this
    const cluster = this.get(state.cluster)
    const node = this.get(state.node)
    if (link === null) return null
    if (link.standing._tag === "open") return cluster === null ? null : Halt.ofCluster(cluster)
    return Halt.ofLink({
      link,
      node: node?.name ?? null,
      isHere: Place.isAtThisMachine,
      others: (cluster?.nodes ?? []).flatMap(({ name, self, state }) => self || state !== "up" ? [] : [name]),
      plays: this.play.seat !== null,
      seatKeptMs: node?.seatKeptMs ?? null,
      resumes: this.resumes
    }, nowMs)
  }

  private get<A>(atom: Atom.Atom<A>): A {
    return this.registry.get(atom)
  }

  private set<A>(atom: Atom.Writable<A>, value: A): void {
    this.registry.set(atom, value)
  }
}
