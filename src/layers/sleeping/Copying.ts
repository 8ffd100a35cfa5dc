/**
 * Keeps each peer's sleeping rooms equal to its host's.
 *
 * A sync compares only the rooms that are awake. So the host ignores a peer's answer until it has fetched the sleeping
 * rooms that are newer there, and has sent those that are newer here. Whatever a sync or a quorum guarantees of a
 * follower's logs then holds for its sleeping rooms too. From then on, the host sends each file that it stores.
 */
import { Effect, type Fiber, FiberId } from "effect"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { SyncAnswer } from "../../protocol/Replication.ts"
import { type Mark, marksPerReplyMax } from "../../protocol/Sleeper.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import { dropAwakeCopy, type Parts, received } from "./Parts.ts"

/** Two of the largest files fit into a link's queue. */
const filesAtOnce = { concurrency: 2, discard: true } as const
const retryAfterMs = 2_000

/** A host's exchange with one peer, for as long as the reign and the link last. */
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
  fiber: Fiber.RuntimeFiber<unknown> | null = null

  constructor(readonly mine: Hosting, readonly peer: PeerId) {}

  get isInStep(): boolean {
    return this.hasFetched && this.owed.size + this.sending === 0
  }

  owe(room: RoomId): void {
    this.owed.add(room)
    this.work.unsafeOpen()
  }
}

/** Returns the loop of an exchange. `fetched` is called with the lock held, after a newer file was stored. */
const exchanging = (parts: Parts, fetched: (exchange: Exchange, room: RoomId) => Effect.Effect<unknown>) => {
  const { alone, calls, context, isStored, known, stored, syncing } = parts
  const { index, outranks } = stored

  /** A sync without a quorum gives up on a silent peer, which this one is not. */
  const progressed = (mine: Hosting): void => {
    if (!mine.running) mine.sync = { ...mine.sync, sinceMs: context.nowMs() }
  }

  const fetch = Effect.fnUntraced(function*(exchange: Exchange, room: RoomId) {
    const { mine, peer } = exchange
    const reply = yield* calls.call(peer, mine.reign, { _tag: "get", room })
    if (reply.file === null) return exchange.owe(room)
    const file = yield* received(reply.file)
    const settle = Effect.suspend(() => {
      if (context.hosting !== mine) return Effect.void
      progressed(mine)
      dropAwakeCopy(parts, file, mine.reign)
      return fetched(exchange, room)
    })
    // A stored file must take effect even if its peer has just gone.
    yield* Effect.uninterruptible(Effect.zipRight(stored.keep(file), alone(settle)))
  })

  const compare = Effect.fnUntraced(function*(exchange: Exchange) {
    const { mine: { reign }, peer } = exchange
    const theirs = yield* calls.call(peer, reign, { _tag: "hashes", isStored })
    for (const [bucket, hash] of theirs.hashes.entries()) {
      if (hash === index.hashes[bucket]) continue
      const lacking = new Set(index.roomsIn(bucket))
      for (let [after, isLast]: [RoomId | null, boolean] = [null, hash === 0]; !isLast;) {
        const marks: ReadonlyArray<Mark> = (yield* calls.call(peer, reign, { _tag: "list", bucket, after })).marks
        const newer = marks.filter((mark) => {
          const own = index.get(mark.room)
          if (own === undefined || !outranks(own, mark)) lacking.delete(mark.room)
          return own === undefined || outranks(mark, own)
        })
        progressed(exchange.mine)
        yield* Effect.forEach(newer, ({ room }) => fetch(exchange, room), filesAtOnce)
        ;[after, isLast] = [marks.at(-1)?.room ?? null, marks.length < marksPerReplyMax]
      }
      for (const room of lacking) exchange.owe(room)
    }
    if (theirs.isStored) yield* known.remember(peer)
    known.copied(peer)
    exchange.hasFetched = true
  })

  const send = Effect.fnUntraced(function*({ mine, peer }: Exchange, room: RoomId) {
    const file = yield* stored.read(room)
    if (file === null) return
    // A follower's clients see the end of a room in its log.
    const evicts = context.store.get(room)?.state.ended !== true
    yield* calls.call(peer, mine.reign, { _tag: "put", file: file.bytes, evicts })
    progressed(mine)
  })

  const round = Effect.fnUntraced(function*(exchange: Exchange) {
    const { mine, owed, peer, work } = exchange
    yield* work.await
    work.unsafeClose()
    if (!exchange.hasFetched) yield* compare(exchange)
    while (owed.size > 0) {
      const rooms = [...owed]
      exchange.sending = rooms.length
      owed.clear()
      yield* Effect.forEach(rooms, (room) => send(exchange, room), filesAtOnce).pipe(
        Effect.tapError(() => Effect.sync(() => rooms.forEach((room) => owed.add(room))))
      )
      exchange.sending = 0
    }
    const askAgain = Effect.suspend(() => context.hosting === mine ? syncing.peerThere(peer) : Effect.void)
    if (!exchange.isAdmitted) yield* Effect.uninterruptible(alone(askAgain))
  })

  return Effect.fnUntraced(function*(exchange: Exchange) {
    for (let reported = ""; context.hosting === exchange.mine;) {
      const result = yield* Effect.either(round(exchange))
      if (result._tag === "Right" || context.hosting !== exchange.mine) continue
      const annotations = { peer: exchange.peer, reason: result.left.detail }
      if (reported !== (reported = result.left.detail)) {
        yield* Effect.annotateLogs(Effect.logWarning("cannot copy sleeping rooms, retrying"), annotations)
      }
      yield* Effect.sleep(retryAfterMs)
      exchange.work.unsafeOpen()
    }
  })
}

