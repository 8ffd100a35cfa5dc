/**
 * Those who came and have not said yet what for. Who comes always finds room, and somebody who has waited long goes for it:
 * of the same source, if that has its share, or else of the one that has most here. So whoever sends thousands crowds out
 * himself, and strangers never crowd out this machine's own people.
 */
import type { Source } from "./Source.ts"

export interface WaitingRoomLimits {
  /** The most of one source, but for this machine's. */
  readonly each: number
  /** The most of all strangers together. */
  readonly strangers: number
  /** The most of this machine. */
  readonly here: number
}

interface Bench<Guest> {
  /** By source, each in the order in which they came. */
  readonly guests: Map<string, Set<Guest>>
  count: number
}

export class WaitingRoom<Guest> {
  private readonly strangers: Bench<Guest> = { guests: new Map(), count: 0 }
  private readonly here: Bench<Guest> = { guests: new Map(), count: 0 }

  constructor(private readonly limits: WaitingRoomLimits) {}

  get size(): number {
    return this.strangers.count + this.here.count
  }

  /** Somebody comes, who is not there. Gives who has to go for that, and is not there any more. */
  enter(guest: Guest, source: Source): Guest | null {
    const { isHere, name } = source
    const bench = isHere ? this.here : this.strangers
    const own = (bench.guests.get(name) ?? new Set()).add(guest)
    bench.guests.set(name, own)
    bench.count += 1
    if (!isHere && own.size > this.limits.each) return this.oldest(name, own, isHere)
    if (bench.count <= (isHere ? this.limits.here : this.limits.strangers)) return null
    let [most, guests] = [name, new Set<Guest>()]
    for (const [other, theirs] of bench.guests) if (theirs.size > guests.size) [most, guests] = [other, theirs]
    return this.oldest(most, guests, isHere)
  }

  /** Whether somebody was there, who is not any more. */
  leave(guest: Guest, { isHere, name }: Source): boolean {
    const bench = isHere ? this.here : this.strangers
    const own = bench.guests.get(name)
    if (own === undefined || !own.delete(guest)) return false
    bench.count -= 1
    if (own.size === 0) bench.guests.delete(name)
    return true
  }

  private oldest(name: string, of: ReadonlySet<Guest>, isHere: boolean): Guest {
    const guest = of.values().next().value!
    this.leave(guest, { name, isHere })
    return guest
  }
}
