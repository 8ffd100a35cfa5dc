/** The safety oracles of a runner cluster. Each calls `fail` when a guarantee is broken. */
import { Equal, Utils } from "effect"
import { locksOf } from "../../../core/cluster/Registry.ts"
import { hash } from "../../../core/data/StateHash.ts"
import { ownState } from "../../../core/room/context/OwnState.ts"
import { invariants as roomInvariants } from "../../../core/room/Invariants.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { contains, type RoomState } from "../../../core/room/Room.ts"
import { shardOf } from "../../../layers/server/placement/Ring.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Registry } from "../../../protocol/Registry.ts"
import type { BackendObserver } from "../SimulatedBackend.ts"
import type { Versioned } from "./Versions.ts"

/** The relative error allowed in an age, because clocks drift. */
const ageErrorMax = 0.03

/** Overlapping failovers and rejoins stay well below this rate. Runners that fight each other exceed it. */
const changesMax = 100
const windowMs = 5_000

/** The oracle of the registry. It checks every version that any runner learns. */
export class Registries {
  /** The newest version, and when it was first learned. */
  version = 0
  changedAtMs = 0
  private readonly all = new Map<number, { readonly registry: Registry; readonly atMs: number }>()

  constructor(private readonly fail: (what: string) => void) {}

  /** Returns whether this is the newest version so far. */
  learned(registry: Registry, nowMs: number): boolean {
    const { version } = registry
    const before = this.all.get(version)?.registry
    if (before === undefined) this.all.set(version, { registry, atMs: nowMs })
    else if (before !== registry && !Utils.structuralRegion(() => Equal.equals(before, registry))) {
      this.fail(`one registry: there are two different registries of version ${version}`)
    }
    if (version <= this.version) return false
    this.version = version
    this.changedAtMs = nowMs
    if (nowMs - (this.all.get(version - changesMax)?.atMs ?? -Infinity) < windowMs) {
      this.fail(`registry settles: it changed ${changesMax} times within ${windowMs / 1_000} s`)
    }
    return true
  }
}

interface Seen {
  /** Names the room, apart from its successors. */
  readonly life: string
  readonly atMs: number
}

/** Three attempts, their backoff and a journal write fit into this. */
const handledWithinMs = 4_000

const numberOf = (key: string): number => Number(key.split("-")[1])

/** Checks the effects of a runner cluster: one that was delivered is never undone, and one that is stored is delivered. */
export class Deliveries implements BackendObserver {
  private readonly released = new Map<string, Seen>()
  private readonly meanings = new Map<string, number>()
  private readonly handled = new Set<string>()
  /** For each room, the key that was delivered under each number. */
  private readonly delivered = new Map<string, Map<number, string>>()
  private readonly latest = new Map<string, RoomState>()

  constructor(private readonly nowMs: () => number, private readonly fail: (what: string) => void) {}

  get count(): number {
    return this.handled.size
  }

  /** Call with each state that becomes visible to clients. */
  shown(state: RoomState): void {
    const life = `${state.room} ${state.seed}`
    const keys = pendingIn(state).map(({ key }) => key)
    const before = this.latest.get(state.room)
    for (const key of keys) this.released.getOrInsert(key, { life, atMs: this.nowMs() })
    if (before !== undefined && before.reign.epoch > state.reign.epoch) return
    this.latest.set(state.room, state)
    for (const key of keys) {
      const other = this.delivered.get(life)?.get(numberOf(key)) ?? key
      if (other !== key) this.fail(`effects: ${other} was delivered, and then undone`)
    }
    const continues = before?.seed === state.seed && before.reign.epoch === state.reign.epoch
    const lost = pendingIn(continues ? before : state).find(({ key }) => !keys.includes(key) && !this.handled.has(key))
    if (lost !== undefined) this.fail(`effects: ${lost.key} was dropped`)
  }

  readonly attempted: BackendObserver["attempted"] = (content, { key }) => {
    const { life } = this.released.get(key) ?? {}
    if (life === undefined) return this.fail(`effects: ${key} was delivered before its standby held it`)
    if ((this.meanings.get(key) ?? hash(content)) !== hash(content)) this.fail(`effects: ${key} has two meanings`)
    this.meanings.set(key, hash(content))
    this.delivered.getOrInsert(life, new Map()).set(numberOf(key), key)
  }

  readonly concluded = (key: string): void => void this.handled.add(key)

  /** Describes the effects that have been waiting for too long. */
  overdue(): ReadonlyArray<string> {
    return [...this.latest.values()].flatMap(pendingIn)
      .filter(({ key }) => this.nowMs() - this.released.get(key)!.atMs > handledWithinMs && !this.handled.has(key))
      .map(({ key }) => `the effect ${key} is not handled`)
  }
}

interface Life {
  last: RoomState
  /** When the first state of `last`'s version was released. */
  sinceMs: number
  /** The most deadlines whose effects have been delivered. */
  delivered: number
}

