/** Turns a definition into a game of the engine's contract, whose state is an envelope. */
import { Schema } from "effect"
import type { FactRules } from "../../core/context/RoomFacts.ts"
import type { ContextRules } from "../../core/Rules.ts"
import { forTest } from "../../core/SecretRandom.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import { playersMax } from "../../protocol/Match.ts"
import { emptyEnvelope, type Envelope, envelopeOf } from "../../protocol/RuleEnvelope.ts"
import type { AnyGame, MatchRules } from "../Contract.ts"
import { withDefaults } from "../Defaults.ts"
import { check } from "../GameChecks.ts"
import type { Form } from "./Form.ts"
import { marksOf, type Run } from "./Marks.ts"
import { checkForm } from "./Mistakes.ts"
import { effectSchema, type Named, type Plan, planOf } from "./Plan.ts"
import { type Move, Transitions } from "./Transitions.ts"
import { trySetup } from "./Trial.ts"
import { upgradeOf } from "./Upgrades.ts"
import { viewRules } from "./Views.ts"

const given = <A extends object>(members: A): A =>
  Object.fromEntries(Object.entries(members).filter(([, member]) => member !== undefined)) as A

const actionOf = (moves: ReadonlyMap<string, Named>): Schema.Schema.AnyNoContext =>
  Schema.Union(
    ...[...moves].map(([name, { Arg }]) => Schema.Struct({ move: Schema.Literal(name), ...Arg && { arg: Arg } }))
  ) as never

const schemasOf = ({ form, lobbyMoves, moves }: Plan): Partial<AnyGame> => {
  const State = effectSchema(form.State)!
  const all = new Map([...moves, ...lobbyMoves])
  const Summary = effectSchema(form.Summary)
  return given({
    State: envelopeOf(State, effectSchema(form.lobby?.State) ?? Schema.Null),
    View: Schema.NullOr(form.view === undefined ? State : effectSchema(form.View) ?? Schema.Unknown),
    PrivateView: form.privateView && (effectSchema(form.PrivateView) ?? Schema.Unknown),
    Action: all.size === 0 ? undefined : actionOf(all),
    Summary: Summary && Schema.NullOr(Summary),
    ...Object.fromEntries(
      (["Input", "Event", "Effect", "Answer", "AccountData", "Command"] as const).map((
        name
      ) => [name, effectSchema(form[name])])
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
  const factRules = { tickRate: plan.tickRate, context: contextOf(plan), ...plan.hasLobby && { match: matchOf(plan) } }
  const { max, min } = typeof form.players === "function" ? { min: 1, max: playersMax } : plan.playersFor({})
  const game = withDefaults({
    ...given({ actionBytesMax, lifetime, name, ordering, prediction, prepare, startsAfreshAt, undoVersion, version }),
    ...factRules,
    ...schemasOf(plan),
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
