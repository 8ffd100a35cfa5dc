/** What passes between a room and an envelope: the facts that rules learn, and the part of their context that clients see. */
import type { ContextView } from "../../../protocol/ContextView.ts"
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { type Envelope, type Facts, type Timer, type Turn, turnTimer } from "../../../protocol/RuleEnvelope.ts"
import { isSame } from "../../data/Same.ts"
import { isFinished } from "../BackendRecord.ts"
import { isStandIn, isWaitingRoom } from "../queue/Lineups.ts"
import { searchersIn, seatedParties } from "../queue/Parties.ts"
import { endIn } from "../results/MatchEnds.ts"
import { type AnyRules, optionRulesOf } from "../Rules.ts"
import { isRated } from "../Stakes.ts"
import { moversOf, turnIn } from "../Turns.ts"

export type FactRules = Pick<
  AnyRules,
  "match" | "options" | "playerOptions" | "prediction" | "queue" | "shownTimers" | "tickRate"
>

/** Most calls of a rule read few facts, so they are computed on demand. */
export class RoomFacts implements Facts {
  constructor(private readonly rules: FactRules, private readonly room: RoomState) {}

  get tick(): number {
    return this.room.clock
  }

  get offsetMs(): number {
    const { clock, time } = this.room
    return time === undefined ? 0 : Math.round(time.elapsedMs - clock * 1_000 / this.rules.tickRate) + 0
  }

  get originMs(): number | undefined {
    const { dated, time } = this.room
    return dated && Math.round(time?.originMs ?? dated.dateMs - dated.clock * 1_000 / this.rules.tickRate) + 0
  }

  get edition(): number | undefined {
    return this.room.edition
  }

  get stage(): Facts["stage"] {
    return isFinished(this.room) ? "over" : this.room.match?.stage ?? "playing"
  }

  get startTick(): number | null {
    const { match } = this.room
    return match?.stage === "countdown" ? match.until : null
  }

  get options(): RoomOptions {
    return { ...optionRulesOf(this.rules)?.defaults, ...this.room.options }
  }

  get players(): Facts["players"] {
    const { match, moderation, seats } = this.room
    return seats.map(({ awaySince, options, profile: { bot = false, color, name }, seat, team }) => ({
      seat,
      name,
      color,
      bot,
      away: (awaySince !== null && !isStandIn(this.room, { bot })) || moderation?.muted.includes(seat) === true,
      ready: match?.ready.includes(seat) === true,
      ...team !== undefined && { team },
      options: { ...this.rules.playerOptions?.defaults, ...options }
    })).sort((a, b) => a.seat - b.seat)
  }
}

/** A pause, a suspension or a restore moves the room's deadline, and the end of a match cancels it. All timers follow. */
export const timersIn = ({ game, time }: RoomState): ReadonlyArray<Timer> => {
  const { timers } = game as Envelope
  const deadlineMs = time?.deadlineMs ?? null
  if (timers.length === 0 || timers[0]!.atMs === deadlineMs) return timers
  if (deadlineMs === null) return []
  return timers.map((timer) => ({ ...timer, atMs: deadlineMs + (timer.atMs - timers[0]!.atMs) }))
}

/** The room's envelope, brought up to date for a rule. It keeps its identity if it is up to date already. */
export const envelopeIn = (rules: FactRules, room: RoomState): Envelope => {
  const stored = room.game as Envelope
  const timers = timersIn(room)
  const envelope = timers === stored.timers ? stored : { ...stored, timers }
  if (!rules.prediction) return envelope
  const { edition, offsetMs, options, originMs, players, stage, startTick, tick } = new RoomFacts(rules, room)
  const marks = { ...originMs !== undefined && { originMs }, ...edition !== undefined && { edition } }
  const facts = { tick, offsetMs, ...marks, stage, startTick, options, players }
  return isSame(facts, stored.facts) ? envelope : { ...envelope, facts }
}

/** Sums of tick periods are inexact. */
const tickMargin = 0.001

/** Most views show no context. One object for all of them needs no comparison. */
const noContext: ContextView = { timers: [], result: null, lobby: null }

const dueTickOf = ({ atMs }: Timer, tickRate: number, { clock, time }: RoomState): number =>
  clock + Math.max(0, Math.ceil((atMs - time!.elapsedMs) * tickRate / 1_000 - tickMargin))

const turnView = (turn: Turn, tickRate: number, room: RoomState): NonNullable<ContextView["turn"]> => {
  const timer = timersIn(room).find(({ name }) => name === turnTimer)
  return { seats: turn.isHidden ? null : moversOf(turn), dueTick: timer ? dueTickOf(timer, tickRate, room) : null }
}

const queueView = (rules: FactRules, room: RoomState): NonNullable<ContextView["queue"]> => ({
  role: isWaitingRoom(rules, room) ? "waiting" : room.lineup === undefined ? null : "paired",
  searching: searchersIn(rules, room),
  ...room.roster && { parties: seatedParties(room) },
  ...room.lineup?.isCancelled && { isCancelled: true },
  isRated: isRated(rules, room),
  teams: Object.fromEntries(room.seats.flatMap(({ seat, team }) => team === undefined ? [] : [[seat, team]]))
})

export const contextView = (
  rules: FactRules & Pick<AnyRules, "datedTimers" | "has" | "outcome">,
  room: RoomState
): ContextView => {
  const { datedTimers, outcome, shownTimers, tickRate } = rules
  const timers = (shownTimers.length === 0 ? [] : timersIn(room)).filter(({ name }) => shownTimers.includes(name))
  const turn = turnIn(rules, room)
  const result = endIn(outcome, room)
  const { lobby } = room.game as Envelope
  if (timers.length === 0 && turn === undefined && result === null && lobby === null && !rules.queue) return noContext
  return {
    timers: timers.map((timer) => ({
      name: timer.name,
      key: timer.key,
      dueTick: dueTickOf(timer, tickRate, room),
      ...(timer.keepsDate || datedTimers.includes(timer.name)) && { keepsDate: true }
    })),
    ...turn && { turn: turnView(turn, tickRate, room) },
    ...rules.queue && { queue: queueView(rules, room) },
    result,
    lobby
  }
}
