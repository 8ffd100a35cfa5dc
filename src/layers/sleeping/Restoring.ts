/** Restores, at the host, the rooms that a wrong clock has expired. */
import { Effect } from "effect"
import * as Expiry from "../../core/host/Expiry.ts"
import { compareHeads, type RoomState } from "../../core/room/Room.ts"
import type { Head } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { compare } from "../../protocol/Reign.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import { freshSeeds } from "../ticking/Seeds.ts"
import type { Copying } from "./Copying.ts"
import type { Entry } from "./ExpiredFiles.ts"
import type { Parts } from "./Parts.ts"
import { reopened } from "./Reopening.ts"

const lookEveryMs = 500
const roomsAtOnce = 32
const retryAfterMs = 2_000

export const make = (
  { alone, context, isSure, ordering, run, stored }: Parts,
  copying: Copying,
  resume: (hosting: Hosting, state: RoomState) => Effect.Effect<void>
) => {
  const { game, nowMs, store, wallMs } = context
  const { expired, index } = stored
  const busy = new Set<RoomId>()
  /** The copies that a host has found no use for. */
  const dismissedBy = new WeakMap<Entry, Hosting>()
  let lookedAtMs = -Infinity

  const giveUp = (hosting: Hosting, entry: Entry, reason: string): Effect.Effect<void> => {
    dismissedBy.set(entry, hosting)
    return Effect.annotateLogs(Effect.logError(Expiry.messages.blocked), { room: entry.room, reason, file: entry.name })
  }

  /** Call it with the lock held. `asleep` is the stored room of that name, or its end. */
  const decide = Effect.fnUntraced(
    function*(hosting: Hosting, entry: Entry, state: RoomState, asleep?: RoomState | Head) {
      const { room } = entry
      const awake = store.get(room)?.state
      const last = [asleep, store.head(room)].flatMap((one) => one ?? []).sort(compareHeads).at(-1) ?? null
      const status = Expiry.nameStatus(game, entry.seed, awake ?? asleep ?? last)
      if (status === "taken") return yield* giveUp(hosting, entry, Expiry.messages.taken)
      // A room that has fallen asleep is not ending any more, and must stay open to its players.
      if (status === "obsolete" || (status === "ending" && awake === undefined)) {
        return void dismissedBy.set(entry, hosting)
      }
      if (awake !== undefined) {
        return void (yield* ordering.order(hosting, room, status === "unused" ? [{ _tag: "ended" }] : []))
      }
      if (compare((last ?? entry).reign, hosting.reign) > 0) return
      const { salt } = yield* freshSeeds(game)
      hosting.followers.forget(room)
      yield* resume(hosting, Expiry.returned(state, last, { reign: hosting.reign, salt, wallMs: wallMs() }))
      yield* Effect.annotateLogs(Effect.logWarning(Expiry.messages.returned), { room })
    }
  )

  const restore = Effect.fnUntraced(function*(hosting: Hosting, entry: Entry) {
    const { room } = entry
    const file = yield* stored.read(room)
    if (expired.find(entry) !== entry) return
    const copy = yield* expired.read(entry.name)
    if (copy === null) return void dismissedBy.set(entry, hosting)
    const found = stored.gapIn(room) ?? reopened(context, copy.version, copy.state)
    if ("detail" in found) return yield* giveUp(hosting, entry, found.detail)
    const { state } = found.change ?? found
    if (state.ended) return void dismissedBy.set(entry, hosting)
    yield* alone(Effect.gen(function*() {
      if (context.hosting !== hosting || !hosting.running || !(yield* isSure(hosting))) return
      if (index.get(room) !== file?.sleeper || expired.find(entry) !== entry) return
      yield* decide(hosting, entry, state, file?.state ?? file?.sleeper)
    }))
  })

  const start = (hosting: Hosting, entry: Entry): void => {
    const { room } = entry
    if (busy.has(room) || busy.size >= roomsAtOnce || dismissedBy.get(entry) === hosting) return
    if (copying.isBehind(hosting) || !context.hasSlot("due", busy.size)) return
    busy.add(room)
    const retry = ({ detail }: { readonly detail: string }) =>
      Effect.annotateLogs(Effect.logWarning(Expiry.messages.blocked), { room, reason: detail }).pipe(
        Effect.zipRight(Effect.sleep(retryAfterMs))
      )
    run(Effect.map(Effect.catchAll(restore(hosting, entry), retry), () => busy.delete(room)))
  }

  return {
    look: (hosting: Hosting): void => {
      if (nowMs() - lookedAtMs < lookEveryMs) return
      lookedAtMs = nowMs()
      for (const entry of expired.early(wallMs())) start(hosting, entry)
    },
    /** A client needs the room. Returns whether it has to wait for an expired room of that name. */
    want: (hosting: Hosting, room: RoomId): boolean => {
      const entry = expired.of(room).find((one) =>
        Expiry.wasEarly(one, wallMs()) && dismissedBy.get(one) !== hosting && store.get(room)?.state.seed !== one.seed
      )
      if (entry !== undefined) start(hosting, entry)
      return entry !== undefined
    }
  }
}
