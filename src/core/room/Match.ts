/**
 * The pure state machine of a match, driven by the room's events. A start is a two-phase commit with the log as
 * coordinator (Gray and Lamport, "Consensus on Transaction Commit", 2006): `starting` is the prepare phase, the last
 * vote commits, and the room's clock provides the timeout. A change of host therefore cannot start the match for only
 * some players.
 */
import type { Clock, SeatId } from "../../protocol/Ids.ts"
import type { Act, Match, MatchView } from "../../protocol/Match.ts"

/** In seconds of the room's clock. */
export const voteSeconds = 2
export const countdownSeconds = 3
export const resumeSeconds = 1
/** Long enough for a reload or a failover. */
export const reconnectSeconds = 10
/** How long the ready players of a quick match wait for one who is not. */
export const idleSeconds = 15

/** The context that the match needs from its room. */
export interface Around {
  readonly clock: Clock
  /** Ticks per second. */
  readonly tickRate: number
  /** All seats of the room that are not away, ascending. */
  readonly present: ReadonlyArray<SeatId>
  /** The minimum number of players in a match. */
  readonly playersMin: number
  /** Until this tick, a start waits for a player who has just disconnected. */
  readonly awaitsUntil: number
  /** The people in a quick match. Once one of them is ready, the others have `idleSeconds` to follow. */
  readonly searchers: ReadonlyArray<SeatId>
  /** Whether a start still waits for its players' saved data. */
  readonly isLoading?: boolean
}

export const opened: Match = {
  stage: "lobby",
  round: 0,
  ready: [],
  ballot: 0,
  votes: [],
  players: [],
  until: null,
  awaited: [],
  substituted: [],
  absent: [],
  held: []
}

/** Whether seats can still be taken. */
export const isOpen = ({ stage }: Pick<Match, "stage">): boolean => stage === "lobby" || stage === "over"

/** Whether a match is under way, from the countdown until it is over. */
export const isOn = ({ stage }: Pick<Match, "stage">): boolean =>
  stage === "countdown" || stage === "playing" || stage === "frozen" || stage === "resuming"

const after = ({ clock, tickRate }: Around, seconds: number): Clock => clock + Math.round(seconds * tickRate) as Clock

const without = (seats: ReadonlyArray<SeatId>, seat: SeatId): ReadonlyArray<SeatId> =>
  seats.includes(seat) ? seats.filter((one) => one !== seat) : seats

const including = (seats: ReadonlyArray<SeatId>, seat: SeatId): ReadonlyArray<SeatId> =>
  seats.includes(seat) ? seats : [...seats, seat].sort((a, b) => a - b)

const waitingUntil = (match: Match, until: Clock | null): Match => match.until === until ? match : { ...match, until }

/**
 * Begins a start attempt if enough players are ready and nobody else has to be waited for. Otherwise `until` is when that wait
 * ends, if it does. Idle players without whom no match can start then count as `absent`.
 */
export const considered = (match: Match, around: Around): Match => {
  const { awaitsUntil, clock, playersMin, present, searchers } = around
  if (!isOpen(match)) return match
  const ready = present.filter((seat) => match.ready.includes(seat))
  const idle = present.filter((seat) => !ready.includes(seat))
  const skipsIdlers = ready.some((seat) => searchers.includes(seat))
  if (present.length < playersMin || (idle.length > 0 && !skipsIdlers)) return waitingUntil(match, null)
  const isPatient = idle.some((seat) => !match.absent.includes(seat))
  const until = isPatient ? match.until ?? after(around, idleSeconds) : idle.length > 0 ? clock : awaitsUntil as Clock
  if (clock < until) return waitingUntil(match, until)
  return ready.length < playersMin ? { ...match, until: null, absent: idle } : started(match, ready, around)
}

/** For a change that can only end the wait for a player, or prolong it. */
export const reconsidered = (match: Match, around: Around): Match =>
  match.until === null || !isOpen(match) ? match : considered({ ...match, until: null }, around)

/** The options have changed, and nobody is ready for the new ones yet. */
export const reopened = (match: Match): Match => ({ ...match, ready: [], ballot: match.ballot + 1, until: null })

/** Begins a start attempt with those of the seats that are present, if they are enough. */
export const started = (match: Match, seats: ReadonlyArray<SeatId>, around: Around): Match => {
  const players = around.present.filter((seat) => seats.includes(seat))
  if (!isOpen(match) || players.length < around.playersMin) return match
  return {
    ...opened,
    stage: "starting",
    round: match.round,
    ready: match.ready,
    ballot: match.ballot + 1,
    players,
    until: after(around, voteSeconds)
  }
}

/** Aborts a start attempt because of the `absent` seats. The others stay ready. */
const aborted = (match: Match, absent: ReadonlyArray<SeatId>): Match => ({
  ...opened,
  round: match.round,
  ballot: match.ballot,
  ready: match.ready.filter((seat) => !absent.includes(seat)),
  absent
})

export const resuming = (match: Match, around: Around): Match => (
  { ...match, stage: "resuming", until: after(around, resumeSeconds) }
)

/** Resumes a paused match once it is no longer waiting for anyone. */
const released = (match: Match, around: Around): Match =>
  match.stage === "frozen" && match.awaited.length === 0 ? resuming(match, around) : match

