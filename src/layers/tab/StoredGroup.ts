/** `RaftGroupStorage` in a `Store`: a committed game's group, term, vote, log and snapshot. */
import { Effect, Layer } from "effect"
import { isRelated, rulesOf } from "../../core/host/RulesId.ts"
import { initial } from "../../core/raft/Configuration.ts"
import { type Entry, fresh, type HardState, type Snapshot, type Stored } from "../../core/raft/Entry.ts"
import { type LogUse, onlyBy, openedBy } from "../../core/replication/committed/LogUse.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import {
  type KeptGroup,
  RaftGroupStorage,
  type RaftGroupStorageService
} from "../../services/consensus/RaftGroupStorage.ts"
import { RaftStorageError, type RaftStorageService, type StoredWrite } from "../../services/consensus/RaftStorage.ts"
import { playedAtMs } from "../../upgrade/CommittedLog.ts"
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
  use: `${root}use`,
  hard: `${root}hard`,
  snapshot: `${root}snapshot`,
  tip: `${root}tip`,
  log: `${root}log/`
})

/** The log under `root`, among entries of the store. */
const logIn = (all: ReadonlyArray<readonly [string, unknown]>, root: string) => {
  const keys = keysOf(root)
  const values = new Map(all)
  const tip = values.get(keys.tip) as Uint8Array | undefined
  const stored: Stored | null = !values.has(keys.hard) && !values.has(keys.snapshot) ? null : {
    hardState: values.get(keys.hard) as HardState | undefined ?? empty.hardState,
    snapshot: values.get(keys.snapshot) as Snapshot | undefined ?? empty.snapshot,
    entries: all.flatMap(([key, entry]) => key.startsWith(keys.log) ? [entry as Entry] : []),
    ...(tip && { tip })
  }
  return { kept: values.get(keys.group) as KeptGroup | undefined, stored }
}

const changesOf = (
  keys: ReturnType<typeof keysOf>,
  { entries, hardState, keepTo, snapshot, tip }: StoredWrite
): ReadonlyArray<Change> => [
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

/** `turn` is highest for the log that was opened last, and 0 for the logs of earlier releases. */
type Use = LogUse & { readonly turn: number }

/** The logs among the entries of one game, most recently used first. Each is named after the rules that began it. */
const logsIn = (all: ReadonlyArray<readonly [string, unknown]>) =>
  all.flatMap(([key]) => {
    const [, root, number, shape] = /^(raft\/.+\/(?:(\d+)\/(\d+)|log-\d+)\/)group$/.exec(key) ?? []
    if (root === undefined) return []
    const { kept, stored } = logIn(all, root)
    const version = Number(number)
    const named = number !== undefined && { rules: { version, oldest: version, shape: Number(shape) } }
    const use = all.find(([one]) => one === keysOf(root).use)?.[1] as Use | undefined ?? { ...onlyBy(version), turn: 0 }
    return stored === null ? [] : [{ root, use, stored, kept: { ...named, ...kept! }, atMs: playedAtMs(stored) }]
  }).sort((a, b) => b.use.turn - a.use.turn || b.atMs - a.atMs || b.use.version - a.use.version)

/** The Raft log whose keys begin with `root`. */
export const storageAt = (store: Store, root: string): RaftStorageService => ({
  load: Effect.map(orFail(store.read(root)), (all) => logIn(all, root).stored),
  write: (writes) => orFail(store.write(writes.flatMap((write) => changesOf(keysOf(root), write)), true))
})

export const make = (store: Store, game: AnyGame): RaftGroupStorageService => {
  const prefix = `raft/${game.name}/`
  const rules = rulesOf(game)
  const logs = Effect.map(orFail(store.read(prefix)), logsIn)

  /** The log of unrelated rules stays in the store in case they return. */
  const choose = Effect.map(logs, (all) => {
    const log = all.find(({ use }) => isRelated(use, rules))
    const turn = (all[0]?.use.turn ?? 0) + 1
    const use: Use = { ...openedBy(rules, log?.use), turn }
    // A log that these rules began may since have passed to a version that is unrelated to them.
    const named = `${prefix}${rules.version}/${rules.shape}/`
    return { log, use, root: log?.root ?? (all.some(({ root }) => root === named) ? `${prefix}log-${turn}/` : named) }
  })

  const setAside = Effect.gen(function*() {
    const older = (yield* orFail(store.read(undone.prefix))).map(([key]) => key)
    const key = numbered(undone.prefix, Number(older.at(-1)?.slice(undone.prefix.length) ?? 0) + 1)
    const excess = older.slice(0, 1 - undone.max).map(removeAll)
    yield* orFail(store.write([...excess, put(key, (yield* choose).log)], true))
    return { place: `${key} in the browser's storage`, remove: orFail(store.write([removeAll(key)], false)) }
  })

  return {
    setAside,
    earlier: Effect.map(
      logs,
      (all) =>
        all.flatMap(({ kept, stored, use: { version } }) =>
          migratesFrom(game, version) ? [{ version, place: "the browser's storage", kept, stored }] : []
        )
    ),
    last: Effect.gen(function*() {
      const { log, root, use } = yield* choose
      if (log === undefined) return null
      // An undo would discard the later version's play.
      if (log.use.version > game.version) yield* setAside
      yield* orFail(store.write([put(keysOf(root).use, use)], true))
      return { kept: log.kept, storage: storageAt(store, root) }
    }),
    begin: Effect.fnUntraced(function*(kept, first) {
      const { root, use } = yield* choose
      const keys = keysOf(root)
      const start = changesOf(keys, { ...first, keepTo: 0 })
      yield* orFail(store.write([removeAll(root), put(keys.group, kept), put(keys.use, use), ...start], true))
      return storageAt(store, root)
    })
  }
}

export const layer = (store: Store, game: AnyGame): Layer.Layer<RaftGroupStorage> =>
  Layer.sync(RaftGroupStorage, () => make(store, game))
