/** The room that `connect` returns for a replay. It presents the recorded frames as a live room presents its views. */
import type { ReceivedView } from "../../../core/client/session/Views.ts"
import { distance, mix, type Point, type Points } from "../../../core/client/smoothing/Smoothing.ts"
import { withPlaces } from "../../../core/room/results/Winners.ts"
import type { RecordedEvent, ReplayFrame } from "../../../core/storage/replays/ReplayFrames.ts"
import { movesOf } from "../../../games/form/Moves.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { ReplayChunk } from "../../../protocol/MatchReplay.ts"
import type { Clock } from "../../webrtc/Clock.ts"
import { ClientError } from "../ClientError.ts"
import type { ConnectOptions } from "../ConnectOptions.ts"
import { type ContextState, Countdowns } from "../Context.ts"
import { Listeners } from "../Listeners.ts"
import { frameLoop, subscribeTo, viewListener } from "../Listening.ts"
import type { Playback, ReplayRoom } from "../Replay.ts"
import type { ConnectionState, Frame, Room, RoomState } from "../Room.ts"
import { contextOf, playersOf, secondsLeftIn, stable } from "../RoomState.ts"
import { invalid } from "../Seating.ts"
import { Projector } from "./Projector.ts"
import { type Chunk, chunkOf, type Place, Reel } from "./Reel.ts"
import { durationMsOf, isReplayId, type ReplayServer, withServer } from "./ReplayServer.ts"

type State = RoomState & ContextState<AnyGame> & { readonly playback: Playback }

const speedMax = 64

/** A form control's `value` is a string, and must not look like a number in a message. */
const quoted = (value: unknown): string => typeof value === "string" ? `the string "${value}"` : String(value)
const noRooms: RoomState["rooms"] = []
const noModeration: RoomState["moderation"] = { isModerator: false, isLocked: false }

const refuse = (): Promise<never> =>
  Promise.reject(new ClientError("invalid", "This is a replay, which can only be watched."))
const ignore = (): void => {}
const never = (): () => void => ignore

/** What a replay cannot do. A page that was written for live play may still call these. */
const unavailable = {
  setInput: ignore,
  setReady: ignore,
  addBot: ignore,
  onHostChange: never,
  onRollback: never,
  offerCode: never,
  join: refuse,
  watch: refuse,
  playHere: refuse,
  lock: refuse,
  remove: refuse,
  recover: refuse,
  restart: refuse
} satisfies Partial<Room>

class Presenter {
  state!: State
  isClosed = false
  readonly projector: Projector
  readonly changes = new Listeners<void>()
  readonly events = new Listeners<RecordedEvent>()
  readonly errors = new Listeners<ClientError>()
  readonly countdowns: Countdowns
  private readonly reel: Reel
  private readonly points = new WeakMap<ReplayFrame, Points>()
  private shown: { readonly frame: ReplayFrame; readonly view: ReceivedView } | null = null
  private framedAtMs: number | null = null

  constructor(
    private readonly server: ReplayServer,
    private readonly first: ReplayChunk,
    private readonly options: ConnectOptions,
    private readonly clock: Clock
  ) {
    const { info, seat } = first
    const fetch = async (place: Place): Promise<Chunk> => {
      const at = "tick" in place ? { tick: Math.min(Math.floor(place.tick), info.lastTick) } : place
      return chunkOf(await server.ask({ _tag: "chunk", id: info.id, seat, ...at }))
    }
    this.reel = new Reel(chunkOf(first), fetch)
    this.projector = new Projector(this.reel, info, clock, { changed: this.refresh, failed: this.report })
    this.countdowns = new Countdowns(options.game, () => this.msOf(this.projector.tick))
    server.room.updates.add(() => server.room.isClosed ? this.close() : this.refresh([]))
    server.room.onError(this.report)
    this.refresh([])
  }

