/** What the modules of this directory share, and the ways in which a host waits. */
import { Effect } from "effect"
import { majority } from "../../../core/raft/Quorum.ts"
import { isEndOf } from "../../../core/replication/RoomStore.ts"
import { contains, type RoomState } from "../../../core/room/Room.ts"
import type { Head } from "../../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { type Failed, failed } from "../../../protocol/PortMessage.ts"
import type { SleepStore } from "../sleeping/SleepStore.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { Host } from "../ticking/SleepHooks.ts"
import type { Calls } from "./Calls.ts"
import type { DeletionFile } from "./DeletionFile.ts"

export interface Parts extends Host {
  /** Null where rooms cannot sleep. */
  readonly stored: SleepStore | null
  readonly deletions: DeletionFile
  readonly calls: Calls
  /** Starts a task that ends with the node. */
  readonly run: (task: Effect.Effect<unknown>) => void
}

export const patienceMs = 10_000
const pauseMsMax = 50

export const hostChanged: Failed = failed("unavailable", "The host has changed during the call.")
export const noMajority: Failed = failed("unavailable", "The host cannot reach a majority of the servers.")

export const diskFailure = ({ detail }: { readonly detail: string }): Failed => failed("unavailable", detail)

/** Repeats the attempt, at growing intervals, until it has a result. Fails with `late`, or when the reign ends. */
export const until = Effect.fnUntraced(function*<A>(
  { context }: Parts,
  hosting: Hosting,
  attempt: Effect.Effect<A | false, Failed>,
  late: Failed,
  withinMs: number = patienceMs
) {
  const endMs = context.nowMs() + withinMs
  for (let pauseMs = 1; context.hosting === hosting; pauseMs = Math.min(1.5 * pauseMs, pauseMsMax)) {
    const result = yield* attempt
    if (result !== false) return result
    if (context.nowMs() >= endMs) return yield* Effect.fail(late)
    yield* Effect.sleep(pauseMs)
  }
  return yield* Effect.fail(hostChanged)
})

/** Whether this node may order events now, and knows of every sleeping room. */
export const isReady = ({ context, isSure }: Parts, hosting: Hosting): Effect.Effect<boolean> =>
  Effect.map(
    isSure(hosting),
    (isHost) =>
      isHost && context.hosting === hosting && hosting.running && hosting.hasBegun && !context.sleep?.isBehind(hosting)
  )

/** Waits until clients may see the state, which is also when its effects may be delivered. */
export const untilSafe = (parts: Parts, hosting: Hosting, state: RoomState): Effect.Effect<unknown, Failed> => {
  const { store } = parts.context
  const { reign, room, seed, seq } = state
  const isSafe = (): boolean => {
    const { shown, state: now } = store.get(room) ?? {}
    if (shown?.seed === seed) return contains(shown, state)
    // A room leaves the memory once its end has been shown.
    return isEndOf(store.head(room), { room, reign, seed, seq }) || now?.predecessor?.seed === seed
  }
  const late = failed("unavailable", `Too few servers have stored the latest events of room "${room}".`)
  return until(parts, hosting, Effect.sync(isSafe), late)
}

/** Whether these peers and the host are a majority. True if none is needed. */
export const isMajority = ({ sync: { quorum } }: Hosting, peers: ReadonlyArray<PeerId>): boolean =>
  quorum === null ||
  quorum.members.filter((id) => id === quorum.self || peers.includes(id)).length >= majority(quorum.members.length)

export const blockedHead = ({ context }: Parts, room: RoomId): Head | undefined =>
  context.rooms.blocking.rooms.heads.find((head) => head.room === room)

/** Set if the room exists, but this node has no usable copy of it. */
export const unreadable = (parts: Parts, room: RoomId): Failed | null => {
  if (parts.context.store.get(room) !== undefined) return null
  const detail = blockedHead(parts, room) === undefined
    ? parts.stored?.gapIn(room)?.detail ?? parts.context.rooms.blocking.reservations.whyClosed(room)?.detail
    : `Room "${room}" is blocked, because the servers cannot load its state. Their logs have the cause.`
  return detail === undefined ? null : failed("unreadable", detail)
}
