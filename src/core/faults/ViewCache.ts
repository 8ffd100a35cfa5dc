/**
 * Computes a node's views within the time limit. A limit for each view would cost more than the view, so the views of
 * watched rooms are computed ahead, in the same batch as their states.
 */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { PeerId, RoomId, SeatId } from "../../protocol/Ids.ts"
import type { AnyRules } from "../Rules.ts"
import * as Secrets from "../Secrets.ts"
import { developmentOf } from "./Development.ts"
import { attempt, attemptEach, Failed, limitMs, RuleTimeout } from "./TimeLimit.ts"

/** A state is shown within a few ticks. */
const statesMax = 8

interface Views {
  readonly state: RoomState
  readonly shared: unknown
  readonly own: ReadonlyMap<SeatId, unknown> | null
}

export interface ViewFaults {
  readonly failed: (state: RoomState, rule: string, thrown: unknown) => void
  /** Whether this rule is known not to return in this room. */
  readonly loops: (state: RoomState, rule: string) => boolean
}

const looksAlike = (a: RoomState, b: RoomState): boolean => a.game === b.game && a.match === b.match

const skipped = new Failed(null)

export class ViewCache {
  private readonly rooms = new Map<RoomId, { watchers: number; rule: string; readonly recent: Array<Views> }>()

  constructor(private readonly rules: AnyRules, private readonly self: PeerId, private readonly faults: ViewFaults) {}

  /** Returns a function that ends the watch. */
  watch(room: RoomId): () => void {
    const entry = this.rooms.get(room) ?? { watchers: 0, rule: "view", recent: [] }
    this.rooms.set(room, entry)
    entry.watchers++
    return () => void (--entry.watchers === 0 && this.rooms.delete(room))
  }

  isWanted(room: RoomId): boolean {
    return limitMs() > 0 && this.rooms.has(room)
  }

  /** Call it within a time limit if the room `isWanted`, and pass a failure to `notPrepared`. */
  prepare(state: RoomState): void {
    const { faults, rules, self } = this
    const entry = this.rooms.get(state.room)!
    const last = entry.recent.at(-1)
    if (faults.loops(state, "view") || faults.loops(state, "privateView")) return
    developmentOf(rules)?.showing(state)
    entry.rule = "view"
    const shared = Secrets.sharedView(rules, state.game)
    entry.rule = "privateView"
    const isSame = last !== undefined && looksAlike(last.state, state)
    const own = rules.privateView === undefined ? null : isSame ? last.own : new Map(
      state.seats.filter(({ awaySince, node }) => node === self && awaySince === null)
        .map(({ seat }) => [seat, Secrets.privateView(rules, state, seat)])
    )
    if (entry.recent.push({ state, shared, own }) > statesMax) entry.recent.shift()
  }

  /** An exception recurs when the view is needed, and is reported then. A loop must not recur. */
  notPrepared(state: RoomState, { thrown }: Failed): void {
    if (thrown instanceof RuleTimeout) this.faults.failed(state, this.rooms.get(state.room)!.rule, thrown)
  }

  /** The view for all clients, or `Failed`. */
  shared(state: RoomState): unknown {
    const views = this.prepared(state)
    return views ? views.shared : this.computed(state, "view", () => Secrets.sharedView(this.rules, state.game))
  }

  /** Those of the rooms whose view fails. */
  failing(states: ReadonlyArray<RoomState>): ReadonlySet<RoomId> {
    const { faults, rules } = this
    const views = attemptEach(
      states.map((state) => () => faults.loops(state, "view") ? skipped : Secrets.sharedView(rules, state.game))
    )
    views.forEach((view, at) =>
      view instanceof Failed && view !== skipped && faults.failed(states[at]!, "view", view.thrown)
    )
    return new Set(states.filter((_, at) => views[at] instanceof Failed).map(({ room }) => room))
  }

  /** A seat's private view, or null if there is none or the rule fails. */
  readonly own = (state: RoomState, seat: SeatId): unknown => {
    if (this.rules.privateView === undefined) return null
    const view = this.prepared(state)?.own?.get(seat)
      ?? this.computed(state, "privateView", () => Secrets.privateView(this.rules, state, seat))
    return view instanceof Failed ? null : view
  }

  private prepared(state: RoomState): Views | undefined {
    return this.rooms.get(state.room)?.recent.findLast((views) => looksAlike(views.state, state))
  }

  private computed(state: RoomState, rule: string, task: () => unknown): unknown {
    if (this.faults.loops(state, rule)) return skipped
    developmentOf(this.rules)?.showing(state)
    const view = attempt(task)
    if (view instanceof Failed) this.faults.failed(state, rule, view.thrown)
    return view
  }
}