  tickAt(positionMs: number): number {
    const { firstTick, tickRate } = this.first.info
    return firstTick + positionMs * tickRate / 1_000
  }

  frame(): Frame<unknown> {
    const nowMs = this.clock.nowMs()
    const passedMs = Math.min(250, nowMs - (this.framedAtMs ?? nowMs))
    this.framedAtMs = nowMs
    this.projector.advance()
    const { players, privateView, seat, view } = this.state
    return {
      view,
      privateView,
      points: this.smoothed(),
      players,
      seat,
      waiting: this.projector.isWaiting,
      nowMs,
      passedMs
    }
  }

  readonly close = (): void => {
    if (this.isClosed) return
    this.isClosed = true
    this.projector.stop()
    this.server.room.close()
    this.refresh([])
  }

  private msOf(tick: number): number {
    const { firstTick, tickRate } = this.first.info
    return (tick - firstTick) * 1_000 / tickRate
  }

  /** An object stands still until one stride before the frame that shows it elsewhere. */
  private smoothed(): Points {
    const { frame, next } = this.reel
    const from = this.pointsOf(frame)
    const ticks = Math.min(this.first.info.stride, (next?.tick ?? 0) - frame.tick)
    const share = next === null || ticks <= 0 ? 0 : 1 - (next.tick - this.projector.tick) / ticks
    if (share <= 0) return from
    const to = this.pointsOf(next!)
    const { game, snapBeyond = game.rewind?.snapBeyond ?? Infinity } = this.options
    return Object.fromEntries(
      Object.entries(from).map(([name, point]): [string, Point] => {
        const target = Object.hasOwn(to, name) ? to[name]! : point
        return [name, distance(point, target) > snapBeyond ? point : mix(point, target, share)]
      })
    )
  }

  private pointsOf(frame: ReplayFrame): Points {
    const { track, trackPrivate } = this.options
    const privateView = frame.own?.privateView ?? null
    const points = this.points.get(frame) ??
      { ...track?.(frame.shared.game), ...privateView !== null && trackPrivate?.(privateView, this.first.seat!) }
    this.points.set(frame, points)
    return points
  }

  private connection(): ConnectionState {
    const { client: { link, session }, error } = this.server.room
    const status = this.isClosed ? "closed" : link.standing._tag === "open" ? "connected" : "reconnecting"
    return {
      status,
      node: session.node?.name ?? null,
      host: null,
      epoch: 0,
      pingMs: null,
      majority: null,
      isSaved: true,
      error
    }
  }

  /** The frame in the form that a live room reads. */
  private show(frame: ReplayFrame): ReceivedView {
    if (this.shown?.frame === frame) return this.shown.view
    const { info: { room }, seat } = this.first
    const { own, shared, tick: clock } = frame
    const { context } = shared
    const result = context?.result && withPlaces(context.result, this.first.info.players)
    const view = {
      view: { ...shared, ...result && { context: { ...context, result } }, room, clock },
      own: own && { ...own, seat }
    } as unknown as ReceivedView
    this.shown = { frame, view }
    this.countdowns.seeAt(view, this.msOf(clock))
    return view
  }

  private readonly refresh = (events: ReadonlyArray<RecordedEvent>): void => {
    const before: State | undefined = this.state
    const { projector: { isPaused, speed, tick }, first: { info, seats } } = this
    const shown = this.show(this.reel.frame)
    const { game: view, match, options, seats: seated } = shown.view
    const seat: SeatId | null = this.first.seat !== null && this.first.seat in seated ? this.first.seat : null
    const context = contextOf(before ?? null, shown, seat, this.options.game, this.clock)!
    const durationMs = durationMsOf(info)
    const positionMs = Math.min(durationMs, Math.ceil(this.msOf(tick)))
    const state: State = {
      ...context,
      id: info.room,
      view,
      privateView: shown.own?.privateView ?? null,
      seat,
      players: stable(before?.players, playersOf(shown, seat)),
      match: stable(
        before?.match,
        match && {
          stage: match.stage,
          round: match.round,
          players: match.players,
          awaited: match.awaited,
          secondsLeft: secondsLeftIn(match, tick, info.tickRate),
          ready: false,
          options
        }
      ),
      rooms: noRooms,
      connection: stable(before?.connection, this.connection()),
      moderation: noModeration,
      link: "",
      playback: stable(before?.playback, {
        id: info.id,
        positionMs,
        durationMs,
        speed,
        isPaused,
        seats,
        isCut: info.isCut
      })
    }
    this.state = state
    if (Object.entries(state).some(([name, value]) => value !== before?.[name as keyof State])) this.changes.emit()
    for (const event of events) this.events.emit(event)
  }

