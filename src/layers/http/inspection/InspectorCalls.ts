/** The inspector's calls on a node's HTTP port. */
import { Effect, identity, JSONSchema, Logger, LogLevel, type Schema } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { changesOf } from "../../../core/diagnosis/timeline/Changes.ts"
import { entriesAround, entryOf } from "../../../core/diagnosis/timeline/Entries.ts"
import { misfitsIn } from "../../../core/diagnosis/timeline/Misfits.ts"
import { positionOf } from "../../../core/diagnosis/timeline/Positions.ts"
import { Timeline } from "../../../core/diagnosis/timeline/Timeline.ts"
import { currentOf } from "../../../core/diagnosis/timeline/Timelines.ts"
import { revisionOf } from "../../../core/host/faults/Revision.ts"
import { RuleTimeout } from "../../../core/host/faults/TimeLimit.ts"
import { recordedFailure } from "../../../core/host/recording/Failures.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { roomsMax } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { type ControlName, controls, type Inspection, InspectRequest } from "../../../protocol/Inspection.ts"
import type { RecordedFailure, Recording } from "../../../protocol/Recording.ts"
import type { RoomsService } from "../../../services/clients/Rooms.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { openRecordingFile } from "../../../upgrade/Recording.ts"
import type { OtherCalls } from "../rooms/BackendRoutes.ts"
import type { Call } from "../rooms/Queries.ts"
import { roomOf, validateBy } from "../rooms/Requests.ts"
import type { DevHost } from "./DevHost.ts"
import { CurrentDevRooms } from "./DevRooms.ts"
import { failureOf, type Quietly, replay, replayAfresh } from "./Replaying.ts"

type Shown = Omit<NonNullable<Inspection["failure"]>, "local">

interface Source {
  readonly timeline: Timeline
  readonly failure: RecordedFailure | null
  /** Set for a dev room. */
  readonly live?: RoomState
}

interface Surroundings {
  readonly game: AnyGame
  readonly rooms: Pick<RoomsService, "read" | "recording">
  /** Null on a live server. */
  readonly host: DevHost | null
  readonly quietly: Quietly
}

const isLive = "A live room cannot be paused, rewound or played from the inspector. Open its recording on a dev server."

const jsonSchemaOf = (schema: Schema.Schema.AnyNoContext | undefined): unknown => {
  try {
    return schema === undefined ? null : JSONSchema.make(schema)
  } catch {
    return {}
  }
}

const statusOf = ({ failure, live }: Source): Inspection["status"] =>
  live?.paused ? "paused" : (live ? live.suspended : failure?.result === "suspended") ? "suspended" : "playing"

/**
 * Answers `inspect`: from a dev room's timeline, or on any other server from the room's recording. The page asks again
 * and again, so nothing that may loop is run twice under the same rules.
 */
