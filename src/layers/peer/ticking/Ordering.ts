/**
 * A host's rooms, from an input to the view that acknowledges it. `offer` queues an input in its room, and `tick` takes all
 * rooms through these steps in one synchronous pass:
 *
 * 1. Propose: the sequencer turns the room's inputs and timers into events.
 * 2. Try: the supervisor applies them within the time limit, checks the new state and computes its views.
 * 3. Append: the events and their states enter the room's log and the journal.
 * 4. Replicate: one message takes the events of all rooms to each follower.
 * 5. Show: clients get the state once enough nodes hold it. Its view acknowledges the inputs.
 *
 * Actions, joins and a backend's changes take the same steps in `order`, without waiting for a tick.
 */
import { Effect } from "effect"
import { isPackable, logsCodec } from "../../../core/data/codec/Logs.ts"
import { longestOf } from "../../../core/election/health/Path.ts"
import type { Proposal, Verdict } from "../../../core/host/faults/Trial.ts"
import type { LiveRoom } from "../../../core/host/LiveRoom.ts"
import { mayRun } from "../../../core/host/RulesId.ts"
import { type Missing, missingBy } from "../../../core/host/sequencer/Absences.ts"
import { checkEveryMs, isCompared } from "../../../core/host/sequencer/IdleRooms.ts"
import { emptyKeptMs, isAbandoned, keepsAllSeats } from "../../../core/host/sequencer/Lifecycle.ts"
import { opening } from "../../../core/host/sequencer/Opening.ts"
import { RoomTurns } from "../../../core/host/sequencer/RoomTurns.ts"
import { CheckedStates } from "../../../core/replication/replica/CheckedStates.ts"
import { digestOf } from "../../../core/room/Digests.ts"
import { areTicks } from "../../../core/room/Durability.ts"
import type * as Room from "../../../core/room/Room.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { Audience } from "../../../core/sync/Followers.ts"
import { mainRoom, type PeerId, type RoomId, type Seq, type TokenHash } from "../../../protocol/Ids.ts"
import type { SeatInputs } from "../../../protocol/Input.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { equals } from "../../../protocol/Reign.ts"
import type { LogEvents } from "../../../protocol/Replication.ts"
import type { PeerHealth } from "../../../services/network/FailureDetector.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import { sendRecords } from "./SendingRecords.ts"

type Health = ReadonlyMap<PeerId, PeerHealth>

/** If the main room ends, it reopens after this time. */
const reopenAfterMs = 1_000

export class Ordering {
  /** The states whose hashes the followers have been sent. */
  readonly compared: CheckedStates
  private readonly turns = new RoomTurns()
  private mainRoomMissedAtMs: number | null = null

  /** `moderator` is this node's token. It moderates the rooms that this node opens, unless there already is a moderator. */
  constructor(private readonly context: HostContext, private moderator: TokenHash | null) {
    this.compared = new CheckedStates(context.game, context.store)
  }

  /** Queues a seat's inputs for their tick. It orders nothing, so it is safe to call at any time. */
  offer(from: PeerId, message: typeof SeatInputs.Type): void {
    const { context } = this
    const room = context.room(message.room)
    if (room === undefined || !mayRun(context.rules, room.state)) return
    context.sequencer.offer(room, from, message, message.reign.host === from)
  }

  /** One tick of every room that does not rest. Without followers it is complete on return, and otherwise the effect completes it. */
  tick(hosting: Hosting, health: Health): Effect.Effect<void> {
    const { context } = this
    const missingOf = this.missingBy(health)
    const rooms = context.beginTick((node) => missingOf(node) !== null)
    context.sequencer.absences.watch(rooms, missingOf, context.nowMs(), longestOf(health))
    const proposals = this.propose(hosting, rooms)
    const verdicts = context.ruleRunner.judge(proposals)
    const logs = this.append(hosting, verdicts, true)
    const show = (): void => {
      // A lone host may also have withheld the last events of a room that has since ended or come to rest.
      this.show(hosting, hosting.followers.size === 0 ? rooms.map(({ id }) => id) : logs.map(({ room }) => room))
      if (context.sequencer.idle?.ordersAll === false) this.rest(rooms)
      context.sleep?.ticked(hosting)
    }
    if (hosting.followers.size === 0) {
      show()
      return Effect.void
    }
    const replicated = Effect.map(this.replicate(hosting, logs, true), show)
    if (hosting.followers.partner === null) return replicated
    return Effect.flatMap(
      replicated,
      () => this.release(hosting, rooms.map(({ id }) => id).filter((id) => !logs.some(({ room }) => room === id)), null)
    )
  }

