import type { GameRoom } from "hostless/client"
import type game from "../game.ts"
import type { View } from "../schemas.ts"

/** The room's views and moves take their types from the game. */
export interface RoomProps {
  readonly room: GameRoom<typeof game>
}

/** For the parts of the page that show a match. Before the first one, there is no view. */
export interface MatchProps extends RoomProps {
  readonly view: View
}

declare module "react" {
  interface CSSProperties {
    "--color"?: string
    "--left"?: number
  }
}
