/** Sends a replica's rooms to its light clients, when `core/tab/checkpoints/Rota` says so. */
import { Effect, Layer } from "effect"
import { mayRun } from "../../core/host/RulesId.ts"
import { isUnchanged } from "../../core/host/sequencer/Stillness.ts"
import { hasConsequences } from "../../core/room/Durability.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { ticksOf } from "../../core/room/Stepless.ts"
import { type Contents, ContentsEncoder } from "../../core/tab/checkpoints/Contents.ts"
import { partsOf, sumOf } from "../../core/tab/checkpoints/Parts.ts"
import type { Change } from "../../core/tab/checkpoints/Rota.ts"
import { type Checkpoint, checkpointBytesMax, checkpointFormat, partBytesMax } from "../../protocol/Checkpoint.ts"
import type { Event } from "../../protocol/Event.ts"
import { mainRoom, type PeerId, type RoomId } from "../../protocol/Ids.ts"
import { positionOf } from "../../protocol/MatchPosition.ts"
import { storedPartOf } from "../../protocol/Reign.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { Election } from "../../services/Election.ts"
import { RoomOrdering, type RoomOrderingService } from "../../services/host/RoomOrdering.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { runner, supervised } from "../../services/node/Supervisor.ts"
import type { JournalService } from "../../services/storage/Journal.ts"
import { CheckpointLinks, type Subscriber } from "./CheckpointLinks.ts"
import { Company } from "./Company.ts"
import { Directory } from "./Directory.ts"
import { TabLinks } from "./TabLinks.ts"

/** Gives a move the time to be shown, and its views the time to leave. */
const settleMs = 50
const retryMs = 250
const smallBytes = 2 * 1024
/** A client whose link has more than this waiting misses its turn. */
const backlogBytesMax = 4 * partBytesMax
/** The most that a stopping replica sends to all its clients together. */
const lastBytesMax = 4 * 1024 * 1024

/** Each room's latest state, and the number of its latest event of each kind. */
type Latest = Map<RoomId, { state: RoomState } & Record<Change, number>>

const changeOf = (before: RoomState, event: Event | null, after: RoomState): Change => {
  if (event === null || ticksOf(event) === 0 || hasConsequences(before, after)) return "move"
  const isCountingDown = (after.time?.deadlineMs ?? after.match?.until) != null
  return isUnchanged(before, after) && !isCountingDown ? "time" : "tick"
}

/** The rooms as clients may see them. Those of other rules are never shown here, and go as they are. */
const contentsOf = ({ blocking, store }: RoomOrderingService, rules: RulesId): Contents => ({
  rooms: store.ids().flatMap((room) => {
    const { shown, state } = store.get(room)!
    return (mayRun(rules, state) ? shown : state) ?? []
  }),
  ends: store.heads().filter(({ ended }) => ended === true),
  blocked: blocking.rooms.heads ?? []
})