  /** Between tabs: tells the followers what more their clients may see of these rooms. `informed` knows already. */
  readonly release = (hosting: Hosting, rooms: ReadonlyArray<RoomId>, informed: PeerId | null): Effect.Effect<void> => {
    const { links, nowMs, store } = this.context
    const { followers, reign } = hosting
    const logs = rooms.flatMap((room) => {
      const state = store.get(room)?.state
      const seq = state === undefined ? 0 as Seq : hosting.shownThere(state, state.seq, nowMs())
      if (seq <= (followers.told.get(room) ?? 0)) return []
      followers.told.set(room, seq)
      return [{ room, seq }]
    })
    if (logs.length === 0) return Effect.void
    const peers = [...followers.peers].filter((peer) => peer !== informed)
    return links.broadcast(peers, "replication", { _tag: "shown", reign, logs })
  }

  /** Tries the events, appends them to the room's log and replicates them. Returns null if there are none. */
  readonly order = (hosting: Hosting, room: RoomId, drafts: ReadonlyArray<Room.Draft>): Effect.Effect<Verdict | null> =>
    Effect.suspend(() => {
      const { context, context: { store, ruleRunner } } = this
      if (drafts.length === 0 || context.isOpaque(room)) return Effect.succeed(null)
      const state = store.get(room)?.state ?? null
      const verdicts = ruleRunner.judge([{ room, state, end: store.head(room) ?? null, drafts, reign: hosting.reign }])
      const logs = this.append(hosting, verdicts, false)
      if (logs.length === 0) return Effect.succeed(verdicts[0]!)
      return Effect.map(this.replicate(hosting, logs, false), () => {
        this.showWhatIsHeld(hosting, room)
        return verdicts[0]!
      })
    })

  // ------------------------------------------------------------------ the steps

  private missingBy(health: Health): (node: PeerId) => Missing | null {
    const { deploying: { deploy }, self } = this.context
    const { isMixed } = deploy
    return (node) => node === self ? null : isMixed && deploy.hasOtherRules(node) ? "gone" : missingBy(health.get(node))
  }

  private propose(hosting: Hosting, rooms: ReadonlyArray<LiveRoom>): ReadonlyArray<Proposal> {
    const { context } = this
    const nowMs = context.nowMs()
    const { config, deploying: { deploy }, game, rules, sequencer, ruleRunner } = context
    sequencer.absences.isSuperseded = deploy.isMixed
    ruleRunner.survey(() => rooms.map(({ state }) => state).filter((state) => mayRun(rules, state)))

    const wait = context.storageWait()
    // A room that nobody can see must not play on.
    const isHeld = (room: RoomId): boolean => wait?.relief.length === 0 && wait.holds(room)
    const due = rooms.filter(({ id, state }) => !sequencer.skips(state) && !isHeld(id))
    const sinceRestartMs = Math.min(context.rooms.restart?.ranMs() ?? Infinity, nowMs - deploy.changedAtMs)
    const keepsSeats = keepsAllSeats(game, config, sinceRestartMs)
    return this.turns.tick(due, (room, takesInputs): Proposal | null => {
      const { id, state } = room
      if (state.ended || !mayRun(rules, state)) return null
      if (this.hasStayedEmpty(room, nowMs)) {
        return { room: id, state, drafts: [{ _tag: "ended" }], reign: hosting.reign }
      }
      if (ruleRunner.retries.due(state) === null && context.sleep?.rests(hosting, state)) return this.leaveAsleep(state)
      const drafts = sequencer.tick(room, nowMs, keepsSeats, takesInputs)
      return drafts.length === 0 ? null : { room: id, state, drafts, reign: hosting.reign }
    })
  }