const gameOf = ({ game }: RoomState): Versioned => ownState(game) as Versioned

/** The oracle of upgrades and deadlines. It follows each room through all versions, by the states that runners release. */
export class Lives {
  readonly counts = { migrated: 0, deadlines: 0 }
  private readonly lives = new Map<string, Life>()

  /** `mayHaveLost` tells whether the room has lost its owner and standby at once since it had this state. */
  constructor(
    private readonly mayHaveLost: (version: number, state: RoomState, ticks?: number) => boolean,
    private readonly fail: (what: string) => void
  ) {}

  released(state: RoomState, ageMs: number, nowMs: number): void {
    const { room, seed } = state
    const { armed, fired, version } = gameOf(state)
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

interface Reign {
  readonly sinceMs: number
  readonly first: RoomState
  last: RoomState
}

/** The oracle of ownership. It checks every state that any runner releases to clients. */
export class Owners {
  readonly counts = { hot: 0, cold: 0 }
  private readonly reigns = new Map<RoomId, Map<number, Reign>>()
  /** For each shard, the epochs that started without a standby. */
  private readonly coldStarts = new Map<number, Set<number>>()

  /** For each shard, the last registry version in which it had no owner. */
  private readonly vacantAt = new Map<number, number>()

  /** `losesNothing` is true if clients see only states that are in the journal. */
  constructor(
    private readonly group: string,
    private readonly losesNothing: boolean,
    private readonly fail: (what: string) => void
  ) {}

  learned(registry: Registry): void {
    for (const [shard, lock] of locksOf(registry, this.group).entries()) {
      if (lock === null) this.vacantAt.set(shard, Math.max(registry.version, this.vacantAt.get(shard) ?? 0))
      if (lock?.cause === "start") {
        this.coldStarts.getOrInsert(shard, new Set()).add(lock.epoch)
      }
    }
  }

  released(state: RoomState, ageMs: number, nowMs: number): void {
    const { ended, reign: { epoch, host }, room, seq } = state
    for (const what of roomInvariants(state)) this.fail(`invariant: room ${room}: ${what}`)
    // A room's final event keeps the reign that ordered it, whichever runner shows it.
    if (ended) return
    const reigns = this.reigns.get(room) ?? new Map<number, Reign>()
    const own = reigns.get(epoch)
    if (own !== undefined && (own.last.reign.host !== host || own.last.seq > seq)) {
      this.fail(`one owner: ${room} has two logs in epoch ${epoch}`)
    }
    for (const [other, { first, last, sinceMs }] of reigns) {
      if (other < epoch && own === undefined) this.checkContinues(last, state)
      if (other <= epoch) continue
      if (nowMs - ageMs * (1 + ageErrorMax) > sinceMs) {
        this.fail(`one owner: ${room} still ticks in epoch ${epoch} while epoch ${other} is shown`)
      }
      this.checkContinues(state, first)
    }
    if (own !== undefined) {
      own.last = state
      return
    }
    if (reigns.size > 0) this.counts[this.isColdBetween(room, Math.max(...reigns.keys()), epoch) ? "cold" : "hot"]++
    this.reigns.set(room, reigns.set(epoch, { sinceMs: nowMs, first: state, last: state }))
  }

  /** Checks a view that a gateway shows. */
  seen(room: RoomId, epoch: number, seq: number, game: unknown): void {
    const last = this.reigns.get(room)?.get(epoch)?.last
    if (last === undefined || last.seq < seq || (last.seq === seq && last.game !== game)) {
      this.fail(`same state: a gateway and the owner in epoch ${epoch} disagree on event ${seq} of ${room}`)
    }
  }

  /** Whether the room has been without an owner since it had this state, and may have lost it. An update may drop the plain ticks of the last second. */
  mayHaveLost({ reign: { epoch }, room }: RoomState, isLastSecond: boolean): boolean {
    const wasVacant = (this.vacantAt.get(shardOf(this.group, room)) ?? 0) > epoch
    return (!this.losesNothing || isLastSecond) && (wasVacant || this.isColdBetween(room, epoch, Infinity))
  }

  private isColdBetween(room: RoomId, from: number, to: number): boolean {
    return [...this.coldStarts.get(shardOf(this.group, room)) ?? []].some((epoch) => epoch > from && epoch <= to)
  }

  private checkContinues(older: RoomState, newer: RoomState): void {
    const from = older.reign.epoch
    const to = newer.reign.epoch
    if (older.seed === newer.seed ? contains(newer, older) : newer.predecessor !== undefined && newer.seq > older.seq) {
      return
    }
    if (this.losesNothing || !this.isColdBetween(older.room, from, to)) {
      this.fail(
        `nothing lost: event ${older.seq} of ${older.room} was shown in epoch ${from} but is not in epoch ${to}`
      )
    }
  }
}
