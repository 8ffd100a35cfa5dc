/** How a dev node follows and holds back its rules. Only the game of a dev node has these hooks. */
import type { Event, RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"

export interface Development {
  /** Rooms get no events while the nodes are `switching` to new rules, and are suspended while the code is `broken`. */
  readonly status: () => "running" | "switching" | "broken"
  /** Surrounds each trial of an event. The events of one proposal may be tried several times. */
  readonly trying: <A>(
    proposal: { readonly room: RoomId; readonly state: RoomState | null },
    before: RoomState | null,
    event: Event,
    apply: () => A
  ) => A
  /** The next views are of this state. */
  readonly showing: (state: RoomState) => void
  /** Takes the place of the operator's log. */
  readonly failed: (
    failure: {
      readonly room: RoomId
      readonly rule: string
      readonly event: Event | null
      readonly thrown: unknown
      readonly result: "refused" | "suspended" | "ended" | "ignored"
    },
    state: RoomState | null
  ) => void
}

const key = Symbol.for("hostless/Development")

export const withDevelopment = <Game extends object>(game: Game, hooks: Development): Game => (
  { ...game, [key]: hooks }
)

export const developmentOf = (game: object): Development | undefined =>
  (game as Record<symbol, Development | undefined>)[key]
