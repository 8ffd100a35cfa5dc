/**
 * Computes a node's views within the time limit. A limit for each view would cost more than the view, so the views of
 * watched rooms are computed ahead, in the same batch as their states.
 */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, SeatId } from "../../../protocol/Ids.ts"
import { ViewChecks } from "../../data/checks/ViewChecks.ts"
import type { AnyRules } from "../../room/Rules.ts"
import * as Secrets from "../../room/Secrets.ts"
import { developmentOf } from "./Development.ts"
import { attempt, attemptEach, caught, Failed, limitMs, RuleTimeout } from "./TimeLimit.ts"

/** A state is shown within a few ticks. */
const statesMax = 8

interface Views {
  readonly state: RoomState
  readonly shared: unknown
  readonly own: ReadonlyMap<SeatId, unknown> | null
  earlier: Views | null
}

interface Watched {
  watchers: number
  rule: string
  latest: Views | null
  readonly checks: ViewChecks
}

export interface ViewFaults {
  readonly failed: (state: RoomState, rule: string, thrown: unknown) => void
  /** Whether this rule is known not to return in this room. */
  readonly loops: (state: RoomState, rule: string) => boolean
}

const looksAlike = (a: RoomState, b: RoomState): boolean => a.game === b.game && a.match === b.match

/** Keeps these views and `count` earlier ones. */
const cutAfter = (views: Views, count: number): void => {
  if (count === 0) views.earlier = null
  else if (views.earlier !== null) cutAfter(views.earlier, count - 1)
}

const skipped = new Failed(null)

export class ViewCache {
  private readonly rooms = new Map<RoomId, Watched>()

  constructor(private readonly rules: AnyRules, private readonly self: PeerId, private readonly faults: ViewFaults) {}

  /** Returns a function that ends the watch. */
  watch(room: RoomId): () => void {
    const entry = this.rooms.get(room) ?? { watchers: 0, rule: "view", latest: null, checks: new ViewChecks() }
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
    const last = entry.latest
    if (faults.loops(state, "view") || faults.loops(state, "privateView")) return
    developmentOf(rules)?.showing(state)
    entry.rule = "view"
    const shared = this.sharedView(state)
    entry.rule = "privateView"
    const isSame = last !== null && looksAlike(last.state, state)
    const own = rules.privateView === undefined ? null : isSame ? last.own : new Map(
      state.seats.filter(({ awaySince, node }) => node === self && awaySince === null)
        .map(({ seat }) => [seat, this.privateView(state, seat)])
    )
    entry.latest = { state, shared, own, earlier: last }
    cutAfter(entry.latest, statesMax - 1)
  }

  /** Prepares the views of those rooms that are wanted. They share one time limit, if any code of the game runs for them. */
  prepareAll(states: ReadonlyArray<RoomState>): void {
    const wanted = states.filter(({ room }) => this.isWanted(room))
    const tasks = wanted.map((state) => () => this.prepare(state))
    const results = this.rules.has.views ? attemptEach(tasks) : tasks.map(caught)
    results.forEach((result, at) => {
      if (result instanceof Failed) this.notPrepared(wanted[at]!, result)
    })
  }

  /** An exception recurs when the view is needed, and is reported then. A loop must not recur. */
  notPrepared(state: RoomState, { thrown }: Failed): void {
    if (thrown instanceof RuleTimeout) this.faults.failed(state, this.rooms.get(state.room)!.rule, thrown)
  }

  /** The view for all clients, or `Failed`. */
  shared(state: RoomState): unknown {
    const views = this.prepared(state)
    if (views === undefined) return this.computed(state, "view", () => this.sharedView(state))
    // Large states that linger reach the old generation, which is costly to collect. A slow reader may need the last one.
    cutAfter(views, 1)
    return views.shared
  }

  /** Those of the rooms whose view fails. */
  failing(states: ReadonlyArray<RoomState>): ReadonlySet<RoomId> {
    const { faults } = this
    const views = attemptEach(
      states.map((state) => () => faults.loops(state, "view") ? skipped : this.sharedView(state))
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
      ?? this.computed(state, "privateView", () => this.privateView(state, seat))
    return view instanceof Failed ? null : view
  }

  /** Throws if any view of the state fails. Call it within a time limit. */
  verify(state: RoomState): void {
    const views = this.prepared(state)
    if (views === undefined) this.sharedView(state)
    for (const { seat } of state.seats) if (views?.own?.has(seat) !== true) this.privateView(state, seat)
  }

  private sharedView(state: RoomState): unknown {
    const checks = Secrets.hasSecrets(this.rules) ? this.rooms.get(state.room)?.checks : undefined
    return Secrets.sharedView(this.rules, state.game, checks?.of(state, null))
  }

  private privateView(state: RoomState, seat: SeatId): unknown {
    return Secrets.privateView(this.rules, state, seat, this.rooms.get(state.room)?.checks.of(state, seat))
  }

  private prepared(state: RoomState): Views | undefined {
    let views = this.rooms.get(state.room)?.latest ?? null
    while (views !== null && !looksAlike(views.state, state)) views = views.earlier
    return views ?? undefined
  }

  private computed(state: RoomState, rule: string, task: () => unknown): unknown {
    if (this.faults.loops(state, rule)) return skipped
    developmentOf(this.rules)?.showing(state)
    const view = attempt(task)
    if (view instanceof Failed) this.faults.failed(state, rule, view.thrown)
    return view
  }
}