export type Copying = ReturnType<typeof make>

/** `ended` records the end of a room that a peer reports. */
export const make = (parts: Parts, ended: (head: typeof SyncAnswer.Type["heads"][number]) => void) => {
  const { context, run, stored: { index }, syncing } = parts
  const exchanges = new Map<PeerId, Exchange>()
  const all = (mine: Hosting | null): ReadonlyArray<Exchange> =>
    [...exchanges.values()].filter((one) => one.mine === mine)
  const of = (mine: Hosting, peer: PeerId): Exchange | undefined => all(mine).find((one) => one.peer === peer)

  const gone = (peer: PeerId): void => {
    exchanges.get(peer)?.fiber?.unsafeInterruptAsFork(FiberId.none)
    exchanges.delete(peer)
  }

  const loop = exchanging(parts, (source, room) => {
    const { mine } = source
    const others = all(mine).filter((one) => one !== source)
    for (const other of others) other.owe(room)
    // Answers that have counted may list an older copy as awake.
    const outdated = mine.hasBegun ? [] : others.filter(({ isAdmitted }) => isAdmitted)
    for (const other of outdated) other.isAdmitted = false
    return Effect.forEach(outdated, ({ peer }) => syncing.step(mine, { _tag: "unusable", from: peer }))
  })

  const begin = (mine: Hosting, peer: PeerId): Exchange => {
    for (const old of exchanges.values()) if (old.mine !== mine) gone(old.peer)
    const exchange = new Exchange(mine, peer)
    exchanges.set(peer, exchange)
    exchange.fiber = run(loop(exchange))
    return exchange
  }

  return {
    gone,
    admits: (mine: Hosting, peer: PeerId, { heads, sleeps }: typeof SyncAnswer.Type): boolean => {
      for (const head of heads) if (head.ended === true) ended(head)
      if (sleeps !== true) return true
      const exchange = of(mine, peer) ?? begin(mine, peer)
      for (const { ended, room } of exchange.hasFetched ? heads : []) {
        if (ended === true || context.store.get(room) !== undefined || index.get(room) === undefined) continue
        if (!exchange.offered.has(room)) exchange.owe(room)
        exchange.offered.add(room)
      }
      return exchange.isAdmitted ||= exchange.isInStep
    },
    /** The host has stored a newer file of the room. */
    changed: (room: RoomId): void => all(context.hosting).forEach((exchange) => exchange.owe(room)),
    /** A file has turned out to be damaged, and a peer may have it. */
    compareAgain: (mine: Hosting): void => {
      for (const exchange of all(mine)) {
        exchange.hasFetched = false
        exchange.work.unsafeOpen()
      }
    },
    owes: (mine: Hosting, peer: PeerId): boolean => of(mine, peer)?.isInStep === false,
    /** Whether every follower stores sleeping rooms. */
    isShared: (mine: Hosting): boolean => [...mine.followers.peers].every((peer) => exchanges.get(peer)?.mine === mine),
    /** Whether a peer may have a newer file than the host. After a sync with a quorum, none that was acknowledged. */
    isBehind: (mine: Hosting): boolean => !context.config.quorum && all(mine).some(({ hasFetched }) => !hasFetched)
  }
}
