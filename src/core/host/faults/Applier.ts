/** Applies the events that another node has ordered, within the time limit. */
import type { Event } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import * as Room from "../../room/Room.ts"
import type { Recorder } from "../recording/Recorder.ts"
import { attempt, attemptEach, Failed, limitMs } from "./TimeLimit.ts"
import { callsRules } from "./Trial.ts"
import type { ViewCache } from "./ViewCache.ts"

type Result = Room.RoomState | Room.Refusal | Failed

export class Applier {
  /** A result is null while it is being computed. */
  private prepared = new Map<Event, { readonly before: Room.RoomState; result: Result | null }>()

  /** `failedAlone` is called if the rules fail at an event that the host has applied. */
  constructor(
    private readonly rules: Room.AnyRules,
    private readonly views: ViewCache | null = null,
    private readonly failedAlone: (room: RoomId, thrown: unknown) => void = () => {},
    private readonly recorder: Recorder | null = null
  ) {}

  /** Computes the results of a whole message under one time limit, so that `apply` finds them. */
  prepare(
    logs: ReadonlyArray<{ readonly room: RoomId; readonly events: ReadonlyArray<Event> }>,
    stateOf: (room: RoomId) => Room.RoomState | null | undefined
  ): void {
    if (limitMs() === 0 || !logs.some(({ events }) => callsRules(events))) return
    // With `clear`, V8 would keep the earlier states until a full collection.
    this.prepared = new Map()
    const { prepared, rules, views } = this
    const latest = new Map<RoomId, Room.RoomState>()
    const watched = logs.filter(({ room }) => views?.isWanted(room))
    const results = attemptEach<unknown>([
      ...logs.map(({ events, room }) => () => {
        let state = latest.get(room) ?? stateOf(room)
        if (state == null) return
        for (const event of events) {
          const entry: { readonly before: Room.RoomState; result: Result | null } = { before: state, result: null }
          prepared.set(event, entry)
          const next: Room.RoomState | Room.Refusal = entry.result = Room.apply(rules, state, event, state.reign)
          if (typeof next !== "string") state = next
        }
        latest.set(room, state)
      }),
      ...watched.map(({ room }) => () => latest.has(room) && views!.prepare(latest.get(room)!))
    ])
    results.forEach((result, at) => {
      if (!(result instanceof Failed)) return
      if (at >= logs.length) return views!.notPrepared(latest.get(watched[at - logs.length]!.room)!, result)
      for (const entry of logs[at]!.events.map((event) => prepared.get(event))) if (entry) entry.result ??= result
    })
  }

  /**
   * Returns `failed` if this node needs a snapshot. In a log of 0.4.0, the host has not tried its events, so a failure
   * ends the room on every node, and the error goes to `threw`.
   */
  apply(
    state: Room.RoomState | null,
    event: Event,
    reign: ReignRef,
    threw: (thrown: unknown) => void = () => {}
  ): Room.RoomState | Room.Refusal | "failed" {
    const known = this.prepared.get(event)
    const result = event._tag === "reigned" ?
      Room.apply(this.rules, state, event, reign) :
      (known?.before === state ? known.result : null)
        ?? attempt(() => Room.apply(this.rules, state, event, reign))
    if (!(result instanceof Failed)) {
      if (typeof result !== "string") this.recorder?.logged(state, [event], result)
      return result
    }
    const log = state ?? (event._tag === "opened" ? event : null)
    if (log?.isTried === true) {
      this.failedAlone(log.room, result.thrown)
      return "failed"
    }
    threw(result.thrown)
    return Room.endedByRules(state, event)
  }
}
