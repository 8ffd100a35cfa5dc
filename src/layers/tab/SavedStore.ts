/**
 * A `Store` that survives the failures of a browser's storage. Browsers close a background tab's database, clear it, run
 * out of quota or never answer. So the entries live in memory and are written through. After a failure the database is
 * opened again and rewritten whole. If that fails too, the tab plays on unsaved and keeps trying.
 */
import { Effect, Option } from "effect"
import { background } from "../../services/node/Supervisor.ts"
import { type Change, inMemory, put, removeAll, type Store } from "./Store.ts"

/** One connection to a database. */
export interface Database extends Store {
  readonly isOpen: () => boolean
  readonly close: () => void
}

export interface Options {
  readonly open: Effect.Effect<Database, Error>
  /** Applied to the stored entries before anything reads them. */
  readonly discard: ReadonlyArray<Change>
  /**
   * Called when the database falls behind the memory, and when it has caught up. No write completes meanwhile, so the
   * caller can first record that the database is outdated.
   */
  readonly onOutdated: (isOutdated: boolean) => Effect.Effect<void>
}

export interface SavedStore extends Store {
  readonly isSaved: () => boolean
}

/** The election waits for a write, so a database that takes longer than this counts as failed. */
const answerMs = 3_000
/** Opening may be slow while a page loads, and giving up then would hide a stored match. */
const firstAnswerMs = 20_000
const retryEveryMs = 5_000

const attempt = <A>(task: Effect.Effect<A, Error>, withinMs = answerMs): Effect.Effect<A | null> =>
  Effect.map(Effect.option(Effect.timeout(Effect.interruptible(task), withinMs)), Option.getOrNull)

export const make = Effect.fnUntraced(function*({ discard, onOutdated, open }: Options) {
  const memory = inMemory()
  let database = yield* attempt(open, firstAnswerMs)
  yield* Effect.addFinalizer(() => Effect.sync(() => database?.close()))
  const stored = database && (yield* attempt(database.read(""), firstAnswerMs))
  // A database that cannot be read may hold a match, so it is never overwritten.
  if (stored === null) return { ...memory, isSaved: () => false } satisfies SavedStore as SavedStore
  yield* Effect.orDie(memory.write(stored.map(([key, value]) => put(key, value)), false))
  let isSaved = true
  const alone = (yield* Effect.makeSemaphore(1)).withPermits(1)

  const rewrite = Effect.gen(function*() {
    database?.close()
    database = yield* open
    const entries = yield* memory.read("")
    yield* database.write([removeAll(""), ...entries.map(([key, value]) => put(key, value))], true)
  })
  const repair = Effect.gen(function*() {
    const wasSaved = isSaved
    isSaved = (yield* attempt(rewrite)) !== null
    if (isSaved !== wasSaved) yield* onOutdated(!isSaved)
  })
  const write: Store["write"] = (changes, isSynced) =>
    alone(Effect.gen(function*() {
      yield* memory.write(changes, isSynced)
      if (isSaved && (yield* attempt(database!.write(changes, isSynced))) === null) yield* repair
    }))

  if (discard.length > 0) yield* Effect.orDie(write(discard, true))
  const check = alone(Effect.unless(repair, () => isSaved && database!.isOpen()))
  yield* background("storage repair", Effect.forever(Effect.delay(check, retryEveryMs)))
  return { read: memory.read, write, isSaved: () => isSaved } satisfies SavedStore as SavedStore
})
