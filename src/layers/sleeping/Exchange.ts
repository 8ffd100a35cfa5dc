/** A host's exchange of sleeping rooms with one peer, for as long as the reign and the link last. See `Copying`. */
import { Effect, type Fiber } from "effect"
import { sleeperOf } from "../../core/storage/sleep/IndexEntry.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { type ListedMark, marksPerReplyMax } from "../../protocol/Sleeper.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import { Batches, writesAtOnce } from "./Batches.ts"
import type { Failed } from "./Calls.ts"
import { CopyProgress } from "./CopyProgress.ts"
import { dropAwakeCopy, type Parts, received } from "./Parts.ts"

const retryAfterMs = 2_000

export class Exchange {
  /** Whether the host has everything that was newer at the peer. */
  hasFetched = false
  /** Whether the peer's answer to the sync has counted. */
  isAdmitted = false
  /** The rooms whose files have to be sent, and how many are on their way. */
  readonly owed = new Set<RoomId>()
  sending = 0
  /** The peer's awake rooms for which it has been sent the host's file. */
  readonly offered = new Set<RoomId>()
  readonly work = Effect.unsafeMakeLatch(true)
  readonly batches: Batches
  readonly progress: CopyProgress
  fiber: Fiber.RuntimeFiber<unknown> | null = null

  /** `fetched` is called with the lock held, after a newer file was stored. */
  constructor(
    readonly parts: Parts,
    readonly hosting: Hosting,
    readonly peer: PeerId,
    readonly fetched: (exchange: Exchange, room: RoomId) => Effect.Effect<unknown>
  ) {
    this.batches = new Batches(parts, peer, hosting.reign)
    this.progress = new CopyProgress(parts.context.nowMs)
  }

  get isInStep(): boolean {
    return this.hasFetched && this.owed.size + this.sending === 0
  }

  owe(room: RoomId): void {
    this.owed.add(room)
    this.work.unsafeOpen()
  }

  /** A sync without a quorum gives up on a silent peer, which this one is not. */
  progressed(rooms: number, left: number | null): Effect.Effect<void> {
    const { hosting, parts: { context } } = this
    if (!hosting.running) hosting.sync = { ...hosting.sync, sinceMs: context.nowMs() }
    return this.progress.advance(rooms, left)
  }
}

/**
 * A node that starts with a damaged file does not count towards a quorum. One that finds the damage later has counted, so
 * an older copy must not replace the file, or acknowledged moves would be lost.
 */
export const isWanted = ({ context, stored: { index, isWhole, outranks } }: Parts, mark: ListedMark): boolean => {
  const entry = index.entry(mark.room)
  const own = entry && sleeperOf(entry)
  if (!index.damaged.has(mark.room)) return own === undefined || outranks(mark, own)
  return mark.isDamaged !== true && !(context.config.quorum && isWhole && outranks(own!, mark))
}

/** For the same reason, a sync cannot count on a peer that has turned out to lack its newer copy. */
const unreadable = (exchange: Exchange, room: RoomId): Effect.Effect<void, Failed> =>
  exchange.parts.context.config.quorum && !exchange.hosting.hasBegun
    ? Effect.fail({ detail: `its file of room "${room}" is damaged, and this node has no copy that is as new` })
    : Effect.sync(() => exchange.owe(room))

const store = Effect.fnUntraced(function*(exchange: Exchange, room: RoomId, bytes: Uint8Array | null) {
  const { hosting, parts } = exchange
  if (bytes === null) return yield* unreadable(exchange, room)
  const file = yield* received(bytes)
  const settle = Effect.suspend(() => {
    if (parts.context.hosting !== hosting) return Effect.void
    dropAwakeCopy(parts, file, hosting.reign)
    return exchange.fetched(exchange, room)
  })
  // A stored file must take effect even if its peer has just gone.
  yield* Effect.uninterruptible(Effect.zipRight(parts.stored.keep(file), parts.alone(settle)))
})