/** Whether the action would change the match, assuming that the seat is present. */
export const matters = (match: Match, seat: SeatId, act: Act, ballot: number): boolean =>
  act === "vote"
    ? match.stage === "starting" && ballot === match.ballot && match.players.includes(seat) &&
      !match.votes.includes(seat)
    : isOpen(match) &&
      (act === "ready" ? ballot === match.ballot && !match.ready.includes(seat) : match.ready.includes(seat))

export const acted = (match: Match, seat: SeatId, act: Act, ballot: number, around: Around): Match => {
  if (!around.present.includes(seat)) return match
  switch (act) {
    case "ready":
      return isOpen(match)
        ? considered({ ...match, ready: including(match.ready, seat), absent: without(match.absent, seat) }, around)
        : match
    case "unready":
      return isOpen(match) ? reconsidered({ ...match, ready: without(match.ready, seat) }, around) : match
    case "vote": {
      if (match.stage !== "starting" || ballot !== match.ballot || !match.players.includes(seat)) return match
      const votes = including(match.votes, seat)
      return votes.length < match.players.length || around.isLoading
        ? { ...match, votes }
        : { ...match, stage: "countdown", round: match.round + 1, votes, until: after(around, countdownSeconds) }
    }
  }
}

/**
 * The action that a player's client must send now, and repeat until this returns null: its vote, or a change of
 * readiness if the match does not yet show what the player `wants`.
 */
export const due = (
  match: MatchView,
  seat: SeatId,
  wants: boolean
): { readonly act: Act; readonly ballot: number } | null => {
  const { ballot, players, ready, stage, votes } = match
  if (stage === "starting") return players.includes(seat) && !votes.includes(seat) ? { act: "vote", ballot } : null
  if (stage !== "lobby" && stage !== "over") return null
  return ready.includes(seat) === wants ? null : { act: wants ? "ready" : "unready", ballot }
}

/** The seat's player has disconnected. Unless the game `pauses`, a match continues while the player is awaited. */
export const away = (match: Match, seat: SeatId, around: Around, pauses = true): Match => {
  if (isOpen(match)) return considered({ ...match, ready: without(match.ready, seat) }, around)
  if (!match.players.includes(seat)) return match
  if (match.stage === "starting") return aborted(match, [seat])
  const awaited = including(match.awaited, seat)
  return pauses ? { ...match, stage: "frozen", until: null, awaited } : { ...match, awaited }
}

export const back = (match: Match, seat: SeatId, around: Around): Match =>
  isOpen(match) && match.until !== null ? reconsidered(match, around) : released(
    { ...match, awaited: without(match.awaited, seat), substituted: without(match.substituted, seat) },
    around
  )

/** The match no longer waits for this player. */
export const excused = (match: Match, seat: SeatId, around: Around): Match =>
  released({ ...match, awaited: without(match.awaited, seat) }, around)

/** A player joins a match that is under way. */
export const joined = (match: Match, seat: SeatId): Match => ({ ...match, players: including(match.players, seat) })

/** A bot takes over a seat whose player stayed away. */
export const substituted = (match: Match, seat: SeatId, around: Around): Match =>
  match.awaited.includes(seat)
    ? released(
      { ...match, awaited: without(match.awaited, seat), substituted: including(match.substituted, seat) },
      around
    )
    : match

/** The seat has been removed. `isOver` is whether the game ended as a result. */
export const left = (match: Match, seat: SeatId, isOver: boolean, around: Around): Match => {
  if (isOpen(match)) {
    return considered({ ...match, ready: without(match.ready, seat), absent: without(match.absent, seat) }, around)
  }
  if (!match.players.includes(seat)) return match
  if (match.stage === "starting") return aborted(match, [seat])
  const rest = {
    ...match,
    players: without(match.players, seat),
    awaited: without(match.awaited, seat),
    substituted: without(match.substituted, seat)
  }
  return isOver || rest.players.length === rest.substituted.length ? over(rest) : released(rest, around)
}

export const over = (match: Match): Match => ({
  ...opened,
  stage: "over",
  round: match.round,
  ballot: match.ballot,
  players: match.players,
  substituted: match.substituted
})

/** Advances the match by one tick, before the game's own step. `around.clock` is the clock after the tick. */
export const ticked = (match: Match, around: Around): Match => {
  if (match.until === null || around.clock < match.until) return match
  switch (match.stage) {
    case "starting":
      // No player is to blame for a slow storage.
      if (match.votes.length === match.players.length) {
        return around.isLoading
          ? { ...match, until: after(around, voteSeconds) }
          : considered(aborted(match, []), around)
      }
      return aborted(match, match.players.filter((seat) => !match.votes.includes(seat)))
    case "countdown":
    case "resuming":
      return { ...match, stage: "playing", until: null }
    default:
      return considered(match, around)
  }
}

/** Stores an input received while play is paused. */
export const hold = (match: Match, seat: SeatId, input: unknown): Match => {
  const held = match.held.slice()
  const at = held.findLastIndex((entry) => entry[0] < seat) + 1
  held.splice(at, held[at]?.[0] === seat ? 1 : 0, [seat, input])
  return { ...match, held }
}
