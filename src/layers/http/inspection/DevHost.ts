/** The steps from which the inspector's controls are built, on the host of a dev server. */
import { Effect } from "effect"
import type { Timeline } from "../../../core/diagnosis/timeline/Timeline.ts"
import { currentOf, Timelines } from "../../../core/diagnosis/timeline/Timelines.ts"
import { continuing, placing, recalling, reseating } from "../../../core/diagnosis/timeline/Travel.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import type { Draft, RoomState } from "../../../core/room/Room.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { DevContext, Engine } from "../../hosting/DevHooks.ts"
import type { Call } from "../rooms/Queries.ts"
import { failureOf, type Quietly } from "./Replaying.ts"

const unavailable = (detail: string): RoomsError => new RoomsError({ reason: "unavailable", detail })

/** A host that has stalled, for example while it loaded new rules, checks with its peers first. */
const readyWithinMs = 2_000

export class DevHost {
  readonly context: DevContext
  readonly timelines: Timelines
  /** The followers that have been sent the timelines. */
  private informed: ReadonlyArray<PeerId> = []

  constructor(readonly engine: Engine, readonly quietly: Quietly) {
    this.context = engine.context
    this.timelines = new Timelines(engine.context.game, engine.context.self)
  }

  /** The room's latest state, and its timeline. */
  find(room: RoomId): Call<readonly [RoomState, Timeline]> {
    return Effect.suspend(() => {
      const state = this.engine.stateOf(room)
      return state !== undefined && phaseOf(state).isOpen
        ? Effect.succeed([state, this.timelines.of(state)] as const)
        : Effect.fail(new RoomsError({ reason: "not-found", detail: `There is no room "${room}".` }))
    })
  }

  /** Orders the events that `plan` gives for the room's latest state, and returns the state after them. */
  change(
    room: RoomId,
    plan: (state: RoomState, timeline: Timeline) => ReadonlyArray<Draft> | Call<ReadonlyArray<Draft>>
  ): Call<RoomState> {
    return this.asHost(Effect.gen(this, function*() {
      yield* this.engine.catchUp?.(room) ?? Effect.void
      const [state, timeline] = yield* this.find(room)
      const planned = plan(state, timeline)
      const drafts = "length" in planned ? planned : yield* planned
      if (drafts.length === 0) return state
      const verdict = yield* this.engine.order(state, drafts)
      if (verdict?.failures[0] !== undefined) return yield* failureOf(verdict.failures[0])
      return verdict?.states.at(-1) ?? null
    }))
  }

  open(room: RoomId): Call<RoomState> {
    return this.asHost(Effect.suspend(() => {
      const state = this.engine.stateOf(room)
      return state === undefined ? Effect.as(this.engine.open(room), null) : Effect.succeed(state)
    }))
  }

  /** In a committed game, a tick follows each batch of actions and each command. */
  tickAfter(event: Draft | undefined): ReadonlyArray<Draft> {
    const isMove = event?._tag === "actions" || event?._tag === "commanded"
    return isMove && this.context.game.ordering === "committed" ? [{ _tag: "tick", inputs: [] }] : []
  }

  /** The events that end a pause. `timeline` knows how the position's effects have ended. */
  continuing(state: RoomState, timeline: Timeline, atMs: number = this.context.wallMs()): ReadonlyArray<Draft> {
    return [continuing(state, timeline, atMs), ...this.tickAfter(timeline.eventAt(currentOf(state)))]
  }

  play(room: RoomId, answers?: Timeline): Call<RoomState> {
    return this.change(room, (state, timeline) => state.paused ? this.continuing(state, answers ?? timeline) : [])
  }

  /** Gives the room another timeline on all nodes, and pauses it at `position`. */
  replace(room: RoomId, timeline: Timeline, position: RoomState, isForeign: boolean = false): Call<RoomState> {
    return Effect.zipRight(
      this.change(room, (state) => [
        { ...placing(position), isNew: true, ...(isForeign && { seats: reseating(state, position) }) }
      ]),
      this.change(room, (state) => recalling(this.timelines.set(state, timeline), this.informed))
    )
  }

  /** Run it often. A node that has started late needs the timelines before it becomes the host. */
  readonly inform: Effect.Effect<void> = Effect.gen(this, function*() {
    const followers = this.engine.isHost() ? yield* this.engine.followers : []
    const added = followers.filter((peer) => !this.informed.includes(peer))
    this.informed = followers
    for (const room of added.length === 0 ? [] : this.engine.ids()) {
      yield* Effect.ignore(this.change(room, (_, timeline) => recalling(timeline, added)))
    }
  })

  /** Repeats the attempt until it has a result. */
  private asHost<A>(attempt: Call<A | null>): Call<A> {
    const { context: { nowMs }, isHost, whenReady } = this.engine
    return Effect.gen(function*() {
      for (const endMs = nowMs() + readyWithinMs; isHost(); yield* Effect.sleep(5)) {
        if (nowMs() > endMs) return yield* unavailable("The host cannot change the room at the moment.")
        const outcome = yield* whenReady(Effect.either(attempt))
        const result = outcome && (yield* outcome)
        if (result !== null) return result
      }
      return yield* unavailable("This node is not the host.")
    })
  }
}
