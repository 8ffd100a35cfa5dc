/** A runner's answers to `protocol/StorageCalls`, and its part of `hostless backup --stop`. None needs a server file. */
import { Clock, Effect } from "effect"
import { apply, placementOf } from "../../../core/cluster/Registry.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { type BackupPage, emptyPage } from "../../../protocol/BackupCalls.ts"
import type { OutcomeOf, Stop } from "../../../protocol/Operation.ts"
import type { StorageAnswer, StorageRequest } from "../../../protocol/StorageCalls.ts"
import { type ByStore, storeNames } from "../../../protocol/Stores.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { ClusterStorage, type ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { ReplayDatabase } from "../../../services/storage/ReplayDatabase.ts"
import { stopHere } from "../../hosting/faults/Stopping.ts"
import * as ReplayBackup from "../../hosting/replays/ReplayBackup.ts"
import { nonce } from "../../network/links/LinkPlace.ts"
import * as Confirmations from "../backend/Confirmations.ts"
import type { Versions } from "../deploys/Versions.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import * as PlayerBackup from "../players/PlayerBackup.ts"
import { PlayerTables } from "../players/PlayerTables.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import * as RoomPages from "./RoomPages.ts"
import * as Snapshots from "./Snapshots.ts"

type Answered<A> = Effect.Effect<A, ClusterStorageError | RoomsError>

/** Shorter than the time within which a call must be answered. */
const flushWithinMs = 1_500
const countWithinMs = 300
const pieceBytes = 2 ** 20

const unavailable = (detail: string): RoomsError => new RoomsError({ reason: "unavailable", detail })

const asRoomsError = Effect.mapError((error: ClusterStorageError | RoomsError) =>
  error._tag === "RoomsError" ? error : unavailable(error.detail)
)

