/**
 * A shard on its owner, for one epoch: its rooms' latest states, and the steps that wait until all followers hold them.
 * The followers are the standby and at most one candidate to replace it.
 */
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Lock, LockChange } from "../../protocol/Registry.ts"
import type { RoomState } from "../room/Room.ts"

/**
 * A follower that acknowledges nothing for this long gets a new copy. An owner whose steps wait this long stops
 * ordering events.
 */
const patienceMs = 500

export interface Step {
  readonly step: number
  readonly events: ReadonlyArray<Event>
  readonly state: RoomState
  /** See `arePlain`. */
  readonly isPlain: boolean
  readonly atMs: number
}

interface Follower {
  readonly number: number
  /** The last step it has acknowledged and the last it was sent. Both are −1 before its first copy. */
  held: number
  sent: number
  /** Since when an acknowledgement has been outstanding. */
  sinceMs: number
  /** Whether it was proposed as the standby. The proposal can take effect at any time until the lock's next turn. */
  isProposed: boolean
}

const follower = (number: number): Follower => ({ number, held: -1, sent: -1, sinceMs: 0, isProposed: false })

export class OwnedShard {
  step = 0
  private droppedAt = 0
  private readonly pending: Array<Step> = []
  private followers: ReadonlyArray<Follower>

  constructor(readonly shard: number, public lock: Lock, readonly rooms: Map<RoomId, RoomState>) {
    this.followers = lock.standby === 0 ? [] : [follower(lock.standby)]
  }

  /** Applies a change to the lock within the same epoch. */
  locked(lock: Lock, isMember: (number: number) => boolean): void {
    const isSameTurn = lock.turn === this.lock.turn
    this.followers = this.followers.filter(({ number }) => number === lock.standby || (isSameTurn && isMember(number)))
    this.lock = lock
  }

  /** Adds a step: some events and the resulting state. */
  push(events: ReadonlyArray<Event>, state: RoomState, atMs: number, isPlain = true): void {
    if (this.rooms.get(state.room)?.ended !== false || events.length === 0) this.copyAgain()
    this.rooms.set(state.room, state)
    this.pending.push({ step: ++this.step, events, state, isPlain, atMs })
  }

  drop(room: RoomId): void {
    this.rooms.delete(room)
    this.droppedAt = ++this.step
    this.copyAgain()
  }

  /** Schedules a new copy for one follower, or for all. */
  copyAgain(number?: number): void {
    for (const one of this.followers) if (one.number === (number ?? one.number)) one.sent = -1
  }

  /** Calls `to` with each step that a follower has not been sent, or with null if it needs a copy of `rooms`. */
  send(nowMs: number, to: (number: number, step: Step | null) => void): void {
    for (const one of this.followers) {
      const needsCopy = one.sent < 0 || (one.held < one.sent && nowMs - one.sinceMs > patienceMs)
      if (needsCopy || one.held === one.sent) one.sinceMs = nowMs
      if (needsCopy) to(one.number, null)
      else for (const step of this.pending) if (step.step > one.sent) to(one.number, step)
      one.sent = this.step
    }
  }

  /**
   * Records an acknowledgement. `turn` identifies the follower's copy. Only the standby keeps a copy beyond its turn,
   * so stale acknowledgements from others are ignored.
   */
  confirm(number: number, step: number, turn: number, nowMs: number): void {
    if (number !== this.lock.standby && turn !== this.lock.turn) return
    const one = this.followers.find((each) => each.number === number)
    if (one === undefined || step <= one.held || step > this.step) return
    one.held = step
    one.sinceMs = nowMs
  }

  /** Removes and returns the oldest step that clients may see. One that waits for the journal holds up only its own room. */
  release(isKept: (state: RoomState) => boolean): Step | undefined {
    const waiting: Array<RoomId> = []
    for (const [at, step] of this.pending.entries()) {
      if (!this.isHeld(step)) break
      if (waiting.includes(step.state.room)) continue
      if (isKept(step.state)) return this.pending.splice(at, 1)[0]
      waiting.push(step.state.room)
    }
    return undefined
  }

  /** Whether all followers hold the room's latest state. */
  isReplicated(room: RoomId): boolean {
    const last = this.pending.findLast(({ state }) => state.room === room)
    return last === undefined || this.isHeld(last)
  }

  /** Whether a follower that could take over may still have a room that is not among `rooms`. */
  get hasStaleCopies(): boolean {
    return this.followers.some(({ held }) => held < this.droppedAt)
  }

  /** Whether no steps are waiting. */
  get isReleased(): boolean {
    return this.pending.length === 0
  }

  /** Whether there is a step to release, or anything that a follower has yet to be sent or to acknowledge. */
  get isWaiting(): boolean {
    return this.pending.length > 0 || this.followers.some(({ held, sent }) => sent < 0 || held < this.step)
  }

  /** How long the oldest step has been waiting for the followers. */
  lagMs(nowMs: number): number {
    return nowMs - (this.pending.find((step) => !this.isHeld(step))?.atMs ?? nowMs)
  }

  /** Whether the followers lag, or the room's own steps have waited too long for the journal. */
  isHeldUp(nowMs: number, room?: RoomId): boolean {
    for (const step of this.pending) {
      if (nowMs - step.atMs <= patienceMs) break
      if (step.state.room === room || !this.isHeld(step)) return true
    }
    return false
  }

  /**
   * The next action towards making `wanted` the standby, or the owner if `isHeir`. Returns a lock change to propose, or
   * `copy` if that runner has just become a follower. `wanted` is 0 if no other runner is available.
   */
  towards(wanted: number, isHeir: boolean): LockChange | "copy" | null {
    const { lock: { standby, turn }, shard } = this
    const stays = ({ isProposed, number }: Follower) => number === standby || number === wanted || isProposed
    this.followers = this.followers.filter(stays)
    const candidate = this.followers.find(({ number }) => number !== standby)
    if (candidate !== undefined) {
      if (candidate.held < 0) return null
      candidate.isProposed = true
      return { shard, turn, standby: candidate.number }
    }
    if (wanted === 0) return null
    if (wanted === standby) return isHeir ? { shard, turn, standby: null } : null
    this.followers = [...this.followers, follower(wanted)]
    return "copy"
  }

  private isHeld({ step }: Step): boolean {
    return this.followers.every(({ held }) => held >= step)
  }
}
