/** Plays in a terminal: draws views 60 times a second and turns keys into inputs. */
import { Deferred, Effect, Runtime, Schedule, type Scope, Stream } from "effect"
import { Play } from "../../../browser/client/Play.ts"
import * as Acts from "../../../core/client/session/Acts.ts"
import type { Fault, Player } from "../../../core/client/session/State.ts"
import { withTools } from "../../../games/ClientTools.ts"
import { wholeGameTools } from "../../../games/WholeGameTools.ts"
import { afterMatch } from "../../../layers/clients/LateJoin.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Inputs, Lost } from "../../../protocol/Session.ts"
import { type ClusterView, GameClient, type HeldSeat, type ShownView } from "../../../services/clients/GameClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { bannerOf, type Change } from "../../../showcase/page/play/Banner.ts"
import * as Halt from "../../../showcase/page/play/Halt.ts"
import { matchShown } from "../../../showcase/page/play/MatchShown.ts"
import { isMuted, Measures } from "../../../showcase/page/play/Measures.ts"
import { rgb } from "./Cells.ts"
import { Direction, type Key } from "./Keys.ts"
import * as Layout from "./Layout.ts"
import { Painting } from "./Painting.ts"
import * as Terminal from "./Terminal.ts"
import type { TerminalScene } from "./TerminalScene.ts"

const frameMs = 1_000 / 60
const restartAgainMs = 250

/** The colour of a seat whose player has left. */
const nobody = "#a0a6be"

/** The synchronous state of a terminal player. */
class TerminalPlayer {
  readonly play: Play
  readonly direction = new Direction()
  cluster: ClusterView | null = null
  changed: Change | null = null
  lost: { readonly notice: Lost; readonly atMs: number } | null = null
  held: HeldSeat | null = null
  /** When the player came back to a new seat, because the old one was gone. */
  seatLostAtMs: number | null = null
  note = ""
  fault: Fault | null = null
  wantsRestart = false
  private readonly measures = new Measures()
  private acts = Acts.initial
  private painting: Painting | null = null

  constructor(
    private readonly scene: TerminalScene,
    private readonly room: RoomId,
    private readonly tickRate: number,
    private readonly run: (effect: Effect.Effect<void>) => void,
    /** Monotonic. */
    private readonly nowMs: () => number
  ) {
    this.play = new Play(tickRate, (message) => this.send(message))
    this.play.use({ ...scene.description, game: withTools(scene.description.game, wholeGameTools) }, tickRate)
  }

  /** A player who was refused a seat may not give up the game of others. */
  private get canRestart(): boolean {
    return this.fault?.canRestart === true && this.note === ""
  }

  private send({ inputs }: typeof Inputs.Type): boolean {
    if (this.held === null) return false
    this.run(this.held.input(inputs))
    return true
  }

  viewed(shown: ShownView): void {
    const isNew = this.play.ledger === null
    this.play.viewed(shown, this.held?.within(shown) ?? null, this.nowMs())
    this.measures.viewed(shown.view, this.nowMs())
    const { round } = this.acts
    this.acts = Acts.viewed(this.acts, shown.view, this.play.seat)
    if (this.acts.round !== round) this.direction.dx = this.direction.dy = 0
    // The seat's previous player, or a substitute bot, may have left it moving.
    if (this.acts.round !== round || (isNew && this.play.ledger !== null)) this.steer()
    this.act(this.nowMs())
  }

  /** Returns true if the key quits. */
  key(key: Key): boolean {
    if (key.name === "interrupt" || (key.name === "q" && key.action === "press")) return true
    if (key.name === "r" && key.action === "press" && this.canRestart) this.wantsRestart = true
    if (key.name === "enter" && key.action === "press" && this.scene.press !== undefined) {
      this.play.want(this.scene.press(this.direction), this.nowMs())
    } else if (key.name === "enter" && key.action === "press") {
      this.acts = Acts.want(this.acts, !this.acts.wants)
      this.act(this.nowMs())
    }
    if (this.direction.press(key)) this.steer()
    return false
  }

  /** Resends the current direction, in case the seat has lost it. */
  steer(): void {
    const view = this.play.shown?.view
    if (view === undefined || this.play.seat === null) return
    const input = this.scene.want(this.direction, view.game, this.play.seat)
    if (input !== null) this.play.want(input, this.nowMs())
  }

  private act(nowMs: number): void {
    const { held, play: { seat, shown } } = this
    if (shown === null || seat === null || held === null) return
    const [acts, due] = Acts.due(this.acts, shown.view, seat, nowMs)
    this.acts = acts
    // The terminal does not search, so it has nothing to cancel.
    if (due !== null && due !== "cancel") this.run(held.act(due.act, due.ballot))
  }

  frame(terminal: Terminal.Terminal, nowMs: number): void {
    this.play.flush(nowMs)
    const cells = terminal.cells()
    cells.clear()
    const drawn = this.play.draw(nowMs)
    const view = this.play.shown?.view ?? null
    if (drawn !== null && view !== null) this.field(cells, drawn)
    Layout.draw(cells, this.page(nowMs))
    terminal.show()
  }

  private field(
    cells: ReturnType<Terminal.Terminal["cells"]>,
    drawn: NonNullable<ReturnType<Play["draw"]>>
  ): void {
    const field = this.scene.field(drawn.view)
    const rows = cells.rows - Layout.rowsAbove - Layout.rowsBelow
    const { painting } = this
    const fits = painting !== null && painting.field.width === field.width && painting.field.height === field.height
    const fresh = fits && painting.width <= cells.columns && painting.height <= rows * 2
      ? painting
      : new Painting(field, cells.columns, rows * 2)
    this.painting = fresh
    const seats = this.play.shown!.view.seats
    this.scene.draw(fresh, {
      ...drawn,
      seat: this.play.seat,
      colorOf: (seat) => rgb(seats[seat]?.profile.color ?? nobody)
    })
    const column = Math.floor((cells.columns - fresh.width) / 2)
    fresh.onto(cells, column, Layout.rowsAbove + Math.floor((rows - fresh.height / 2) / 2))
  }

