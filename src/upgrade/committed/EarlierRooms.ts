/**
 * The part of a committed log that has a format of 0.4.0 or earlier. Only the rules from `define` that have ordered its commands
 * can apply them. A game without those keeps them unapplied, and knows the rooms only if it has the tip that 0.4.0 stored for them.
 */
import { encodeRoom } from "../../core/replication/committed/RoomBytes.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { contentCheck } from "../../games/StateProblems.ts"
import { readCommand } from "../../layers/peer/committed/Commands.ts"
import type { EarlierLog, EarlierObserver, Origin } from "../../layers/peer/committed/EarlierLog.ts"
import type { Outcome, Records } from "../../protocol/Committed.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { guard, stateGuard } from "../../protocol/Validation.ts"
import { formerRulesAdvice, formerRulesOf } from "../FormerRules.ts"
import { upgradeRoom } from "../Room.ts"
import * as Carryover from "./Carryover.ts"
import type { Awaiting } from "./CarryoverRecords.ts"
import { CommittedRooms } from "./CommittedRooms.ts"
import { encodeCarryover, encodeSnapshot, readCarryover, readSnapshot } from "./Snapshots.ts"

const isEqual = (a: Uint8Array, b: Uint8Array | undefined): boolean =>
  a.length === b?.length && a.every((byte, at) => byte === b[at])

export class EarlierRooms implements EarlierLog {
  private readonly stored: CommittedRooms
  private readonly former: AnyGame | null
  private readonly upgraded = new WeakMap<RoomState, RoomState>()
  unapplied: Array<Uint8Array> = []
  private awaiting: Awaiting | null = null
  /** Whether 0.4.0 has migrated the match while this node was away, to rules that the log does not name. */
  private isOutdated = false
  private tip: Origin["tip"]
  private steps = 0

  constructor(
    private readonly game: AnyGame,
    private readonly origin: Origin,
    private readonly observer: EarlierObserver
  ) {
    this.former = formerRulesOf(game, origin.rules.version)
    const rules = this.former ?? game
    this.stored = new CommittedRooms(rules, guard(rules.Input), {
      ...observer,
      applied: (state) => observer.applied(this.upgrade(state))
    })
    this.tip = origin.tip
  }

  get applied(): EarlierLog["applied"] {
    const { ends, reign, rooms, unreadable } = this.stored
    return {
      ends,
      reign,
      unreadable,
      rooms: new Map(Array.from(rooms, ([room, state]) => [room, this.upgrade(state)]))
    }
  }

  private get canApply(): boolean {
    return this.former !== null && !this.isOutdated
  }

  /** No rules from `game` have this shape. */
  private get rules(): RulesId {
    const { oldest, version } = this.origin.rules
    return { version, oldest, shape: 0 }
  }

  /** Whether `applied` has the rooms as of the latest command. */
  private get isKnown(): boolean {
    return this.unapplied.length === 0 && this.awaiting === null && !this.isOutdated
  }

  get problem(): string | null {
    return this.isKnown
      ? null
      : `The match of ${this.game.name} version ${this.origin.rules.version} cannot continue yet: it is in the format of `
        + "an earlier release of hostless, without its last state. Nothing is lost. "
        + `${formerRulesAdvice(this.origin.rules.version)}.`
  }

  get inForce(): RulesId | null {
    return this.isKnown && this.stored.reign === null ? null : this.rules
  }

  /** The same version also prefers the tip, because its code may have been edited. */
  apply(bytes: Uint8Array): ReadonlyArray<Outcome> {
    this.unapplied.push(bytes)
    return this.leadsToTip(bytes) ? [] : this.catchUp()
  }

  /** Applies the commands that this node can apply, and returns the outcomes of the last. */
  catchUp(): ReadonlyArray<Outcome> {
    let outcomes: ReadonlyArray<Outcome> = []
    while (this.canApply && this.unapplied.length > 0) {
      outcomes = this.run(this.unapplied[0]!)
      if (this.canApply) this.unapplied.shift()
    }
    return outcomes
  }

  snapshot(): Uint8Array {
    this.catchUp()
    const { awaiting, stored } = this
    return awaiting === null ? encodeSnapshot(stored.snapshot(), stored.unreadable) : encodeCarryover(awaiting)
  }

  restore(bytes: Uint8Array, unapplied: ReadonlyArray<Uint8Array>): void {
    this.unapplied = [...unapplied]
    this.load(bytes)
    if (unapplied.length > 0) this.tip = undefined
    if (!this.leadsToTip(bytes)) this.catchUp()
  }

  converted(): Records {
    const { inForce } = this
    const { ended = [], moderator, reign, rooms } = this.stored.snapshot()
    const named = rooms.map((state) => ({ room: state.room, stored: this.upgrade(state) }))
    return {
      epoch: reign && { _tag: "reigns", reign, cause: "start" },
      inForce,
      ...(moderator && { moderator }),
      rooms: [...named, ...this.stored.unreadable].map(({ room, stored }) => ({ room, bytes: encodeRoom(stored) })),
      ended
    }
  }

  private upgrade(state: RoomState): RoomState {
    return this.upgraded.get(state) ?? this.upgraded.set(state, upgradeRoom(state, this.game, this.rules)).get(state)!
  }

  private leadsToTip(step: Uint8Array): boolean {
    if (!isEqual(step, this.tip?.steps[this.steps++])) this.tip = undefined
    if (this.tip?.steps.length === this.steps) {
      this.unapplied = []
      this.load(this.tip.state)
    }
    return this.tip !== undefined
  }

  private load(bytes: Uint8Array): void {
    const game = this.former ?? this.game
    const snapshot = readSnapshot(bytes)
    const record = snapshot === null ? readCarryover(bytes) : null
    this.awaiting = record?._tag === "awaiting" ? record : null
    if (this.awaiting !== null) return this.observer.restored()
    const rooms = snapshot?.rooms ?? []
    this.isOutdated ||= rooms.some(({ migrated }) => (migrated?.from ?? -1) >= this.origin.rules.version)
    // These formats did not check states, so the nodes that have applied the log play on with an invalid one.
    if (
      snapshot === null ||
      (this.canApply && rooms.length > 0 && !rooms.some((room) => stateGuard(game.State)(room.game)))
    ) {
      const problem = this.former && rooms.map((room) => contentCheck(game)(room.game)).find(Boolean)
      const because = problem == null ? "" : `, because ${problem}`
      throw new Error(`The Raft snapshot does not contain valid rooms of ${game.name}${because}.`)
    }
    this.stored.restore({ ...snapshot, rooms }, snapshot.unreadable)
    this.observer.restored()
  }

  private run(bytes: Uint8Array): ReadonlyArray<Outcome> {
    const command = readCommand(bytes)
    if (command !== null) return this.awaiting === null ? this.stored.apply(command) : []
    const record = readCarryover(bytes)
    if (record === null) this.observer.skipped()
    else if (record._tag === "report" && record.from >= this.origin.rules.version) {
      this.isOutdated = true
      this.observer.restored()
    } else if (this.stored.reign === null) {
      const before = this.awaiting ?? Carryover.begun
      const next = record._tag === "awaiting" ? before : Carryover.step(before, record)
      if (next instanceof Uint8Array) this.load(next)
      else this.awaiting = next
    }
    return []
  }
}
