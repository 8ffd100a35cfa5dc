/** `RoomPort` on a gateway or a runner. It sends each call to the runner that can answer it (`PortAnswers.ts`). */
import { Effect, Either, Random, Schedule } from "effect"
import { locksOf, memberOf } from "../../../core/cluster/Registry.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { Outcome, Stop } from "../../../protocol/Operation.ts"
import type { PortCall, RoomAnswer, RoomAnswerOf } from "../../../protocol/RoomCalls.ts"
import type { StorageAnswer, StorageAnswerOf, StorageRequest } from "../../../protocol/StorageCalls.ts"
import type { RoomPortService } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { retry } from "../../network/queues/Retry.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import type { Post } from "../placement/Post.ts"
import { membersOf, shardOf, versionOf } from "../placement/Ring.ts"
import * as RoomCalling from "../rooms/RoomCalling.ts"
import type { Answering } from "../rooms/RoomList.ts"

const answerWithinMs = 2_000
const redirectsMax = 3
/** Well below the number of calls that a runner serves at once, which it also needs for its storage. */
const callsAtOnce = 128
const purgesAtOnce = 4
/** One step of a long search is retried by itself, so that the search need not start again. */
const stepRetries = {
  schedule: Schedule.upTo(Schedule.spaced(100), 5_000),
  while: ({ reason }: RoomsError): boolean => reason === "unavailable"
}

const erasure: RoomPortService["erasure"] = {
  goneWithinMs: 10_000,
  outOfReach: [
    "If the storage is PostgreSQL, it keeps deleted rows in its files until it reuses their space, and in its write-ahead log.",
    "A running version of the game that no migration connects to this one keeps its own rooms."
  ]
}

const unavailable = (detail: string): RoomsError => new RoomsError({ reason: "unavailable", detail })

const errorOf = (answer: RoomAnswer): RoomsError =>
  answer._tag === "failed"
    ? new RoomsError({ reason: answer.reason, detail: answer.detail })
    : answer._tag === "refused"
    ? new RoomsError({ reason: "unsupported", detail: answer.detail })
    : unavailable(
      answer._tag === "elsewhere" ? "The room is moving to another version." : "The runner has not answered."
    )

const roomOf = (call: PortCall): RoomId | null =>
  "room" in call
    ? call.room
    : call._tag === "operate" && call.operation._tag === "restore"
    ? call.operation.state.room
    : null

