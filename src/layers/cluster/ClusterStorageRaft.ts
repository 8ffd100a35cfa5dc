/**
 * `ClusterStorage` without a database: some runners are voters of a Raft log, and the others send their requests to a
 * voter.
 */
import { Effect, Layer, Random, Schema } from "effect"
import { encodeBody } from "../../protocol/Frame.ts"
import { GroupId, type PeerId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { JournalRows, Registry, type StorageRequest } from "../../protocol/Registry.ts"
import { ClusterStorage, ClusterStorageError, type ClusterStorageService } from "../../services/ClusterStorage.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { RaftStorage, RaftStorageError, type RaftStorageService } from "../../services/RaftStorage.ts"
import { Calls } from "../links/Calls.ts"
import * as RaftLogLinks from "../raft/RaftLogLinks.ts"
import { KnownRegistry } from "./KnownRegistry.ts"
import { piecesOf, readRequest, refusalOf, StorageMachine } from "./StorageMachine.ts"

const away = new ClusterStorageError({
  reason: "away",
  detail: "a majority of the runners listed in --storage is unreachable"
})

type Ask = <A>(request: StorageRequest, read: (body: Uint8Array) => A | null) => Effect.Effect<A, unknown>

const [readRegistry, readRows, readBoolean] = [
  bodyReader(Registry),
  bodyReader(JournalRows),
  bodyReader(Schema.Boolean)
]

const storageOf = (anyhow: Ask): ClusterStorageService => {
  const ask = <A>(request: StorageRequest, read: (body: Uint8Array) => A | null) =>
    Effect.orElseFail(anyhow(request, read), () => away)
  return {
    outageMs: 0,
    registry: ask({ _tag: "registry" }, readRegistry),
    commit: (command) => ask({ _tag: "commit", command }, readRegistry),
    append: (group, rows) => ask({ _tag: "append", group, rows }, readBoolean),
    journal: (group, room) => ask({ _tag: "journal", group, room }, readRows)
  }
}

/** Sends requests to the live voters, round robin. */
const byOthers = (voters: ReadonlyArray<PeerId>) =>
  Effect.map(Effect.all([Calls, FailureDetector]), ([calls, detector]): Ask => {
    let turn = 0
    return (request, read) =>
      detector.health.pipe(
        Effect.map((health) => voters.filter((voter) => health.get(voter)?.state === "up")),
        Effect.flatMap((live) => Effect.fromNullable(live[turn++ % live.length])),
        Effect.flatMap((voter) => calls.ask(voter, "storage", encodeBody(request, "msgpack"))),
        Effect.flatMap((body) => Effect.fromNullable(body && read(body)))
      )
  })

/** Refuses a log from a newer release when it is loaded, before anything is written to it. */
const checked = (storage: RaftStorageService): RaftStorageService => ({
  write: (writes) => storage.write(writes),
  load: Effect.tap(storage.load, (stored) => {
    const detail = stored && refusalOf(stored)
    return detail === null ? Effect.void : Effect.fail(new RaftStorageError({ reason: "version", detail }))
  })
})

/** The storage for a runner that is one of `voters`. The list must be the same on every runner. */
export const voterLayer = (voters: ReadonlyArray<PeerId>, options: Partial<RaftLogLinks.Options> = {}) =>
  Layer.scoped(
    ClusterStorage,
    Effect.gen(function*() {
      const [{ peerId }, known, detector, askOthers] = yield* Effect.all([
        NodeIdentity,
        KnownRegistry,
        FailureDetector,
        byOthers(voters)
      ])
      const machine = new StorageMachine()
      const settings = { group: GroupId.make("runners"), voters, snapshotEvery: 2_048, committedMax: 1, ...options }
      const { log } = yield* RaftLogLinks.run(settings, {
        storage: checked(yield* RaftStorage),
        machine,
        turned: () => known.learn(machine.store.registry)
      })
      let lastId = (yield* Random.nextIntBetween(0, 2 ** 21)) * 2 ** 26

      const answer = (request: StorageRequest): Effect.Effect<unknown, unknown> => {
        if (request._tag === "registry") return log.read(() => machine.store.registry)
        if (request._tag === "journal") return log.read(() => machine.store.journal(request.group, request.room))
        return Effect.map(
          Effect.suspend(() =>
            Effect.forEach(piecesOf(peerId, ++lastId, request), log.propose, { concurrency: "unbounded" })
          ),
          (results) => request._tag === "commit" ? machine.store.registry : results.some(([isDone]) => isDone === 1)
        )
      }
      const calls = yield* Calls
      calls.serve("storage", (body) =>
        Effect.map(Effect.flatMap(Effect.fromNullable(readRequest(body)), answer), (found) =>
          encodeBody(found, "msgpack")))
      // If A leads and B can only reach C, B must go through C. Otherwise it could not renew its lease.
      return storageOf((request, read) =>
        Effect.flatMap(Effect.zip(log.leader, detector.health), ([leader, health]) => {
          const isLed = voters.length === 1 || leader === peerId ||
            (leader !== null && health.get(leader)?.state === "up")
          return (isLed ? answer as Ask : askOthers)(request, read)
        })
      )
    })
  )

/** The storage for a runner that is not a voter. */
export const clientLayer = (voters: ReadonlyArray<PeerId>) =>
  Layer.effect(ClusterStorage, Effect.map(byOthers(voters), storageOf))
