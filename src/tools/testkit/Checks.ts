/** Throws at the mistakes that would end a room. */
import type { Schema } from "effect"
import { exactChangeGuard } from "../../core/data/checks/ChangeValidation.ts"
import { check } from "../../core/data/ClientValues.ts"
import { isEqual } from "../../core/data/StateHash.ts"
import { stateBytesMax, StateCheck } from "../../core/host/faults/StateCheck.ts"
import { ownState } from "../../core/room/context/OwnState.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { spanMaxMs } from "../../core/room/RoomTime.ts"
import { FrozenCopies } from "../../games/FrozenCopies.ts"
import type { AnyGame } from "../../games/Game.ts"
import { differenceOf } from "../../games/Mutations.ts"
import { forget } from "../../games/twin/Twin.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"

// oxlint-disable-next-line no-console -- A test has no Effect runtime, and its runner shows the console.
export const warn = (message: string): void => console.warn(`hostless: ${message}`)

/** A room does not skip a shorter time. */
export const sleptMsMin = 1_000

export const valid = (...given: Parameters<typeof check>): unknown => {
  const [what, , schema] = given
  const checked = schema === undefined && (what === "action" || what === "effect")
    ? `This game defines no ${what === "action" ? "Action" : "Effect"}.`
    : check(...given)
  if (typeof checked === "string") throw new TypeError(checked)
  return checked.value
}

/** `before` is a valid value, and the parts that `value` shares with it are skipped. */
export const matching = <A>(what: string, value: A, schema: Schema.Schema.AnyNoContext | undefined, before?: A): A => {
  const problem = schema && !exactChangeGuard(schema)(value, before) && schemaProblem(schema, value, true)
  if (problem) throw new TypeError(`${what} does not match its schema: ${problem}`)
  return value
}

export const checkSleep = (ms: number): void => {
  if (!(typeof ms === "number" && ms >= 0 && ms <= spanMaxMs)) {
    throw new RangeError(`sleep takes up to a year in milliseconds, but got ${ms}.`)
  }
}

/** Checks each new state of a game, and that the rules have left the old one as it was. */
export class StateGuard {
  /** The last state that a rule has returned, unless it has been changed since. */
  validated: unknown
  private copies = new FrozenCopies()
  private readonly states: StateCheck
  /** The check knows a room by this. */
  private readonly lineage: RoomState["lineage"] = []
  private hasWarnedOfField = false

  constructor(private readonly game: AnyGame) {
    this.states = new StateCheck(game, game.ordering === "committed" ? Infinity : stateBytesMax, this.warnOfField)
  }

  /** Runs rules on the state `before`, and throws if they change it. */
  watching<A>(name: string, before: unknown, run: () => A): A {
    // A test may arrange the state in place.
    if (before !== this.validated || !isEqual(this.copies.of(before), before)) {
      this.copies = new FrozenCopies()
      this.validated = undefined
      forget(ownState(before))
    }
    const copy = this.copies.of(before)
    const result = run()
    const changed = differenceOf(copy, before)
    if (changed === null) return result
    throw new TypeError(`${name} has changed ${changed} in place. A view or a rule that uses withoutDraft must not.`)
  }

  accept(name: string, before: unknown, state: unknown): void {
    this.validated = this.checked(`The state after ${name}`, state, this.validated)
    this.copies.of(state, before)
  }

  /** Both steps, for an event of a whole room. */
  after(name: string, before: unknown, apply: () => RoomState): RoomState {
    const room = this.watching(name, before, apply)
    this.accept(name, before, room.game)
    return room
  }

  /** Applies a node's check to a state. `before` is a valid one. */
  checked(what: string, state: unknown, before?: unknown): unknown {
    const { State } = this.game
    const roomWith = (game: unknown): RoomState => ({ room: mainRoom, lineage: this.lineage, game }) as RoomState
    try {
      this.states.check(roomWith(state), before === undefined ? null : roomWith(before))
    } catch (cause) {
      // A node's message would hide the value of a secret.
      const problem = schemaProblem(State, state)
      const reason = problem === null
        ? `is not valid. ${(cause as Error).message}`
        : `does not match its schema: ${problem}`
      throw new TypeError(`${what} ${reason}`, { cause })
    }
    return state
  }

  private readonly warnOfField = (state: unknown): void => {
    const problem = this.hasWarnedOfField ? null : schemaProblem(this.game.State, state, true)
    if (problem === null) return
    this.hasWarnedOfField = true
    warn(`The state has a field that State does not name, which breaks prediction and migrations: ${problem}`)
  }
}