/** A runner passes `answerHere`, because it has no link to itself. */
export const make = Effect.fnUntraced(function*(group: string, post: Post, answerHere?: Answering) {
  const [known, callOther, { peerId: self }] = yield* Effect.all([KnownRegistry, RoomCalling.make, NodeIdentity])
  const inTurn = Effect.unsafeMakeSemaphore(callsAtOnce).withPermits(1)

  const runnerFor = (call: PortCall, to: string): Effect.Effect<PeerId | undefined> => {
    const room = roomOf(call)
    if (room !== null) {
      return Effect.succeed(memberOf(known.now, locksOf(known.now, to)[shardOf(to, room)]?.owner ?? 0)?.peerId)
    }
    const reached = membersOf(known.now, to).filter(({ peerId }) => peerId === self || post.health.get(peerId) === "up")
    return Effect.map(Random.shuffle(reached), ([first]) => first?.peerId)
  }

  const send = (to: PeerId, call: PortCall): Effect.Effect<RoomAnswer> =>
    to === self && answerHere !== undefined
      ? Effect.orElseSucceed(
        Effect.timeout(answerHere({ _tag: "port", call }, self), answerWithinMs),
        () => RoomCalling.later
      )
      : callOther(to, { _tag: "port", call })

  const ask = <C extends PortCall>(call: C): Effect.Effect<RoomAnswerOf<C["_tag"]>, RoomsError> =>
    inTurn(Effect.gen(function*() {
      for (let to = group, redirects = 0;; redirects++) {
        const runner = yield* runnerFor(call, to)
        if (runner === undefined) return yield* unavailable(`No runner of version ${versionOf(to)} is ready.`)
        const answer = yield* send(runner, call)
        if (answer._tag === call._tag) return answer as RoomAnswerOf<C["_tag"]>
        if (answer._tag !== "elsewhere" || redirects === redirectsMax) return yield* errorOf(answer)
        to = answer.group
      }
    }))

  const purgeHistory: RoomPortService["purgeHistory"] = Effect.fnUntraced(function*(account, isDryRun) {
    const names = new Set<RoomId>()
    let after: RoomId | null = null
    do {
      const page: RoomAnswerOf<"mentions"> = yield* retry(ask({ _tag: "mentions", account, after }), stepRetries)
      for (const room of page.rooms) names.add(room)
      after = page.next
    } while (after !== null)
    const purge = (room: RoomId): Effect.Effect<boolean, RoomsError> =>
      Effect.map(retry(ask({ _tag: "purge", room, account, isDryRun }), stepRetries), ({ existed }) => existed)
    return yield* Effect.filter([...names].sort(), purge, { concurrency: purgesAtOnce })
  })

  /** A deletion waits until each runner of this version has answered, or has left the cluster. */
  const failures: RoomPortService["failures"] = Effect.fnUntraced(function*(query) {
    const asked = known.now.members.filter((one) =>
      one.peerId === self || post.health.get(one.peerId) === "up" || (query.deletes === true && one.group === group)
    )
    if (asked.length === 0) return yield* unavailable("No runner is ready.")
    const found = yield* inTurn(Effect.forEach(asked, ({ peerId }) =>
      Effect.flatMap(
        send(peerId, { _tag: "failures", query }),
        (answer) => answer._tag === "failures" ? Effect.succeed(answer.found) : Effect.fail(errorOf(answer))
      ), { concurrency: "unbounded" }))
    return found.flat()
  })

  const askOne = <C extends PortCall>(runner: PeerId, call: C): Effect.Effect<RoomAnswerOf<C["_tag"]>, RoomsError> =>
    Effect.flatMap(
      send(runner, call),
      (answer) => answer._tag === call._tag ? Effect.succeed(answer as RoomAnswerOf<C["_tag"]>) : errorOf(answer)
    )

  /** Every runner has to answer, because one that is not reached may be playing on. */
  const askAll = Effect.fnUntraced(function*<C extends PortCall>(call: C) {
    const { members } = known.now
    if (members.length === 0) return yield* unavailable("No runner is ready.")
    // One runner's failure must not keep the call from the others.
    const answers = members.map(({ peerId }) => Effect.either(askOne(peerId, call)))
    return yield* Either.all(yield* Effect.all(answers, { concurrency: "unbounded" }))
  })

  const stopAll = (operation: Stop): Effect.Effect<Outcome, RoomsError> =>
    Effect.map(askAll({ _tag: "operate", operation }), (all) => (
      { _tag: "stop", isStopped: all.every(({ outcome }) => outcome._tag === "stop" && outcome.isStopped) }
    ))

  const storage = Effect.fnUntraced(function*(request: StorageRequest): Effect.fn.Return<StorageAnswer, RoomsError> {
    const call = { _tag: "storage", request } as const
    if (request._tag === "flush") {
      const all = (yield* askAll(call)).map(({ answer }) => answer as StorageAnswerOf<"flush">)
      const agree = new Set(all.flatMap(({ placement }) => placement ?? [])).size <= 1
      return agree ? all[0]! : yield* unavailable("Rooms are moving between the servers.")
    }
    if (!("snapshot" in request)) return (yield* ask(call)).answer
    const { runner } = request.snapshot
    if (known.now.members.some(({ peerId }) => peerId === runner)) return (yield* askOne(runner, call)).answer
    return request._tag === "page"
      ? { _tag: "page", piece: "The server that held the snapshot has stopped." }
      : { _tag: "close" }
  })

  const port: RoomPortService = {
    change: (room, change) => Effect.map(ask({ _tag: "change", room, change }), ({ answer }) => answer),
    read: (room) => Effect.map(ask({ _tag: "read", room }), ({ found }) => found),
    list: (query) => Effect.map(ask({ _tag: "list", query }), ({ next, rooms }) => ({ rooms, next })),
    purge: (room) => Effect.map(ask({ _tag: "purge", room, isDryRun: false }), ({ existed }) => ({ existed })),
    purgeHistory,
    recent: (room) => Effect.map(ask({ _tag: "recent", room }), ({ recording }) => recording),
    failures,
    operate: (operation) =>
      (operation._tag === "stop"
        ? stopAll(operation)
        : Effect.map(ask({ _tag: "operate", operation }), ({ outcome }) => outcome)) as never,
    storage: storage as RoomPortService["storage"],
    erasure
  }
  return port
})
