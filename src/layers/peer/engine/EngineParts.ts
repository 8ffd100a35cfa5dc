/** The parts that all engines share. */
import { Context, Effect, Layer } from "effect"
import { Rejections } from "../../../services/clients/Rejections.ts"
import { ClusterMembers, type MembersService } from "../../../services/network/ClusterMembers.ts"
import * as Supervision from "../../hosting/faults/Supervision.ts"
import * as FailureDetectorBeats from "../../network/health/FailureDetectorBeats.ts"
import * as StallsWatch from "../../network/health/StallsWatch.ts"
import * as LinkRoutes from "../../network/links/LinkRoutes.ts"
import * as MembersLinks from "../../network/links/MembersLinks.ts"
import * as HostPlacement from "./HostPlacement.ts"
import * as Observation from "./Observation.ts"
import * as Shutdown from "./Shutdown.ts"

/** Set if the node's links, and with them its members, outlive its engine. */
export class OuterMembers extends Context.Reference<OuterMembers>()("hostless/OuterMembers", {
  defaultValue: (): MembersService | null => null
}) {}

const members = Layer.unwrapEffect(
  Effect.map(OuterMembers, (outer) => outer === null ? MembersLinks.layer : Layer.succeed(ClusterMembers, outer))
)

/** Admission of peers and their failure detection, routing of relayed links, and detection of this node's own stalls and failing rules. */
export const health = LinkRoutes.layer.pipe(
  Layer.provideMerge(Supervision.layer),
  Layer.provideMerge(FailureDetectorBeats.layer),
  Layer.provideMerge(StallsWatch.layer),
  Layer.provideMerge(members),
  Layer.provideMerge(Rejections.layer)
)

/** Adds metrics, logs and the handover on release to an `abrupt` engine. */
export const around = Layer.provideMerge(Shutdown.layer, Observation.layer)

export const aroundPlaced = Layer.provideMerge(HostPlacement.layer, around)
