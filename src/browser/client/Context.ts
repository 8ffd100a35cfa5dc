/** The public part of the rules' context, as a room presents it. */
import type { ReceivedView } from "../../core/client/session/Views.ts"
import { isTimer } from "../../core/room/context/TimerKeys.ts"
import { isOpen } from "../../core/room/Match.ts"
import type { MatchEnd } from "../../games/form/Form.ts"
import type { AnyGame } from "../../games/Game.ts"
import { ClientError } from "./ClientError.ts"
import type { ConnectionState, Room, RoomState } from "./Room.ts"

/** Whose turn it is. */
export interface Turn {
  /** The players who may still move. Null if the game hides them. */
  readonly seats: ReadonlyArray<number> | null
  /** Whether the local player is one of them. False during the countdown, in which nobody may move yet. */
  readonly mine: boolean
}

export interface ContextState<G extends AnyGame> {
  /** The state of the game's `lobby`, or null if it has none. */
  readonly lobby: G["~types"]["lobby"]
  /** Null unless the game has `turns` and is being played. */
  readonly turn: Turn | null
  /** Null unless the match is over. */
  readonly result: MatchEnd | null
  /** Set while the local player is in the game's `queue`. `sinceMs` is when this page saw that begin, as from `Date.now()`. */
  readonly search: { readonly sinceMs: number } | null
  /** Whether the running or the last match is rated. Before the first, whether the search is for a rated one. */
  readonly rated: boolean
  /** The options of the current or next match. */
  readonly options: G["~types"]["options"]
}

export interface ContextRoom<G extends AnyGame> extends ContextState<G> {
  /**
   * The milliseconds until this timer is due, or without a name until the turn ends. Null if it is not running. It counts down
   * between views. Unless `connection.status` is `connected` it holds its value, except for a timer with `keepsDate`.
   * @throws ClientError unless the game's `shownTimers` has the name.
   */
  timeLeft(timer?: G["~types"]["timer"], key?: string | number | null): number | null
  subscribe(listener: (state: RoomState<G> & ContextState<G>) => void): () => void
}

/** A connection to a room of this game. Use it as the type of a prop or a parameter. */
export type GameRoom<G extends AnyGame = AnyGame> = ContextRoom<G> & Room<G>

/** Counts the shown timers down from the last view. An idle room sends none for a long time. */
export class Countdowns {
  /** `heldMs` is how long the timers have waited since the view, up to `heldSinceMs`. */
  private last: { readonly view: ReceivedView["view"]; readonly atMs: number; heldMs: number } | null = null
  private heldSinceMs: number | null = null
  private isSuspended = false

  constructor(private readonly game: AnyGame | undefined, private readonly nowMs: () => number) {}

  /** No time passes in a suspended room. A client that is out of touch cannot know, since an outage postpones most timers. */
  see({ view }: ReceivedView, status: ConnectionState["status"]): void {
    const { heldSinceMs, last } = this
    const nowMs = this.nowMs()
    if (last?.view.clock !== view.clock || last.view.room !== view.room) this.last = { view, atMs: nowMs, heldMs: 0 }
    else this.last = { view, atMs: last.atMs, heldMs: last.heldMs + nowMs - (heldSinceMs ?? nowMs) }
    this.heldSinceMs = status === "connected" ? null : nowMs
    this.isSuspended = status === "suspended"
  }

  /** For a replay, whose clock jumps. */
  seeAt({ view }: ReceivedView, atMs: number): void {
    this.last = { view, atMs, heldMs: 0 }
  }

  timeLeft(name?: string, key: unknown = null): number | null {
    const { game, last } = this
    if (name !== undefined && game?.shownTimers.includes(name) !== true) {
      throw new ClientError("invalid", `The game's shownTimers do not include ${JSON.stringify(name)}.`)
    }
    const context = last?.view.context
    const timer = name === undefined ? undefined : context?.timers.find((one) => isTimer(one, name, key))
    const dueTick = (name === undefined ? context?.turn : timer)?.dueTick
    if (last === null || game === undefined || dueTick == null) return null
    const { clock, match } = last.view
    const fromTick = match?.stage === "countdown" ? match.until ?? clock : clock
    const isRunning = match === null || match.stage === "playing" || isOpen(match)
    const keepsDate = timer?.keepsDate === true && !this.isSuspended
    const untilMs = keepsDate ? this.nowMs() : (this.heldSinceMs ?? this.nowMs()) - last.heldMs
    const passedMs = isRunning ? Math.max(0, untilMs - last.atMs) : 0
    return Math.max(0, Math.round((dueTick - fromTick) * 1_000 / game.tickRate - passedMs))
  }
}
