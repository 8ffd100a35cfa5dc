/** Applies moves with a host's checks, and computes everything that clients would be sent. */
import { refusalsOf } from "../../../core/diagnosis/timeline/Timeline.ts"
import { summariesOf } from "../../../core/host/backend/Summaries.ts"
import { stateBytesMax } from "../../../core/host/faults/StateCheck.ts"
import { attemptEach, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { type Failure, Trial, Verdict } from "../../../core/host/faults/Trial.ts"
import { checkInvariant } from "../../../core/room/GameInvariant.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { privateView, sharedView } from "../../../core/room/Secrets.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Event } from "../../../protocol/Event.ts"
import { Epoch, mainRoom, type SeatId } from "../../../protocol/Ids.ts"
import { draftsOf, host, type Move, presentIn } from "./Move.ts"

/** A room, and the moves that have led to it. */
export interface Position {
  readonly state: RoomState
  readonly view: unknown
  readonly privateViews: ReadonlyMap<SeatId | null, unknown>
  readonly trail: Trail
}

export interface Trail {
  readonly before: Trail | null
  readonly length: number
  readonly move: Move
  readonly events: ReadonlyArray<Event>
}

export interface Finding extends Pick<Failure, "event" | "rule" | "thrown"> {
  /** The first opens the room, and the last fails. */
  readonly moves: ReadonlyArray<Move>
  /** The events that have succeeded, and the state after them. */
  readonly events: ReadonlyArray<Event>
  readonly state: RoomState | null
}

const reign = { epoch: Epoch.make(1), host }

export const isOver = (state: RoomState): boolean => !phaseOf(state).isOpen

const stepsOf = (trail: Trail): ReadonlyArray<Trail> => {
  const steps: Array<Trail> = []
  for (let one: Trail | null = trail; one !== null; one = one.before) steps.push(one)
  return steps.reverse()
}

export const movesOf = (trail: Trail): ReadonlyArray<Move> => stepsOf(trail).map(({ move }) => move)

/** Whether an action was refused or ignored. */
const isUnchanged = (before: RoomState, after: RoomState): boolean =>
  before.time?.deadlineMs === after.time?.deadlineMs &&
  (["game", "match", "moderation", "options", "outbox", "seats", "why"] as const).every((key) =>
    before[key] === after[key]
  )

/** How far a move has got. It outlives an interruption, which skips `catch`. */
interface Progress {
  readonly trail: Trail
  state: RoomState | null
  running: Verdict | string
}

export class Referee {
  /** Set after an action: the reason why it was refused, or null if it was accepted. */
  refusal: string | null | undefined
  private readonly trial: Trial
  private progress: Progress | null = null

  constructor(readonly game: AnyGame, readonly openedAtMs: number) {
    this.trial = new Trial(game, stateBytesMax)
  }

  /** Returns `from` if the move has no effect. Throws if a rule fails, so call it within `watch`. */
  after(from: Position | null, move: Move): Position {
    const events: Array<Event> = []
    const trail = { before: from?.trail ?? null, length: (from?.trail.length ?? 0) + 1, move, events }
    const progress: Progress = this.progress = { trail, state: from?.state ?? null, running: "setup" }
    for (const draft of draftsOf(this.game, move, () => progress.state!, this.openedAtMs)) {
      if (progress.state !== null && isOver(progress.state)) break
      const verdict = progress.running = new Verdict({ room: mainRoom, state: progress.state, drafts: [draft], reign })
      this.trial.run(verdict)
      events.push(...verdict.events)
      progress.state = verdict.state
    }
    const [first] = events
    this.refusal = first?._tag === "actions" ? refusalsOf(progress.state!, first)[0]?.[1] ?? null : undefined
    const isVoid = events.length === 0 || (move._tag === "action" && isUnchanged(from!.state, progress.state!))
    const next = isVoid ? from! : this.shown(progress)
    this.progress = null
    return next
  }

  /** Calls `step` with 0 to `count - 1`, each under the time limit, until a rule fails. */
  watch(count: number, step: (at: number) => void): Finding | null {
    let done = 0
    const failed = attemptEach(Array.from({ length: count }, (_, at) => () => {
      if (at !== done) return
      this.progress = null
      step(at)
      done++
    })).find((result) => result instanceof Failed)
    if (failed === undefined) return null
    if (this.progress === null) throw failed.thrown
    const { running, state, trail } = this.progress
    return {
      ...typeof running === "string"
        ? { rule: running, event: null }
        : { rule: running.rule, event: running.numbered(running.proposal.drafts[0]!) },
      thrown: failed.thrown,
      moves: movesOf(trail),
      events: stepsOf(trail).flatMap(({ events }) => events),
      state
    }
  }

  /** Plays from the opening. Removing a move changes whose turn it is, so other seats try an action that has no effect. */
  replay(moves: ReadonlyArray<Move>): Finding | null {
    const positions = new Map<number, Position>()
    return this.watch(moves.length, (at) => {
      const from = positions.get(at - 1) ?? null
      const move = moves[at]!
      let next = this.after(from, move)
      if (move._tag === "action") {
        for (const seat of presentIn(from!.state)) if (next === from) next = this.after(from, { ...move, seat })
      }
      positions.set(at, next).delete(at - 2)
    })
  }

  private shown(progress: Progress): Position {
    const { game } = this
    const state = progress.state!
    progress.running = "invariant"
    checkInvariant(game, state)
    progress.running = "view"
    const view = sharedView(game, state.game)
    progress.running = "privateView"
    const privateViews = new Map(state.seats.map(({ seat }) => [seat, privateView(game, state, seat)]))
    progress.running = "scores"
    game.outcome(state.game)
    progress.running = "summary"
    if (game.Summary !== undefined) summariesOf(game, state)
    return { state, view, privateViews, trail: progress.trail }
  }
}
