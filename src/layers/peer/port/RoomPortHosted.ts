/** `RoomPort` for a game that ticks, on nodes without runners. Every node passes its calls on to the host. */
import { Cause, Context, Effect, Fiber, Layer } from "effect"
import { playStopped } from "../../../core/host/backend/PlayStop.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import {
  type Failed,
  failed,
  PortMessage,
  type Reply,
  type Request,
  type RequestOf,
  type ResultOf
} from "../../../protocol/PortMessage.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { equals, ref, type ReignRef } from "../../../protocol/Reign.ts"
import { RoomPort, type RoomPortService } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { Election, type ElectionService } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { DesyncReports } from "../../../services/storage/DesyncReports.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import * as UndoNotices from "../../hosting/backend/UndoNotices.ts"
import { stopHere } from "../../hosting/faults/Stopping.ts"
import * as ReplayAnswers from "../../hosting/replays/ReplayAnswers.ts"
import { storageOf } from "../journal/Storage.ts"
import { SleepDisk } from "../sleeping/SleepDisk.ts"
import { type Backend, BackendHooks } from "../ticking/BackendHooks.ts"
import type { PortHooks } from "../ticking/HostContext.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import * as BackendChanges from "./BackendChanges.ts"
import * as BackendReads from "./BackendReads.ts"
import { Calls } from "./Calls.ts"
import { DeletionExchange } from "./DeletionExchange.ts"
import * as DeletionFile from "./DeletionFile.ts"
import * as LocalDeletion from "./LocalDeletion.ts"
import * as OperatorCommands from "./OperatorCommands.ts"
import { hostChanged, isReady, type Parts, until } from "./Parts.ts"
import * as Remains from "./Remains.ts"
import * as RoomDeletion from "./RoomDeletion.ts"

type Call = <R extends Request>(request: R) => Effect.Effect<ResultOf<R["_tag"]>, Failed>
type Handlers = {
  readonly [T in Request["_tag"]]: (
    request: RequestOf<T>,
    reign: ReignRef,
    from: PeerId
  ) => Effect.Effect<ResultOf<T>, Failed>
}

/** How many calls a node has on their way to the host. Those with a whole state must not overflow the link. */
const forwardedMax = { small: 256, large: 2 }
const answeringMax = 4_096

const noHost = failed("unavailable", "The servers have no host at the moment.")
const stopping = failed("unavailable", "This server is stopping.")
const decode = bodyReader(PortMessage)

/** A call is repeated at the next host, so one that stopped this node would stop them all. */
const report = (defect: unknown): Effect.Effect<never, Failed> =>
  Effect.zipRight(
    Effect.logError("a backend's call has failed", Cause.die(defect)),
    Effect.fail(failed("unavailable", "The call has failed on a server. Its log has the cause."))
  )

const erasure: RoomPortService["erasure"] = {
  goneWithinMs: 60_000,
  outOfReach: [
    "A server that is down deletes its copies when it rejoins. Repeat the erase then, for replays that only it has.",
    "Files that are too damaged to show their players, and the directories sleeping/*.aside, are not searched."
  ]
}