  /** Returns the events that have entered a log, as followers get them. */
  private append(hosting: Hosting, verdicts: ReadonlyArray<Verdict>, isTick: boolean): ReadonlyArray<LogEvents> {
    const { context, context: { config, rooms, store } } = this
    const nowMs = context.nowMs()
    const logs: Array<LogEvents> = []
    for (const { events: tried, proposal: { room, state: before }, states } of verdicts) {
      const events = rooms.append(room, tried, hosting.reign, states)
      if (events.length === 0) continue
      const { state } = store.get(room)!
      const shown = hosting.shownThere(state, context.tipOf(state), nowMs)
      if (context.pair !== null) {
        hosting.followers.told.set(room, shown)
        if (!isTick || !areTicks(before, events, state)) hosting.followers.moved(room, state.seq)
      }
      const hasDigest = hosting.followers.size > 0 && isCompared(events, state, config.digestEvery)
      if (hasDigest) this.compared.add(state)
      logs.push({
        room,
        after: before === null || equals(before.reign, hosting.reign) ? null : before.reign,
        events,
        shown,
        digest: hasDigest ? { seq: state.seq, hash: digestOf(state) } : null
      })
    }
    return logs
  }

  /** Followers with other rules get the states instead of the events. */
  private replicate(hosting: Hosting, logs: ReadonlyArray<LogEvents>, isTick: boolean): Effect.Effect<unknown> {
    const { context } = this
    const events = logs.length === 0 || hosting.followers.size === 0 ? Effect.void : this.send(hosting, logs, isTick)
    if (hosting.followers.feeds.size === 0) return events
    const rooms = isTick ? context.store.ids() : logs.map(({ room }) => room)
    return Effect.zipRight(sendRecords(context, hosting, rooms, logs), events)
  }

  /** Sends the events to the followers that have these rules. The partner may show them as soon as it holds them. */
  private send({ followers, reign }: Hosting, logs: ReadonlyArray<LogEvents>, isTick: boolean): Effect.Effect<void> {
    const audience = followers.audience(isTick && this.context.sequencer.idle?.ordersAll !== false)
    const partner = followers.ofPartner()
    if (partner === null) return this.sendTo(audience, reign, logs)
    const whole = logs.map((log) => ({ ...log, shown: log.events.at(-1)!.seq }))
    return Effect.zipRight(this.sendTo(partner, reign, whole), this.sendTo(audience, reign, logs))
  }

  /** Each follower gets the encoding that it reads. */
  private sendTo(
    { asked, plain, unasked }: Audience,
    reign: ReignRef,
    logs: ReadonlyArray<LogEvents>
  ): Effect.Effect<void> {
    const { game, links } = this.context
    const whole = { _tag: "events", reign, logs } as const
    if (!isPackable(logs)) return links.broadcast([...plain, ...asked, ...unasked], "replication", whole)
    const toPlain = plain.length === 0 ? Effect.void : links.broadcast(plain, "replication", whole)
    if (asked.length + unasked.length === 0) return toPlain
    const bits = logsCodec(game.Input).pack({ epoch: reign.epoch, logs })
    const toAsked = links.broadcast(asked, "replication", { _tag: "packed", asks: true, bits })
    if (plain.length + unasked.length === 0) return toAsked
    return toAsked.pipe(
      Effect.zipRight(links.broadcast(unasked, "replication", { _tag: "packed", asks: false, bits })),
      Effect.zipRight(toPlain)
    )
  }

  private show(hosting: Hosting, rooms: ReadonlyArray<RoomId>): void {
    const { context } = this
    const nowMs = context.nowMs()
    for (const room of rooms) {
      const stored = context.store.get(room)
      if (stored !== undefined && stored.shown !== stored.state) this.showHeld(hosting, stored.state, nowMs)
    }
  }

