/**
 * The requests of a committed log that wait for a verdict. A verdict counts only if its node has tried exactly these
 * requests on exactly this state. No rule runs here, so all nodes agree on that, even those whose rules fail.
 */
import { type Logged, type Records, type RoomVerdict, wishesMax } from "../../protocol/Committed.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"

type Stored = NonNullable<Records["backlog"]>

export class Backlog {
  /** The number of commands since the log has switched to verdicts. */
  position: number
  private readonly waiting: Map<RoomId, ReadonlyArray<Logged>>
  /** The position at which each room last changed, if that is after `allChangedAt`. */
  private readonly changedAt: Map<RoomId, number>
  private allChangedAt: number

  constructor(stored: Stored = { position: 0, waiting: [], changedAt: [], allChangedAt: 0 }) {
    this.position = stored.position
    this.waiting = new Map(stored.waiting)
    this.changedAt = new Map(stored.changedAt)
    this.allChangedAt = stored.allChangedAt
  }

  get rooms(): ReadonlyArray<RoomId> {
    return [...this.waiting.keys()]
  }

  of(room: RoomId): ReadonlyArray<Logged> {
    return this.waiting.get(room) ?? []
  }

  /** Returns false if too many are waiting. The sender then repeats the request. */
  add(room: RoomId, request: Logged): boolean {
    const before = this.of(room)
    if (before.length >= wishesMax || (before.length === 0 && this.waiting.size >= 2 * roomsMax)) return false
    this.waiting.set(room, [...before, request])
    return true
  }

  /** Removes and returns the requests that a verdict in the current command decides. Null if the verdict is void. */
  take({ asOf, outcomes, room }: RoomVerdict): ReadonlyArray<Logged> | null {
    if ((this.changedAt.get(room) ?? this.allChangedAt) > asOf) return null
    const taken = this.of(room).slice(0, outcomes.length)
    const hasUnseen = taken.some(({ position }) => position > asOf && position < this.position)
    if (hasUnseen || taken.length < outcomes.length) return null
    this.drop(room, taken.length)
    return taken
  }

  drop(room: RoomId, count = Infinity): void {
    const rest = this.of(room).slice(count)
    // The room moves to the end, so that rooms take turns if one command cannot hold all verdicts.
    this.waiting.delete(room)
    if (rest.length > 0) this.waiting.set(room, rest)
    if (this.changedAt.set(room, this.position).size > 2 * roomsMax) this.outdateVerdicts()
  }

  outdateVerdicts(): void {
    this.changedAt.clear()
    this.allChangedAt = this.position
  }

  snapshot(): Stored {
    const { allChangedAt, changedAt, position, waiting } = this
    return { position, waiting: [...waiting], changedAt: [...changedAt], allChangedAt }
  }
}
