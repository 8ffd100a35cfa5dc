/** Tells a host which players outlive the node that serves them, as the light clients of a tab do. */
import { Context } from "effect"
import type { MoveTime } from "../../core/host/sequencer/Absences.ts"

export class MovingSeats extends Context.Reference<MovingSeats>()("hostless/MovingSeats", {
  defaultValue: (): MoveTime => () => 0
}) {}
