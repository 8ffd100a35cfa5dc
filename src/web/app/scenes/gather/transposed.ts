/** Gather with x and y swapped, for upright phones. The rules treat both axes alike, so it plays the same. */
import type { GatherView } from "../../../../games/gather/Schemas.ts"
import type { Direction, Frame } from "../../../Scene.ts"

export const transposedDirection = ({ dx, dy }: Direction): Direction => ({ dx: dy, dy: dx })

export const transposed = (frame: Frame<GatherView>): Frame<GatherView> => ({
  ...frame,
  points: Object.fromEntries(Object.entries(frame.points).map(([name, [x, y]]) => [name, [y!, x!]])),
  view: {
    ...frame.view,
    gatherables: frame.view.gatherables.map((gem) => ({ ...gem, x: gem.y, y: gem.x })),
    players: Object.fromEntries(
      Object.entries(frame.view.players).map((
        [seat, player]
      ) => [seat, { ...player, ...transposedDirection(player), x: player.y, y: player.x }])
    )
  }
})
