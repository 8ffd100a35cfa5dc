/** The benchmarks that ship with the program. `../Bench.ts` loads this module only when one of them may be needed. */
import * as Cluster from "./Cluster.ts"
import * as ClusterCpu from "./ClusterCpu.ts"
import * as Failover from "./Failover.ts"
import * as Hosted from "./Hosted.ts"
import * as Lan from "./Lan.ts"
import * as Soak from "./Soak.ts"
import * as Start from "./Start.ts"
import * as Undisturbed from "./Undisturbed.ts"

export const commands = [
  Cluster.command,
  ClusterCpu.command,
  Failover.command,
  Hosted.command,
  Lan.command,
  Soak.command,
  Start.command,
  Undisturbed.command
] as const
