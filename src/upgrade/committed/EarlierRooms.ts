/**
 * The part of a committed log that has a format of 0.4.0 or earlier. Only the version that has ordered its commands can
 * apply them. Any other keeps them unapplied, and knows the rooms only if it has the tip that 0.4.0 stored for them.
 */
import { isSame } from "../../core/host/RulesId.ts"
import { encodeRoom } from "../../core/replication/committed/RoomBytes.ts"
import type { AnyGame } from "../../games/Game.ts"
import { contentCheck } from "../../games/StateProblems.ts"
import { readCommand } from "../../layers/host/committed/Commands.ts"
import type { EarlierLog, EarlierObserver, Origin } from "../../layers/host/committed/EarlierLog.ts"
import type { Outcome, Records } from "../../protocol/Committed.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { guard, stateGuard } from "../../protocol/Validation.ts"
import { upgradeRoom } from "../Room.ts"
import * as Carryover from "./Carryover.ts"
import type { Awaiting } from "./CarryoverRecords.ts"
import { CommittedRooms } from "./CommittedRooms.ts"
import { encodeCarryover, encodeSnapshot, readCarryover, readSnapshot } from "./Snapshots.ts"

const isEqual = (a: Uint8Array, b: Uint8Array | undefined): boolean =>
  a.length === b?.length && a.every((byte, at) => byte === b[at])

export class EarlierRooms implements EarlierLog {
  readonly applied: CommittedRooms
  unapplied: Array<Uint8Array> = []
  private awaiting: Awaiting | null = null
  /** Whether 0.4.0 has migrated the match while this node was away, to rules that the log does not name. */
  private isOutdated = false
  private tip: Origin["tip"]
  private steps = 0

  constructor(
    private readonly game: AnyGame,
    private readonly own: RulesId,
    private readonly origin: Origin,
    private readonly observer: EarlierObserver
  ) {
    this.applied = new CommittedRooms(game, guard(game.Input), observer)
    this.tip = origin.tip
  }

  get isOwn(): boolean {
    return isSame(this.own, this.origin.rules) && !this.isOutdated
  }

  /** Whether `applied` has the rooms as of the latest command. */
  private get isKnown(): boolean {
    return this.unapplied.length === 0 && this.awaiting === null && !this.isOutdated
  }

  get problem(): string | null {
    return this.isKnown
      ? null
      : `The match of ${this.game.name} version ${this.origin.rules.version} cannot be updated yet: it is in the format of `
        + "an earlier release of hostless, without its last state. Nothing is lost. Start the game that saved it once on "
        + "all nodes with this release, and then update it."
  }

  get inForce(): RulesId | null {
    return this.isKnown && this.applied.reign === null ? null : this.isOwn ? this.own : this.origin.rules
  }

  /** The same version also prefers the tip, because its code may have been edited. */
  apply(bytes: Uint8Array): ReadonlyArray<Outcome> {
    this.unapplied.push(bytes)
    return this.leadsToTip(bytes) ? [] : this.catchUp()
  }

  /** Applies the commands that this node can apply, and returns the outcomes of the last. */
  catchUp(): ReadonlyArray<Outcome> {
    let outcomes: ReadonlyArray<Outcome> = []
    while (this.isOwn && this.unapplied.length > 0) {
      outcomes = this.run(this.unapplied[0]!)
      if (this.isOwn) this.unapplied.shift()
    }
    return outcomes
  }

  snapshot(): Uint8Array {
    this.catchUp()
    const { applied, awaiting } = this
    return awaiting === null ? encodeSnapshot(applied.snapshot(), applied.unreadable) : encodeCarryover(awaiting)
  }

  restore(bytes: Uint8Array, unapplied: ReadonlyArray<Uint8Array>): void {
    this.unapplied = [...unapplied]
    this.load(bytes)
    if (unapplied.length > 0) this.tip = undefined
    if (!this.leadsToTip(bytes)) this.catchUp()
  }

  converted(): Records {
    const { inForce } = this
    const { ended = [], moderator, reign, rooms } = this.applied.snapshot()
    const named = rooms.map((state) => ({ room: state.room, stored: upgradeRoom(state, this.game, inForce) }))
    return {
      epoch: reign && { _tag: "reigns", reign, cause: "start" },
      inForce,
      ...(moderator && { moderator }),
      rooms: [...named, ...this.applied.unreadable].map(({ room, stored }) => ({ room, bytes: encodeRoom(stored) })),
      ended
    }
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
    const { game } = this
    const snapshot = readSnapshot(bytes)
    const record = snapshot === null ? readCarryover(bytes) : null
    this.awaiting = record?._tag === "awaiting" ? record : null
    if (this.awaiting !== null) return this.observer.restored()
    const rooms = snapshot?.rooms.map((stored) => upgradeRoom(stored, game, null)) ?? []
    this.isOutdated ||= rooms.some(({ migrated }) => (migrated?.from ?? -1) >= this.origin.rules.version)
    // These formats did not check states, so the nodes that have applied the log play on with an invalid one.
    if (
      snapshot === null || (this.isOwn && rooms.length > 0 && !rooms.some((room) => stateGuard(game.State)(room.game)))
    ) {
      const problem = rooms.map((room) => contentCheck(game)(room.game)).find(Boolean)
      const because = problem == null ? "" : `, because ${problem}`
      throw new Error(`The Raft snapshot does not contain valid rooms of ${game.name}${because}.`)
    }
    this.applied.restore({ ...snapshot, rooms }, snapshot.unreadable)
    this.observer.restored()
  }

  private run(bytes: Uint8Array): ReadonlyArray<Outcome> {
    const command = readCommand(bytes)
    if (command !== null) return this.awaiting === null ? this.applied.apply(command) : []
    const record = readCarryover(bytes)
    if (record === null) this.observer.skipped()
    else if (record._tag === "report" && record.from >= this.origin.rules.version) {
      this.isOutdated = true
      this.observer.restored()
    } else if (this.applied.reign === null) {
      const before = this.awaiting ?? Carryover.begun
      const next = record._tag === "awaiting" ? before : Carryover.step(before, record)
      if (next instanceof Uint8Array) this.load(next)
      else this.awaiting = next
    }
    return []
  }
}
