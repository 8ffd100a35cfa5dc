/** Mutants of the rules by which a match gets its places and its order of play. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"

const ranking = "core/room/results/Ranking.ts"

export const mutants: ReadonlyArray<Mutant<string>> = [
  {
    lacks: "ranking by teams",
    edits: [edit(ranking, "team ?? -seat", "-seat")],
    scenario: "teams and ratings",
    caughtBy: /^places/
  },
  {
    lacks: "placing a replaced player last",
    edits: [edit("core/room/results/Results.ts", "state.match?.substituted.includes(seat)", "false")],
    scenario: "ratings and bots",
    caughtBy: /^places/
  },
  {
    lacks: "alternating between teams",
    edits: [edit("games/form/PlayOrder.ts", "order: laps.flat()", "order: teams.flat()")],
    scenario: "teams and turns",
    caughtBy: /^order/
  },
  {
    lacks: "rating a leaver apart from the team",
    edits: [edit("core/room/results/Ratings.ts", "player === undefined || hasForfeited(player)", "false")],
    scenario: "teams and turns and breaks and parties and ratings and bots and leavers and rematches and rewinding",
    caughtBy: /^rating/
  }
]
