/** The description of Gather that the browser and the terminal share. */
import type { SceneDescription } from "../../../../browser/scene/Scene.ts"
import { gatherRules } from "../../../games/gather/Field.ts"
import { Gather } from "../../../games/gather/Gather.ts"
import type { GatherInput, GatherView } from "../../../games/gather/Schemas.ts"
import { words } from "../../words/words.ts"

export const gatherDescription: SceneDescription<GatherInput, GatherView> = {
  game: Gather,
  aspect: gatherRules.width / gatherRules.height,
  scoreMax: null,
  goal: words.gather.goal(gatherRules.pointsToWin, gatherRules.roundsToWin),
  press: words.gather.dash,
  breakMs: ({ phase }) =>
    phase.name === "celebrating"
      ? 1_000 * (phase.of === "game" ? gatherRules.triumphTicks : gatherRules.celebrationTicks) / gatherRules.tickRate
      : 0,
  snapBeyond: 120,
  track: ({ players }) => {
    const points: Record<string, readonly [number, number]> = {}
    for (const seat of Object.keys(players)) points[seat] = [players[seat]!.x, players[seat]!.y]
    return points
  },
  standings: ({ scoreboard }) =>
    Object.entries(scoreboard).map(([seat, { rounds, score }]) => ({ seat: Number(seat), score, gamesWon: rounds }))
}
