/** Reduces a finding to the fewest and simplest moves that make the same line fail. */
import { source } from "../../../core/data/Random.ts"
import { recordedFailure } from "../../../core/host/recording/Failures.ts"
import { gameFrameOf } from "../GameFrame.ts"
import { idle, isIdle, type Move } from "./Move.ts"
import { below, type Source } from "./Primitives.ts"
import type { Finding, Referee } from "./Referee.ts"
import { Values } from "./Values.ts"

type Moves = ReadonlyArray<Move>

/** The passes whose cost grows faster than the number of moves wait until there are this few. */
const fewMoves = 24
const redraws = 1_500

/** A message may quote values, which shrinking changes. */
const placeOf = (finding: Finding): string =>
  `${finding.rule} ${gameFrameOf(recordedFailure({ ...finding, result: "ignored" }).stack)}`

const sizeOf = ({ moves }: Finding): ReadonlyArray<number> => [
  moves.filter((move) => !isIdle(move)).length,
  moves.length,
  moves.filter((move, at) => isIdle(move) && !isIdle(moves[at - 1])).length,
  moves[0]!._tag === "open" ? moves[0]!.players : 0,
  JSON.stringify(moves).length
]

const isSmaller = (one: Finding, other: Finding): boolean => {
  const sizes = sizeOf(other)
  return (sizeOf(one).map((size, at) => size - sizes[at]!).find(Boolean) ?? 0) < 0
}

/** Removes ever shorter stretches of moves, or lets their ticks pass without inputs. */
function* withoutStretches(now: () => Moves): Generator<Moves> {
  for (let size = now().length - 1; size > 0; size = size > 4 ? size >> 1 : size - 1) {
    for (let at = now().length - size; at > 0; at -= now().length > fewMoves ? size : 1) {
      const moves = now()
      const stretch = moves.slice(at, at + size)
      const isWait = stretch.every(isIdle)
      // The stretch after it has given the same result.
      if (isWait && moves.slice(at + size, at + 2 * size).filter(isIdle).length === size) continue
      yield moves.toSpliced(at, size)
      const ticks = stretch.filter(({ _tag }) => _tag === "tick").map(() => idle)
      if (moves === now() && !isWait && ticks.length > 0) yield moves.toSpliced(at, size, ...ticks)
    }
  }
}

const reseated = (move: Move, seatOf: (seat: number) => number): Move =>
  move._tag === "tick"
    ? { ...move, inputs: move.inputs.map(({ input, seat }) => ({ seat: seatOf(seat), input })) }
    : "seat" in move && move.seat !== null
    ? { ...move, seat: seatOf(move.seat) }
    : move

/** Seats latecomers at the opening, and gives one player's moves to another. */
function* withFewerPlayers([open, ...moves]: Moves): Generator<Moves> {
  if (open?._tag !== "open") return
  const join = moves.findIndex(({ _tag }) => _tag === "join")
  if (join !== -1) yield [{ ...open, players: open.players + 1 }, ...moves.toSpliced(join, 1)]
  for (let gone = open.players; gone > 0 && open.players > 1; gone--) {
    for (const heir of [0, 1, 2]) {
      const seatOf = (seat: number): number => seat === gone ? heir : seat > gone ? seat - 1 : seat
      yield [{ ...open, players: open.players - 1 }, ...moves.map((move) => reseated(move, seatOf))]
    }
  }
}

/** Removes two moves that cancel each other out, or one input of several, and joins two waits. */
function* withoutDetails(moves: Moves): Generator<Moves> {
  const busy = [...moves.entries()].filter(([at, move]) => at > 0 && !isIdle(move))
  if (busy.length > fewMoves) return
  for (const [at, move] of busy) {
    const rest = moves.toSpliced(at, 1)
    for (const [other] of busy) if (other < at) yield rest.toSpliced(other, 1)
    if (isIdle(moves[at - 1])) {
      yield rest.toSpliced(moves.slice(0, at).findLastIndex((one) => !isIdle(one)) + 1, 0, move)
    }
    if (move._tag !== "tick" || move.inputs.length === 1) continue
    for (const one of move.inputs.keys()) yield moves.with(at, { ...move, inputs: move.inputs.toSpliced(one, 1) })
  }
}

/** One move with other values may do the work of two. */
function* withOtherValues(now: () => Moves, values: Values, random: Source): Generator<Moves> {
  for (let tries = 0; tries < redraws && now().length <= fewMoves; tries++) {
    const moves = random() < 0.7 ? now().toSpliced(1 + below(random, now().length - 1), 1) : now()
    const at = below(random, moves.length)
    const move = moves[at]!
    if (move._tag === "action") yield moves.with(at, { ...move, action: values.action(random, moves) ?? move.action })
    if (move._tag !== "tick") continue
    const inputs = move.inputs.map(({ input, seat }) => ({ seat, input: values.input(random, moves) ?? input }))
    yield moves.with(at, { ...move, inputs })
  }
}

/** Returns null if the moves do not fail again, which means that the rules are not pure. */
export const shrink = (referee: Referee, finding: Finding, hasTime: () => boolean): Finding | null => {
  const place = placeOf(finding)
  const values = new Values(referee.game)
  const random = source(1)
  const failing = (moves: Moves): Finding | null => {
    const found = referee.replay(moves)
    return found !== null && placeOf(found) === place ? found : null
  }
  let best = failing(finding.moves)
  const now = (): Moves => best!.moves
  const improves = (candidates: Iterable<Moves>): boolean => {
    const before = best
    for (const moves of candidates) {
      if (!hasTime()) return false
      const found = failing(moves)
      if (found !== null && isSmaller(found, best!)) best = found
    }
    return best !== before
  }
  for (let isShrinking = best !== null; isShrinking;) {
    isShrinking = improves(withoutStretches(now)) || improves(withFewerPlayers(now())) ||
      improves(withoutDetails(now())) || improves(withOtherValues(now, values, random))
  }
  return best && failing(best.moves)
}
