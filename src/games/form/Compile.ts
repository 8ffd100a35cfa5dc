/** Derives from a definition what the library needs to know of it. */
import { Schema } from "effect"
import { forTest } from "../../core/data/SecretRandom.ts"
import { contextView, envelopeIn, type FactRules } from "../../core/room/context/RoomFacts.ts"
import type { MatchRules, MoveScope } from "../../core/room/Rules.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { playersMax } from "../../protocol/Match.ts"
import { emptyEnvelope, type Envelope, envelopeOf } from "../../protocol/RuleEnvelope.ts"
import type { AnyGame } from "../Game.ts"
import { adaptedAs } from "../StandardSchemas.ts"
import { actionsOf } from "./Arguments.ts"
import { trySetup } from "./FirstState.ts"
import type { Form } from "./Form.ts"
import { marksOf, type Run } from "./Marks.ts"
import { checkForm } from "./Mistakes.ts"
import { effectSchema, hasTimers, lenientSchema, type Named, pausesWhenAway, type Plan, planOf } from "./Plan.ts"
import { playerRulesOf } from "./PlayerRules.ts"
import { replaySettingsOf } from "./Replays.ts"
import { Transitions } from "./Transitions.ts"
import { upgradeOf } from "./Upgrades.ts"
import { viewRules } from "./Views.ts"

const given = <A extends object>(members: A): A =>
  Object.fromEntries(Object.entries(members).filter(([, member]) => member !== undefined)) as A

const schemasOf = ({ form, rewinder }: Plan): Partial<AnyGame> => {
  const State = lenientSchema(form.State)!
  const Summary = effectSchema(form.Summary)
  return given({
    State: envelopeOf(State, lenientSchema(form.lobby?.State) ?? Schema.Null),
    View: Schema.NullOr(form.view === undefined ? State : effectSchema(form.View) ?? Schema.Unknown),
    PrivateView: form.privateView && (effectSchema(form.PrivateView) ?? Schema.Unknown),
    Summary: Summary && Schema.NullOr(Summary),
    Input: rewinder?.Input ?? adaptedAs("Input", form.Input) ?? Schema.Null,
    ...Object.fromEntries(
      (["Event", "Effect", "Answer", "AccountData", "Command"] as const).map((
        name
      ) => [name, adaptedAs(name, form[name])])
    )
  }) as unknown as Partial<AnyGame>
}

const matchOf = ({ form, playersFor }: Plan): MatchRules => {
  const { absence = form.bot ? "bot" : "forfeit", defaults = {}, internetDefaults, lateJoin, pauseAllowanceMs } = form
  return given({
    Options: effectSchema(form.Options) ?? Schema.Struct({}),
    defaults,
    internetDefaults,
    players: playersFor,
    absence: typeof absence === "function" ? absence : () => absence,
    pauseWhenAway: pausesWhenAway(form),
    pauseAllowanceMs,
    lateJoin
  }) as MatchRules
}

const factRulesOf = (plan: Plan): FactRules => {
  const { form, hasLobby, tickRate } = plan
  return {
    tickRate,
    shownTimers: form.shownTimers ?? [],
    ...playerRulesOf(form),
    ...form.prediction !== undefined && { prediction: form.prediction },
    ...hasLobby && { match: matchOf(plan) },
    ...form.Options && !hasLobby && { options: { Options: effectSchema(form.Options)!, defaults: form.defaults! } },
    ...form.PlayerOptions &&
      { playerOptions: { Options: effectSchema(form.PlayerOptions)!, defaults: form.playerDefaults! } }
  }
}

const scopeOf = ({ lobbyMoves, turns }: Plan, name: string, { isForEveryone, isOutOfTurn }: Named): MoveScope =>
  isForEveryone || lobbyMoves.has(name) ? "room" : isOutOfTurn || turns === null ? "match" : "turn"

