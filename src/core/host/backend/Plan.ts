/** What a host needs to decide on a backend's change, and what it gets back. */
import type { Head } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { ChangeAnswer, Rejection } from "../../../protocol/RoomChange.ts"
import type { Draft, RoomState } from "../../room/Room.ts"
import type { Verdict } from "../faults/Trial.ts"
import type { Seeds } from "../sequencer/Opening.ts"
import type { OrderedRules } from "../sequencer/Requests.ts"

export interface BackendRules extends OrderedRules {
  readonly version?: number
  readonly match?: NonNullable<OrderedRules["match"]> & { readonly defaults?: RoomOptions }
}

/** The events to order, or an answer that needs none. */
export type Decided = ReadonlyArray<Draft> | ChangeAnswer

/** A name that no room has, awake or asleep. */
export interface Vacancy {
  readonly room: RoomId
  readonly seeds: Seeds
  /** The end of the previous room of this name. */
  readonly before?: Pick<Head, "seed" | "why"> | undefined
  /** The copy of the room from before it expired, in the game's present version. Only `resume` needs it. */
  readonly expired?: RoomState | undefined
}

export interface Plan {
  /** The driver must order these immediately. For a `Vacancy`, the first one opens the room. */
  readonly drafts: ReadonlyArray<Draft>
  /**
   * Takes the verdict on the drafts, or null if there were none. Returns null if the drafts were other work that had to
   * come first: ask for a new plan then. Send an answer only once the room's latest event is safe.
   */
  readonly answer: (verdict: Verdict | null) => ChangeAnswer | null
}

export const applied: ChangeAnswer = { _tag: "applied", isRepeat: false }
export const repeated: ChangeAnswer = { _tag: "applied", isRepeat: true }

export const rejected = (reason: Rejection, detail: string, field?: string): ChangeAnswer => (
  { _tag: "rejected", reason, detail, ...(field !== undefined && { field }) }
)

export const busy: ChangeAnswer = rejected("busy", "The room's host cannot take the change yet.")

export const answering = (answer: ChangeAnswer): Plan => ({ drafts: [], answer: () => answer })
