/**
 * Everything that the inspector adds to a dev node, including the controls that move a room along its timeline, add to
 * it, and save and load it (see `protocol/Inspection.ts`). Give the node `measured(game)`, and provide it with `layer`.
 */
import { Context, Deferred, Effect, Layer, type Scope } from "effect"
import { stepped } from "../../../core/diagnosis/timeline/Entries.ts"
import { Meters } from "../../../core/diagnosis/timeline/Meters.ts"
import { misfitsIn } from "../../../core/diagnosis/timeline/Misfits.ts"
import { refusalsOf, Timeline } from "../../../core/diagnosis/timeline/Timeline.ts"
import { currentOf } from "../../../core/diagnosis/timeline/Timelines.ts"
import { pausing, pinned, placing, unpinned } from "../../../core/diagnosis/timeline/Travel.ts"
import * as BotProfiles from "../../../core/host/BotProfiles.ts"
import { Cursor } from "../../../core/host/recording/Cursor.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { parsed, sendable } from "../../../core/room/Actions.ts"
import { holdsDeadline } from "../../../core/room/Pauses.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import { type Draft, numbered, type RoomState } from "../../../core/room/Room.ts"
import { isVacant } from "../../../core/room/Vacancies.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { type Rule, wrapRules } from "../../../games/Mutations.ts"
import { bySubstitute, type Event, type SeatRecord } from "../../../protocol/Event.ts"
import { readable, type RoomId, type Seq, type TokenHash } from "../../../protocol/Ids.ts"
import type { ControlAnswer, Controlled, ControlName, ControlRequest } from "../../../protocol/Inspection.ts"
import type { Recording } from "../../../protocol/Recording.ts"
import { writeRecording } from "../../../protocol/RecordingFile.ts"
import type { GameClient } from "../../../services/clients/GameClient.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { every, runner, supervised } from "../../../services/node/Supervisor.ts"
import { openRecordingFile } from "../../../upgrade/Recording.ts"
import * as BotsPlaying from "../../clients/BotsPlaying.ts"
import { DevHooks, type Engine } from "../../hosting/DevHooks.ts"
import type { Call } from "../rooms/Queries.ts"
import { invalid, roomOf } from "../rooms/Requests.ts"
import { DevHost } from "./DevHost.ts"
import { failureOf, type Quietly, replay, replayAfresh, stateAt } from "./Replaying.ts"
import { misfitOf, type Rerun, rerun, rerunMoves } from "./Rerunning.ts"

/** The inspector's actions need a sender to get a receipt. */
const sender = "f".repeat(64) as TokenHash

const conflict = (detail: string): RoomsError => new RoomsError({ reason: "conflict", detail })

const recordOf = ({ seats }: RoomState, seat: number): Call<SeatRecord> =>
  Effect.orElseFail(
    Effect.fromNullable(seats.find((one) => one.seat === seat)),
    () => invalid("seat", `The room has no seat ${seat}`)
  )

const pause = (host: DevHost, room: RoomId): Call<RoomState> =>
  host.change(room, (state) => state.paused ? [] : [pausing(state)])

const seek = Effect.fnUntraced(function*(host: DevHost, room: RoomId, { at }: { readonly at: number }) {
  const [, timeline] = yield* host.find(room)
  const { first, last } = timeline
  if (at < first || at > last) return yield* invalid("at", `Expected a number from ${first} to ${last}`)
  const position = yield* stateAt(host.quietly, timeline, at)
  return yield* host.change(room, () => [placing(position)])
})

interface Addition {
  readonly drafts: ReadonlyArray<Draft>
  /** When the room is taken to have continued. */
  readonly atMs?: number
}

/** Adds events at the room's position. They are tried first, so that a refusal does not cost the later events. */
const add = (host: DevHost, room: RoomId, plan: (state: RoomState) => Call<Addition>): Call<RoomState> =>
  host.change(
    room,
    Effect.fnUntraced(function*(state, timeline) {
      const { atMs, drafts } = yield* plan(state)
      const first = [...state.paused ? [] : [pausing(state)], ...host.continuing(state, timeline, atMs)]
      const all = [...first, ...drafts, ...host.tickAfter(drafts[0])]
      const events = all.map((draft, index) => numbered(draft, { seq: state.seq + index as Seq }))
      const tried = host.quietly(() => timeline.cursor(state, events).at(Infinity))
      if (tried.failure !== null) return yield* failureOf(tried.failure)
      const [refusal] = events.flatMap((event) => refusalsOf(tried.state!, event))
      if (refusal !== undefined) return yield* new RoomsError({ reason: "refused", detail: refusal[1] })
      return state.paused ? [...all, pausing(tried.state!)] : all
    })
  )

