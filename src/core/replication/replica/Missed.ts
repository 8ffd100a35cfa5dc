/** Decides which states of an ended room are withheld from a client. */
import { phaseOf } from "../../room/Phase.ts"
import type { RoomState } from "../../room/Room.ts"

/**
 * Whether the room ended before a client first saw it. No end notice would follow its views, so the next room would look
 * like a rollback. `seen` is the last state that the client was shown.
 */
export const isMissed = (state: RoomState, seen: RoomState | null | undefined): boolean =>
  !phaseOf(state).isOpen && seen?.seed !== state.seed
