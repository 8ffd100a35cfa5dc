/** The layers that a tab runs above its links in either role. Nothing here may import the engine's code. */
import { Effect, Layer } from "effect"
import * as MembersLinks from "../links/MembersLinks.ts"
import { TabRole } from "./TabRole.ts"

const everyTabIsReplica = Layer.effectDiscard(Effect.map(TabRole, ({ start }) => start()))

export const layer = everyTabIsReplica.pipe(
  Layer.provideMerge(MembersLinks.layerPrivate)
)
