/** The refusals of a room that is kept until it has been repaired. */

/** Whether the reason means that the room has been kept, with its seats, and continues once it has been repaired. */
export const awaitsRepair = (reason: string): reason is "migration" | "unloadable" =>
  reason === "migration" || reason === "unloadable"