  /** A room has to stay on the schedule until clients can see its last event. */
  private rest(rooms: ReadonlyArray<LiveRoom>): void {
    const { sequencer, store } = this.context
    for (const { id, state } of rooms) {
      if (sequencer.idle!.schedule.awake.has(id) && store.get(id)?.shown === state) sequencer.rest(state)
    }
  }

  /** Other rooms leave the memory when they sleep. The main room stays, but no time passes in it. */
  private leaveAsleep(state: Room.RoomState): null {
    const { periodMs, sequencer: { idle }, store } = this.context
    if (state.room === mainRoom && store.get(mainRoom)?.shown === state) {
      idle?.schedule.rest(state, Math.floor(checkEveryMs / periodMs), () => {})
    }
    return null
  }

  /**
   * Clients of this node see a tick once another node holds it too; with a quorum, the same goes for all clients.
   * Returns the newly shown seq, or null if nothing more is shown.
   */
  readonly showWhatIsHeld = (hosting: Hosting, room: RoomId): Seq | null => {
    const { nowMs, store } = this.context
    const stored = store.get(room)
    if (stored === undefined) return null
    const before = stored.shown
    const seq = this.showHeld(hosting, stored.state, nowMs())
    return store.get(room)?.shown === before ? null : seq
  }

  private showHeld(hosting: Hosting, state: Room.RoomState, nowMs: number): Seq {
    const seq = hosting.shownSeq(state, this.context.tipOf(state), nowMs)
    // Call it even without progress: clients may have seen more of a log that this one replaced.
    this.context.rooms.show(state.room, seq, hosting.reign.epoch)
    return seq
  }

  // ------------------------------------------------------------------ opening and ending rooms

  readonly open = (hosting: Hosting, room: RoomId, given: RoomOptions | undefined): Effect.Effect<Verdict | null> =>
    Effect.suspend(() => {
      const { context, context: { config, game, store } } = this
      if (context.isClosed(room)) return Effect.succeed(null)
      const options = given && config.isInternet === true ? { ...game.match?.internetDefaults, ...given } : given
      return Effect.flatMap(freshSeeds(game), (seeds) => {
        const first = opening(room, seeds, options, this.currentModerator(), store.head(room))
        return this.order(hosting, room, [context.pair === null ? first : { ...first, marksPlay: true }])
      })
    })

  /** Restarts the time after which an empty room ends. */
  keepOpen(id: RoomId): void {
    const room = this.context.room(id)
    if (room !== undefined) room.emptySinceMs = null
  }

  private hasStayedEmpty(room: LiveRoom, nowMs: number): boolean {
    const sinceMs = room.emptySinceMs ?? nowMs
    const isEmpty = isAbandoned(this.context.game, room.state)
    const isOver = isEmpty && nowMs - sinceMs >= emptyKeptMs(room.state)
    room.emptySinceMs = isEmpty && !isOver ? sinceMs : null
    return isOver
  }

  /** The moderator is remembered while the main room does not exist. */
  private currentModerator(): TokenHash | null {
    this.moderator = this.context.store.get(mainRoom)?.state.moderation?.moderator ?? this.moderator
    return this.moderator
  }

  /** Whether the main room has been missing for long enough. Call it after each tick. */
  lacksMainRoom(): boolean {
    const { nowMs, store } = this.context
    this.currentModerator()
    this.mainRoomMissedAtMs = store.get(mainRoom) === undefined ? this.mainRoomMissedAtMs ?? nowMs() : null
    return this.mainRoomMissedAtMs !== null && nowMs() - this.mainRoomMissedAtMs >= reopenAfterMs
  }

  reopenMainRoom(hosting: Hosting): Effect.Effect<unknown> {
    const { game, nowMs, store } = this.context
    this.mainRoomMissedAtMs = nowMs()
    return store.get(mainRoom) === undefined ? this.open(hosting, mainRoom, optionRulesOf(game)?.defaults) : Effect.void
  }
}
