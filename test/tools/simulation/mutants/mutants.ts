/** The mutants of a cluster of nodes. Each is caught by the simulator's oracles in a scripted scenario. */
import { clients } from "./clients.ts"
import { elections } from "./elections.ts"
import { events } from "./events.ts"
import { journal } from "./journal.ts"
import { loops } from "./loops.ts"
import { majority } from "./majority.ts"
import { network } from "./network.ts"
import { paths } from "./paths.ts"
import { prediction } from "./prediction.ts"
import { replication } from "./replication.ts"
import { secrets } from "./secrets.ts"
import { stored } from "./stored.ts"
import { upgrades } from "./upgrades.ts"

export const mutants = [
  ...elections,
  ...majority,
  ...replication,
  ...network,
  ...clients,
  ...secrets,
  ...events,
  ...prediction,
  ...journal,
  ...loops,
  ...stored,
  ...upgrades,
  ...paths
]