const membersOf = (plan: Plan): Pick<AnyGame, "datedTimers" | "has" | "moves" | "written"> => {
  const { form, lobbyMoves, moves, predicts } = plan
  const allMoves = [...moves, ...lobbyMoves]
  const timers = [...plan.timers, ...plan.lobbyTimers]
  const functions = Object.entries(form).filter(([, member]) =>
    typeof member === "function" && !Schema.isSchema(member)
  )
  return {
    datedTimers: timers.flatMap(([name, { keepsDate }]) => keepsDate ? name : []),
    has: {
      step: form.step !== undefined || predicts,
      timers: hasTimers(plan),
      turns: plan.turns !== null,
      spectatorMoves: allMoves.some(([, { isForEveryone }]) => isForEveryone),
      away: form.away !== undefined,
      back: form.back !== undefined,
      onSignIn: form.onSignIn !== undefined,
      onWake: form.onWake !== undefined,
      onAnswer: form.onAnswer !== undefined,
      onCommand: form.onCommand !== undefined,
      onErase: form.onErase !== undefined,
      views: form.view !== undefined || form.privateView !== undefined,
      withoutDraft: functions.some(([, rule]) => marksOf(rule as Run).isWithoutDraft) ||
        [...allMoves, ...timers].some(([, { isWithoutDraft }]) => isWithoutDraft)
    },
    moves: Object.fromEntries(
      allMoves.map((
        [name, rule]
      ) => [name, { rule: rule.path, hasArg: rule.Arg !== undefined, scope: scopeOf(plan, name, rule) }])
    ),
    written: Object.fromEntries([
      ...form.rewind ? [["rewind.of", form.rewind.of]] : [],
      ...functions.flatMap(([name, rule]) => /^[a-z]/.test(name) ? [[name, marksOf(rule as Run).run]] : []),
      ...[...allMoves, ...timers].map(([, { path, run }]) => [path, run])
    ])
  }
}

/** @throws TypeError that names the definition's first mistake. */
export const compile = (form: Form): AnyGame => {
  checkForm(form)
  const plan = planOf(form)
  const { absenceMs, actionBytesMax, lifetime, migrations, prepare, rateLimit, startsAfreshAt, undoVersion } = form
  const { name = "game", ordering = "tick", version = 1 } = form
  const factRules = factRulesOf(plan)
  const views = viewRules(form)
  const members = membersOf(plan)
  const contextRules = { ...factRules, ...members, outcome: views.outcome }
  const hasMoves = plan.moves.size + plan.lobbyMoves.size > 0
  const game = {
    definition: form,
    ...given({
      absenceMs,
      actionBytesMax,
      lifetime,
      name,
      ordering,
      prepare,
      rateLimit,
      startsAfreshAt,
      undoVersion,
      version
    }),
    seats: typeof form.players === "function" ? { min: 1, max: playersMax } : plan.playersFor({}),
    ...factRules,
    ...members,
    ...schemasOf(plan),
    ...actionsOf(plan),
    ...views,
    ...form.replays && { replays: replaySettingsOf(form.replays) },
    ...form.rewind && { rewind: given({ ms: form.rewind.ms, snapBeyond: form.rewind.snapBeyond }) },
    ...!plan.predicts && { hasSecrets: true },
    ...migrations && {
      migrations: Object.fromEntries(
        Object.entries(migrations).map(([from, upgrade]) => [from, upgradeOf(plan, factRules, Number(from), upgrade)])
      )
    },
    // With prediction, every client has the generator anyway.
    initial: (seed: number, _options: unknown, secret = forTest(seed), last?: Envelope) =>
      emptyEnvelope(
        secret,
        last !== undefined && (hasMoves || plan.lobbyTimers.size > 0) ? last.lobby : form.lobby?.setup?.() ?? null
      ),
    stateIn: (room: RoomState) => envelopeIn(factRules, room),
    run: new Transitions(plan, factRules).run,
    contextView: (room: RoomState) => contextView(contextRules, room)
  } as AnyGame
  if (prepare === undefined) trySetup(game)
  return game
}