/** Owes the peer the bucket's rooms that are newer here, and returns the marks that are newer there. */
const compare = Effect.fnUntraced(function*(exchange: Exchange, bucket: number, hash: number) {
  const { hosting: { reign }, parts, parts: { calls, stored: { index, outranks } }, peer } = exchange
  const [lacking, newer] = [new Set(index.entriesIn(bucket).map(({ room }) => room)), [] as Array<RoomId>]
  for (let [after, isLast]: [RoomId | null, boolean] = [null, hash === 0]; !isLast;) {
    const request = { _tag: "list", bucket, after, withDamaged: true } as const
    const marks: ReadonlyArray<ListedMark> = (yield* calls.call(peer, reign, request)).marks
    for (const mark of marks) {
      const own = index.get(mark.room)
      if (own === undefined || !(mark.isDamaged ?? outranks(own, mark))) lacking.delete(mark.room)
      if (isWanted(parts, mark)) newer.push(mark.room)
    }
    yield* exchange.progressed(0, null)
    ;[after, isLast] = [marks.at(-1)?.room ?? null, marks.length < marksPerReplyMax]
  }
  for (const room of lacking) exchange.owe(room)
  return newer
})

const fetch = Effect.fnUntraced(function*(exchange: Exchange) {
  const { batches, hosting, parts: { calls, isStored, known, stored: { index } }, peer } = exchange
  const theirs = yield* calls.call(peer, hosting.reign, { _tag: "hashes", isStored })
  exchange.progress.begin(peer)
  const move = Effect.fnUntraced(function*(rooms: ReadonlyArray<RoomId>) {
    const files = yield* batches.get(rooms)
    yield* Effect.forEach(files, (bytes, at) => store(exchange, rooms[at]!, bytes), writesAtOnce)
    yield* exchange.progressed(files.length, null)
    return files.length
  })
  const newer: Array<RoomId> = []
  for (const [bucket, hash] of theirs.hashes.entries()) {
    if (hash !== index.hashes[bucket]) newer.push(...yield* compare(exchange, bucket, hash))
    // Fetching early keeps the progress if the link breaks.
    if (newer.length >= batches.size) yield* batches.each(newer.splice(0), move)
  }
  yield* batches.each(newer, move)
  if (theirs.isStored) yield* known.remember(peer)
  known.copied(peer)
  exchange.hasFetched = true
})

const send = (exchange: Exchange): Effect.Effect<void, Failed> => {
  const { batches, owed } = exchange
  const rooms = [...owed]
  exchange.sending = rooms.length
  owed.clear()
  const sent = (count: number) => exchange.progressed(count, (exchange.sending -= count) + owed.size)
  return batches.each(rooms, (batch) => Effect.tap(batches.put(batch, exchange.sending + owed.size), sent)).pipe(
    Effect.tapError(() => Effect.sync(() => rooms.slice(-exchange.sending).forEach((room) => owed.add(room))))
  )
}

const round = Effect.fnUntraced(function*(exchange: Exchange) {
  const { hosting, owed, parts: { alone, context, syncing }, peer, work } = exchange
  yield* work.await
  work.unsafeClose()
  if (!exchange.hasFetched) yield* fetch(exchange)
  while (owed.size > 0) yield* send(exchange)
  yield* exchange.progress.end()
  const askAgain = Effect.suspend(() => context.hosting === hosting ? syncing.peerThere(peer) : Effect.void)
  if (!exchange.isAdmitted) yield* Effect.uninterruptible(alone(askAgain))
})

export const loop = Effect.fnUntraced(function*(exchange: Exchange) {
  const { hosting, parts: { context }, peer } = exchange
  for (let reported = ""; context.hosting === hosting;) {
    const result = yield* Effect.either(round(exchange))
    if (result._tag === "Right" || context.hosting !== hosting) continue
    if (reported !== (reported = result.left.detail)) {
      yield* Effect.annotateLogs(Effect.logWarning("cannot copy sleeping rooms, retrying"), { peer, reason: reported })
    }
    yield* Effect.sleep(retryAfterMs)
    exchange.work.unsafeOpen()
  }
})
