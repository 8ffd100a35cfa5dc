/** Turns a definition into a game of the engine's contract, whose state is an envelope. */
import { Schema } from "effect"
import { check as checkValue } from "../../core/data/ClientValues.ts"
import { findNotPlain, statePath } from "../../core/data/Plain.ts"
import { forTest } from "../../core/data/SecretRandom.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { asStored } from "../../core/data/StoredForm.ts"
import { stateOf } from "../../core/room/Commands.ts"
import { type FactRules, RoomFacts } from "../../core/room/context/RoomFacts.ts"
import { type ContextRules, optionRulesOf } from "../../core/room/Rules.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import { playersMax } from "../../protocol/Match.ts"
import { emptyEnvelope, type Envelope, envelopeOf } from "../../protocol/RuleEnvelope.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import type { AnyGame, Bot, MatchRules, Migration, Outcome } from "../Contract.ts"
import { withDefaults } from "../Defaults.ts"
import { check } from "../GameChecks.ts"
import { adaptedAs } from "../StandardSchemas.ts"
import { mutableCopy, Twin } from "../twin/Twin.ts"
import { actionsOf } from "./Arguments.ts"
import { Call } from "./Call.ts"
import type { Form, Upgrade } from "./Form.ts"
import { marksOf, type Run } from "./Marks.ts"
import { checkForm, invalid } from "./Mistakes.ts"
import { effectSchema, lenientSchema, type Plan, planOf } from "./Plan.ts"
import { checkSynchronous, type Move, Transitions } from "./Transitions.ts"

// -------------------------------------------------------------------- views

// The rules that only read. They get the game's own state, so nothing else in an envelope can reach a client through them.

const undecided: Outcome = { standings: [], winner: null, over: false }

const leaderOf = (standings: Outcome["standings"]): SeatId | null => {
  const best = Math.max(...standings.map(({ score }) => score))
  const leaders = standings.filter(({ score }) => score === best)
  return leaders.length === 1 ? leaders[0]!.seat : null
}

const outcomeOf = (form: Form, { [stateKey]: state, result, seats }: Envelope): Outcome => {
  const scores = state === null ? undefined : result?.scores ?? form.scores?.(state)
  if (scores === undefined && result === null) return undecided
  const standings = seats.map((seat) => ({ seat, score: scores?.[seat] ?? 0, gamesWon: 0 }))
  if (result === null) return { standings, winner: null, over: false }
  const { winner = scores === undefined ? null : leaderOf(standings) } = result
  return { standings, winner, over: true }
}

const botOf = (think: NonNullable<Form["bot"]>): Bot<unknown, unknown> => ({
  start: null,
  think: (view, seat, kept, random, privateView = null) => {
    const memory = kept ?? {}
    const thought = view === null ? null : think({ view, privateView, seat, random, memory })
    const { input = null, ...action } = thought as { readonly input?: unknown } | null ?? {}
    return Object.keys(action).length === 0 ? { input, memory } : { input, memory, action }
  }
})

const predictionOf = (predictions: NonNullable<Form["predictMoves"]>): NonNullable<AnyGame["predictAction"]> => {
  // A client's successive views share most of their objects.
  const twin = new Twin()
  return (view, { arg, move }: Move, seat, privateView) => {
    const predict = Object.hasOwn(predictions, move) ? predictions[move] : undefined
    if (predict === undefined || view === null) return { view, privateView }
    return twin.change({ view, privateView, seat }, (seen) => predict(seen, mutableCopy(arg)))
  }
}

/** A game has no state before `setup`, and its view is then null. */
const viewRules = (form: Form): Partial<AnyGame> => {
  const { ahead, bot, invariant, predict, predictMoves, predictPrivate, privateView, summary, view } = form
  const ofState =
    <Rest extends ReadonlyArray<unknown>>(rule: (state: unknown, ...rest: Rest) => unknown) =>
    (envelope: Envelope, ...rest: Rest): unknown =>
      envelope[stateKey] === null ? null : rule(envelope[stateKey], ...rest)
  return {
    view: ofState(view ?? ((state) => state)),
    outcome: (envelope) => outcomeOf(form, envelope),
    ...privateView && { privateView: ofState(privateView) },
    ...summary && { summary: ofState(summary) },
    ...invariant &&
      { invariant: ({ [stateKey]: state }: Envelope, seats) => state === null || invariant(state, seats) },
    ...ahead && { ahead: (seen) => seen === null ? null : ahead(seen) },
    ...predict && { predict: (seen, seat, inputs) => seen === null ? null : predict(seen, seat, inputs) },
    ...predictPrivate && { predictPrivate },
    ...predictMoves && { predictAction: predictionOf(predictMoves) },
    ...bot && { bot: botOf(bot) }
  }
}

// -------------------------------------------------------------------- migrations

// Gives a definition's migrations their context. The engine passes each step an envelope and the room.