export const make = Effect.fnUntraced(function*(context: RunnerContext, shards: Shards, versions: Versions) {
  const { game, nowMs, ruleRunner: { stop } } = context
  const storage = yield* ClusterStorage
  const known = yield* KnownRegistry
  const { peerId } = yield* NodeIdentity
  const replays = yield* ReplayDatabase
  const cluster = `${game.name}/${(yield* ClusterConfig).cluster}`
  const { players } = storage

  const pages: ByStore<Snapshots.ReadPage> = {
    players: ({ players: reader }, request) =>
      reader === null ? Effect.succeed(emptyPage) : PlayerBackup.page(reader, cluster, request),
    // The rooms and players are worth saving even if the replays' file is damaged.
    replays: (_, request) =>
      replays === null ? Effect.succeed(emptyPage) : Clock.currentTimeMillis.pipe(
        Effect.flatMap((atMs) => ReplayBackup.page(replays.read, cluster, request, Math.round(atMs))),
        Effect.catchAll(({ detail }) =>
          Effect.succeed<BackupPage>({ ...emptyPage, unreadable: [{ id: "The replays", detail }] })
        )
      ),
    rooms: RoomPages.make(context, versions)
  }
  const snapshots = yield* Snapshots.make(storage.snapshot, (one, request) => pages[request.store](one, request), nowMs)

  /** The sequencer has stopped the rooms, and they are what writes the replays. */
  const fences: ByStore<() => Answered<void>> = {
    players: () => players?.fence(stop.leftMs) ?? Effect.void,
    replays: () => Effect.void,
    rooms: () => Effect.void
  }

  /** Returns once the store has all that this runner has acknowledged. While play is stopped, also all that it ever will. */
  const flushes: ByStore<() => Answered<void>> = {
    players: () => Effect.void,
    replays: () => stop.isOn ? context.replays?.flush ?? Effect.void : Effect.void,
    // A storage that cannot write still has every acknowledged move, and is then in most need of a backup.
    rooms: () =>
      Confirmations.allStored(shards).pipe(
        Effect.timeout(flushWithinMs),
        Effect.catchAll(() =>
          shards.storesMoves && !stop.isOn ? Effect.void : unavailable("Some rooms have moves that are not stored yet.")
        )
      )
  }

  const flush = Effect.gen(function*() {
    const placement = placementOf(known.now)
    // The rooms come first, because their last writes add to the replays.
    for (const store of storeNames.toReversed()) yield* flushes[store]()
    // Where moves wait for the storage, it does not matter which runner has a room.
    if (shards.storesMoves && !stop.isOn) return null
    return placementOf(known.now) === placement
      ? digest(placement)
      : yield* unavailable("Rooms are moving between the servers.")
  })

  const process = nonce()
  let count = 0
  /** It follows the snapshot, so a copy of the storage that has this count has all that the backup has. */
  const countBackup = Effect.suspend(() => {
    const command = { _tag: "backed-up", process, count: ++count } as const
    return storage.commit(command).pipe(
      Effect.tap((registry) => known.learn(registry)),
      Effect.timeout(countWithinMs),
      // The backup goes ahead. At worst, the next one keeps its file.
      Effect.orElseSucceed(() => apply(known.now, command))
    )
  })

  const open = Effect.gen(function*() {
    const { id, signIns = [] } = yield* storage.registry
    if (id === undefined) return yield* unavailable("This server has not joined its cluster yet.")
    const snapshot = yield* snapshots.open
    if (snapshot === null) return yield* unavailable("Too many backups are running on this server.")
    // A dump of the database has the id too, but is another storage once it has been restored.
    const restoredAtMs = storage.rooms.restoredAtMs()
    const { backups = [] } = yield* Effect.onInterrupt(countBackup, () => snapshots.close(snapshot))
    const name = restoredAtMs ? `${id}-${restoredAtMs}` : id
    return { snapshot: { runner: peerId, id: snapshot }, storage: name, signIns, backups, isStopped: stop.isOn }
  })

  const withTables = <A>(use: (tables: PlayerTables) => Answered<A>): Answered<A> =>
    players === null
      ? new RoomsError({ reason: "invalid", detail: "This storage cannot hold players." })
      : Effect.scoped(Effect.flatMap(players.open, (database) => use(new PlayerTables(database, cluster))))

  /** Looking for a player creates no tables. */
  const ifAnyPlayers = <A>(none: A, use: (tables: PlayerTables) => Answered<A>): Answered<A> =>
    Effect.flatMap(players?.exist ?? Effect.succeed(false), (exist) => exist ? withTables(use) : Effect.succeed(none))

  const answer = Effect.fnUntraced(function*(request: StorageRequest): Effect.fn.Return<
    StorageAnswer,
    ClusterStorageError | RoomsError
  > {
    switch (request._tag) {
      case "flush":
        return { _tag: "flush", placement: yield* flush }
      case "open":
        return { _tag: "open", ...yield* open }
      case "page": {
        const page = yield* snapshots.page(request.snapshot.id, request.page)
        if (typeof page === "string") return { _tag: "page", piece: page }
        const bytes = page.subarray(request.offset, request.offset + pieceBytes)
        return { _tag: "page", piece: { bytes, ofBytes: page.length } }
      }
      case "close":
        yield* snapshots.close(request.snapshot.id)
        return { _tag: "close" }
      case "held":
        return { _tag: "held", forMs: storage.isExclusive ? snapshots.heldForMs() : 0 }
      case "target": {
        const { restore = null } = yield* storage.registry
        return { _tag: "target", restore, player: yield* ifAnyPlayers(null, (tables) => tables.anyWithData()) }
      }
      case "renew":
        known.learn(yield* storage.commit({ ...request, id: nonce() }))
        return { _tag: "renew" }
      case "filled":
        known.learn(yield* storage.commit(request))
        return { _tag: "filled" }
      case "restore": {
        const { lines, store } = request
        const restoring = store === "players"
          ? withTables((tables) => PlayerBackup.restore(tables, game, lines))
          : game.replays === undefined || replays === null
          ? ReplayBackup.skip(lines)
          : ReplayBackup.restore(replays, cluster, lines)
        return { _tag: "restore", ...yield* restoring }
      }
      case "guests": {
        const [row] = yield* ifAnyPlayers([], (tables) => tables.byAccounts([request.account]))
        const accounts = row === undefined ? [] : yield* withTables((tables) => tables.guestsOf(request.account))
        return { _tag: "guests", accounts, isPlayer: row !== undefined }
      }
      case "erase":
        yield* ifAnyPlayers(undefined, (tables) => tables.erase(request.account))
        return { _tag: "erase" }
    }
  }, asRoomsError)

  return {
    answer,
    stop: Effect.fnUntraced(function*(request: Stop) {
      const isStopped = yield* stopHere(context.ruleRunner, request)
      // A repeated `cancel` finds play resumed, and must still lift the fences.
      if (isStopped || !stop.isOn && request.step === "cancel") {
        for (const store of storeNames) {
          yield* fences[store]()
        }
      }
      return { _tag: "stop", isStopped } satisfies OutcomeOf<"stop"> as OutcomeOf<"stop">
    }, asRoomsError)
  }
})
