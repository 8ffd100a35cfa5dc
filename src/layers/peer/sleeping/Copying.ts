/**
 * Keeps each peer's sleeping rooms equal to its host's.
 *
 * A sync compares only the rooms that are awake. So the host ignores a peer's answer until it has fetched the sleeping
 * rooms that are newer there, and has sent those that are newer here. Whatever a sync or a quorum guarantees of a
 * follower's logs then holds for its sleeping rooms too. From then on, the host sends each file that it stores.
 */
import { Effect, type Fiber, FiberId } from "effect"
import { sleeperOf } from "../../../core/storage/sleep/IndexEntry.ts"
import { mainRoom, type PeerId, type RoomId } from "../../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import type { SyncAnswer } from "../../../protocol/Replication.ts"
import { type ListedMark, marksPerReplyMax, type Put, type Reply, type Request } from "../../../protocol/Sleeper.ts"
import type { ElectionService } from "../../../services/Election.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import { Batches, read as readBatch, writesAtOnce } from "./Batches.ts"
import type { Failed } from "./Calls.ts"
import { CopyProgress } from "./CopyProgress.ts"
import { dropAwakeCopy, type Parts, received } from "./Parts.ts"

const retryAfterMs = 2_000

/** A host's exchange of sleeping rooms with one peer, for as long as the reign and the link last. */
class Exchange {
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

const storeFetched = Effect.fnUntraced(function*(exchange: Exchange, room: RoomId, bytes: Uint8Array | null) {
  const { hosting, parts } = exchange
  if (bytes === null) return yield* unreadable(exchange, room)
  const file = yield* received(parts.context.game, bytes)
  const settle = Effect.suspend(() => {
    if (parts.context.hosting !== hosting) return Effect.void
    dropAwakeCopy(parts, file, hosting.reign)
    return exchange.fetched(exchange, room)
  })
  // A stored file must take effect even if its peer has just gone.
  yield* Effect.uninterruptible(Effect.zipRight(parts.stored.keep(file), parts.alone(settle)))
})

/** Owes the peer the bucket's rooms that are newer here, and returns the marks that are newer there. */
const compareBucket = Effect.fnUntraced(function*(exchange: Exchange, bucket: number, hash: number) {
  const { hosting: { reign }, parts, parts: { calls, stored: { index, outranks } }, peer } = exchange
  const lacking = new Set(index.entriesIn(bucket).map(({ room }) => room))
  const newer: Array<RoomId> = []
  let after: RoomId | null = null
  let isLast = hash === 0
  while (!isLast) {
    const request = { _tag: "list", bucket, after } as const
    const marks: ReadonlyArray<ListedMark> = (yield* calls.call(peer, reign, request)).marks
    for (const mark of marks) {
      const own = index.get(mark.room)
      if (own === undefined || !(mark.isDamaged ?? outranks(own, mark))) lacking.delete(mark.room)
      if (isWanted(parts, mark)) newer.push(mark.room)
    }
    yield* exchange.progressed(0, null)
    after = marks.at(-1)?.room ?? null
    isLast = marks.length < marksPerReplyMax
  }
  for (const room of lacking) exchange.owe(room)
  return newer
})

const fetchNewer = Effect.fnUntraced(function*(exchange: Exchange) {
  const { batches, hosting, parts: { calls, isStored, known, stored: { index } }, peer } = exchange
  const theirs = yield* calls.call(peer, hosting.reign, { _tag: "hashes", isStored })
  exchange.progress.begin(peer)
  const move = Effect.fnUntraced(function*(rooms: ReadonlyArray<RoomId>) {
    const files = yield* batches.get(rooms)
    yield* Effect.forEach(files, (bytes, at) => storeFetched(exchange, rooms[at]!, bytes), writesAtOnce)
    yield* exchange.progressed(files.length, null)
    return files.length
  })
  const newer: Array<RoomId> = []
  for (const [bucket, hash] of theirs.hashes.entries()) {
    if (hash !== index.hashes[bucket]) newer.push(...yield* compareBucket(exchange, bucket, hash))
    // Fetching early keeps the progress if the link breaks.
    if (newer.length >= batches.size) yield* batches.each(newer.splice(0), move)
  }
  yield* batches.each(newer, move)
  if (theirs.isStored) yield* known.remember(peer)
  known.copied(peer)
  exchange.hasFetched = true
})

const sendOwed = (exchange: Exchange): Effect.Effect<void, Failed> => {
  const { batches, owed } = exchange
  const rooms = [...owed]
  exchange.sending = rooms.length
  owed.clear()
  const sent = (count: number) => {
    exchange.sending -= count
    return exchange.progressed(count, exchange.sending + owed.size)
  }
  return batches.each(rooms, (batch) => Effect.tap(batches.put(batch, exchange.sending + owed.size), sent)).pipe(
    Effect.tapError(() => Effect.sync(() => rooms.slice(-exchange.sending).forEach((room) => owed.add(room))))
  )
}

const exchangeRound = Effect.fnUntraced(function*(exchange: Exchange) {
  const { hosting, owed, parts: { alone, context, syncing }, peer, work } = exchange
  yield* work.await
  work.unsafeClose()
  if (!exchange.hasFetched) yield* fetchNewer(exchange)
  while (owed.size > 0) yield* sendOwed(exchange)
  yield* exchange.progress.end()
  const askAgain = Effect.suspend(() => context.hosting === hosting ? syncing.peerThere(peer) : Effect.void)
  if (!exchange.isAdmitted) yield* Effect.uninterruptible(alone(askAgain))
})

const runExchange = Effect.fnUntraced(function*(exchange: Exchange) {
  const { hosting, parts: { context }, peer } = exchange
  for (let reported = ""; context.hosting === hosting;) {
    const result = yield* Effect.either(exchangeRound(exchange))
    if (result._tag === "Right" || context.hosting !== hosting) continue
    if (result.left.detail !== reported) {
      reported = result.left.detail
      yield* Effect.annotateLogs(Effect.logWarning("cannot copy sleeping rooms, retrying"), { peer, reason: reported })
    }
    yield* Effect.sleep(retryAfterMs)
    exchange.work.unsafeOpen()
  }
})

/** A host has at most two requests open, but repeats them if this node's disk hangs. */
const openMax = 16

/** The peer's side of the exchange. Returns a function that starts to answer a request. */
export const makeRequestHandler = (parts: Parts, election: ElectionService, progress: CopyProgress) => {
  const { alone, calls, context, isStored, known, run, stored } = parts
  const isCurrent = (reign: ReignRef): boolean => equals(election.now().reign, reign)

  const put = Effect.fnUntraced(function*(reign: ReignRef, { evicts, file: bytes }: Put) {
    const file = yield* received(parts.context.game, bytes)
    yield* stored.keep(file)
    // A newer host may have been told that the room is awake here, and be about to fetch it.
    if (evicts) yield* alone(Effect.sync(() => isCurrent(reign) && dropAwakeCopy(parts, file, reign)))
  })

  const answer = Effect.fnUntraced(function*(reign: ReignRef, request: Request): Effect.fn.Return<Reply, Failed> {
    const copied = (rooms: number): Effect.Effect<void> =>
      progress.advance(rooms, "left" in request ? Math.max(0, request.left - rooms) : null)
    yield* copied(0)
    switch (request._tag) {
      case "hashes":
        progress.begin(reign.host, context.store.get(mainRoom)?.state.seq)
        if (request.isStored) yield* known.remember(reign.host)
        return { _tag: "hashes", hashes: stored.index.hashes, isStored }
      case "list": {
        const { after, bucket } = request
        return { _tag: "list", marks: stored.index.marks(bucket, after, stored.isWhole) }
      }
      case "get-all": {
        const files = yield* readBatch(stored, request.rooms)
        yield* copied(files.length)
        return { _tag: "get-all", files }
      }
      case "put-all": {
        const { files } = request
        yield* Effect.forEach(files, (one) => put(reign, one), writesAtOnce)
        yield* copied(files.length)
        return { _tag: "put-all" }
      }
    }
  })

  return (from: PeerId, reign: ReignRef, id: number, request: Request): void => {
    if (from !== reign.host || !isCurrent(reign) || progress.open >= openMax) return
    progress.open++
    run(
      answer(reign, request).pipe(
        Effect.catchAll(({ detail }) => Effect.succeed<Reply>({ _tag: "failed", detail: detail.slice(0, 1_000) })),
        Effect.flatMap((reply) => calls.send(from, reign, { _tag: "reply", id, reply })),
        Effect.ensuring(Effect.sync(() => progress.open--))
      )
    )
  }
}

export type Copying = ReturnType<typeof make>

/** `ended` records the end of a room that a peer reports. */
export const make = (parts: Parts, ended: (head: typeof SyncAnswer.Type["heads"][number]) => void) => {
  const { context, run, stored: { index }, syncing } = parts
  const exchanges = new Map<PeerId, Exchange>()
  const all = (hosting: Hosting | null): ReadonlyArray<Exchange> =>
    [...exchanges.values()].filter((one) => one.hosting === hosting)
  const of = (hosting: Hosting, peer: PeerId): Exchange | undefined => all(hosting).find((one) => one.peer === peer)

  const gone = (peer: PeerId): void => {
    exchanges.get(peer)?.fiber?.unsafeInterruptAsFork(FiberId.none)
    exchanges.delete(peer)
  }

  const fetched = (source: Exchange, room: RoomId): Effect.Effect<unknown> => {
    const { hosting } = source
    const others = all(hosting).filter((one) => one !== source)
    for (const other of others) other.owe(room)
    // Answers that have counted may list an older copy as awake.
    const outdated = hosting.hasBegun ? [] : others.filter(({ isAdmitted }) => isAdmitted)
    for (const other of outdated) other.isAdmitted = false
    return Effect.forEach(outdated, ({ peer }) => syncing.step(hosting, { _tag: "unusable", from: peer }))
  }

  const begin = (hosting: Hosting, peer: PeerId): Exchange => {
    for (const old of exchanges.values()) if (old.hosting !== hosting) gone(old.peer)
    const exchange = new Exchange(parts, hosting, peer, fetched)
    exchanges.set(peer, exchange)
    exchange.fiber = run(runExchange(exchange))
    return exchange
  }

  return {
    gone,
    admits: (hosting: Hosting, peer: PeerId, { heads, sleeps }: typeof SyncAnswer.Type): boolean => {
      for (const head of heads) if (head.ended === true) ended(head)
      if (sleeps !== true) return true
      const exchange = of(hosting, peer) ?? begin(hosting, peer)
      for (const { ended, room } of exchange.hasFetched ? heads : []) {
        if (ended === true || context.store.get(room) !== undefined || index.get(room) === undefined) continue
        if (!exchange.offered.has(room)) exchange.owe(room)
        exchange.offered.add(room)
      }
      exchange.isAdmitted ||= exchange.isInStep
      return exchange.isAdmitted
    },
    /** The host has stored a newer file of the room. */
    changed: (room: RoomId): void => all(context.hosting).forEach((exchange) => exchange.owe(room)),
    /** A file has turned out to be damaged, and a peer may have it. */
    compareAgain: (): void => {
      for (const exchange of all(context.hosting)) {
        exchange.hasFetched = false
        exchange.work.unsafeOpen()
      }
    },
    owes: (hosting: Hosting, peer: PeerId): boolean => of(hosting, peer)?.isInStep === false,
    /** Whether every follower stores sleeping rooms. */
    isShared: (hosting: Hosting): boolean =>
      [...hosting.followers.peers].every((peer) => exchanges.get(peer)?.hosting === hosting),
    /** Whether a peer may have a newer file than the host. After a sync with a quorum, none that was acknowledged. */
    isBehind: (hosting: Hosting): boolean =>
      !context.config.quorum && all(hosting).some(({ hasFetched }) => !hasFetched)
  }
}
