/** The oracle of upgrades and deadlines. It follows each room through all versions, by the states that runners release. */
import { contains, type RoomState } from "../../core/Room.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Versioned } from "./Versions.ts"

interface Life {
  last: RoomState
  /** When the first state of `last`'s version was released. */
  sinceMs: number
  /** The most deadlines whose effects have been delivered. */
  delivered: number
}

/** The relative error allowed in an age, because clocks drift. */
const ageErrorMax = 0.03

const gameOf = ({ game }: RoomState): Versioned => game as Versioned

export class Lives {
  readonly counts = { migrated: 0, deadlines: 0 }
  private readonly lives = new Map<string, Life>()

  /** `mayHaveLost` tells whether the room has lost its owner and standby at once since it had this state. */
  constructor(
    private readonly mayHaveLost: (version: number, state: RoomState, ticks?: number) => boolean,
    private readonly fail: (what: string) => void
  ) {}

  released(state: RoomState, ageMs: number, nowMs: number): void {
    const [{ room, seed }, { armed, fired, version }] = [state, gameOf(state)]
    if (fired > armed) this.fail(`deadline once: ${room} has fired ${fired} of ${armed} deadlines`)
    if (state.ended) this.fail(`nothing lost: ${room} has ended (${state.why})`)
    const life = this.lives.get(`${room} ${seed}`)
    if (life === undefined) return this.opened(state, nowMs - ageMs)
    const before = gameOf(life.last).version
    if (version < before) {
      // The seal may be shown late, and again by a standby.
      if (state.sealed !== undefined || nowMs - ageMs * (1 + ageErrorMax) <= life.sinceMs) return
      return this.fail(`one version: ${room} still runs in version ${version}, and in version ${before}`)
    }
    if (version > before) {
      this.moved(life.last, state)
      life.sinceMs = nowMs
    } else if (state.reign.epoch < life.last.reign.epoch) return
    if (fired < life.delivered) this.fail(`deadline once: deadline ${life.delivered} of ${room} will fire again`)
    life.last = state
  }

  /** Call with each attempt to deliver a deadline's effect. Only stored effects are delivered. */
  attempted(key: string, number: number): void {
    const life = [...this.lives.values()].find(({ last }) => last.outbox?.pending.some((one) => one.key === key))
    if (life === undefined || number <= life.delivered) return
    this.counts.deadlines++
    life.delivered = number
  }

  /** For each room with a stored deadline, the deadlines that all rooms of its name have fired. */
  progress(): ReadonlyMap<RoomId, number> {
    const sums = new Map<RoomId, number>()
    for (const { delivered, last } of this.lives.values()) {
      const isStored = delivered > 0 || (gameOf(last).armed > 0 && !this.mayHaveLost(gameOf(last).version, last))
      if (isStored) sums.set(last.room, (sums.get(last.room) ?? 0) + delivered)
    }
    return sums
  }

  private opened(state: RoomState, atMs: number): void {
    const { room, seed } = state
    if ([...this.lives.values()].some(({ last }) => last.room === room)) {
      this.fail(`one history: ${room} was opened twice`)
    }
    this.lives.set(`${room} ${seed}`, { last: state, sinceMs: atMs, delivered: 0 })
  }

  private moved(old: RoomState, state: RoomState): void {
    const { migrated, room, seats } = state
    const { sum, version } = gameOf(old)
    this.counts.migrated++
    if (migrated!.from !== version) return
    if (old.seq > migrated!.seq || !contains(state, old)) {
      // A standby that takes over a sealed room adds only its own name.
      const ticks = old.clock - state.clock
      const areAllTicks = ticks === old.seq - migrated!.seq
      if (old.sealed !== undefined || this.mayHaveLost(version, old, areAllTicks ? ticks : Infinity)) return
      return this.fail(`nothing lost: event ${old.seq} of ${room} is not in the next version`)
    }
    if (old.seq < migrated!.seq) return
    const kept = (all: RoomState["seats"]): string => JSON.stringify(all.map((one) => [one.seat, one.lastInput]))
    if (gameOf(state).carried !== sum || kept(seats) !== kept(old.seats)) {
      this.fail(`nothing lost: ${room} has another score or other seats in the next version`)
    }
  }
}
