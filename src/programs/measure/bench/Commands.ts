/** The benchmarks that ship with the program. `../Bench.ts` loads this module only when one of them may be needed. */
import * as Failover from "./Failover.ts"
import * as Hosted from "./Hosted.ts"

export const commands = [Failover.command, Hosted.command] as const
