/**
 * Connects the parts of the page to its `RoomSession`: routes the session's news to the atoms, passes frames to the scene,
 * and turns the player's choices into requests.
 */
import type { Atom, Registry } from "@effect-atom/atom-react"
import { Struct } from "effect"
import { Effect } from "effect"
import {
  ClientError,
  type Frame,
  reloadForUpdate,
  type RoomSession,
  type SavedSeat,
  type SessionDetails
} from "../../browser/client/index.ts"
import { isOpen } from "../../core/room/Match.ts"
import { mainRoom, type Profile, type RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { isShowing } from "../../protocol/RoomName.ts"
import type { BotLevel, Welcome } from "../../protocol/Session.ts"
import type { RoomView } from "../../protocol/View.ts"
import { Controls } from "./controls/Controls.ts"
import { AddressBar } from "./net/AddressBar.ts"
import type { Carried } from "./net/Carried.ts"
import { type Arrival, leaveAt, withCarried } from "./net/Moving.ts"
import { pageInfo } from "./net/PageInfo.ts"
import * as Place from "./net/Place.ts"
import { Notices } from "./Notices.ts"
import * as Evening from "./play/Evening.ts"
import { affordableLoad, quickLoadMs } from "./play/FreeMoment.ts"
import { Replaying } from "./play/Replaying.ts"
import { RoomDisplay } from "./RoomDisplay.ts"
import { loadRules } from "./rules/loadRules.ts"
import { SceneHost } from "./scenes/SceneHost.ts"
import { Sounds } from "./sound/Sounds.ts"
import * as state from "./state.ts"
import { reducedMotion, theme } from "./theme.ts"
import { words } from "./words/words.ts"

const moveAgainMs = 1_000

export class Controller {
  readonly controls: Controls
  readonly sounds: Sounds
  readonly field: SceneHost
  readonly replaying: Replaying
  private readonly display: RoomDisplay
  private readonly notices: Notices
  private readonly addressBar: AddressBar
  /** The seat to resume once the scene has loaded. The node holds it meanwhile, so no point is played unseen. */
  private awaitedSeat: SavedSeat | null = null
  /** Whether the player has filled in something in the lobby. */
  private hasTyped = false
  /** When the current break between rounds ends, or null during play. */
  private breakEndsAtMs: number | null = null
  /** The page of the node that has last welcomed this one. */
  private welcomedBy: SessionDetails["page"] = null
  private known: SessionDetails | null = null
  private about: Promise<Response> | null = null
  /** How the latest frame was predicted, for the debug panel. */
  prediction: Frame<unknown>["prediction"]
  private framedAtMs = performance.now()

  constructor(private readonly registry: Registry.Registry, readonly session: RoomSession, arrival: Arrival) {
    if (session.tab !== null) Place.useSession(session.tab.storage)
    this.sounds = new Sounds(Place.isMuted())
    this.set(state.muted, Place.isMuted())
    this.set(state.demoUrl, Place.demoUrl())
    this.set(state.evening, Evening.fromText(Place.evening()))
    const controls = new Controls(() => this.get(state.presence).stance === "playing")
    this.controls = controls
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
      seat: () => session.details.seat,
      announce: (text) => this.set(state.spoken, text)
    })
    this.display = new RoomDisplay(registry, this.session, this.field)
    this.notices = new Notices(registry, this.session, this.display, this.sounds, this.pageInfo)
    this.replaying = new Replaying(registry, {
      ask: (path, method, body) => this.ask(path, method, body),
      watch: (room) => this.watch(room),
      sit: (room, profile) => this.enter(room, "joining", () => session.join({ room, ...profile })),
      lobby: (room) => this.enter(room, "lobby")
    })
    this.addressBar = new AddressBar(session, {
      affordableLoad: () => this.affordableLoad(),
      moveTo: (page, isWanted) => this.moveTo(page, isWanted)
    })
    const { moved } = arrival
    if (moved !== null) Place.rememberProfile(moved.profile)
    const seat = moved === null ? session.savedSeat : moved.token === null ? null : { ...moved, token: moved.token }
    const own = arrival.carried?.scores.find((line) => line.own)
    if (seat !== null && own !== undefined) this.notices.seat.seated(seat.token, own.seat, performance.now())
    if (seat === null) Place.forgetArrival()
    if (seat !== null && session.tab !== null) this.resume(seat)
    else if (seat !== null) this.awaitScene({ ...seat, seen: moved === null ? undefined : arrival.carried?.seen })
    else if (moved !== null) this.watch(moved.room)
    else if (Place.demoUrl() !== null) this.watch(mainRoom)
    if (arrival.carried !== null) this.notices.restore(arrival.carried)
    if (arrival.carried?.isMuted === true) this.setMuted(true)
  }

  /** Starts the connection and the frame loop. They run until the page is closed. */
  start(): void {
    const { session } = this
    session.onUpdate(this.update)
    session.onError(this.failed)
    session.onRollback((rollback) => this.notices.undone(rollback))
    // The banner explains these from `details.lastChange`.
    session.onHostChange(() => {})
    this.update()
    requestAnimationFrame(this.frame)
    // Turning a phone changes the field's shape, and a committed game may send no view for a long time.
    addEventListener("resize", () => this.display.describe())
    addEventListener("input", () => this.hasTyped = true)
    if (session.tab === null) this.replaying.start()
  }

  // ------------------------------------------------------------------ player actions

  /** Takes a seat. With `options`, first creates the room if it does not exist. */
  join(room: RoomId, profile: Profile, options: RoomOptions | null = null): void {
    Place.rememberProfile(profile)
    this.hasTyped = false
    this.enter(room, "joining", () => this.session.join({ room, ...profile, options: options ?? undefined }))
  }

  /** Shows a room without playing in it. */
  watch(room: RoomId): void {
    this.enter(room, "watching")
  }

  /** Continues a seat from a closed tab, another window or another node's page. */
  resume(seat: SavedSeat): void {
    Place.rememberProfile(seat.profile)
    this.enter(seat.room, "joining", () => this.session.resume(seat))
  }

  /** Gives up the seat and returns to the lobby. The game stays visible behind it. */
  leave(): void {
    this.enter(this.room ?? mainRoom, "lobby")
  }

  /** Asks the node to continue without the missing members. The result arrives as a cluster update. */
  recover(): void {
    this.session.recover().catch(console.warn)
  }

  /** Adds a bot, which gives up its seat when another person joins. */
  addBot(level: BotLevel): void {
    this.session.addBot(level)
  }

  /** Takes the seat back from another window or device. */
  playHere(): void {
    this.enter(this.room!, "joining", () => this.session.playHere!())
  }

  /** Leaves the seat to the other window, so that this one can join as a new player. */
  takeOther(): void {
    this.set(state.presence, { stance: "lobby", room: this.room, refusal: null })
  }

  /** Marks the player as ready, or no longer ready, for a match or rematch. */
  wantMatch(wants: boolean): void {
    this.session.setReady(wants)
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
    const { tab } = this.session
    if (tab !== null && path === "game") {
      this.about ??= fetch(Place.beside("game.json"), { cache: "no-cache" })
      return this.about.then((about) => about.clone())
    }
    if (tab !== null && path === "api/page") {
      return Promise.resolve(new Response(JSON.stringify({ pages: [tab.link], resumes: true })))
    }
    return this.session.request(path, { method, body })
  }

  /** Loads another node's page, with the seat. Resolves to false if that node does not accept it. */
  async moveTo(page: string, isWanted = (): boolean => true): Promise<boolean> {
    const address = await Effect.runPromise(leaveAt(page, this.seatToMove()))
    if (address === null || !isWanted()) return false
    location.replace(withCarried(address, this.carried()))
    return true
  }

  /** Loads the page afresh, from the node that is in use. */
  private readonly reload = (): void => {
    const { other } = this.addressBar
    if (other === null) return location.reload()
    void this.moveTo(other).then((isMoving) => isMoving || setTimeout(this.reload, moveAgainMs))
  }

  private affordableLoad(): ReturnType<typeof affordableLoad> {
    const { cluster, link, seat, view } = this.session.details
    if (link.standing._tag !== "open" || view === null || cluster?.host == null) return null
    // The demo answers only the pages of its living nodes.
    if (this.get(state.demoUrl) !== null) return "any"
    const { refusal, stance } = this.get(state.presence)
    const summary = cluster.rooms.find(({ room }) => room === view.room)
    const others = Object.entries(view.seats).filter(([one, { away }]) => Number(one) !== seat && !away).length
    const isReading = !this.notices.isSettled || refusal !== null || document.querySelector("dialog[open]") !== null
    return affordableLoad({
      stance,
      stage: view.match?.stage ?? null,
      isBetweenRounds: performance.now() + quickLoadMs <= (this.breakEndsAtMs ?? 0),
      canOthersPlay: others >= (view.match === null ? 1 : summary?.seatsMin ?? 1),
      isHidden: document.hidden,
      isBusy: (isReading && !document.hidden) || isShowing(view.room) || this.get(state.match)?.wants === true ||
        (stance === "lobby" && this.hasTyped)
    })
  }

  private get room(): RoomId | null {
    return this.get(state.presence).room
  }

  private readonly pageInfo = () => pageInfo((path) => this.ask(path))

  // ------------------------------------------------------------------ the field

  private async loadScene(game: string): Promise<void> {
    const scene = await this.field.load(game, () => this.ask("game"))
    // The node that served this page is gone, and with it the scene.
    if (scene === null && this.addressBar.other !== null) return this.reload()
    if (scene !== null) this.session.use(scene)
    // A download that has failed is repeated after the next welcome, and the seat is held until then.
    const isDownloadDue = scene === null && this.session.details.link.standing._tag !== "open"
    if (this.awaitedSeat !== null && !isDownloadDue) this.resume(this.awaitedSeat)
    if (scene === null) return this.notices.abandonMove()
    this.display.describe()
    this.display.updatePlayers()
    if (scene.game.View !== undefined) return
    await loadRules(game, () => this.ask("game"), (rules) => this.session.useRules(rules), this.reload)
  }

  private awaitScene(seat: SavedSeat): void {
    Place.rememberProfile(seat.profile)
    this.awaitedSeat = seat
    this.set(state.presence, { stance: "joining", room: seat.room, refusal: null })
  }

  /** An invalid input is reported and dropped, and the scene keeps running. */
  private setInput(input: unknown): void {
    try {
      this.session.setInput(input)
    } catch (error) {
      this.field.report(error)
    }
  }

  private readonly frame = (): void => {
    requestAnimationFrame(this.frame)
    const now = performance.now()
    this.controls.poll(now)
    this.notices.updateBanner(now)
    const { details: { cluster, epoch, seat, silentMs, view }, room } = this.session
    if (room !== null && view !== null) {
      if (this.field.scene !== null) this.notices.drawn()
      const frame = room.frame()
      this.prediction = frame.prediction
      this.field.draw({
        ...frame,
        players: this.display.players,
        seat,
        seq: view.seq,
        clock: view.clock,
        epoch: epoch!,
        log: cluster?.log ?? null,
        host: cluster?.host == null ? null : this.display.nameOf(cluster.host.name),
        silentMs,
        stage: view.match?.stage ?? null,
        result: view.context?.result,
        passedMs: Math.min(250, now - this.framedAtMs)
      })
    }
    this.framedAtMs = now
  }

  // ------------------------------------------------------------------ messages

  private readonly seatToMove = (): Arrival["moved"] => {
    const { room, session: { savedSeat } } = this
    const profile = Place.profile()
    if (room === null || isShowing(room) || this.get(state.presence).stance === "lobby") return null
    if (this.awaitedSeat !== null) return Struct.omit(this.awaitedSeat, "seen")
    return savedSeat ?? (profile && { room, token: null, profile })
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
    epoch: this.session.details.epoch ?? this.get(state.cluster)?.epoch ?? 0,
    wasConnected: this.session.details.link.standing._tag === "open" && this.session.details.view !== null,
    ...this.awaitedSeat?.seen && { seen: this.awaitedSeat.seen },
    ...this.session.details.view && { seen: Struct.pick(this.session.details.view, "clock", "lineage", "seq") }
  })

  private readonly update = (): void => {
    const before = this.known
    const now = this.session.details
    this.known = now
    const nowMs = performance.now()
    const { cluster, lastChange, link, node, view } = now
    if (link !== before?.link) {
      if (link.standing._tag !== "open") this.notices.told = false
      this.set(state.link, link.standing)
      this.notices.updateBanner(nowMs)
    }
    if (node !== null && node !== before?.node) this.welcomed(node, now)
    if (cluster !== null && cluster !== before?.cluster) {
      this.notices.told = true
      this.set(state.cluster, cluster)
      if (this.room === null) {
        this.preview(
          (this.session.invitedRoom ?? this.session.recentRoom ?? cluster.rooms[0]?.room ?? mainRoom) as RoomId
        )
      }
      this.display.updatePlayers()
    }
    if (lastChange !== null && lastChange !== before?.lastChange) this.notices.hostChanged(lastChange, nowMs)
    this.followSeat(now)
    if (view !== null && view !== before?.view) {
      if (this.session.tab === null) this.joinAfterMatch(view)
      if (before?.view != null) this.clearRefusal(before.view, view)
      this.display.viewed()
      this.notices.viewed(nowMs)
      const breakMs = this.field.scene?.breakMs?.(view.game) ?? 0
      this.breakEndsAtMs = breakMs > 0 ? this.breakEndsAtMs ?? nowMs + breakMs : null
    }
    this.set(state.pingMs, this.session.room?.connection.pingMs ?? null)
    this.addressBar.follow()
  }

  /** Between tabs, the session queues for a seat and gives it up by itself. */
  private followSeat({ awaitsSeat, room, seat }: SessionDetails): void {
    const { refusal, stance } = this.get(state.presence)
    if (room !== this.room) return
    const token = seat === null ? undefined : this.session.savedSeat?.token
    if (seat !== null && token !== undefined) this.notices.seat.seated(token, seat, performance.now())
    if (seat !== null && (stance === "joining" || (stance === "watching" && refusal !== null))) this.seated()
    else if (awaitsSeat && (stance === "joining" || stance === "playing")) this.refused("started")
  }

  private seated(): void {
    const { room } = this.session.savedSeat!
    this.set(state.presence, { stance: "playing", room, refusal: null })
    this.display.updatePlayers()
  }

  private readonly failed = (error: unknown): void => {
    const reason = error instanceof ClientError ? error.reason : "invalid"
    const isOutdated = error instanceof ClientError && error.isOutdated
    if (reason === "game") this.reload()
    else if (isOutdated && this.addressBar.other !== null) {
      this.notices.reload = "reloading"
      this.reload()
    } else if (isOutdated) this.notices.reload = reloadForUpdate()
    else if (reason === "busy") this.notices.botRefused()
    else if (reason in words.refusals) this.refused(reason as keyof typeof words.refusals)
    else if (reason !== "cancelled") this.field.report(error)
  }

  private welcomed(node: typeof Welcome.Type, { epoch, page }: SessionDetails): void {
    const before = this.get(state.node)
    if (this.session.tab === null && page != null) {
      if (before !== null && before.peerId !== node.peerId && page !== this.welcomedBy) {
        this.notices.switched({ node: before.name, epoch: epoch ?? 0 })
      }
      this.welcomedBy = page
      this.set(state.isHere, Place.isAtThisMachine(new URL(page)))
    }
    // If the request fails, the connection has broken too, and the next welcome asks again.
    void this.pageInfo().then(({ resumes }) => this.notices.resumes = resumes === true, () => {})
    this.set(state.node, node)
    // Browsers cache failed module imports, so only a reload fetches the scene again.
    if (this.get(state.sceneError) !== null) return this.reload()
    void this.replaying.look(true)
    if (this.field.scene === null) void this.loadScene(node.game)
  }

  private refused(reason: keyof typeof words.refusals): void {
    const detail = words.refusals[reason]
    this.notices.abandonMove()
    this.notices.seatRefused(reason === "started" || reason === "full")
    if (reason === "started") return this.set(state.presence, { stance: "watching", room: this.room, refusal: detail })
    this.set(state.presence, {
      stance: reason === "token" ? "elsewhere" : "lobby",
      room: this.room,
      refusal: detail
    })
    this.display.updatePlayers()
  }

  private enter(room: RoomId, stance: state.Stance, request = () => this.session.watch(room)): void {
    if (room !== this.room) {
      this.set(state.hasView, false)
      this.set(state.scores, [])
    }
    this.set(state.presence, { stance, room, refusal: null })
    if (stance !== "joining") this.notices.seat.released()
    this.awaitedSeat = null
    Place.forgetArrival()
    request().catch(this.failed)
  }

  /** The lobby stops saying that a room is full or locked once that has changed. */
  private clearRefusal(before: RoomView, now: RoomView): void {
    const presence = this.get(state.presence)
    const isOver = presence.refusal === words.refusals.full
      ? Object.keys(now.seats).length < Object.keys(before.seats).length
      : presence.refusal === words.refusals.locked && before.moderation?.isLocked === true && !now.moderation?.isLocked
    if (isOver) this.set(state.presence, { ...presence, refusal: null })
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
