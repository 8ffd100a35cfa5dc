/**
 * What the inspector asks of a node, and the answers. Every server has `POST api/backend/inspect`. The controls are at
 * `POST api/dev/NAME`, on the host of a dev server. Both take the backend token, and fail with a `RoomsError`.
 *
 * A room's timeline numbers its events. Playing on after a rewind replaces the later events, and reuses their numbers.
 */
import { Schema } from "effect"
import { Stage } from "./Match.ts"

const { Int, NullOr, optional, Struct } = Schema
const Flag = Schema.Boolean
const List = Schema.Array
const Ms = Schema.Number
const Text = Schema.String
const Value = Schema.Unknown.annotations({ identifier: "GameValue", description: "A value of the game's own" })

export const InspectRequest = Struct({
  id: Text,
  /** The event after which the room is shown. By default, the one that its players see. */
  at: optional(Int),
  /** One of the room's `recordings`, to inspect instead of the room. */
  recording: optional(Text)
})
export type InspectRequest = typeof InspectRequest.Type

const Entry = Struct({
  at: Int,
  /** The event's tag, such as `actions`, `tick` or `seated`. */
  kind: Text,
  seat: NullOr(Int),
  /** The actions, the inputs as `{ seat, input }`, the command, an effect's answer or a player's name. Otherwise null. */
  detail: Value,
  /** Whether it has actions, inputs or a command, and was not refused as a whole. */
  isMove: Flag,
  /** The reasons for which actions were refused. */
  refusals: List(Text)
})
export type Entry = typeof Entry.Type

const Position = Struct({
  tick: Int,
  stage: NullOr(Stage),
  state: Value,
  view: Value,
  seats: List(Struct({
    seat: Int,
    name: Text,
    account: NullOr(Text),
    isBot: Flag,
    isAway: Flag,
    /** Nobody plays this seat on the dev server. The next player or bot who joins gets it. */
    isVacant: Flag,
    privateView: Value
  })),
  effects: List(Struct({ key: Text, effect: optional(Value), result: optional(Value) })),
  deadlineInMs: NullOr(Ms),
  /** One message for each view that fails. Such a view is null. */
  problems: List(Text)
})
export type Position = typeof Position.Type

/** `path` leads into a `Position`, such as `["state", "hands", "1"]`. A side is missing if it has no such value. */
const Change = Struct({ path: List(Text), before: optional(Value), after: optional(Value) })
export type Change = typeof Change.Type

const Failure = Struct({ rule: Text, event: NullOr(Entry), message: Text, stack: Text })

export const Inspection = Struct({
  id: Text,
  game: Struct({ name: Text, version: Int, tickRate: Ms, hasBot: Flag }),
  /** Why the controls do not work here, or null if they do. */
  readOnly: NullOr(Text),
  /** Only a dev server reports `paused`, and only a live server `asleep` or `over`. */
  status: Schema.Literal("playing", "paused", "suspended", "asleep", "over"),
  /** Every number from `first` to `last` is a position. The players see `current`, and this answer shows `at`. */
  first: Int,
  last: Int,
  current: Int,
  at: Int,
  /** Up to 250 events on each side of `at`, oldest first. Ticks without inputs are left out. */
  events: List(Entry),
  position: Position,
  /** The first 200 changes that event `at` has made. */
  changes: List(Change),
  /** The failure that follows `last`, or else the one that keeps a dev server's rules from reaching `last`. */
  failure: NullOr(Struct({
    ...Failure.fields,
    /** On a dev server: the first failure under the present rules, which may be at an earlier event. Null if there is none. */
    local: optional(NullOr(Failure))
  })),
  /** JSON Schemas, or null where the game has none. One that JSON Schema cannot express is `{}`. */
  schemas: Struct({ action: Value, input: Value, command: Value })
}).annotations({ identifier: "Inspection" })
export type Inspection = typeof Inspection.Type

const id = Text

/** The request of each control. `seek`, `step` and `load` pause the room. A paused room refuses its players' actions. */
export const controls = {
  pause: Struct({ id }),
  /** Plays on from `current`, and discards the later events. */
  play: Struct({ id }),
  seek: Struct({ id, at: Int }),
  /**
   * Goes `by` events or moves (default: 1 event), or back if that is negative. From `last`, a step forward runs the event
   * of a loaded failure, or else one new tick.
   */
  step: Struct({ id, by: optional(Int), unit: optional(Schema.Literal("event", "move")) }),
  /** Lets the time until the deadline pass. Like `act`, it discards the later events, and leaves a paused room paused. */
  skip: Struct({ id }),
  /** Takes an action or an input. Fails as `refused` with the rules' reason. */
  act: Struct({ id, seat: Int, action: optional(Value), input: optional(Value) }),
  /** Makes the seat of an absent player vacant. */
  vacate: Struct({ id, seat: Int }),
  /** The timeline up to `current`, as the text of a recording. */
  save: Struct({ id }),
  /** Puts the room, which is opened if necessary, at the end of a recording. Its players get the recording's seats. */
  load: Struct({ id, file: Text }),
  bot: Struct({ id, level: optional(Schema.Literal("easy", "medium", "hard")) }),
  /** Every dev node answers this one, for its own clients. */
  measure: Struct({ id })
}
export type ControlName = keyof typeof controls
export type ControlRequest<Name extends ControlName> = typeof controls[Name]["Type"]

export interface Measures {
  /** The calls in all rooms since the rules were last saved. */
  readonly rules: ReadonlyArray<
    { readonly rule: string; readonly calls: number; readonly meanMs: number; readonly maxMs: number }
  >
  /** What the node has sent to each seat: in all, and on average over the last few seconds. */
  readonly players: ReadonlyArray<{ readonly seat: number; readonly bytes: number; readonly bytesPerSecond: number }>
}

/** Where a control has left the room. `notice` is for the developer, for example if a file's moves had to be rerun. */
export interface Controlled {
  readonly current: number
  readonly notice?: string
}

export type ControlAnswer<Name extends ControlName> = Name extends "save" ? { readonly file: string }
  : Name extends "measure" ? Measures
  : Controlled