const send = Effect.fnUntraced(function*(ordering: RoomOrderingService, latest: Latest) {
  const [{ channel, due, rota, subscribers }, links, election] = yield* Effect.all([
    CheckpointLinks,
    TabLinks,
    Election
  ])
  const [{ lastSeen }, directory, clock] = yield* Effect.all([Company, Directory, Effect.clock])
  const { rules } = directory.own()
  const encoder = new ContentsEncoder()
  const nowMs = (): number => Monotonic.nowMs(clock)
  const warnOfSize = yield* Effect.once(Effect.logWarning(
    `The rooms exceed ${checkpointBytesMax} bytes, so light clients get no copy of them. Set "replicas" to "all".`
  ))

  /** Null while this replica cannot be sure that it has the present match. */
  const take = (): Checkpoint | null => {
    const { reign, role } = election.now()
    if (reign === null || role === "electing" || lastSeen.away !== null) return null
    const contents = contentsOf(ordering, rules)
    if (!contents.rooms.some(({ room }) => room === mainRoom)) return null
    const body = encoder.encode(contents)
    const position = positionOf([...contents.rooms, ...contents.ends])!
    const header = { format: checkpointFormat, reign: storedPartOf(reign), rules, position }
    return { ...header, bytes: body.length, sum: sumOf(body), body }
  }
  /** Events that are not shown yet need another checkpoint. */
  const noteUnshown = (): void => {
    for (const [room, { move, state, tick }] of latest) {
      const held = ordering.store.get(room)
      const shownSeq = held === undefined || !mayRun(rules, state) ? Infinity : held.shown?.seq ?? 0
      if (shownSeq < state.seq) rota.changed(shownSeq < move ? "move" : shownSeq < tick ? "tick" : "time")
    }
  }
  const canTake = (client: PeerId): boolean => links.backlogBytes(client) <= backlogBytesMax
  /** The subscribers that are still being sent a checkpoint. A slow one must not hold up the turns of the others. */
  const receiving = new WeakSet<Subscriber>()
  const isFree = (client: PeerId): boolean => canTake(client) && !receiving.has(subscribers.get(client)!)
  const run = yield* runner("checkpoint transfers")

  const transferInBursts = Effect.fnUntraced(function*(client: PeerId, to: Subscriber, checkpoint: Checkpoint) {
    for (let from = 0; from < checkpoint.bytes && subscribers.get(client) === to;) {
      const bytes = Math.min(to.pacing.bytes, checkpoint.bytes - from)
      const parts = partsOf(checkpoint, from, from + bytes)
      const sentAtMs = nowMs()
      from += bytes
      to.confirmed.unsafeClose()
      if (!parts.every((part) => channel.send(client, part === parts.at(-1) ? { ...part, asks: true } : part))) break
      yield* to.confirmed.await
      yield* Effect.sleep(to.pacing.confirmed(bytes, nowMs() - sentAtMs))
    }
    receiving.delete(to)
    due.unsafeOpen()
  })
  const transfer = (client: PeerId, checkpoint: Checkpoint): void => {
    // A small checkpoint is no burden on any link.
    if (checkpoint.bytes <= smallBytes) return partsOf(checkpoint).forEach((part) => channel.send(client, part))
    // The rota lists only subscribers.
    const subscriber = subscribers.get(client)!
    receiving.add(subscriber)
    run(transferInBursts(client, subscriber, checkpoint))
  }
  const serveNext = Effect.gen(function*() {
    due.unsafeClose()
    const turn = rota.next(isFree)
    const atMs = nowMs()
    const woken = Effect.zipRight(due.await, Effect.sleep(settleMs))
    if (turn === null) return yield* rota.behind.length > 0 ? Effect.sleep(retryMs) : woken
    if (turn.atMs > atMs) return yield* Effect.timeoutOption(woken, Math.ceil(turn.atMs - atMs))
    const checkpoint = take()
    if (checkpoint === null) return yield* Effect.sleep(retryMs)
    rota.served({ ...turn, atMs }, { bytes: checkpoint.bytes, encodingMs: nowMs() - atMs })
    noteUnshown()
    if (checkpoint.bytes > checkpointBytesMax) yield* warnOfSize
    else transfer(turn.client, checkpoint)
  })

  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      const unfinished = [...subscribers].flatMap(([client, one]) => receiving.has(one) ? client : [])
      const behind = [...new Set([...rota.behind, ...unfinished])]
      const checkpoint = behind.length > 0 ? take() : null
      if (checkpoint === null) return
      const clients = behind.filter(canTake).slice(0, Math.floor(lastBytesMax / checkpoint.bytes))
      for (const part of partsOf(checkpoint)) channel.broadcast(clients, part)
    })
  )
  yield* supervised("checkpoint sender", Effect.forever(serveNext))
})

/** For one run of the engine. Every change of a room passes its journal, so `observe` that, and put `layer` above it. */
export const make = Effect.map(CheckpointLinks, ({ due, rota }) => {
  const latest: Latest = new Map()
  const changed = (change: Change): void => void (rota.changed(change) && due.unsafeOpen())
  return {
    observe: (journal: JournalService): JournalService => ({
      ...journal,
      append: (state, event) => {
        journal.append(state, event)
        const known = latest.get(state.room) ?? { state, move: 0, tick: 0, time: 0 }
        const change = changeOf(known.state, event, state)
        known.state = state
        known[change] = state.seq
        if (state.ended) latest.delete(state.room)
        else latest.set(state.room, known)
        changed(change)
      },
      conclude: (end) => {
        journal.conclude(end)
        latest.delete(end.room)
        changed("move")
      }
    }),
    layer: Layer.scopedDiscard(
      Effect.flatMap(Effect.serviceOption(RoomOrdering), Effect.transposeMapOption((rooms) => send(rooms, latest)))
    )
  }
})
