/**
 * Drives the sequencer at the host: numbers the next events of each room, replicates them, and shows those that another
 * node holds too.
 */
import { Effect } from "effect"
import { digestOf } from "../../core/checks/Digests.ts"
import { isPackable, logsCodec } from "../../core/codec/Logs.ts"
import type { Proposal, Verdict } from "../../core/faults/Trial.ts"
import { longestOf } from "../../core/health/Path.ts"
import { CheckedStates } from "../../core/replica/CheckedStates.ts"
import type * as Room from "../../core/Room.ts"
import { missingBy } from "../../core/sequencer/Absences.ts"
import { isCompared } from "../../core/sequencer/IdleRooms.ts"
import { emptyKeptMs, isAbandoned, keepsAllSeats } from "../../core/sequencer/Lifecycle.ts"
import { opening } from "../../core/sequencer/Opening.ts"
import { RoomTurns } from "../../core/sequencer/RoomTurns.ts"
import { mayRun } from "../../core/updates/RulesId.ts"
import { mainRoom, type RoomId, type Seq, type TokenHash } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { equals } from "../../protocol/Reign.ts"
import type { LogEvents } from "../../protocol/Replication.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import { freshSeeds } from "./Seeds.ts"
import { sendRecords } from "./SendingRecords.ts"

/** If the main room ends, it reopens after this time. */
const reopenAfterMs = 1_000

/** Sends the events to the followers that have these rules, each in the encoding that it reads. */
const send = (
  { game, links, sequencer }: HostContext,
  { followers, reign }: Hosting,
  logs: ReadonlyArray<LogEvents>,
  isTick: boolean
): Effect.Effect<void> => {
  const whole = { _tag: "events", reign, logs } as const
  if (!isPackable(logs)) return links.broadcast(followers.appliers, "replication", whole)
  const { asked, plain, unasked } = followers.audience(isTick && sequencer.idle?.ordersAll !== false)
  const toPlain = plain.length === 0 ? Effect.void : links.broadcast(plain, "replication", whole)
  if (asked.length + unasked.length === 0) return toPlain
  const bits = logsCodec(game.Input).pack({ epoch: reign.epoch, logs })
  const toAsked = links.broadcast(asked, "replication", { _tag: "packed", asks: true, bits })
  if (asked.length === followers.size) return toAsked
  return toAsked.pipe(
    Effect.zipRight(links.broadcast(unasked, "replication", { _tag: "packed", asks: false, bits })),
    Effect.zipRight(toPlain)
  )
}

/** Appends events to the rooms' logs, replicates them and shows them. */
const logsOf = (context: HostContext) => {
  const { config, game, nowMs, rooms, store, supervisor } = context
  const compared = new CheckedStates(game, store)

  /** Appends the events to the room's log. Returns null if none was applied. */
  const append = (mine: Hosting, { events: tried, proposal: { room }, states }: Verdict): LogEvents | null => {
    const before = store.get(room)?.state.reign ?? mine.reign
    const events = rooms.append(room, tried, mine.reign, states)
    if (events.length === 0) return null
    const state = store.get(room)!.state
    const hasDigest = isCompared(events, state, config.digestEvery) && mine.followers.size > 0
    if (hasDigest) compared.add(state)
    const digest = hasDigest ? { seq: state.seq, hash: digestOf(state) } : null
    const shown = mine.shownThere(state, context.tipOf(state), nowMs())
    return { room, after: equals(before, mine.reign) ? null : before, events, shown, digest }
  }

  const replicate = (mine: Hosting, logs: ReadonlyArray<LogEvents>, isTick: boolean): Effect.Effect<void> => {
    const events = logs.length === 0 || mine.followers.size === 0 ? Effect.void : send(context, mine, logs, isTick)
    const records = () => sendRecords(context, mine, isTick ? store.ids() : logs.map(({ room }) => room), logs)
    return Effect.map(mine.followers.feeds.size === 0 ? events : Effect.zipRight(records(), events), () => {
      for (const { room } of logs) showWhatIsHeld(mine, room)
    })
  }

  /** Tries the events, appends them to the room's log and replicates them. Returns null if there are none. */
  const order = (mine: Hosting, room: RoomId, drafts: ReadonlyArray<Room.Draft>): Effect.Effect<Verdict | null> =>
    Effect.suspend(() => {
      if (drafts.length === 0 || context.isOpaque(room)) return Effect.succeed(null)
      const [state, end] = [store.get(room)?.state ?? null, store.head(room) ?? null]
      const verdict = supervisor.judge([{ room, state, end, drafts, reign: mine.reign }])[0]!
      const log = append(mine, verdict)
      return log === null ? Effect.succeed(verdict) : Effect.as(replicate(mine, [log], false), verdict)
    })

  /**
   * Clients of this node see a tick once another node holds it too; with a quorum, the same goes for all clients.
   * Returns the newly shown seq, or null if nothing more is shown.
   */
  const showWhatIsHeld = (mine: Hosting, room: RoomId): Seq | null => {
    const before = store.get(room)
    if (before === undefined) return null
    const { shown: seen, state } = before
    const shown = mine.shownSeq(state, context.tipOf(state), nowMs())
    // Call it even without progress: clients may have seen more of a log that this one replaced.
    rooms.show(room, shown, mine.reign.epoch)
    return store.get(room)?.shown === seen ? null : shown
  }

  return { append, compared, order, replicate, showWhatIsHeld }
}