const checkTimers = ({ timers }: Plan, envelope: Envelope): void => {
  for (const { arg, name } of envelope.timers) {
    const rule = timers.get(name)
    if (rule === undefined) {
      throw new TypeError(`The timer "${name}" is running, but this version lacks it. Replace it, and call ctx.cancel`)
    }
    const checked = rule.Arg && checkValue("timer's argument", arg, rule.Arg)
    if (typeof checked === "string") throw new TypeError(`The timer "${name}" is running. ${checked}`)
  }
}

const upgradeOf = (plan: Plan, factRules: FactRules, from: number, upgrade: Upgrade): Migration => {
  const { lobby, state, ...others }: Exclude<Upgrade, Function> = typeof upgrade === "function"
    ? { state: upgrade }
    : upgrade
  const { form } = plan
  const rule = `migrations[${from}]`
  const convert = (old: Envelope, room: RoomState): Envelope => {
    const kept = old.lobby === null || lobby === undefined ? old.lobby : lobby(old.lobby)
    const isLast = from + 1 === form.version
    const before = {
      ...old,
      lobby: form.lobby?.setup === undefined ? null : kept ?? (isLast ? form.lobby.setup() : null)
    }
    if (before[stateKey] === null) return before
    const call = new Call(plan, before, { rule, kind: "migration", facts: new RoomFacts(factRules, room), room })
    const next = call.within(() => state(before[stateKey], call.context))
    checkSynchronous(rule, next)
    if (isLast ? !isContainer(next) : next === undefined) throw new TypeError("It must return the new state")
    const envelope = call.envelopeWith(next)
    if (isLast) checkTimers(plan, envelope)
    return envelope
  }
  return { ...others, state: convert as (state: unknown) => unknown }
}

// -------------------------------------------------------------------- trying setup

// Runs `setup` once when a game is defined, so that its mistakes appear at once and not when the first match starts.

/** Only the parts of a room that a context reads. */
const roomOf = (plan: Plan, game: AnyGame): object => {
  const options = optionRulesOf(game)?.defaults ?? {}
  const players = Array.from({ length: plan.hasLobby ? plan.playersFor(options).min : 0 }, (_, at) => at + 1)
  return {
    clock: 0,
    dated: { dateMs: 0, clock: 0 },
    options,
    match: plan.hasLobby ? { stage: "playing", players, ready: [] } : null,
    seats: players.map((seat) => ({ seat, profile: { name: `Player ${seat}`, color: "#000000" }, awaySince: null }))
  }
}

const problemOf = (plan: Plan, game: AnyGame): string | null => {
  const { form } = plan
  const room = roomOf(plan, game)
  const first = game.initial(0, undefined, forTest(0))
  const envelope = asStored(stateOf(Reflect.apply(game.setup!, game, [first, room]))) as typeof first
  const found = findNotPlain(envelope)
  if (found !== null) return `after setup, ${statePath(found.path)} is ${found.what}, which is not plain data`
  const mismatch = schemaProblem(lenientSchema(form.State)!, envelope[stateKey], true)
  if (mismatch !== null) return `the result of setup does not match the State schema: ${mismatch}`
  const shown = form.View && schemaProblem(effectSchema(form.View)!, game.view(envelope), true)
  return shown ? `the result of view does not match the View schema: ${shown}` : null
}

/** Rules that need accounts or a preparation cannot run yet. */
const trySetup = (plan: Plan, game: AnyGame): void => {
  const { form } = plan
  if (form.AccountData !== undefined || form.prepare !== undefined) return
  let problem: string | null
  try {
    problem = problemOf(plan, game)
  } catch (cause) {
    throw invalid(form, `starting it threw ${cause}`, { cause })
  }
  if (problem !== null) throw invalid(form, problem)
}

// -------------------------------------------------------------------- the game

const given = <A extends object>(members: A): A =>
  Object.fromEntries(Object.entries(members).filter(([, member]) => member !== undefined)) as A

const schemasOf = ({ form }: Plan): Partial<AnyGame> => {
  const State = lenientSchema(form.State)!
  const Summary = effectSchema(form.Summary)
  return given({
    State: envelopeOf(State, lenientSchema(form.lobby?.State) ?? Schema.Null),
    View: Schema.NullOr(form.view === undefined ? State : effectSchema(form.View) ?? Schema.Unknown),
    PrivateView: form.privateView && (effectSchema(form.PrivateView) ?? Schema.Unknown),
    Summary: Summary && Schema.NullOr(Summary),
    ...Object.fromEntries(
      (["Input", "Event", "Effect", "Answer", "AccountData", "Command"] as const).map((
        name
      ) => [name, adaptedAs(name, form[name])])
    )
  }) as Partial<AnyGame>
}

const matchOf = ({ form, playersFor }: Plan): MatchRules => {
  const { absence = form.bot ? "bot" : "forfeit", defaults = {}, internetDefaults, lateJoin, pauseAllowanceMs } = form
  return given({
    Options: effectSchema(form.Options) ?? Schema.Struct({}),
    defaults,
    internetDefaults,
    players: playersFor,
    absence: typeof absence === "function" ? absence : () => absence,
    pauseWhenAway: form.pauseWhenAway ?? (form.step !== undefined && form.lifetime === undefined),
    pauseAllowanceMs,
    lateJoin
  }) as MatchRules
}

