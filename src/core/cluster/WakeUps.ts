/**
 * Waking a process costs more than most of its periodic tasks do. Their timers therefore share a grid on the wall clock,
 * which also makes the messages of different peers arrive together. Correctness does not depend on this.
 */

const gridMs = 25
/** Tasks that are this frequent are light, so they share a tick's packets. The others run between two ticks. */
const lightMaxMs = 50
/** Rarer tasks are heavy, and should not all run at once. */
const alignedMaxMs = 250
/** A timer may fire this much too early by the wall clock. */
const earlyMs = 2

/** How long a task with this period should sleep, or null if its period is not on the grid. */
export const alignedPauseMs = (periodMs: number, wallMs: number): number | null => {
  if (periodMs === 0 || periodMs > alignedMaxMs || periodMs % gridMs !== 0) return null
  const offsetMs = periodMs > lightMaxMs ? gridMs : 0
  // A simulated clock may be negative.
  const phaseMs = ((wallMs + offsetMs + earlyMs) % periodMs + periodMs) % periodMs
  return periodMs + earlyMs - phaseMs
}