/** The past stays as it was unless the event fails there. The fix may then be in an earlier rule. */
const stepAfresh = Effect.fnUntraced(function*(host: DevHost, room: RoomId, old: Timeline, event: Event) {
  const { timeline, ...reached } = yield* replayAfresh(host.quietly, old)
  const { failure, state } = reached.failure === null ? timeline.cursor(reached.state, [event]).at(1) : reached
  if (failure !== null) return yield* failureOf(failure)
  timeline.append(event, state!)
  return yield* host.replace(room, timeline, state!)
})

const step = Effect.fnUntraced(function*(host: DevHost, room: RoomId, request: ControlRequest<"step">) {
  const { by = 1, unit = "event" } = request
  const at = currentOf(yield* pause(host, room))
  const [, timeline] = yield* host.find(room)
  if (by <= 0 || at < timeline.last) return yield* seek(host, room, { at: stepped(timeline, at, by, unit) })
  const event = timeline.failure?.event
  if (!event && host.context.game.ordering === "committed") {
    return yield* conflict("A committed game advances only with a move.")
  }
  if (!event) return yield* add(host, room, () => Effect.succeed({ drafts: [{ _tag: "tick", inputs: [] }] }))
  // The event belongs to another room's log, whose inputs, receipts and effects must not enter this one.
  const before = yield* stateAt(host.quietly, timeline, at)
  const { failure, state } = timeline.cursor(before, [event]).at(1)
  if (failure !== null) return yield* stepAfresh(host, room, timeline, event)
  timeline.append(event, state!)
  return yield* host.replace(room, timeline, state!)
})

const skip = (host: DevHost, room: RoomId): Call<RoomState> =>
  add(host, room, (state) => {
    const { time } = state
    const nowMs = Math.round(host.context.wallMs())
    if (time?.deadlineMs == null) return conflict("The room has no deadline.")
    if (holdsDeadline(state)) return conflict("The deadline is on hold while the match waits for a player.")
    const atMs = nowMs - Math.ceil(time.deadlineMs - time.elapsedMs)
    return Effect.succeed({ atMs, drafts: [{ _tag: "timed", atMs: nowMs }] })
  })

const act = (host: DevHost, room: RoomId, request: ControlRequest<"act">): Call<RoomState> =>
  add(
    host,
    room,
    Effect.fnUntraced(function*(state): Effect.fn.Return<Addition, RoomsError> {
      const { action, input } = request
      const { game } = host.context
      const { seat } = yield* recordOf(state, request.seat)
      if ((action === undefined) === (input === undefined)) {
        return yield* invalid("action", "Expected either it or an input")
      }
      if (action === undefined) {
        const checked = Boundary.input(game.Input, input)
        if (typeof checked === "string") {
          return yield* invalid("input", checked)
        }
        return { drafts: [{ _tag: "tick", inputs: [[seat, bySubstitute, checked.value]] }] }
      }
      const checked = game.Action === undefined ? "This game has no actions." : sendable(action, game)
      if (typeof checked === "string") return yield* invalid("action", checked)
      const actions = [parsed(game, checked.action)]
      return { drafts: [{ _tag: "actions", by: seat, actions, batch: { sender, number: state.seq } }] }
    })
  )

const vacate = (host: DevHost, room: RoomId, request: ControlRequest<"vacate">): Call<RoomState> =>
  host.change(
    room,
    Effect.fnUntraced(function*(state, timeline) {
      const record = yield* recordOf(state, request.seat)
      if (record.awaySince === null && !isVacant(record)) {
        return yield* conflict("This seat's player is still connected.")
      }
      const seats = state.seats.filter((one) => one !== record).map(({ seat }) => [seat, seat] as const)
      return [{ ...pausing(state), seats }, ...state.paused ? [] : host.continuing(state, timeline)]
    })
  )

const unusable = (problem: string): RoomsError =>
  new RoomsError({ reason: "invalid", field: "file", detail: readable(problem) })

