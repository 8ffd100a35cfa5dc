/**
 * Connects the parts of the page to its `Client`: routes the client's outputs to the atoms, passes frames to the scene,
 * and turns the player's choices into requests.
 */
import type { Atom, Registry } from "@effect-atom/atom-react"
import { Client, type ClientEvents } from "../../client/Client.ts"
import { type Play, waitingAfterMs } from "../../client/Play.ts"
import type { Endpoint } from "../../client/Transport.ts"
import { webSocketEndpoint } from "../../client/WebSocketEndpoint.ts"
import { isOpen } from "../../core/Match.ts"
import type { KeptSeat } from "../../core/screen/KeptSeats.ts"
import type * as NodeLink from "../../core/screen/NodeLink.ts"
import type * as Session from "../../core/screen/State.ts"
import { mainRoom, type Profile, type RoomId, type SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { BotLevel, Cluster, Welcome } from "../../protocol/Session.ts"
import { isShowing } from "../../protocol/Showing.ts"
import type { RoomView } from "../../protocol/View.ts"
import { Controls } from "./controls/Controls.ts"
import { Cable } from "./net/Cable.ts"
import type { Carried } from "./net/Carried.ts"
import type { Arrival } from "./net/Moving.ts"
import { pageInfo } from "./net/PageInfo.ts"
import * as Place from "./net/Place.ts"
import { seek } from "./net/Seeking.ts"
import { Notices } from "./Notices.ts"
import * as Evening from "./play/Evening.ts"
import { Replaying } from "./play/Replaying.ts"
import { RoomDisplay } from "./RoomDisplay.ts"
import { loadRules } from "./rules/loadRules.ts"
import { SceneHost } from "./scenes/SceneHost.ts"
import { Sounds } from "./sound/Sounds.ts"
import * as state from "./state.ts"
import { reducedMotion, theme } from "./theme.ts"
import { words } from "./words/words.ts"

export class Controller {
  readonly cable = new Cable()
  readonly client: Client
  readonly controls: Controls
  readonly sounds: Sounds
  readonly play: Play
  readonly field: SceneHost
  readonly replaying: Replaying
  readonly own: Arrival["own"]
  private readonly node: Endpoint
  private readonly display: RoomDisplay
  private readonly notices: Notices
  private framedAtMs = performance.now()

  constructor(private readonly registry: Registry.Registry, private readonly arrival: Arrival) {
    this.sounds = new Sounds(Place.isMuted())
    this.set(state.muted, Place.isMuted())
    this.set(state.demoUrl, Place.demoUrl())
    this.set(state.evening, Evening.fromText(Place.evening()))
    this.controls = new Controls(() => this.get(state.presence).stance === "playing")
    this.own = arrival.own
    this.node = this.cable.to(arrival.own?.endpoint ?? webSocketEndpoint(Place.beside("./"), arrival.key, WebSocket))
    this.client = new Client({
      link: this.linked,
      seek: () => seek(this.client, this.node, { luggage: this.luggage, carried: this.carried }).then(() => null),
      output: this.handle,
      error: (error) => this.field.report(error)
    }, Place.tokens)
    this.play = this.client.play
    const { controls, play } = this
    this.field = new SceneHost(registry, {
      input: {
        onDirection: controls.onDirection,
        onPress: controls.onPress,
        get direction() {
          return controls.direction
        },
        set: (input) => this.setInput(input)
      },
      sound: this.sounds,
      reducedMotion,
      theme,
      seat: () => play.seat,
      announce: (text) => this.set(state.spoken, text)
    })
    this.display = new RoomDisplay(registry, this.client, this.field)
    this.notices = new Notices(registry, this.client, this.display, this.sounds, this.pageInfo)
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
    if (arrival.carried !== null) this.notices.restore(arrival.carried)
    if (arrival.carried?.isMuted === true) this.setMuted(true)
  }

  /** Starts the connection and the frame loop. They run until the page is closed. */
  start(): void {
    this.client.start(this.node)
    requestAnimationFrame(this.frame)
    // Turning a phone changes the field's shape, and a committed game may send no view for a long time.
    addEventListener("resize", () => this.display.describe())
    if (this.own === undefined) this.replaying.start()
  }

  // ------------------------------------------------------------------ player actions

  /** Takes a seat. With `options`, first creates the room if it does not exist. */
  join(room: RoomId, profile: Profile, options: RoomOptions | null = null): void {
    if (options !== null) this.client.connection.send({ _tag: "open", room, options })
    Place.rememberProfile(profile)
    Place.rememberRoom(room)
    this.enter(room, "joining", { token: Place.token(), profile })
  }

  /** Shows a room without playing in it. */
  watch(room: RoomId): void {
    Place.rememberRoom(null)
    this.enter(room, "watching")
  }

  /** Resumes a seat whose tab was closed. */
  goOn({ profile, room, token, tokens }: KeptSeat): void {
    Place.useToken(token, tokens)
    this.join(room, profile)
  }

  /** Gives up the seat and returns to the lobby. The game stays visible behind it. */
  leave(): void {
    this.client.leave()
    Place.forgetSeat()
    Place.rememberRoom(null)
    this.set(state.presence, { stance: "lobby", room: this.room, refusal: null })
  }

  /** Asks the node to continue without the missing members. The result arrives as a cluster update. */
  recover(): void {
    void this.ask("api/recover", "POST")
  }

  /** Adds a bot, which gives up its seat when another person joins. */
  addBot(level: BotLevel): void {
    this.client.connection.send({ _tag: "add-bot", level })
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
    this.client.setReady(wants)
    this.display.updateMatch()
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
    if (this.own !== undefined) return this.own.ask(path, body)
    const headers = Place.headersWith(this.arrival.key)
    return fetch(Place.beside(path), { method, headers, cache: "no-store", ...(body !== undefined && { body }) })
  }

  private get room(): RoomId | null {
    return this.client.session.room
  }

  private readonly pageInfo = () => pageInfo((path) => this.ask(path))

  // ------------------------------------------------------------------ the field

  private async loadScene(game: string, tickRate: number): Promise<void> {
    const scene = await this.field.load(game, () => this.ask("game"))
    if (scene === null) return this.notices.abandonMove()
    this.client.use(scene, tickRate)
    this.display.describe()
    this.display.updatePlayers()
    if (scene.game.View !== undefined) return
    await loadRules(game, () => this.ask("game"), (rules) => this.client.useRules(rules))
  }

  /** An invalid input is reported and dropped, and the scene keeps running. */
  private setInput(input: unknown): void {
    try {
      this.client.setInput(input)
    } catch (error) {
      this.field.report(error)
    }
  }

  private readonly frame = (): void => {
    requestAnimationFrame(this.frame)
    const now = performance.now()
    this.controls.poll(now)
    this.play.flush(now)
    this.notices.updateBanner(now)
    const drawn = this.play.draw(now)
    const shown = this.play.shown
    if (drawn !== null && shown !== null) {
      if (this.field.scene !== null) this.notices.drawn()
      const silentMs = this.client.silentMs(now)
      this.field.draw({
        ...drawn,
        players: this.display.players,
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
    if (link.standing._tag !== "open") this.notices.told = false
    this.set(state.link, link.standing)
    this.notices.updateBanner(performance.now())
  }

  private readonly luggage = (): Arrival["moved"] => {
    const { seat } = this.client.session
    const profile = seat?.profile ?? Place.profile()
    if (this.room === null || isShowing(this.room) || profile === null || this.get(state.presence).stance === "lobby") {
      return null
    }
    return { room: this.room, token: seat?.token ?? null, profile, ...Place.tokensOf(seat?.token) }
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

  private readonly handle: ClientEvents["output"] = (output) => {
    const now = performance.now()
    switch (output._tag) {
      case "welcomed":
        return this.welcomed(output.node)
      case "stranger":
        return location.reload()
      case "viewed":
        this.joinAfterMatch(output.shown.view)
        this.display.viewed()
        return this.notices.viewed(now)
      case "seated":
        this.keepSeat(output.seat)
        this.set(state.presence, { stance: "playing", room: this.room, refusal: null })
        return this.display.updatePlayers()
      case "refused":
        return this.refused(output.reason)
      case "lost":
        this.notices.lost = { notice: output.lost, atMs: now }
        return
      case "passed":
        return this.passed(output.message, now)
    }
  }

  private passed(message: Session.Passed, nowMs: number): void {
    switch (message._tag) {
      case "pong":
        return this.set(state.pingMs, this.client.pingMs)
      case "cluster":
        this.notices.told = true
        this.set(state.cluster, message)
        if (this.room === null) this.preview(this.firstRoom(message.rooms))
        return this.display.updatePlayers()
      case "host-changed":
        return this.notices.hostChanged(message, nowMs)
    }
  }

  /** The room to show first: one where this browser has a seat to resume, or else the first. */
  private firstRoom(rooms: Cluster["rooms"]): RoomId {
    const played = Place.keptSeats().find((kept) => rooms.some(({ room }) => room === kept.room))
    return played?.room ?? rooms[0]?.room ?? mainRoom
  }

  private keepSeat(number: SeatId): void {
    const { room, seat } = this.client.session
    if (room !== null && seat !== null && !isShowing(room)) {
      Place.keepSeat({ room, seat: number, token: seat.token, profile: seat.profile, ...Place.tokensOf(seat.token) })
    }
  }

  private welcomed(node: typeof Welcome.Type): void {
    // If the request fails, the connection has broken too, and the next welcome asks again.
    void this.pageInfo().then(({ resumes }) => this.notices.resumes = resumes === true, () => {})
    this.set(state.node, node)
    // Browsers cache failed module imports, so only a reload fetches the scene again.
    if (this.get(state.sceneError) !== null) return location.reload()
    void this.replaying.look(true)
    if (this.field.scene === null) void this.loadScene(node.game, node.tickRate)
  }

  private refused(reason: keyof typeof words.refusals): void {
    const detail = words.refusals[reason]
    this.notices.abandonMove()
    if (reason === "started") return this.set(state.presence, { stance: "watching", room: this.room, refusal: detail })
    Place.rememberRoom(null)
    this.set(state.presence, {
      stance: reason === "token" ? "elsewhere" : "lobby",
      room: this.room,
      refusal: detail
    })
    this.display.updatePlayers()
  }

  private enter(room: RoomId, stance: state.Stance, player: Session.Player | null = null): void {
    if (room !== this.room) {
      this.set(state.hasView, false)
      this.set(state.scores, [])
    }
    this.set(state.presence, { stance, room, refusal: null })
    this.client.enter(room, player)
  }

  /** A player who arrived during a match has been watching. Seats them once there is room. */
  private joinAfterMatch({ match, room, seats }: RoomView): void {
    if (match === null || !isOpen(match)) return
    const { refusal, stance } = this.get(state.presence)
    const profile = Place.profile()
    if (stance !== "watching" || refusal === null || profile === null) return
    const seatsMax = this.get(state.cluster)?.rooms.find((summary) => summary.room === room)?.seatsMax ?? 0
    if (Object.values(seats).filter(({ away }) => !away).length < seatsMax) this.join(room, profile)
  }

  private get<A>(atom: Atom.Atom<A>): A {
    return this.registry.get(atom)
  }

  private set<A>(atom: Atom.Writable<A>, value: A): void {
    this.registry.set(atom, value)
  }
}