const handlersOf = (
  parts: Parts,
  election: ElectionService,
  localDeletion: LocalDeletion.LocalDeletion,
  deletionExchange: DeletionExchange
): Handlers => {
  const { alone, context, deletions: { set } } = parts
  const change = BackendChanges.make(parts, deletionExchange)
  const roomDeletion = RoomDeletion.make(parts, localDeletion, deletionExchange)
  const { failures, list, read, recent } = BackendReads.make(parts, deletionExchange, roomDeletion)

  const asHost = <R, A>(handle: (hosting: Hosting, request: R) => Effect.Effect<A, Failed>) => (request: R) =>
    Effect.suspend(() => {
      const hosting = context.hosting
      const late = failed("unavailable", "The host is still catching up with its peers.")
      return hosting === null
        ? Effect.fail(noHost)
        : Effect.flatMap(until(parts, hosting, isReady(parts, hosting), late), () => handle(hosting, request))
    })
  /** The backup of a move would lack the change. */
  const unlessStopped = <A>(effect: Effect.Effect<A, Failed>): Effect.Effect<A, Failed> =>
    context.ruleRunner.stop.isOn ? Effect.fail(failed("unavailable", playStopped)) : effect
  const fence = (reign: ReignRef, from: PeerId): Effect.Effect<null, Failed> =>
    Effect.suspend(() =>
      from === reign.host && equals(election.now().reign, reign) ? Effect.succeed(null) : Effect.fail(hostChanged)
    )

  return {
    "change": asHost((hosting, request) => change(hosting, request.room, request.change)),
    "read": asHost((hosting, { room }) => read(hosting, room)),
    "list": asHost((hosting, { query }) => list(hosting, query)),
    "purge": asHost((hosting, { room }) => unlessStopped(roomDeletion.purge(hosting, room))),
    "purge-history": asHost((hosting, { account, dryRun }) => {
      const purging = roomDeletion.purgeHistory(hosting, account, dryRun)
      return dryRun ? purging : unlessStopped(purging)
    }),
    "recent": asHost((_, { room }) => recent(room)),
    "failures": asHost((hosting, { query }) => failures(hosting, query)),
    "operate": asHost((hosting, { operation }) =>
      operation._tag === "replays"
        ? Effect.fail(failed("invalid", "Each node answers for its own replays."))
        : operation._tag === "restore"
        ? unlessStopped(OperatorCommands.asHost(parts, deletionExchange, hosting, operation))
        : OperatorCommands.asHost(parts, deletionExchange, hosting, operation)
    ),
    "own-stop": ({ stop }, reign, from) => Effect.zipRight(fence(reign, from), stopHere(context.ruleRunner, stop)),
    "own-failures": ({ query }, reign, from) =>
      Effect.map(fence(reign, from), () => context.ruleRunner.recorder.failures.find(query)),
    "confirm": (_, reign, from) => fence(reign, from),
    "search": ({ search }, reign, from) => Effect.zipRight(fence(reign, from), localDeletion.find(search)),
    "forget": ({ account, matches }, reign, from) =>
      Effect.zipRight(fence(reign, from), localDeletion.forget(account, matches)),
    "deletions": Effect.fnUntraced(function*({ bucket, deletions }, reign, from) {
      // A newer host has compared this node's deletions with its own already, and would not learn of these.
      yield* Effect.flatten(alone(Effect.either(Effect.map(fence(reign, from), () => localDeletion.apply(deletions)))))
      const isStored = yield* Effect.isSuccess(localDeletion.save)
      return { isStored, hashes: set.hashes, deletions: bucket === undefined ? [] : set.buckets[bucket]! }
    })
  }
}

const connect = (parts: Parts, election: ElectionService, places: ReadonlyArray<Remains.Remains>) => {
  const { calls, context: { links, self }, deletions, run } = parts
  const localDeletion = LocalDeletion.make(parts, places)
  const deletionExchange = new DeletionExchange(parts, localDeletion)
  const handlers = handlersOf(parts, election, localDeletion, deletionExchange)
  const handle = <R extends Request>(request: R, reign: ReignRef, from: PeerId) =>
    Effect.catchAllDefect(
      handlers[request._tag](request as never, reign, from) as Effect.Effect<ResultOf<R["_tag"]>, Failed>,
      report
    )
  const small = Effect.unsafeMakeSemaphore(forwardedMax.small)
  const large = Effect.unsafeMakeSemaphore(forwardedMax.large)
  let answering = 0

  const call: Call = (request) => {
    const { reign, role } = election.now()
    if (request._tag === "operate" && OperatorCommands.isLocal(request.operation)) {
      return OperatorCommands.locally(parts, request.operation) as never
    }
    if (reign === null || role === "electing") return Effect.fail(noHost)
    if (role === "host") return handle(request, reign, self)
    const isLarge = ["read", "list", "recent", "failures", "operate"].includes(request._tag) ||
      (request._tag === "change" && ["import", "resume"].includes(request.change._tag))
    return (isLarge ? large : small).withPermits(1)(
      Effect.suspend(() =>
        equals(election.now().reign, reign) ? calls.call(reign.host, ref(reign), request) : Effect.fail(hostChanged)
      )
    )
  }

  const hooks: PortHooks = {
    isDeleted: deletions.set.has,
    admits: (hosting, peer, answer) => deletionExchange.admits(hosting, peer, answer),
    gone: (peer) => {
      deletionExchange.gone(peer)
      calls.pending.abandon(({ to }) => to === peer, failed("unavailable", `Node ${peer} has gone during the call.`))
    },
    received: (from, { body, reign }) => {
      const message = decode(body)
      if (message === null) return links.reject(from, "invalid message for a backend")
      if (message._tag === "reply") return Effect.sync(() => calls.pending.replied(from, message.id, message.reply))
      const { id, request } = message
      const reply = answering++ < answeringMax
        ? Effect.map(handle(request, reign, from), (result) => ({ _tag: request._tag, result }) as Reply)
        : Effect.fail(failed("unavailable", "The host has too many calls in progress."))
      return Effect.sync(() => run(Effect.map(calls.answer(from, reign, id, reply), () => answering--)))
    }
  }
  return { call, hooks }
}