  private page(nowMs: number): Layout.Page {
    const { description } = this.scene
    const view = this.play.shown?.view ?? null
    const summary = this.cluster?.rooms.find(({ room }) => room === this.room)
    const standings = view === null ? [] : description.standings?.(view.game) ?? []
    const halt = this.cluster === null ? null : Halt.ofCluster(this.cluster)
    const banner = bannerOf({
      link: { _tag: "open" },
      silentMs: view === null || this.fault !== null ? null : nowMs - this.play.viewedAtMs,
      host: this.cluster?.host?.name ?? null,
      tooSlow: this.cluster?.tooSlow ?? [],
      told: this.cluster !== null && this.cluster.nodes.length > 0,
      isMuted: isMuted(view?.moderation, this.play.seat),
      measure: this.measures.last,
      changed: this.changed,
      isIntact: view !== null && (this.held === null || this.play.seat !== null),
      seatLostAtMs: this.seatLostAtMs,
      isSeated: this.play.seat !== null,
      lost: this.lost
    }, nowMs)
    const goal = typeof description.goal === "function" && view !== null ? description.goal(view.game) : ""
    return {
      title: `${description.game.name} · ${this.room}${goal === "" ? "" : ` · ${goal}`}`,
      lines: Object.entries(view?.seats ?? {}).map(([key, { away, profile }]) => ({
        ...profile,
        away,
        score: standings.find(({ seat }) => seat === Number(key))?.score ?? 0
      })),
      match: view === null ? null : matchShown(view, {
        seat: this.play.seat,
        wants: this.acts.wants,
        tickRate: this.tickRate,
        seatsMin: summary?.seatsMin ?? summary?.seatsMax ?? 2
      }),
      fault: this.fault && { ...this.fault, canRestart: this.canRestart },
      banner: halt !== null
        ? `${halt.title}. ${halt.because}`
        : banner === null
        ? null
        : [banner.title, banner.detail].filter((text) => text !== null).join(" "),
      keys: [
        view === null ? "" : this.scene.keys(view.game, this.play.seat),
        this.direction.releases ? "" : "space stops",
        this.scene.press === undefined ? "Enter ready" : "",
        "q quits",
        this.note
      ].filter((text) => text !== "").join(" · "),
      place: this.cluster?.host === null || this.cluster === null ? "" : `${this.cluster.host.name} hosts`
    }
  }
}

export interface Options {
  readonly room: RoomId
  readonly player: Player
  readonly scene: TerminalScene
}

const forEach = <A, E>(stream: Stream.Stream<A, E>, handle: (value: A) => void): Effect.Effect<void, E> =>
  Stream.runForEach(stream, (value) => Effect.sync(() => handle(value)))

/** Plays until the player leaves. */
export const play = Effect.fnUntraced(function*(
  { player: whose, room, scene }: Options
): Effect.fn.Return<void, never, GameClient | CurrentGame | Scope.Scope> {
  const client = yield* GameClient
  const { tickRate } = yield* CurrentGame
  const runtime = yield* Effect.runtime<never>()
  const clock = yield* Effect.clock
  const nowMs = () => Number(clock.unsafeCurrentTimeNanos()) / 1e6
  const left = yield* Deferred.make<void>()
  const player = new TerminalPlayer(scene, room, tickRate, Runtime.runSync(runtime), nowMs)
  const terminal = yield* Terminal.open((key) => {
    if (!("action" in key)) player.direction.releases = true
    else if (player.key(key)) Deferred.unsafeDone(left, Effect.void)
  })

  yield* Effect.forkScoped(forEach(client.watch(room), (shown) => player.viewed(shown)))
  yield* client.follow(room, () => {}, (fault) => {
    player.fault = fault
    player.wantsRestart = false
  })
  const restart = Effect.when(client.restart?.(room) ?? Effect.void, () => player.wantsRestart)
  yield* Effect.forkScoped(Effect.repeat(restart, Schedule.spaced(restartAgainMs)))
  yield* Effect.forkScoped(forEach(client.cluster, (cluster) => {
    player.cluster = cluster
  }))
  yield* Effect.forkScoped(forEach(client.notices, (notice) => {
    const atMs = nowMs()
    if ("_tag" in notice) {
      player.changed = { notice, atMs, from: notice.from?.name ?? null, to: notice.to.name }
    } else if ("lost" in notice) player.lost = { notice: notice.lost, atMs }
  }))
  const seated = Effect.gen(function*() {
    const held = yield* client.take(room, whose)
    player.held = held
    player.note = ""
    yield* Effect.addFinalizer(() => held.leave)
    let own = held.seat
    yield* forEach(held.seats, (seat) => {
      if (seat !== own) player.seatLostAtMs = nowMs()
      own = seat
      player.play.seated(seat)
    })
  })
  const watching = (note: string) =>
    Effect.sync(() => {
      player.held = null
      player.play.unseat()
      player.note = note
    })
  const playing = afterMatch(
    room,
    Effect.scoped(seated),
    watching("a match is in progress: you will play in the next one")
  )
  yield* Effect.forkScoped(
    Effect.catchAll(
      playing,
      ({ detail, reason }) => watching(reason === "full" ? "no seat is free: you are watching" : detail)
    )
  )
  const frames = Effect.repeat(
    Effect.sync(() => player.frame(terminal, nowMs())),
    Schedule.fixed(frameMs)
  )
  yield* Effect.raceFirst(frames, Deferred.await(left))
})
