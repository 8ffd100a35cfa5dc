/** Looks for a position in which a game is not over, but nobody can move. Chance may miss a legal move, so it is no proof. */
import { Schema } from "effect"
import { source } from "../../../core/data/Random.ts"
import { isSame } from "../../../core/data/Same.ts"
import { Memories } from "../../../core/host/Bot.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { hasJoined } from "../../../core/room/Secrets.ts"
import { mayMove as hasTurn } from "../../../core/room/Turns.ts"
import { isPlaying, ofBots } from "./Choice.ts"
import { idle, type Move, presentIn } from "./Move.ts"
import { pick } from "./Primitives.ts"
import { isOver, movesOf, type Position, type Referee } from "./Referee.ts"
import type { Survey } from "./Survey.ts"
import { Values } from "./Values.ts"

/** A position gets this many times the tries that a move usually takes, and at least `triesMin`. */
const patience = 100
const triesMin = 2_000
/** If legal moves are rarer than this, finding none says nothing. */
const triesPerChangeMax = 200
/** How long a game with `step` may keep its players waiting. */
const waitSeconds = 120
/** How many timers may pass meanwhile. */
const deadlinesMax = 20
const triesWhileWaiting = 20
const movesToKeepPlaying = 12

class Prober {
  private readonly values: Values
  private readonly random = source(1)

  constructor(private readonly referee: Referee, private readonly survey: Survey) {
    this.values = new Values(referee.game)
  }

  /** A rule that fails proves no dead end. */
  isDeadEnd(position: Position): boolean {
    if (!this.isOpen(position) || position.state.seats.length < this.survey.playersMin) return false
    if (this.mayMove(position, triesWhileWaiting)) return false
    const settled = this.settled(position)
    if (settled === null || this.mayMove(settled, this.tries)) return false
    const moves = movesOf(position.trail)
    if (moves.some(({ _tag }) => _tag === "left") && this.isEnough(moves[0]!, position.state.seats.length)) return true
    // The game may be waiting for more players.
    for (let now: Position | null = settled; now.state.seats.length < this.referee.game.seats.max;) {
      const joined = this.after(now, { _tag: "join" })
      if (joined === now) break
      now = joined && this.settled(joined)
      if (now === null || this.mayMove(now, this.tries / 10)) return false
    }
    return true
  }

  /** Null if a rule fails. */
  play(moves: ReadonlyArray<Move>): Position | null {
    let now: Position | null = null
    return this.referee.watch(moves.length, (at) => now = this.referee.after(now, moves[at]!)) === null ? now : null
  }

  private get tries(): number {
    return Math.max(triesMin, Math.ceil(patience * this.survey.triesPerChange))
  }

  /** Whether this many players can keep playing if nobody leaves. */
  private isEnough(opening: Move, players: number): boolean {
    let now = this.play([{ ...opening, players } as Move, { _tag: "start" }])
    for (let moves = 0; now !== null && moves < movesToKeepPlaying && this.isOpen(now); moves++) {
      const next: Position | null = this.moved(now, this.tries / 10)
      if (next === now) return this.settled(now) === null
      now = next
    }
    return true
  }

  /** Whether the game waits for nothing but its players' moves. */
  private isOpen(position: Position): boolean {
    const { state } = position
    if (isOver(state) || !isPlaying(position) || pendingIn(state).length > 0) return false
    const { over, winner } = this.referee.game.outcome(state.game)
    return !over && winner === null && state.seats.length > 0 && presentIn(state).length === state.seats.length
  }

  private after(from: Position, move: Move): Position | null {
    let next = from
    return this.referee.watch(1, () => next = this.referee.after(from, move)) === null ? next : null
  }

  /** The position once time has done all it can. Null if play goes on meanwhile. */
  private settled(position: Position): Position | null {
    const { tickRate } = this.referee.game
    let now: Position | null = position
    for (let ticks = 0, deadlines = 0; ticks < waitSeconds * tickRate && deadlines < deadlinesMax;) {
      const before: Position = now
      const hasDeadline = before.state.time?.deadlineMs != null
      now = this.after(before, hasDeadline ? { _tag: "deadline" } : idle)
      if (now === null || !this.isOpen(now)) return null
      if (!hasDeadline && isSame(now.state.game, before.state.game)) return now
      if (hasDeadline) deadlines++
      else ticks++
      if ((hasDeadline || ticks % tickRate === 0) && this.mayMove(now, triesWhileWaiting)) return null
    }
    return now
  }

  private mayMove(position: Position, tries: number): boolean {
    return this.moved(position, tries) !== position
  }

  /** The position after an action that changes it, or the same one if there is none. Null if a rule fails. */
  private moved(position: Position, tries: number): Position | null {
    const { random, referee, referee: { game }, survey, values } = this
    const { privateViews, state, view } = position
    const players = presentIn(state).filter((seat) => hasJoined(state, seat) && hasTurn(game, state, seat))
    if (players.length === 0) return null
    let next: Position | null = position
    const failure = referee.watch(Math.ceil(tries), (at) => {
      if (next !== position) return
      const seat = players[at % players.length]!
      const action = random() < 0.3
        ? pick(random, survey.actions)
        : values.action(random, [privateViews.get(seat), view])
      if (action !== undefined) next = referee.after(position, { _tag: "action", seat, action })
    })
    if (failure !== null) return null
    for (const move of next === position && game.bot ? ofBots(game, position, new Memories(), random).moves : []) {
      if (move._tag === "action" && next === position) next = this.after(position, move)
    }
    return next
  }
}

/** The moves that lead to a dead end, or null. A game with inputs is not stuck for lack of actions. */
export const findDeadEnd = (referee: Referee, survey: Survey, hasTime: () => boolean): ReadonlyArray<Move> | null => {
  if (referee.game.Input !== Schema.Null || survey.triesPerChange > triesPerChangeMax) return null
  const prober = new Prober(referee, survey)
  const found = survey.suspects.find((position) => hasTime() && prober.isDeadEnd(position))
  if (found === undefined) return null
  let moves = movesOf(found.trail)
  for (let size = moves.length >> 1; size > 0; size >>= 1) {
    for (let at = moves.length - size; at > 0 && hasTime(); at -= size) {
      const fewer = moves.toSpliced(at, size)
      const position = prober.play(fewer)
      if (position !== null && prober.isDeadEnd(position)) moves = fewer
    }
  }
  return moves
}
