/** Derives the timelines of a dev node's rooms from their logs. A timeline has neither the pauses nor the undone play. */
import { roomsMax } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import { decodeRecording, type Recording } from "../../../protocol/Recording.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import { attempt, Failed } from "../../host/faults/TimeLimit.ts"
import type { ReplayedRules } from "../../host/recording/Cursor.ts"
import { apply, type Event, type RoomState } from "../../room/Room.ts"
import { encodeState } from "../../room/StateRecords.ts"
import { Timeline } from "./Timeline.ts"

export interface NamedRules extends ReplayedRules {
  readonly name: string
  readonly version: number
}

/** The room's number on its timeline. */
export const currentOf = ({ paused, placed, seq }: RoomState): Seq =>
  placed === undefined ? seq : placed.at + (paused === undefined ? seq - placed.seq : 0) as Seq

const stored = (event: Event, before: RoomState): Event =>
  event._tag === "continued"
    ? { ...event, room: encodeState({ ...before, game: null }) }
    : event._tag === "recalled"
    ? { ...event, timeline: new Uint8Array() }
    : event

export class Timelines {
  private readonly rooms = new Map<RoomId, { readonly timeline: Timeline; state: RoomState }>()

  constructor(private readonly rules: NamedRules, private readonly self: PeerId) {}

  /** Takes the room's latest state. If that has come from a snapshot, the timeline begins there. */
  of(state: RoomState): Timeline {
    const known = this.rooms.get(state.room)
    return known?.state.seq === state.seq && known.state.seed === state.seed ? known.timeline : this.begin(state)
  }

  set(state: RoomState, timeline: Timeline): Timeline {
    setBounded(this.rooms, state.room, { timeline, state }, roomsMax)
    return timeline
  }

  /** Call it after each event of a room's log. */
  applied(state: RoomState, event: Event): void {
    const known = this.rooms.get(state.room)
    const at = currentOf(state)
    if (state.ended) return void this.rooms.delete(state.room)
    if (event._tag === "opened") return this.begin(state, { from: null, events: [event] }).keep(state, at)
    const recalled = event._tag === "recalled" && event.to.includes(this.self) && decodeRecording(event.timeline)
    const follows = known?.state.seq === event.seq - 1 && known.state.seed === state.seed
    // A timeline that goes back as far already has the states that really occurred.
    const isNews = recalled &&
      !(follows && known.timeline.first <= (recalled.from ?? recalled.events[0]!).seq &&
        known.timeline.last > known.timeline.first)
    const timeline = isNews ? this.begin(state, recalled) : follows && known.timeline
    const needed = state.paused === undefined ? at - 1 : at
    const isReplaced = event._tag === "placed" && event.isNew === true
    if (!timeline || isReplaced || needed < timeline.first || needed > timeline.last) return void this.begin(state)
    if (state.paused === undefined) {
      timeline.cut(needed)
      timeline.append(stored(event, known?.state ?? state), state)
    } else if (isNews) timeline.keep(state, at)
    this.rooms.get(state.room)!.state = state
  }

  /** Like `applied` for the events of a committed verdict, which has only the last of their states. */
  logged(before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState): void {
    let state = before
    for (const event of events) {
      const next = event.seq === after.seq ? after : attempt(() => apply(this.rules, state, event, after.reign))
      if (typeof next === "string" || next instanceof Failed) return
      state = next
      this.applied(next, event)
    }
  }

  private begin(state: RoomState, known?: Partial<Recording>): Timeline {
    const { name: game, version } = this.rules
    const from = { ...state, seq: currentOf(state) }
    const recording = { game, version, room: state.room, atMs: 0, from, events: [], failure: null, ...known }
    return this.set(state, new Timeline(this.rules, recording))
  }
}