  private readonly report = (error: ClientError): void => {
    if (this.isClosed && error.reason === "cancelled") return
    if (this.errors.isEmpty) console.error(error)
    else this.errors.emit(error)
  }
}

const roomOf = (presenter: Presenter, game: AnyGame): ReplayRoom => {
  const { close, countdowns, errors, events, projector } = presenter
  const control = (controls: Parameters<Projector["change"]>[0]): void => {
    if (presenter.isClosed) return
    projector.advance()
    projector.change(controls)
  }
  const seek = async (positionMs: number): Promise<void> => {
    if (!Number.isFinite(positionMs)) invalid(`seek() takes a number of milliseconds, but got ${quoted(positionMs)}.`)
    // Several frames may have the first tick. The margin covers the rounding of a tick to milliseconds.
    await projector.seek(positionMs <= 0 ? { seq: 0 } : { tick: presenter.tickAt(positionMs + 1e-6) })
  }
  const subscribe = subscribeTo(presenter.changes, () => presenter.state)
  const frame = (): Frame<unknown> => presenter.frame()
  const room = {
    ...unavailable,
    game,
    moves: movesOf(game, refuse),
    subscribe,
    onView: viewListener(subscribe, () => presenter.state),
    frame,
    onFrame: frameLoop(frame, () => presenter.isClosed),
    onEvent: (listener) => events.add(([, tick, , event]) => listener(event, { tick, predicted: false })),
    onError: (listener) => errors.add(listener),
    timeLeft: (timer, key) => countdowns.timeLeft(timer, key),
    close,
    leave: close,
    seek,
    step: (direction = 1) => projector.step(direction < 0 ? -1 : 1),
    pause: () => control({ isPaused: true }),
    play: () => {
      if (projector.isAtEnd) seek(0).catch((error: ClientError) => errors.emit(error))
      control({ isPaused: false })
    },
    setSpeed: (speed) => {
      if (!(Number.isFinite(speed) && speed > 0 && speed <= speedMax)) {
        invalid(`The speed must be above 0 and at most ${speedMax}, but is ${quoted(speed)}.`)
      }
      control({ speed })
    }
  } satisfies Omit<ReplayRoom, keyof State>
  for (const name of Object.keys(presenter.state) as Array<keyof State>) {
    Object.defineProperty(room, name, { get: () => presenter.state[name], enumerable: true })
  }
  return room as unknown as ReplayRoom
}

/** Resolves at the first frame, from which the replay then plays. */
export const openReplay = async (options: ConnectOptions, clock: Clock): Promise<ReplayRoom> => {
  const { replay: id, seat } = options
  if (!isReplayId(id)) {
    return invalid("replay must be the id of a replay, which has 32 hexadecimal digits in lower case.")
  }
  if (seat != null && !(Number.isSafeInteger(seat) && seat >= 1)) invalid("seat must be the number of a seat, or null.")
  return withServer(options, clock, async (server) => {
    const first = await server.ask({ _tag: "chunk", id, ...seat !== undefined && { seat: seat as SeatId | null } })
    return roomOf(new Presenter(server, first, options, clock), options.game)
  })
}
