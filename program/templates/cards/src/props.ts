import type { GameRoom } from "hostless/client"
import type game from "../game.ts"

/** The room's views and moves take their types from the game. */
export interface RoomProps {
  readonly room: GameRoom<typeof game>
}

declare module "react" {
  interface CSSProperties {
    "--color"?: string
  }
}
