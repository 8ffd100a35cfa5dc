/** The steps from which the inspector's controls are built, on the host of a dev server. */
import { Effect } from "effect"
import type { Draft, RoomState } from "../../core/Room.ts"
import type { Timeline } from "../../core/timeline/Timeline.ts"
import { Timelines } from "../../core/timeline/Timelines.ts"
import { continuing, placing, reseating } from "../../core/timeline/Travel.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { RoomsError } from "../../services/RoomsError.ts"
import type { Call } from "../rooms/Queries.ts"
import type { HostContext } from "../ticking/HostContext.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { Host } from "../ticking/SleepHooks.ts"
import { failureOf, type Quietly } from "./Replaying.ts"

/** Orders events for the room, and returns its state after them. */
export type Order = (drafts: ReadonlyArray<Draft>) => Call<RoomState>

const unavailable = (detail: string): RoomsError => new RoomsError({ reason: "unavailable", detail })

/** A host that has stalled, for example while it loaded new rules, checks with its peers first. */
const sureWithinMs = 2_000

export class DevHost {
  readonly context: HostContext
  readonly timelines: Timelines
  /** The followers that have been sent the timelines. */
  private informed: ReadonlyArray<PeerId> = []

  constructor(private readonly host: Host, readonly quietly: Quietly) {
    this.context = host.context
    this.timelines = new Timelines(host.context.game, host.context.self)
  }

  stateOf(room: RoomId): Call<RoomState> {
    const state = this.context.store.get(room)?.state
    return state?.ended === false && state.closing !== true
      ? Effect.succeed(state)
      : Effect.fail(new RoomsError({ reason: "not-found", detail: `There is no room "${room}".` }))
  }

  timelineOf(room: RoomId): Call<Timeline> {
    const state = this.context.store.get(room)?.state
    // A tick must not come between reading the state and looking up its timeline.
    const timeline = state && this.timelines.of(state)
    return Effect.as(this.stateOf(room), timeline!)
  }

  /** Runs the steps with the room's latest state. No other event comes in between. */
  change<A>(room: RoomId, steps: (state: RoomState, order: Order) => Call<A>): Call<A> {
    return this.asHost((mine) => Effect.flatMap(this.stateOf(room), (state) => steps(state, this.orderIn(mine, room))))
  }

  open(room: RoomId): Call<unknown> {
    const { game, store } = this.context
    return this.asHost((mine) =>
      store.get(room) ? Effect.void : this.host.ordering.open(mine, room, game.match?.defaults)
    )
  }

  /** `answers` is the timeline that knows how the position's effects have ended. */
  play(room: RoomId, answers?: Timeline): Call<RoomState> {
    return this.change(
      room,
      (state, order) =>
        order(state.paused ? [continuing(state, answers ?? this.timelines.of(state), this.context.wallMs())] : [])
    )
  }

  /** Gives the room another timeline on all nodes, and pauses it at `position`. */
  replace(room: RoomId, timeline: Timeline, position: RoomState, isForeign: boolean = false): Call<RoomState> {
    return this.change(room, (before, order) => {
      // Inputs are buffered by seat, and clients resend them.
      if (isForeign) this.context.buffers.delete(room)
      const seats = isForeign && { seats: reseating(before, position) }
      return Effect.flatMap(order([{ ...placing(position), isNew: true, ...seats }]), (state) => {
        this.timelines.set(state, timeline)
        return order(this.timelines.recall(state, this.informed))
      })
    })
  }

  /** Run it often. A node that has started late needs the timelines before it becomes the host. */
  readonly inform: Effect.Effect<void> = Effect.suspend(() => {
    const { hosting, store } = this.context
    const followers = hosting?.hasBegun ? [...hosting.followers.appliers] : []
    const added = followers.filter((peer) => !this.informed.includes(peer))
    this.informed = followers.filter((peer) => !added.includes(peer))
    if (added.length === 0) return Effect.void
    return Effect.ignore(this.asHost((mine) =>
      Effect.map(
        Effect.forEach(store.ids(), (room) => {
          const state = store.get(room)?.state
          return this.host.ordering.order(mine, room, state ? this.timelines.recall(state, added) : [])
        }),
        () => this.informed = followers
      )
    ))
  })

  private orderIn(mine: Hosting, room: RoomId): Order {
    return (drafts) =>
      Effect.flatMap(this.host.ordering.order(mine, room, drafts), (verdict) => {
        if (verdict === null) return this.stateOf(room)
        if (verdict.failures.length > 0) return failureOf(verdict.failures[0]!)
        return verdict.isUndecided ? unavailable("The host is busy. Try again.") : Effect.succeed(verdict.state!)
      })
  }

  private asHost<A>(steps: (mine: Hosting) => Call<A>): Call<A> {
    const { alone, context, isSure } = this.host
    const attempt = Effect.gen(function*() {
      const mine = context.hosting
      return mine?.running && mine.hasBegun && (yield* isSure(mine)) ? yield* Effect.either(steps(mine)) : null
    })
    return Effect.gen(function*() {
      for (const endMs = context.nowMs() + sureWithinMs; context.hosting !== null && context.nowMs() < endMs;) {
        const result = yield* alone(Effect.uninterruptible(attempt))
        if (result !== null) return yield* result
        yield* Effect.sleep(5)
      }
      return yield* unavailable("This node is not the host.")
    })
  }
}
