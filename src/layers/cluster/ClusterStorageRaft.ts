/**
 * `ClusterStorage` without a database: some runners are voters of a Raft log, and the others send their requests to a
 * voter.
 */
import { Effect, Layer, Random, Schema } from "effect"
import type { Store } from "../../core/cluster/Store.ts"
import { fitnessOf } from "../../core/cluster/voters/Overview.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import { type PeerId, RoomId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import {
  DueRoom,
  JournalRows,
  ListedRoom,
  Registry,
  SearchPage,
  ShardGroup,
  type StorageRequest
} from "../../protocol/Registry.ts"
import {
  ClusterStorage,
  ClusterStorageError,
  type ClusterStorageService
} from "../../services/cluster/ClusterStorage.ts"
import { RaftStorage } from "../../services/consensus/RaftStorage.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { DiskHealth } from "../../services/storage/DiskHealth.ts"
import { Calls } from "../network/links/Calls.ts"
import { piecesOf, readRequest } from "./StorageMachine.ts"
import { type Known, KnownVoters } from "./voters/KnownVoters.ts"
import * as VoterLife from "./voters/VoterLife.ts"
import type { VoterLog } from "./voters/VoterLog.ts"
import * as VoterRequests from "./voters/VoterRequests.ts"

const noMajority = (known: Known): string => {
  const down = known.status()?.members.filter(({ isUp, role }) => role === "voter" && !isUp) ?? []
  const names = down.length === 0 ? "" : ` (waiting for ${down.map(({ name }) => name).join(", ")})`
  return `a majority of the voters is unreachable${names}`
}

type Ask = <A>(request: StorageRequest, read: (body: Uint8Array) => A | null) => Effect.Effect<A, unknown>

const readRegistry = bodyReader(Registry)
const readRows = bodyReader(JournalRows)
const readBoolean = bodyReader(Schema.Boolean)
const readGroups = bodyReader(Schema.Array(ShardGroup))
const readDue = bodyReader(Schema.Array(DueRoom))
const readNames = bodyReader(Schema.Array(RoomId))
const readListed = bodyReader(Schema.Array(ListedRoom))
const readPage = bodyReader(SearchPage)

const storageOf = (anyhow: Ask, whyAway: () => string): ClusterStorageService => {
  const ask = <A>(request: StorageRequest, read: (body: Uint8Array) => A | null) =>
    Effect.orElseFail(anyhow(request, read), () => new ClusterStorageError({ reason: "away", detail: whyAway() }))
  return {
    isExclusive: false,
    outageMs: 0,
    registry: ask({ _tag: "registry" }, readRegistry),
    commit: (command) => ask({ _tag: "commit", command }, readRegistry),
    append: (group, rows) => ask({ _tag: "append", group, rows }, readBoolean),
    journal: (group, room) => ask({ _tag: "journal", group, room }, readRows),
    probe: null,
    rooms: {
      restoredAtMs: () => 0,
      groups: ask({ _tag: "groups" }, readGroups),
      transfer: (transfer) => ask({ _tag: "transfer", transfer }, readBoolean),
      due: (query) => ask({ _tag: "due", query }, readDue),
      names: (query) => ask({ _tag: "names", query }, readNames),
      listed: (accountId, after) => ask({ _tag: "listed", accountId, ...after && { after } }, readListed),
      search: (search) => ask({ _tag: "search", search }, readPage),
      purge: (purge) => ask({ _tag: "purge", purge }, readBoolean)
    }
  }
}

/** Null for a request that changes the store. */
const readingOf = (request: StorageRequest): ((store: Store) => unknown) | null => {
  switch (request._tag) {
    case "registry":
      return (store) => store.registry
    case "journal":
      return (store) => store.journal(request.group, request.room)
    case "groups":
      return (store) => store.groups()
    case "due":
      return (store) => store.due(request.query)
    case "names":
      return (store) => store.names(request.query)
    case "listed":
      return (store) => store.listed(request.accountId, request.after)
    case "search":
      return (store) => store.search(request.search)
    default:
      return null
  }
}

/** The most suitable of the other voters, and how suitable they are. */
const bestOthers = (known: Known) => {
  const rated = known.live().map((one) => [one.self.peerId, fitnessOf(one)] as const)
  const fitness = Math.max(0, ...rated.map(([, one]) => one))
  return { fitness, peers: rated.flatMap(([peer, one]) => one === fitness && one > 0 ? [peer] : []) }
}