/** Also provides what the replica and the game server need. The port works once the game server has started. */
export const layer = Layer.scopedContext(Effect.gen(function*() {
  const [game, election, sleep, reports] = yield* Effect.all([CurrentGame, Election, SleepDisk, DesyncReports])
  const storage = storageOf(yield* Journal)
  const { cluster } = yield* ClusterConfig
  const deletions = yield* Effect.orDie(DeletionFile.open(storage?.disk ?? null, cluster))
  if (sleep !== null) sleep.stored.isDeleted = deletions.set.has
  const places = [
    sleep && Remains.inSleep(sleep.stored.rest),
    reports.retain && Remains.inDesyncReports(game, { ...reports, retain: reports.retain }),
    storage && Remains.inJournal(game, storage)
  ].flatMap((place) => place ?? [])
  let call: Call = () => Effect.fail(noHost)

  const start: Backend["start"] = Effect.fnUntraced(function*(host) {
    host.context.undoNotices = yield* UndoNotices.make
    const fork = yield* runner("calls of a backend")
    const calls = new Calls(host.context.links, (host.context.wallMs() >>> 0) * 1_024)
    const run: Parts["run"] = (task) => void fork(task, { immediate: false })
    const connected = connect({ ...host, calls, deletions, run, stored: sleep?.stored ?? null }, election, places)
    yield* election.watch(({ claim, reign }) =>
      Effect.sync(() =>
        calls.pending.abandon((one) => !equals(reign, one.reign) && !equals(claim, one.reign), hostChanged)
      )
    )
    // Every call runs with the node's services, such as its effect handler.
    call = (request) =>
      Effect.flatten(Effect.acquireUseRelease(
        Effect.sync(() => fork(Effect.exit(Effect.suspend(() => connected.call(request))), { immediate: false })),
        (fiber) => Effect.map(fiber.await, (exit) => exit._tag === "Success" ? exit.value : Effect.fail(stopping)),
        Fiber.interruptFork
      ))
    return connected.hooks
  })

  const replays = yield* ReplayAnswers.make
  const ask = <R extends Request>(request: R) =>
    Effect.mapError(Effect.suspend(() => call(request)), ({ detail, reason }) => new RoomsError({ reason, detail }))
  return Context.make(RoomPort, {
    change: (room, change) => ask({ _tag: "change", room, change }),
    read: (room) => ask({ _tag: "read", room }),
    list: (query) => ask({ _tag: "list", query }),
    purge: (room) => ask({ _tag: "purge", room }),
    purgeHistory: (account, dryRun) => ask({ _tag: "purge-history", account, dryRun }),
    recent: (room) => ask({ _tag: "recent", room }),
    failures: (query) => ask({ _tag: "failures", query }),
    operate: (operation) =>
      (operation._tag === "replays" ? replays(operation.request) : ask({ _tag: "operate", operation })) as never,
    storage: null,
    erasure
  }).pipe(Context.add(BackendHooks, { deleted: deletions.set, start }))
}))