const warningOf = (game: AnyGame, { events, failure }: Recording): string | null => {
  const { length } = [...events, failure?.event].flatMap((event) => misfitsIn(game, event))
  return length === 0 ? null : `Your Action schema refuses ${length} of the file's actions.`
}

const save = Effect.fnUntraced(function*(host: DevHost, room: RoomId) {
  const [state, timeline] = yield* host.find(room)
  const at = currentOf(state)
  const { game: { version }, wallMs } = host.context
  const recording = { ...timeline.recording(at), version, atMs: Math.round(wallMs()) }
  return { file: writeRecording(pinned(recording, yield* stateAt(host.quietly, timeline, at))) }
})

/** The file's timeline and its last state under the present rules. */
const openRecording = Effect.fnUntraced(function*(host: DevHost, file: Recording) {
  const { context: { game }, quietly } = host
  const [recording, position] = unpinned(file)
  const { events, from, version } = recording
  if (from === null && events.length === 0) {
    const { failure } = new Cursor(game, recording).retry()
    return yield* failure
      ? failureOf(failure)
      : unusable("The file has no position, because its room failed to open. That is fixed.")
  }
  const timeline = new Timeline(game, recording)
  const edition = `was recorded with version ${version} of the game`
  if (position !== null && misfitOf(game, position) === null) timeline.keep(position, timeline.last)
  else {
    const misfit = from === null || events[0]?._tag === "restarted" ? null : misfitOf(game, from)
    if (misfit !== null) {
      return yield* unusable(`The file ${edition}, and its state does not fit these rules: ${misfit}`)
    }
    if (position !== null) return yield* rerunMoves(host, recording)
  }
  const notice = version === game.version ? null : `The file ${edition}, but this is version ${game.version}.`
  return { ...yield* replay(quietly, timeline, timeline.last), timeline, notice }
})

/** Loads a saved position or a failure into a dev room. */
const load = Effect.fnUntraced(
  function*(host: DevHost, room: RoomId, { file }: ControlRequest<"load">): Effect.fn.Return<Controlled, RoomsError> {
    const { game } = host.context
    const recording = openRecordingFile(game, file)
    if (typeof recording === "string") return yield* unusable(recording)
    if (recording.game !== game.name) {
      return yield* unusable(`The file belongs to ${recording.game}, not to ${game.name}.`)
    }
    const { failure, state, timeline, ...opened } = yield* openRecording(host, recording)
    if (state === null) return yield* failureOf(failure!)
    if ((state.match === null) !== (game.match === undefined)) {
      return yield* unusable(`The file belongs to a game ${state.match === null ? "without" : "with"} matches.`)
    }
    yield* host.open(room)
    const result = failure ? `These rules fail before the end of the file, in ${failure.rule}.` : opened.notice
    const notice = [warningOf(game, recording), result].filter(Boolean).join(" ")
    return { current: currentOf(yield* host.replace(room, timeline, state, true)), ...(notice && { notice }) }
  }
)

type Control<Name extends ControlName> = (
  host: DevHost,
  room: RoomId,
  request: ControlRequest<Name>
) => Call<ControlAnswer<Name> | RoomState>

const informEveryMs = 20
/** A suspended room lets a bot wait for its seat. */
const botSeatedWithinMs = 2_000

/** After a restart, the bots of the dev server return to their seats within this time. */
const botsReturnWithinMs = 2_000

export class CurrentDevRooms extends Context.Reference<CurrentDevRooms>()("hostless/CurrentDevRooms", {
  defaultValue: (): DevRooms | null => null
}) {}