/** Sends requests to the other voters, round robin. */
const byOthers = (known: Known) =>
  Effect.map(Calls, (calls): Ask => {
    let turn = 0
    return (request, read) =>
      Effect.sync(() => bestOthers(known).peers).pipe(
        Effect.flatMap((peers) => Effect.fromNullable(peers[turn++ % peers.length])),
        Effect.flatMap((voter) => calls.ask(voter, "storage", encodeBody(request, "msgpack"))),
        Effect.flatMap((body) => Effect.fromNullable(body && read(body)))
      )
  })

/** Answers requests from this runner's own copy of the log. */
const byOwnLog = Effect.fnUntraced(function*(own: () => VoterLog | null) {
  const { peerId } = yield* NodeIdentity
  let lastId = (yield* Random.nextIntBetween(0, 2 ** 21)) * 2 ** 26
  return (request: StorageRequest): Effect.Effect<unknown, unknown> =>
    Effect.flatMap(
      Effect.suspend(() => Effect.fromNullable(own())),
      ({ log, machine }): Effect.Effect<unknown, unknown> => {
        const reading = readingOf(request)
        if (reading !== null) return log.read(() => reading(machine.store))
        const pieces = piecesOf(peerId, ++lastId, request)
        return Effect.map(
          Effect.forEach(pieces, log.propose, { concurrency: pieces.length > 1 ? "unbounded" : 1 }),
          (results) => request._tag === "commit" ? machine.store.registry : results.some(([isDone]) => isDone === 1)
        )
      }
    )
})

/**
 * The storage for a runner with a disk. `voters` only founds the cluster, which takes a majority of them with empty
 * disks and the same list. After that, the log says who votes, and any runner with this layer can be added.
 */
export const voterLayer = (voters: ReadonlyArray<PeerId>, options: VoterLife.Options = {}) =>
  Layer.scoped(
    ClusterStorage,
    Effect.gen(function*() {
      const known = yield* KnownVoters
      yield* VoterRequests.logChanges(known)
      const life = yield* VoterLife.make(known, voters, yield* RaftStorage, options)
      const [answer, askOthers] = yield* Effect.all([byOwnLog(life.log), byOthers(known)])
      const calls = yield* Calls
      calls.serve("storage", (body) =>
        Effect.map(Effect.flatMap(Effect.fromNullable(readRequest(body)), answer), (found) =>
          encodeBody(found, "msgpack")))

      const health = yield* DiskHealth
      const diskProblem = (): string | null =>
        health?.problem() ?? null
      const readOnly: Ask = (request, read) =>
        readingOf(request) === null ? Effect.fail(diskProblem()) : (answer as Ask)(request, read)
      const route = (): Ask | null => {
        if (diskProblem() !== null) {
          return bestOthers(known).fitness > 0 ? askOthers : readOnly
        }
        const own = known.own!
        const leader = own.log?.leader ?? null
        // If A leads and B can only reach C, B must go through C. Otherwise it could not renew its lease.
        const isLed = leader === own.self.id || (leader !== null && known.health.get(known.linkOf(leader)!) === "up")
        const fitness = isLed ? fitnessOf(own) : Math.min(fitnessOf(own), 0.5)
        const others = fitness === 3 ? 0 : bestOthers(known).fitness
        return others > fitness ? askOthers : fitness > 0 ? answer as Ask : null
      }
      // While the cluster is being founded or found, requests wait for it instead of reporting an outage.
      const starting = Effect.unsafeMakeLatch(route() !== null)
      known.watch(() =>
        route() !== null && starting.unsafeOpen()
      )
      const whenStarted = Effect.ignore(Effect.timeout(starting.await, 1_500))
      const ask: Ask = (request, read) =>
        Effect.suspend(() =>
          route()?.(request, read) ?? Effect.flatMap(whenStarted, () => (route() ?? askOthers)(request, read))
        )
      known.change = yield* VoterRequests.make(known, life.log)
      return storageOf(ask, () => diskProblem() ?? (known.cluster === null ? life.obstacle() : noMajority(known)))
    })
  )

/** The storage for a runner without a disk, which can never become a voter. It learns the voters from its peers. */
export const clientLayer = (_voters: ReadonlyArray<PeerId>) =>
  Layer.effect(
    ClusterStorage,
    Effect.flatMap(
      KnownVoters,
      (known) => Effect.map(byOthers(known), (ask) => storageOf(ask, () => noMajority(known)))
    )
  )
