import type { Room } from "hostless/client"
import type game from "../game.ts"

/** The room's views and actions take their types from the game. */
export interface RoomProps {
  readonly room: Room<typeof game>
}

declare module "react" {
  interface CSSProperties {
    "--color"?: string
    "--left"?: number
  }
}
