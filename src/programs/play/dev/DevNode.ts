/** Turns `hostless play` into a node of a dev server (see `protocol/DevChannel.ts`). */
import { Effect, Layer, type Queue, Schedule, Schema, type Scope } from "effect"
import { readFileSync, realpathSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { type Development, withDevelopment } from "../../../core/host/faults/Development.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { isVacant } from "../../../core/room/Vacancies.ts"
import type { AnyGame } from "../../../games/Game.ts"
import * as RuleWarnings from "../../../games/RuleWarnings.ts"
import { DevRooms } from "../../../layers/http/inspection/DevRooms.ts"
import * as DevReplays from "../../../layers/peer/engine/DevReplays.ts"
import * as PlayerDatabaseShared from "../../../layers/server/players/PlayerDatabaseShared.ts"
import * as ReplayDatabaseSqlite from "../../../layers/server/replays/ReplayDatabaseSqlite.ts"
import type { Answer, Checkpoint, Heads, Problem, Request } from "../../../protocol/DevChannel.ts"
import { stateGuard } from "../../../protocol/Validation.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { PageServer } from "../../../services/http/PageServer.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import type { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { every, supervised } from "../../../services/node/Supervisor.ts"
import * as RunningNodes from "../../node/RunningNodes.ts"
import * as MutationWatch from "../../rules/MutationWatch.ts"
import * as OwnGame from "../../rules/OwnGame.ts"
import * as Reloading from "../../rules/Reloading.ts"
import * as Channel from "./Channel.ts"
import { deliver, report } from "./Channel.ts"
import { definitionOf, moveOf, problemOf } from "./Problems.ts"
import { RuleLogs } from "./RuleLogs.ts"

const checkpointEveryMs = 250
/** A long timeline is saved less often, so that saving takes at most this share of the time. */
const timeShareMax = 0.02

const isSame = (a: RoomState | undefined, b: RoomState): boolean =>
  a !== undefined && a.game === b.game && a.seats === b.seats && a.match === b.match && a.outbox === b.outbox &&
  a.paused === b.paused

/** Keeps a copy of each room at the dev server, which outlives a node that is restarted, stuck or killed. */
const makeCheckpoints = (rooms: DevRooms, hosted: () => ReadonlyArray<RoomState>) => {
  let saved = new Map<string, RoomState>()
  let costMs = 0

  const saveRoom = ({ paused, room }: RoomState): Effect.Effect<void> =>
    rooms.control("save", { id: room }).pipe(
      Effect.flatMap(({ file }) => deliver({ _tag: "checkpoint", room, file, isPaused: paused !== undefined })),
      Effect.catchAll(({ detail, reason }) =>
        Effect.sync(() => {
          if (reason === "unavailable") saved.delete(room)
          else report({ _tag: "shared", text: `Cannot keep room "${room}" for a restart. ${detail}`, isError: true })
        })
      )
    )

  const saveChanged = Effect.gen(function*() {
    const before = saved
    const states = hosted()
    const since = process.cpuUsage()
    saved = new Map(states.map((state) => [state.room, state]))
    yield* Effect.forEach(states.filter((state) => !isSame(before.get(state.room), state)), saveRoom)
    costMs = process.cpuUsage(since).user / 1_000
  })

  const restore = Effect.fnUntraced(
    function*({ file, isPaused, room }: Checkpoint) {
      const { notice } = yield* rooms.control("load", { id: room, file })
      if (!isPaused) yield* rooms.control("play", { id: room })
      if (notice !== undefined) report({ _tag: "notice", text: `Restored room "${room}". ${notice}` })
    },
    (restoring, { room }) =>
      Effect.catchAll(
        restoring,
        ({ detail }) =>
          deliver({ _tag: "notice", text: `Cannot restore room "${room}", so it begins again. ${detail}` })
      )
  )

  return {
    restore,
    saveAll: Effect.suspend(() => Effect.forEach(hosted(), saveRoom, { discard: true })),
    keepSaving: Effect.forever(
      Effect.flatMap(saveChanged, () => Effect.sleep(Math.max(checkpointEveryMs, costMs / timeShareMax)))
    )
  }
}

/** The rules after one save. */
interface Edition {
  readonly game: AnyGame
  readonly problemIn: (rule: string, thrown: unknown) => Problem
}

const framesMax = 30

/** The rules of a dev node, which change when its dev server says so. */
class DevRules {
  private imports = 0
  private isLoading = false

  /** Takes over the output of the process, which covers every method of `console`. */
  constructor(readonly file: string, private readonly logs: RuleLogs) {
    process.setSourceMapsEnabled(true)
    // The developer's line may be below many frames of a library.
    Error.stackTraceLimit = framesMax
    for (const stream of [process.stdout, process.stderr]) {
      const write = stream.write.bind(stream)
      stream.write = (chunk: unknown, ...rest: Array<unknown>): boolean => {
        const isTaken = typeof chunk === "string" && this.take(chunk.replace(/\n$/, ""), stream === process.stderr)
        if (!isTaken) return Reflect.apply(write, null, [chunk, ...rest])
        for (const done of rest) if (typeof done === "function") done(null)
        return true
      }
    }
  }

  async load(): Promise<Edition> {
    const again = this.imports++
    const url = pathToFileURL(realpathSync(this.file)).href + (again === 0 ? "" : `?again=${again}`)
    const module = { url, text: readFileSync(this.file, "utf8") }
    this.isLoading = true
    const { game } = await OwnGame.read(this.file, again).finally(() => this.isLoading = false)
    const warn = (text: string): void => report({ _tag: "shared", text, isError: true })
    return {
      game: this.logs.watching(game, (own) => MutationWatch.watching(RuleWarnings.warning(own, warn))),
      problemIn: (rule, thrown) => {
        const { frames, message } = problemOf(thrown)
        const definition = definitionOf(game.written[rule], module)
        return { message, frames, ...definition !== null && { definition } }
      }
    }
  }

  private take(text: string, isError: boolean): boolean {
    if (this.logs.take(text, isError)) return true
    if (this.isLoading) report({ _tag: "shared", text, isError })
    return this.isLoading
  }
}

/**
 * The game for the node. Its `State` follows the saves too, so that nodes link and accept each other's snapshots whenever
 * they were started. A game with `prediction` needs the real schema, from which its codec is made.
 */
const following = (first: AnyGame, now: () => AnyGame): AnyGame => ({
  ...Reloading.following(first, now, Error),
  ...!first.prediction && { State: Schema.Unknown.pipe(Schema.filter((state) => Schema.is(now().State)(state))) }
})

const needingRestart = (first: AnyGame, next: AnyGame): ReadonlyArray<string> =>
  Reloading.needingRestart(first, next, first.prediction ? ["State"] : [])

/** Below the project's directory. It outlasts the dev server. */
const playersFile = "node_modules/.cache/hostless/players.sqlite"
const botsEveryMs = 500
const loadMsMax = 30_000
const startMsMax = 20_000
const catchUpMsMax = 1_000
const done: Answer = { _tag: "done" }

const until = (holds: () => boolean, withinMs: number): Effect.Effect<void> =>
  Effect.sync(holds).pipe(
    Effect.repeat({ until: (isTrue) => isTrue, schedule: Schedule.spaced(5) }),
    Effect.timeout(withinMs),
    Effect.ignore
  )

const load = (rules: DevRules): Effect.Effect<Edition, Problem> =>
  Effect.timeoutFail(Effect.tryPromise({ try: () => rules.load(), catch: problemOf }), {
    duration: loadMsMax,
    onTimeout: () => problemOf("The rules did not load within 30 s. Check their top-level await and prepare.")
  })

const fits = ({ game }: Edition, state: RoomState): boolean => stateGuard(game.State)(state.game)

/** There are none until the node runs. */
interface NodeRooms {
  all: () => ReadonlyArray<RoomState>
  /** Like `all`, for use inside a rule, which would be blamed for the clock that Effect's runtime reads. */
  known: () => ReadonlyArray<RoomState>
  hosted: () => ReadonlyArray<RoomState>
}

export class DevNode {
  readonly game: AnyGame
  /** Goes underneath the node's layers. */
  readonly layer: Layer.Layer<never>
  private readonly timelines: DevRooms
  private readonly checkpoints: ReturnType<typeof makeCheckpoints>
  private readonly needsRerun = Effect.unsafeMakeLatch()
  /** The rooms that have been rerun since the last save. */
  private readonly misfits = new Set<string>()
  private status: ReturnType<Development["status"]> = "running"
  private hasFailed = false
  private current: Edition
  private prepared: Edition

  constructor(
    private readonly rules: DevRules,
    private readonly first: Edition,
    logs: RuleLogs,
    private readonly rooms: NodeRooms,
    private readonly requests: Queue.Dequeue<Request>
  ) {
    const { quietly, showing, trying } = logs
    this.current = this.prepared = first
    this.timelines = new DevRooms({ quietly })
    this.checkpoints = makeCheckpoints(this.timelines, () => rooms.hosted())
    this.layer = Layer.mergeAll(
      this.timelines.layer,
      PlayerDatabaseShared.layer(resolve(playersFile)),
      ReplayDatabaseSqlite.layer(join(dirname(rules.file), "replays.sqlite"), first.game.replays !== undefined, {
        isShared: true
      })
    )
    const hooks: Development = { status: () => this.status, trying, showing, failed: this.failed }
    this.game = this.timelines.measured(withDevelopment(following(first.game, () => this.current.game), hooks))
  }

  /** Restores the rooms, and then answers the dev server until the scope closes. */
  readonly serve: Effect.Effect<void, never, ClusterConfig | NodeIdentity | PageServer | Replica | Scope.Scope> = Effect
    .gen(
      this,
      function*() {
        const { peerId } = yield* NodeIdentity
        const { key, page } = yield* PageServer
        const replica = yield* Replica
        const { checkpoints, needsRerun, requests, rooms } = this
        let listed: ReadonlyArray<RoomState> = []
        rooms.all = () => listed = Effect.runSync(replica.rooms).filter(({ ended }) => !ended)
        rooms.known = () => listed.flatMap(({ room }) => replica.now(room) ?? [])
        yield* RunningNodes.register({ page, peerId, playersPage: new URL(`#key=${key}`, page).href })
        yield* Effect.provide(DevReplays.start, CurrentGame.layer(this.game))
        const start = yield* requests
        yield* until(() => rooms.all().length > 0 || this.hasFailed, startMsMax)
        yield* this.answer(start)
        rooms.hosted = () => rooms.all().filter(({ reign }) => reign.host === peerId)
        const send = (answer: Answer): void => Channel.report({ _tag: "answer", answer })
        send({ _tag: "started", url: page, guestKey: key, needsMajority: this.game.ordering === "committed" })
        const next = Effect.flatMap(requests, (request) => this.answer(request))
        yield* supervised("dev channel", Effect.forever(Effect.map(next, send)))
        yield* supervised("checkpoints", checkpoints.keepSaving)
        yield* supervised("orphaned bots", every(botsEveryMs, Effect.suspend(() => this.replaceBots())))
        yield* supervised("reruns", Effect.forever(Effect.all([needsRerun.await, this.rerun, needsRerun.close])))
      }
    )

  private answer(request: Request): Effect.Effect<Answer> {
    switch (request._tag) {
      case "start":
        return Effect.as(Effect.forEach(request.rooms, this.checkpoints.restore), done)
      case "prepare":
        return Effect.catchAll(this.prepare, (problem) => Effect.succeed({ _tag: "unloadable", ...problem } as const))
      case "switch":
        return Effect.map(until(() => this.hasReached(request.heads), catchUpMsMax), () => {
          this.current = this.prepared
          this.misfits.clear()
          return done
        })
      case "run":
        return Effect.map(this.status === "switching" ? this.rerun : Effect.void, () => {
          this.status = request.isBroken ? "broken" : "running"
          return done
        })
      case "save":
        return Effect.as(this.checkpoints.saveAll, done)
    }
  }

  private readonly prepare: Effect.Effect<Answer, Problem> = Effect.gen(this, function*() {
    // The new code may never return.
    yield* this.checkpoints.saveAll
    const next = yield* load(this.rules)
    this.prepared = next
    this.status = "switching"
    const heads = this.rooms.hosted().map(({ room, seq }) => ({ room, seq }))
    return { _tag: "prepared", heads, fixed: needingRestart(this.first.game, next.game) } as const
  })

  /** Bots die with their node, so the host plays on in their seats. */
  private replaceBots(): Effect.Effect<void> {
    const { rooms, timelines } = this
    const playing = rooms.hosted().filter((state) => phaseOf(state).plays)
    const orphans = playing.flatMap(({ reign, room, seats }) =>
      seats.filter((one) => one.profile.bot && one.awaySince !== null && one.node !== reign.host && !isVacant(one))
        .map(({ seat }) => ({ id: room, seat }))
    )
    return Effect.forEach(orphans, (orphan) =>
      timelines.control("vacate", orphan).pipe(
        Effect.zipRight(timelines.control("bot", orphan)),
        Effect.catchAll(({ detail }) => Channel.deliver({ _tag: "notice", text: detail }))
      ), { discard: true })
  }

  private hasReached(heads: Heads): boolean {
    return this.rooms.all().every(({ room, seq }) => heads.every((head) => head.room !== room || head.seq <= seq))
  }

  private readonly rerun: Effect.Effect<void> = Effect.gen(this, function*() {
    for (const { failure, notice, room } of yield* this.timelines.rerun) {
      this.misfits.add(room)
      const state = this.rooms.all().find((one) => one.room === room) ?? null
      if (failure !== undefined) this.report({ ...failure, room, result: "suspended" }, state)
      Channel.report({ _tag: "notice", text: notice })
    }
  })

  /** The rules are not to blame for a state from before the last save. Such a room gets one rerun. */
  private readonly failed: Development["failed"] = (failure, state) => {
    this.hasFailed = true
    if (state === null || this.current === this.first || fits(this.current, state)) return this.report(failure, state)
    if (this.status !== "switching" && !this.misfits.has(state.room)) this.needsRerun.unsafeOpen()
  }

  private readonly report: Development["failed"] = ({ event, result, room, rule, thrown }, state) => {
    const tick = state?.clock ?? 0
    const move = event && moveOf(event)
    const isLasting = result !== "refused" || event?._tag === "seated" || event?._tag === "opened"
    const problem = this.current.problemIn(rule, thrown)
    Channel.report({
      _tag: "failure",
      ...problem,
      room,
      tick,
      rule,
      move,
      result,
      isLasting
    })
  }
}

/** Loads the rules. If that fails, reports the error and ends the process. */
export const open = Effect.fnUntraced(function*(file: string) {
  const rooms: NodeRooms = { all: () => [], known: () => [], hosted: () => [] }
  const requests = yield* Channel.open(() =>
    rooms.hosted().map(({ room, suspended }) => ({ room, isSuspended: suspended !== undefined }))
  )
  const logs = new RuleLogs(Channel.report, () => rooms.known())
  const rules = new DevRules(file, logs)
  const first = yield* Effect.catchAll(
    load(rules),
    (problem) =>
      Effect.map(Channel.deliver({ _tag: "answer", answer: { _tag: "unloadable", ...problem } }), () => process.exit(1))
  )
  return new DevNode(rules, first, logs, rooms, requests)
})
