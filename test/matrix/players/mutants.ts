/** Mutants of the rules by which results reach players, and the queue guards its rooms. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const store = "layers/host/players/PlayerStore.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "recognising a result that has been settled",
    edits: [edit(store, "row === undefined || (yield* this.outcomeOf(chain, key)) !== null", "row === undefined")],
    scenario: "counts a result once although it is delivered again",
    caughtBy: /^repeated/
  },
  {
    lacks: "storing a refusal under its key",
    edits: [edit(store, "if (key === undefined) return refused(reason)", "if (true) return refused(storable(reason))")],
    scenario: "refuses an update that exceeds the size limit, also once there is space again",
    caughtBy: /^applied/
  },
  {
    lacks: "following a guest who has signed in",
    edits: [edit(store, "return row?.successor == null\n", "return true\n")],
    scenario: "keeps a result while settle fails, lets it follow a sign-in, and never recreates an erased account",
    caughtBy: /^lost/
  },
  {
    lacks: "reading the saved data again for each match",
    edits: [edit("core/room/Stakes.ts", "record === undefined || one.account === undefined ?", "true ?")],
    scenario: "settles a rated match once although its host dies, and shows the new data to an unrated rematch",
    caughtBy: /^stale/
  },
  {
    lacks: "admitting only the lineup",
    edits: [edit("core/room/queue/Lineups.ts", "if (state.lineup !== undefined) {", "if (false) {")],
    scenario: "makes a player who leaves lose while their team wins, and admits no stranger or bot",
    caughtBy: /^stranger/
  }
]
