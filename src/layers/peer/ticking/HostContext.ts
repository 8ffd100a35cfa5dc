/** The services and the mutable host state that the parts of the game server share. */
import { Clock, Effect } from "effect"
import type { RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import type { LiveRoom } from "../../../core/host/LiveRoom.ts"
import { mayRun } from "../../../core/host/RulesId.ts"
import { clientRoomsMax, type Demand, hasSlot, suspendedIn } from "../../../core/host/sequencer/Lifecycle.ts"
import { Sequencer } from "../../../core/host/sequencer/Sequencer.ts"
import type { TickSchedule } from "../../../core/host/sequencer/TickSchedule.ts"
import type { Tracker } from "../../../core/replication/ChangedRooms.ts"
import { type HeldRooms, liveIn, trackerOf } from "../../../core/replication/RoomStore.ts"
import { mayUndo, type Situation } from "../../../core/replication/updates/Rollout.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type * as Change from "../../../games/Change.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { MatchRef } from "../../../protocol/Deletion.ts"
import type { Cut } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { ProgressMessage, SyncAnswer } from "../../../protocol/Replication.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { MovingSeats } from "../../../services/host/MovingSeats.ts"
import { RoomOrdering, type RoomOrderingService } from "../../../services/host/RoomOrdering.ts"
import { type Detector, FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Activity, type ActivityService } from "../../../services/node/Activity.ts"
import { ClusterConfig, type ClusterSettings } from "../../../services/node/ClusterConfig.ts"
import { Invariants, type InvariantsService } from "../../../services/node/Invariants.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { type Links, PeerLinks } from "../../../services/PeerLinks.ts"
import { Journal, type JournalService } from "../../../services/storage/Journal.ts"
import type { UndoNotices } from "../../hosting/backend/UndoNotices.ts"
import type { StorageWait } from "../../hosting/faults/StorageWait.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import * as Deploying from "./Deploying.ts"
import type { Hosting } from "./Hosting.ts"

/** The host's side of the pair (see `PairDriver`). */
export interface PairHooks {
  /** The followers may have changed. */
  readonly look: () => void
  readonly partner: () => PeerId | null
  /** The member without which this node has continued, while it is alone. */
  readonly formerPartner: () => PeerId | null
  /** Whether this node is a member, but not yet the only one. */
  readonly isUndecided: () => boolean
  /** Whether this node is the only member. If not, it asks the peers whose logs it has `read` to make way. */
  readonly mayBegin: (hosting: Hosting, read: ReadonlyArray<PeerId>) => boolean
}

/** The host's steps that involve sleeping rooms. All are called with the host's lock held. */
export interface Hooks {
  /** After each tick. */
  readonly ticked: (hosting: Hosting) => void
  /** Whether the room skips this tick. It may leave the store. */
  readonly rests: (hosting: Hosting, state: RoomState) => boolean
  /** Whether a request may be decided now. If not, its client repeats it. */
  readonly prepare: (hosting: Hosting, request: InputMessage) => Effect.Effect<boolean>
  /** Whether a peer's answer counts. If not, the peer is asked again once both have the same sleeping rooms. */
  readonly admits: (hosting: Hosting, peer: PeerId, answer: typeof SyncAnswer.Type) => boolean
  /** Whether a stored copy of the room replaces this one. */
  readonly outranks: (state: RoomState) => boolean
  /** The highest version that has saved a sleeping room. */
  readonly highestVersion: () => number
  /** Whether the peer may lack a sleeping room. */
  readonly owes: (hosting: Hosting, peer: PeerId) => boolean
  /** Whether a peer may have a sleeping room that the host lacks. */
  readonly isBehind: (hosting: Hosting) => boolean
  readonly gone: (peer: PeerId) => void
  readonly received: (
    from: PeerId,
    message: Extract<ProgressMessage, { readonly _tag: "sleep" }>
  ) => Effect.Effect<unknown>
}

/** The host's steps that involve a backend's calls and the matches that it has deleted. */
export interface PortHooks extends Pick<Hooks, "gone"> {
  readonly isDeleted: (match: MatchRef) => boolean
  /** Whether a peer's answer counts. If not, the peer is asked again once both know of the same deletions. */
  readonly admits: Hooks["admits"]
  readonly received: (
    from: PeerId,
    message: Extract<ProgressMessage, { readonly _tag: "backend" }>
  ) => Effect.Effect<unknown>
}

/** The parts change it one at a time: an event must be sent before the next one is numbered. */
export class HostContext {
  /** The state of this node's reign, while it hosts or claims to. */
  hosting: Hosting | null = null
  /** The reign that was offered to this node and that it has not taken over yet. */
  offered: ReignRef | null = null
  /** This node's last reign whose sync completed. */
  synced: ReignRef | null = null
  /** Null where rooms cannot sleep. */
  sleep: Hooks | null = null
  /** Null in a tab. */
  port: PortHooks | null = null
  /** Null unless the node plays with tabs. */
  pair: PairHooks | null = null
  undoNotices: UndoNotices = { isTold: () => true, untilTold: () => Effect.void }
  storageWait: () => StorageWait | null = () => null
  readonly sequencer: Sequencer
  private changed: Tracker | undefined

  constructor(
    readonly self: PeerId,
    readonly config: ClusterSettings,
    readonly roomsMax: number,
    readonly game: AnyGame,
    readonly links: Links,
    readonly detector: Detector,
    readonly rooms: RoomOrderingService,
    readonly journal: JournalService,
    readonly invariants: InvariantsService,
    readonly activity: ActivityService | null,
    /** Monotonic milliseconds. */
    readonly nowMs: () => number,
    /** Milliseconds since 1970. */
    readonly wallMs: () => number,
    readonly deploying: Deploying.Deploying,
    readonly ruleRunner: RuleRunner
  ) {
    const isResting = activity && ((): boolean => activity.slowMs() > 0)
    this.sequencer = new Sequencer(game, config, wallMs, ruleRunner, undefined, isResting)
  }

  get store(): HeldRooms {
    return this.rooms.store
  }

  room(id: RoomId): LiveRoom | undefined {
    return liveIn(this.store, id)
  }

  /** All rooms in memory, in the order of their names. */
  liveRooms(): ReadonlyArray<LiveRoom> {
    const { store } = this
    return store.ids().map((id) => liveIn(store, id)!)
  }

  /** The schedule, in which all rooms that have changed are awake. Null if the game needs every tick. */
  schedule(): TickSchedule | null {
    const { sequencer: { idle }, store } = this
    if (idle === null) return null
    this.changed ??= trackerOf(store)
    const changed = this.changed()
    if (changed === null || idle.ordersAll) idle.schedule.wakeAll()
    for (const room of changed ?? store.ids()) idle.schedule.wake(room)
    for (const room of idle.schedule.awake) if (store.get(room) === undefined) idle.schedule.remove(room)
    return idle.schedule
  }

  /** Begins a tick, and returns the rooms that it has to visit, in the order of their names. */
  beginTick(isMissing: (node: PeerId) => boolean): ReadonlyArray<LiveRoom> {
    const schedule = this.schedule()
    if (schedule === null) return this.liveRooms()
    schedule.begin(this.wallMs(), isMissing)
    return [...schedule.awake].sort().map((id) => liveIn(this.store, id)!)
  }

  /** Drops all inputs that wait for a tick. Clients resend them. */
  dropInputs(): void {
    for (const { inputs } of this.liveRooms()) inputs.clear()
  }

  get rules(): RulesId {
    return this.deploying.deploy.self.rules
  }

  situation(): Situation {
    const situation = this.deploying.situation()
    return { ...situation, closedVersion: Math.max(situation.closedVersion ?? 0, this.sleep?.highestVersion() ?? 0) }
  }

  /** Whether this node may continue the rooms of that version. Those of a newer one would be undone. */
  readonly mayContinue = (version: number): boolean =>
    version <= this.game.version || mayUndo(this.deploying.situation(), version)

  /** Null if this node's rules can continue the room as it is. */
  readonly changeOf = (state: RoomState): Change.Change | null =>
    this.deploying.changes.of(state, this.wallMs(), this.mayContinue)

  /** Whether no room may be opened under this name. */
  isClosed(room: RoomId): boolean {
    const { blocking } = this.rooms
    return blocking.rooms.isClosed(room) || blocking.reservations.whyClosed(room) !== null
  }

  /** Whether this node holds the room, but may not run it. */
  isOpaque(room: RoomId): boolean {
    const state = this.store.get(room)?.state
    return state !== undefined && !mayRun(this.rules, state)
  }

  get periodMs(): number {
    return 1000 / this.game.tickRate
  }

  /** False while this node cannot count towards a majority, because its journal has stopped. */
  readonly isStoring = (): boolean => !this.config.quorum || this.journal.trouble()?.what !== "stopped"

  /** How much of a room's log this node counts as held. With a quorum, only the part that survives a restart. */
  tipOf({ room, seq }: Cut): Seq {
    return this.config.quorum ? Math.min(seq, this.journal.keptUpTo(room)) as Seq : seq
  }

  /** Whether one more room fits, besides those that are `waking`. */
  hasSlot(demand?: Demand, waking = 0): boolean {
    const ids = this.store.ids()
    return hasSlot(
      ids.length + waking,
      () => suspendedIn(ids.map((room) => this.store.get(room)!.state)),
      clientRoomsMax(this.game, this.roomsMax),
      demand
    )
  }

  /** See `Hosting.holders`. */
  holders(hosting: Hosting): ReadonlySet<PeerId> {
    return hosting.holders(this.store.ids(), (room) => this.isStoring() ? this.tipOf(this.store.get(room)!.state) : 0)
  }
}

export const make = Effect.gen(function*() {
  const { peerId } = yield* NodeIdentity
  const clock = yield* Clock.clockWith(Effect.succeed)
  const rooms = yield* RoomOrdering
  const context = new HostContext(
    peerId,
    yield* ClusterConfig,
    (yield* Capacity).rooms,
    yield* CurrentGame,
    yield* PeerLinks,
    yield* FailureDetector,
    rooms,
    yield* Journal,
    yield* Invariants,
    yield* Activity,
    () => Monotonic.nowMs(clock),
    () => clock.unsafeCurrentTimeMillis(),
    rooms.deploying ?? (yield* Deploying.make(rooms.store)),
    (yield* Supervision).ruleRunner
  )
  context.sequencer.absences.moveMs = yield* MovingSeats
  return context
})
