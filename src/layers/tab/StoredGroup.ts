/** `RaftGroupStorage` in a `Store`: a committed game's group, term, vote, log and snapshot. */
import { Effect, Layer } from "effect"
import { initial } from "../../core/raft/Configuration.ts"
import { type Entry, fresh, type HardState, type Snapshot, type Stored } from "../../core/raft/Entry.ts"
import { gameShape } from "../../core/Shape.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import { type KeptGroup, RaftGroupStorage, type RaftGroupStorageService } from "../../services/RaftGroupStorage.ts"
import { RaftStorageError, type RaftStorageService, type StoredWrite } from "../../services/RaftStorage.ts"
import { type Change, endOf, numbered, put, removeAll, type Store } from "./Store.ts"

const empty = fresh(initial([]))

/** The latest logs that another history has replaced are kept, each as one entry. They go with the tab's slot. */
const undone = { prefix: "raft-undone/", max: 3 }

const orFail = Effect.mapError(({ message }: Error) => new RaftStorageError({ reason: "io", detail: message }))

/** Without the copy, the whole buffer behind the data would be stored. */
const compact = <A extends Entry | Snapshot>(part: A): A =>
  "data" in part ? { ...part, data: new Uint8Array(part.data) } : part

const keysOf = (root: string) => ({
  group: `${root}group`,
  hard: `${root}hard`,
  snapshot: `${root}snapshot`,
  tip: `${root}tip`,
  log: `${root}log/`
})

/** The log under `root`, among entries of the store. */
const logIn = (all: ReadonlyArray<readonly [string, unknown]>, root: string) => {
  const [keys, values] = [keysOf(root), new Map(all)]
  const tip = values.get(keys.tip) as Uint8Array | undefined
  const stored: Stored | null = !values.has(keys.hard) && !values.has(keys.snapshot) ? null : {
    hardState: values.get(keys.hard) as HardState | undefined ?? empty.hardState,
    snapshot: values.get(keys.snapshot) as Snapshot | undefined ?? empty.snapshot,
    entries: all.flatMap(([key, entry]) => key.startsWith(keys.log) ? [entry as Entry] : []),
    ...(tip && { tip })
  }
  return { kept: values.get(keys.group) as KeptGroup | undefined, stored }
}

export const make = (store: Store, game: AnyGame): RaftGroupStorageService => {
  // A log is never applied with other rules. It stays in the store in case they return.
  const root = `raft/${game.name}/${game.version}/${gameShape(game)}/`
  const keys = keysOf(root)

  const changesOf = ({ entries, hardState, keepTo, snapshot, tip }: StoredWrite): ReadonlyArray<Change> => [
    ...tip === undefined ? [] : [put(keys.tip, new Uint8Array(tip))],
    ...snapshot === null ? [] : [
      put(keys.snapshot, compact(snapshot)),
      { _tag: "remove", from: keys.log, to: numbered(keys.log, snapshot.index) } as const
    ],
    // A write without hard state leaves the entries alone.
    ...hardState === null ? [] : [
      put(keys.hard, hardState),
      { _tag: "remove", from: numbered(keys.log, keepTo + 1), to: endOf(keys.log) } as const,
      ...entries.map((entry) => put(numbered(keys.log, entry.index), compact(entry)))
    ]
  ]

  const read = Effect.map(orFail(store.read(root)), (all) => logIn(all, root))

  const storage: RaftStorageService = {
    load: Effect.map(read, ({ stored }) => stored),
    write: (writes) => orFail(store.write(writes.flatMap(changesOf), true))
  }

  return {
    setAside: Effect.gen(function*() {
      const older = (yield* orFail(store.read(undone.prefix))).map(([key]) => key)
      const key = numbered(undone.prefix, Number(older.at(-1)?.slice(undone.prefix.length) ?? 0) + 1)
      const excess = older.slice(0, 1 - undone.max).map(removeAll)
      yield* orFail(store.write([...excess, put(key, { root, ...yield* read })], true))
      return { place: `${key} in the browser's storage`, remove: orFail(store.write([removeAll(key)], false)) }
    }),
    earlier: Effect.map(orFail(store.read(`raft/${game.name}/`)), (all) =>
      all.flatMap(([key]) => {
        const [, from, version] = /^(raft\/.+\/(\d+)\/\d+\/)group$/.exec(key) ?? []
        if (from === undefined || !migratesFrom(game, Number(version))) return []
        const { kept, stored } = logIn(all, from)
        return stored === null
          ? []
          : [{ version: Number(version), place: "the browser's storage", kept: kept!, stored }]
      })),
    last: Effect.map(read, ({ kept, stored }) => kept === undefined || stored === null ? null : { kept, storage }),
    begin: (kept, first) => {
      const start = first === undefined ? [] : changesOf({ ...first, keepTo: 0 })
      const changes = [removeAll(root), put(keys.group, kept), ...start]
      return Effect.as(orFail(store.write(changes, true)), storage)
    }
  }
}

export const layer = (store: Store, game: AnyGame): Layer.Layer<RaftGroupStorage> =>
  Layer.sync(RaftGroupStorage, () => make(store, game))