const contextOf = ({ form, hasLobby, lobbyMoves, moves }: Plan): ContextRules => ({
  moves: Object.fromEntries([...moves, ...lobbyMoves].map(([name, { Arg }]) => [name, Arg !== undefined])),
  shownTimers: form.shownTimers ?? [],
  ...form.Options && !hasLobby && { options: { Options: effectSchema(form.Options)!, defaults: form.defaults! } },
  ...form.PlayerOptions &&
    { playerOptions: { Options: effectSchema(form.PlayerOptions)!, defaults: form.playerDefaults! } }
})

/** `simulate` takes hints for its moves from the text of the rules, and a dev server finds them in the sources by it. */
const showing = (written: ReadonlyArray<Run | undefined>, rule: Run): Run =>
  Object.assign(rule, { toString: () => written.flatMap((one) => one ? String(marksOf(one).run) : []).join("\n") })

/** The engine passes the room last, after arguments whose number varies. */
const roomIn = (rest: ReadonlyArray<unknown>): RoomState => rest.at(-1) as RoomState

const transitionsOf = (plan: Plan, factRules: FactRules): Partial<AnyGame> => {
  const { form, hasLobby, predicts, timers } = plan
  const rules = new Transitions(plan, factRules)
  const moves = [...plan.moves.values(), ...plan.lobbyMoves.values()]
  const runs = moves.map(({ run }) => run)
  const move = (rule: (envelope: Envelope, action: Move, by: SeatId | string, room?: RoomState) => unknown): Run =>
    showing(runs, rule)
  const presence = (name: "away" | "back" | "onSignIn"): Run | undefined =>
    form[name] && showing([form[name]], (envelope, seat, ...rest) => rules.presence(name, envelope, seat, roomIn(rest)))
  const outside = (name: "onAnswer" | "onCommand" | "onErase" | "onWake", count: number): Run | undefined =>
    form[name] &&
    showing([form[name]], (envelope, ...rest) => rules.outside(name, envelope, rest.slice(0, count), roomIn(rest)))
  return given({
    setup: showing([form.setup], (envelope, room) => rules.setup(envelope, room)),
    join: showing([form.join], (envelope, seat, ...rest) => rules.join(envelope, seat, roomIn(rest))),
    leave: showing([form.leave], (envelope, seat, room) => rules.leave(envelope, seat, room)),
    away: presence("away"),
    back: presence("back"),
    onSignIn: presence("onSignIn"),
    onAnswer: outside("onAnswer", 2),
    onCommand: outside("onCommand", 1),
    onErase: outside("onErase", 1),
    onWake: outside("onWake", 1),
    ...(form.step !== undefined || predicts) &&
      { step: showing([form.step], (envelope, inputs, room) => rules.step(envelope, inputs, room)) },
    ...timers.size > 0 &&
      {
        onDeadline: showing(
          [...timers.values()].map(({ run }) => run),
          (envelope, room) => rules.onDeadline(envelope, room)
        )
      },
    ...moves.length > 0 &&
      { onAction: move((envelope, action, seat, room) => rules.move(envelope, action, seat, room)) },
    ...moves.some(({ isForEveryone }) => isForEveryone) &&
      { onSpectatorAction: move((envelope, action, name, room) => rules.move(envelope, action, name, room)) },
    ...moves.length > 0 && hasLobby &&
      {
        onLobbyAction: showing(runs, (envelope, action, seat, _lobby, room) => rules.move(envelope, action, seat, room))
      }
  }) as Partial<AnyGame>
}

/** @throws TypeError that names the definition's first mistake. */
export const compile = (form: Form): AnyGame => {
  checkForm(form)
  const plan = planOf(form)
  const {
    actionBytesMax,
    lifetime,
    migrations,
    name,
    ordering,
    prediction,
    prepare,
    startsAfreshAt,
    undoVersion,
    version
  } = form
  const { Action, parsing } = actionsOf(plan)
  const context = { ...contextOf(plan), ...parsing && { parsing } }
  const factRules = { tickRate: plan.tickRate, context, ...plan.hasLobby && { match: matchOf(plan) } }
  const { max, min } = typeof form.players === "function" ? { min: 1, max: playersMax } : plan.playersFor({})
  const game = withDefaults({
    ...given({ actionBytesMax, lifetime, name, ordering, prediction, prepare, startsAfreshAt, undoVersion, version }),
    ...factRules,
    ...schemasOf(plan),
    ...Action && { Action },
    ...transitionsOf(plan, factRules),
    ...viewRules(form),
    ...!plan.predicts && { hasSecrets: true },
    ...migrations && {
      migrations: Object.fromEntries(
        Object.entries(migrations).map(([from, upgrade]) => [from, upgradeOf(plan, factRules, Number(from), upgrade)])
      )
    },
    seats: { min, max },
    // With prediction, every client has the generator anyway.
    initial: (seed, _options, secret = forTest(seed), last?: Envelope) =>
      emptyEnvelope(secret, last === undefined ? form.lobby?.setup?.() ?? null : last.lobby)
  } as Partial<AnyGame>)
  check(game)
  trySetup(plan, game)
  return game
}
