/** The parts that all engines share. */
import { Layer } from "effect"
import { Rejections } from "../../services/Rejections.ts"
import * as FailureDetectorBeats from "../health/FailureDetectorBeats.ts"
import * as StallsWatch from "../health/StallsWatch.ts"
import * as LinkWays from "../links/LinkWays.ts"
import * as MembersLinks from "../links/MembersLinks.ts"
import * as HostPlacement from "./HostPlacement.ts"
import * as Observation from "./Observation.ts"
import * as Shutdown from "./Shutdown.ts"

/** Admission of peers and their failure detection, routing of relayed links, and detection of this node's own stalls. */
export const health = LinkWays.layer.pipe(
  Layer.provideMerge(FailureDetectorBeats.layer),
  Layer.provideMerge(StallsWatch.layer),
  Layer.provideMerge(MembersLinks.layer),
  Layer.provideMerge(Rejections.layer)
)

/** Adds metrics, logs and the handover on release to an `abrupt` engine. */
export const around = Layer.provideMerge(Shutdown.layer, Observation.layer)

export const aroundPlaced = Layer.provideMerge(HostPlacement.layer, around)
