/** The ledger's game with a bug in every rule. A move whose `note` names a rule arms that rule's bug in its room. */
import { commandsOf, stateOf } from "../../src/core/room/Commands.ts"
import { type AnyGame, emit } from "../../src/entries/games.ts"
import type { RuleFailure } from "../../src/server/index.ts"
import { type Action, type Rules, rulesFor, type State } from "./ledger/game.ts"
import type { Mode } from "./modes.ts"
import type { Stage } from "./ways.ts"

export const day = 86_400_000

export const failures = {
  "throws": (): never => {
    throw new Error("Ada holds the ace")
  },
  "returns an invalid state": (state: State): unknown => ({ ...state, moves: [...state.moves, 7] })
}

/** Without `fail`, these are the corrected rules. */
export const buggy = (mode: Mode, fail: ((state: State) => unknown) | null, changes: Rules = {}): AnyGame => {
  const base = rulesFor(mode, changes)
  const armed = (name: string, rule = (state: State, ..._: Array<unknown>): unknown => state) => ({
    [name]: (state: State, ...rest: Array<unknown>) =>
      fail && state.armedBy === name ? fail(state) : rule(state, ...rest)
  })
  const onAction = (state: State, action: Action) => {
    const result = base.onAction!(state, action, 1 as never)
    if (action.note === "fail" && fail) return base.Effect ? emit(fail(state), action.move) : fail(state)
    if (action.note === undefined) return result
    const next = { ...stateOf(result) as State, armedBy: action.note }
    return commandsOf(result).length === 0 ? next : { [Symbol.for("hostless/Commands")]: [next, commandsOf(result)] }
  }
  return rulesFor(mode, {
    ...changes,
    onAction,
    onSpectatorAction: onAction,
    ...Object.assign({}, ...["join", "leave", "away", "back", "step"].map((name) => armed(name))),
    ...base.Effect && armed("onAnswer"),
    ...base.lifetime && { ...armed("onDeadline", base.onDeadline), ...armed("onWake") },
    view: (state: State) => fail && state.armedBy === "view" ? failures.throws() : state
  })
}

/** Founds the cluster of a story that begins without nodes. Returns the list that `onError` fills. */
export const found = async ({ mode, running }: Stage, game: AnyGame): Promise<ReadonlyArray<RuleFailure>> => {
  const reported: Array<RuleFailure> = []
  const hooks = { ...running.release.hooks, onError: (failure: RuleFailure) => reported.push(failure) }
  running.release = { ...running.release, game, hooks }
  if (mode.engine === "tabs") return reported
  await running.start("A", "B", "C", ...mode.engine === "runners" ? ["gateway 1"] : [])
  await running.settle()
  return reported
}

export const until = async ({ world }: Stage, what: string, holds: () => unknown): Promise<void> => {
  for (const endMs = world.nowMs + 60_000; !await holds(); await world.sleep(100)) {
    if (world.nowMs > endMs) throw new Error(`stuck: timed out waiting until ${what}`)
  }
}

export const statusIs = (stage: Stage, player: string, status: string): Promise<void> =>
  until(stage, `${player} is ${status}`, async () => (await stage.running.roomOf(player)).connection.status === status)

/** Stops everything, and starts it again with these rules. */
export const deploy = async ({ mode, running }: Stage, game: AnyGame): Promise<void> => {
  const [nodes, players] = [running.nodes, running.players]
  // Without storage, only a rolling restart keeps the rooms.
  if (mode.storage === "none") return running.redeploy({ game })
  await running.stop(...nodes)
  running.close(...players)
  running.release = { ...running.release, game }
  await running.start(...nodes)
  await running.settle()
  if (mode.engine !== "tabs") await Promise.all(players.map((player) => running.join(player)))
}

export const empty = { nodes: [], players: [], limitMs: 180_000 }