export class DevRooms {
  /** Null until the node has started. */
  host: DevHost | null = null
  private runBot: (bot: Effect.Effect<unknown, never, CurrentGame | GameClient>) => unknown = () => {}
  private isQuiet = false
  private readonly meters = new Meters()
  private readonly inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)

  /** `quietly` mutes the rules' logs. */
  constructor(private readonly options: { readonly quietly: Quietly }) {}

  readonly layer: Layer.Layer<never> = Layer.merge(
    Layer.succeed(CurrentDevRooms, this),
    Layer.succeed(DevHooks, {
      startEngine: (engine) => this.start(engine),
      startClients: Effect.map(runner<CurrentGame | GameClient>("inspector's bots"), (run) => void (this.runBot = run)),
      applied: (state, event) => this.host?.timelines.applied(state, event),
      logged: (...logged) => this.quietly(() => this.host?.timelines.logged(...logged)),
      sent: (...sent) => this.meters.sent(...sent)
    })
  )

  private start(engine: Engine): Effect.Effect<void, never, Scope.Scope> {
    this.host = new DevHost(engine, this.quietly)
    return Effect.asVoid(supervised("timeline sender", every(informEveryMs, this.host.inform)))
  }

  readonly quietly: Quietly = (run) => {
    this.isQuiet = true
    try {
      return this.options.quietly(run)
    } finally {
      this.isQuiet = false
    }
  }

  measured(game: AnyGame): AnyGame {
    const timed = (name: string, rule: Rule): Rule => (...given) => {
      const nowMs = this.isQuiet ? undefined : this.host?.context.nowMs
      if (nowMs === undefined) return rule(...given)
      const sinceMs = nowMs()
      const result = rule(...given)
      this.meters.called(name, nowMs() - sinceMs)
      return result
    }
    return { ...wrapRules(game, timed), initial: timed("initial", game.initial.bind(game) as Rule) }
  }

  /** Run it after every change of the rules. The host reruns the rooms whose states do not fit them. */
  readonly rerun: Effect.Effect<ReadonlyArray<Rerun>> = this.inTurn(Effect.suspend(() => {
    const { host } = this
    this.meters.forgetRules()
    if (host === null || !host.engine.isHost()) return Effect.succeed([])
    const { context: { game }, ids, stateOf } = host.engine
    return Effect.forEach(
      ids().filter((room) => misfitOf(game, stateOf(room)!) !== null),
      (room) =>
        Effect.catchAll(
          rerun(host, room),
          ({ detail }) => Effect.succeed({ room, notice: `Cannot rerun the moves of room "${room}". ${detail}` })
        )
    )
  }))

  control<Name extends ControlName>(name: Name, request: ControlRequest<Name>): Call<ControlAnswer<Name>> {
    return this.inTurn(Effect.gen(this, function*() {
      const { host } = this
      if (host === null) return yield* new RoomsError({ reason: "unavailable", detail: "This node is still starting." })
      const answer = yield* this.controls[name](host, yield* roomOf(request.id), request)
      return ("lineage" in answer ? { current: currentOf(answer) } : answer) as ControlAnswer<Name>
    }))
  }

  private readonly bot: Control<"bot"> = (host, room, { level = "medium" }) =>
    Effect.gen(this, function*() {
      const [state] = yield* host.find(room)
      const token = yield* BotsPlaying.freshToken
      const profile = BotProfiles.choose(token, state.seats.map((record) => record.profile))
      const seated = yield* Deferred.make<void, RoomsError>()
      const record = (): void => Deferred.unsafeDone(seated, Effect.void)
      this.runBot(
        Effect.catchAll(
          BotsPlaying.play({ room, token, profile, level, record }),
          ({ _tag, message }) =>
            _tag === "BotFailedError"
              ? Effect.logWarning(message)
              : Deferred.fail(seated, new RoomsError({ reason: "conflict", detail: `Cannot add a bot. ${message}` }))
        )
      )
      return yield* Effect.as(Effect.timeoutOption(seated, botSeatedWithinMs), state)
    })

  /** Gives each vacant seat of a bot a new one, for which the game would otherwise wait. */
  private refill(host: DevHost, room: RoomId): Effect.Effect<void> {
    const fill = Effect.flatMap(host.find(room), ([state]) =>
      Effect.forEach(
        phaseOf(state).plays ? state.seats.filter((record) => record.profile.bot && isVacant(record)) : [],
        () => this.bot(host, room, { id: room })
      ))
    return Effect.ignore(Effect.delay(this.inTurn(fill), botsReturnWithinMs))
  }

  private readonly measure: Control<"measure"> = (host, room) =>
    Effect.map(host.find(room), ([{ seats }]) => {
      const own = seats.flatMap(({ node, seat }) => node === host.context.self ? seat : [])
      return this.meters.read(room, own, host.context.wallMs())
    })

  private readonly controls: { readonly [Name in ControlName]: Control<Name> } = {
    pause,
    play: (host, room) => Effect.tap(host.play(room), () => void this.runBot(this.refill(host, room))),
    seek,
    step,
    skip,
    act,
    vacate,
    save,
    load,
    bot: this.bot,
    measure: this.measure
  }
}