const makeInspect = ({ game, host, quietly, rooms }: Surroundings): (request: InspectRequest) => Call<Inspection> => {
  const loops = new Map<string, Set<string>>()
  /** Weak, because it must not keep an erased room in memory. */
  let latest: WeakRef<Timeline> | undefined
  const retried = new WeakMap<Timeline | RecordedFailure, readonly [key: string, local: Shown | null]>()

  /** A dev server's page polls, so the audit log would fill the developer's terminal. */
  const logging: (call: Call<string>) => Call<string> = host === null
    ? identity
    : Logger.withMinimumLogLevel(LogLevel.Error)

  const recordingOf = (room: RoomId, key?: string): Call<Recording> =>
    Effect.flatMap(logging(rooms.recording(room, key === undefined ? {} : { key })), (file) => {
      const read = openRecordingFile(game, file)
      return typeof read === "string" ? new RoomsError({ reason: "unreadable", detail: read }) : Effect.succeed(read)
    })

  const sourceOf = Effect.fnUntraced(function*(room: RoomId, key?: string): Effect.fn.Return<Source, RoomsError> {
    if (host !== null && key === undefined) {
      const [live, timeline] = yield* host.find(room)
      return { live, timeline, failure: (live.suspended ? yield* recordingOf(room) : timeline).failure }
    }
    const recording = yield* recordingOf(room, key)
    const { events, failure, from } = recording
    if (from === null && events.length === 0) {
      return yield* new RoomsError({ reason: "failed", detail: `The room has failed to open: ${failure!.message}` })
    }
    const timeline = new Timeline(game, recording)
    const earlier = latest?.deref()
    if (earlier !== undefined) timeline.inherit(earlier)
    latest = new WeakRef(timeline)
    return { timeline, failure }
  })

  /** A recording does not show whether its room is asleep. One that these rules cannot wake is listed as suspended. */
  const listedStatus = (room: RoomId): Call<Inspection["status"]> =>
    rooms.read(room).pipe(
      Effect.map(({ status }) => status),
      Effect.catchIf(({ reason }) => reason === "unreadable", () => Effect.succeed("suspended" as const))
    )

  const shownAt = (at: number, { event, message, rule, stack }: RecordedFailure): Shown => ({
    rule,
    event: event && { ...entryOf(event, misfitsIn(game, event)), at },
    message,
    stack
  })

  /** The first failure under the present rules. Without a recorded one, the states that really occurred are trusted. */
  const localOf = Effect.fnUntraced(function*(timeline: Timeline) {
    const { failure: recorded, last } = timeline
    const key = `${revisionOf(game)} ${last}`
    const known = retried.get(recorded ?? timeline)
    if (known?.[0] === key) return known[1]
    const end = yield* recorded === null ? replay(quietly, timeline, last) : replayAfresh(quietly, timeline)
    const failure = end.failure ?? quietly(() => timeline.cursor(end.state, [], recorded).retry()).failure
    const at = end.failure?.event?.seq ?? last + 1
    const local = failure && shownAt(at, recordedFailure({ ...failure, result: "refused" }))
    retried.set(recorded ?? timeline, [key, local])
    return local
  })

  const show = Effect.fnUntraced(function*(room: RoomId, { failure, live, timeline }: Source, at: number) {
    const key = `${room} ${revisionOf(game)}`
    const looping = loops.get(key) ?? new Set<string>()
    setBounded(loops, key, looping, roomsMax)
    if (failure?.message.startsWith("RuleTimeout") && live?.paused === undefined) looping.add(failure.rule)
    const reach = (goal: number) =>
      Effect.tap(
        replay(quietly, timeline, goal, () => looping.has("replay")),
        ({ failure }) => failure?.thrown instanceof RuleTimeout && looping.add("replay")
      )
    const before = at > timeline.first ? (yield* reach(at - 1)).state : null
    const after = yield* reach(at)
    if (after.state === null) return yield* failureOf(after.failure!)
    const shown = (state: RoomState) => quietly(() => positionOf(game, state, looping))
    const position = shown(after.state)
    const { seq } = after.state
    const cause = after.failure === null ? "A rule does not return." : failureOf(after.failure).detail
    const problems = [...position.problems, ...seq < at ? [`The present rules cannot reach event ${at}. ${cause}`] : []]
    const { seats } = live?.paused && currentOf(live) === at ? shown(live) : position
    const changes = before?.seq === seq - 1 ? changesOf(shown(before), position) : []
    return { at: seq, events: entriesAround(timeline, seq), position: { ...position, seats, problems }, changes }
  })

  return Effect.fnUntraced(function*({ at, id, recording }) {
    const room = yield* roomOf(id)
    const source = yield* sourceOf(room, recording)
    const { failure, live, timeline, timeline: { first, last } } = source
    const current = live === undefined ? last : currentOf(live)
    const { Action, bot, Command, Input, name, tickRate, version } = game
    const local = live?.paused || (live && timeline.failure) ? yield* localOf(timeline) : undefined
    const shown = failure === null ? local ?? null : shownAt(last + 1, failure)
    return {
      id,
      game: { name, version, tickRate, hasBot: bot !== undefined },
      readOnly: host === null ? isLive : live ? null : "Load this recording into a room to play on from it.",
      status: live === undefined && recording === undefined ? yield* listedStatus(room) : statusOf(source),
      first,
      last,
      current,
      ...yield* show(room, source, Math.max(first, Math.min(last, at ?? current))),
      failure: shown && { ...shown, ...local !== undefined && (failure === timeline.failure) && { local } },
      schemas: { action: jsonSchemaOf(Action), input: jsonSchemaOf(Input), command: jsonSchemaOf(Command) }
    }
  })
}

const checked =
  (schema: Schema.Schema.AnyNoContext, call: (request: never) => Call<unknown>): OtherCalls[string] => (request) =>
    Effect.flatMap(validateBy(schema, request), () => call(request as never))

export const make = Effect.fnUntraced(
  function*(rooms: Pick<RoomsService, "read" | "recording"> | null): Effect.fn.Return<OtherCalls, never, CurrentGame> {
    const dev = yield* CurrentDevRooms
    const game = yield* CurrentGame
    if (rooms === null) return {}
    const inspect = makeInspect({
      game,
      rooms,
      host: dev?.host ?? null,
      quietly: dev?.quietly ?? ((run) => run())
    })
    const control = (name: ControlName): OtherCalls[string] =>
      dev === null
        ? () => new RoomsError({ reason: "unsupported", detail: isLive })
        : checked(controls[name], (request) => dev.control(name, request))
    return {
      "POST /api/backend/inspect": checked(InspectRequest, inspect),
      ...Object.fromEntries(
        Object.keys(controls).map((name) => [`POST /api/dev/${name}`, control(name as ControlName)])
      )
    }
  }
)