export type Ordering = ReturnType<typeof make>

/**
 * `own` is this node's moderator token. It moderates the rooms that this node opens, unless there already is a
 * moderator.
 */
export const make = (context: HostContext, own: TokenHash | null) => {
  const { buffers, config, detector, game, nowMs, rooms, self, sequencer, store, supervisor } = context
  const { append, compared, order, replicate, showWhatIsHeld } = logsOf(context)
  const { deploying: { deploy }, rules } = context
  const turns = new RoomTurns()
  const emptySince = new Map<RoomId, number>()

  /** Remembered while the main room does not exist. */
  let moderator = own
  const currentModerator = () => moderator = store.get(mainRoom)?.state.moderation?.moderator ?? moderator

  const open = Effect.fnUntraced(function*(mine: Hosting, room: RoomId, given: RoomOptions | undefined) {
    if (context.isClosed(room)) return null
    const options = given && config.isInternet === true ? { ...game.match?.internetDefaults, ...given } : given
    const seeds = yield* freshSeeds(game)
    // Inputs buffered for an earlier room of this name belong to other players, or their numbering restarts.
    buffers.delete(room)
    return yield* order(mine, room, [opening(room, seeds, options, currentModerator(), store.head(room))])
  })

  let missedAt: number | null = null
  const keepMainRoom = (mine: Hosting, now: number): Effect.Effect<void> => {
    currentModerator()
    if (store.get(mainRoom) !== undefined) missedAt = null
    else if (now - (missedAt ??= now) >= reopenAfterMs) {
      missedAt = now
      return open(mine, mainRoom, game.match?.defaults)
    }
    return Effect.void
  }

  const tickRoom = (mine: Hosting, room: RoomId, now: number, takesInputs: boolean): Proposal | null => {
    const state = store.get(room)?.state
    if (state === undefined || state.ended || !mayRun(rules, state)) return null
    if (!isAbandoned(game, state)) emptySince.delete(room)
    else if (!emptySince.has(room)) emptySince.set(room, now)
    else if (now - emptySince.get(room)! >= emptyKeptMs(state)) {
      emptySince.delete(room)
      buffers.delete(room)
      return { room, state, drafts: [{ _tag: "ended" }], reign: mine.reign }
    }
    if (supervisor.retries.due(state) === null && context.sleep?.rests(mine, state)) return null
    const keepsSeats = keepsAllSeats(
      game,
      config,
      Math.min(rooms.restart?.ranMs() ?? Infinity, now - deploy.changedAtMs)
    )
    const drafts = sequencer.tick(state, now, keepsSeats, takesInputs)
    return drafts.length === 0 ? null : { room, state, drafts, reign: mine.reign }
  }

  /** One tick of every room, in one frame. */
  const tick = Effect.fnUntraced(function*(mine: Hosting) {
    const now = nowMs()
    const health = yield* detector.health
    const states = store.ids().map((room) => store.get(room)!.state)
    sequencer.absences.isSuperseded = deploy.isMixed
    sequencer.absences.watch(
      states,
      (node) =>
        node === self ? null : deploy.isMixed && deploy.hasOtherRules(node) ? "gone" : missingBy(health.get(node)),
      now,
      longestOf(health)
    )
    supervisor.survey(() => states.filter((state) => mayRun(rules, state)))
    const wait = context.storageWait()
    // A room that nobody can see must not play on.
    const isHeld = (room: RoomId): boolean => wait?.relief.length === 0 && wait.holds(room)
    const due = states.filter((state) => !sequencer.skips(state) && !isHeld(state.room)).map(({ room }) => room)
    const proposals = turns.tick(due, (room, takesInputs) => tickRoom(mine, room, now, takesInputs))
    const logs = supervisor.judge(proposals).map((verdict) => append(mine, verdict)).filter((log) => log !== null)
    yield* replicate(mine, logs, true)
    // A lone host may have withheld the last events of a room that has since ended or come to rest.
    if (mine.followers.size === 0 && logs.length < states.length) {
      for (const { room } of states) if (store.get(room)?.shown !== store.get(room)?.state) showWhatIsHeld(mine, room)
    }
    yield* keepMainRoom(mine, now)
    context.sleep?.ticked(mine)
  })

  /** Restarts the time after which an empty room ends. */
  const keepOpen = (room: RoomId): void => void emptySince.delete(room)

  return { compared, keepOpen, open, order, showWhatIsHeld, tick }
}
