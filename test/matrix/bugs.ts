/** The ledger's game with a bug in every rule. A move whose `note` names a rule arms that rule's bug in its room. */
import type { AnyGame, Context } from "../../src/entries/games.ts"
import type { RuleFailure } from "../../src/server/index.ts"
import type { Definition } from "../setup/definition.ts"
import {
  deadlineIn,
  movesWith,
  playIn,
  type PlayRule,
  rulesFor,
  type State,
  timersWith,
  viewOf
} from "./ledger/game.ts"
import type { Mode } from "./modes.ts"
import type { Stage } from "./ways.ts"

export const day = 86_400_000

export const failures = {
  "throws": (): never => {
    throw new Error("Ada holds the ace")
  },
  "makes the state invalid": (state: State): void => void state.moves.push(7 as never)
}

type Failure = (state: State) => void

export const buggyPlay = (mode: Mode, fail: Failure | null): PlayRule => (state, move, ctx) => {
  playIn(mode)(state, move, ctx)
  if (move.note === "fail" && fail) fail(state)
  else if (move.note !== undefined) state.armedBy = move.note
}

/** With these moves, a note only arms its bug. It is not listed, and has no effect. */
export const unlistedNotes = (mode: Mode): Definition => ({
  moves: movesWith((state, move, ctx) => {
    if (move.note === undefined) playIn(mode)(state, move, ctx)
    else state.armedBy = move.note
  })
})

/** Without `fail`, these are the corrected rules. */
export const buggy = (mode: Mode, fail: Failure | null, changes: Definition = {}): AnyGame => {
  const armed = (note: string) => (state: State): void => {
    if (fail && state.armedBy === note) fail(state)
  }
  const deadline = (state: State, ctx: Context): void => {
    armed("deadline")(state)
    deadlineIn(mode)(state, ctx)
  }
  return rulesFor(mode, {
    moves: movesWith(buggyPlay(mode, fail)),
    ...Object.fromEntries(["join", "leave", "away", "back", "step"].map((name) => [name, armed(name)])),
    ...mode.engine !== "tabs" && { onAnswer: armed("onAnswer") },
    ...changes.lifetime && { timers: timersWith(deadline), onWake: armed("onWake") },
    view: (state: State) => fail && state.armedBy === "view" ? failures.throws() : viewOf(state),
    ...changes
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
