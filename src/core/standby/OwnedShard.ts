/**
 * A shard at its owner, for one epoch: its rooms' newest states, and the steps that wait until every follower holds them. Followers are
 * the standby, and the one runner that may be about to become it.
 */
import type { Event } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Lock, LockChange } from "../../protocol/Registry.ts"
import type { RoomState } from "../Room.ts"

/** A follower that confirms nothing for so long is sent a copy; and an owner whose steps wait so long orders no more. */
const patienceMs = 500

export interface Step {
  readonly step: number
  readonly events: ReadonlyArray<Event>
  readonly state: RoomState
  readonly atMs: number
}

interface Follower {
  readonly number: number
  /** The last step that it has confirmed, and the last that it was sent; −1 before a copy. */
  held: number
  sent: number
  /** Since when it owes a confirmation. */
  sinceMs: number
  /** The registry was asked to make it the standby, which may come true at any time until the lock's next turn. */
  isProposed: boolean
}

const follower = (number: number): Follower => ({ number, held: -1, sent: -1, sinceMs: 0, isProposed: false })

export class OwnedShard {
  step = 0
  private readonly pending: Array<Step> = []
  private followers: ReadonlyArray<Follower>

  constructor(readonly shard: number, public lock: Lock, readonly rooms: Map<RoomId, RoomState>) {
    this.followers = lock.standby === 0 ? [] : [follower(lock.standby)]
  }

  /** The registry has changed, and the epoch has not. */
  locked(lock: Lock, isMember: (number: number) => boolean): void {
    const isSameTurn = lock.turn === this.lock.turn
    this.followers = this.followers.filter(({ number }) => number === lock.standby || (isSameTurn && isMember(number)))
    this.lock = lock
  }

  /** These events have led to that state. */
  push(events: ReadonlyArray<Event>, state: RoomState, atMs: number): void {
    if (this.rooms.get(state.room)?.ended !== false || events.length === 0) this.copyAgain()
    this.rooms.set(state.room, state)
    this.pending.push({ step: ++this.step, events, state, atMs })
  }

  drop(room: RoomId): void {
    this.rooms.delete(room)
    this.step++
    this.copyAgain()
  }

  /** For that follower, or for all. */
  copyAgain(number?: number): void {
    for (const one of this.followers) if (one.number === (number ?? one.number)) one.sent = -1
  }

  /** Tells what each follower has not been sent: steps, or null for a copy of `rooms` at `step`. */
  send(nowMs: number, to: (number: number, step: Step | null) => void): void {
    for (const one of this.followers) {
      const needsCopy = one.sent < 0 || (one.held < one.sent && nowMs - one.sinceMs > patienceMs)
      if (needsCopy || one.held === one.sent) one.sinceMs = nowMs
      if (needsCopy) to(one.number, null)
      else for (const step of this.pending) if (step.step > one.sent) to(one.number, step)
      one.sent = this.step
    }
  }

  /** `turn`: of its copy. Only the standby keeps one beyond its turn: what others say of an older one may be true no more. */
  confirm(number: number, step: number, turn: number, nowMs: number): void {
    if (number !== this.lock.standby && turn !== this.lock.turn) return
    const one = this.followers.find((each) => each.number === number)
    if (one === undefined || step <= one.held || step > this.step) return
    one.held = step
    one.sinceMs = nowMs
  }

  /** Takes the oldest step out, if screens may see it. */
  release(isKept: (state: RoomState) => boolean): Step | undefined {
    const [first] = this.pending
    const isHeld = first !== undefined && this.followers.every(({ held }) => held >= first.step)
    return isHeld && isKept(first.state) ? this.pending.shift() : undefined
  }

  /** Whether no step waits. */
  get isReleased(): boolean {
    return this.pending.length === 0
  }

  /** For how long the oldest step has waited. */
  lagMs(nowMs: number): number {
    return nowMs - (this.pending[0]?.atMs ?? nowMs)
  }

  isHeldUp(nowMs: number): boolean {
    return this.lagMs(nowMs) > patienceMs
  }

  /**
   * The next thing on the way to `wanted` standing by, or taking over where it is the `heir`: what to ask of the registry, or `copy`
   * where that runner has just become a follower. `wanted` 0: nobody else can.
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
}
