/** Separates what players may know about a room that stays closed from its cause, which can quote hidden state. */
import type { RoomId } from "../../../protocol/Ids.ts"

export interface RoomProblem {
  readonly reason: "migration" | "unloadable"
  /** For players. */
  readonly notice: string
  /** For the log and the operator. */
  readonly detail: string
}

/** `savedBy` is the version of the game that saved the room, or null if that is unknown. */
export const closedRoom = (
  { name, version }: { readonly name: string; readonly version: number },
  room: RoomId,
  savedBy: number | null
): Omit<RoomProblem, "detail"> => {
  if (savedBy === null || savedBy === version) {
    const notice = `Room "${room}" is kept, but this version of the game cannot load it. The log has the details.`
    return { reason: "unloadable", notice }
  }
  const notice = savedBy > version
    ? `Room "${room}" was saved by version ${savedBy} of ${name}, but this server runs version ${version}.`
    : `Room "${room}" cannot be migrated from version ${savedBy} to ${version} of ${name}. The log has the details.`
  return { reason: "migration", notice }
}
