/** The layers that a tab runs above its links in either role. Nothing here may import the engine's code. */
import { Effect, Layer, Schedule } from "effect"
import { background } from "../../services/node/Supervisor.ts"
import { PageThread } from "../../services/tab/PageThread.ts"
import * as MembersLinks from "../network/links/MembersLinks.ts"
import * as CheckpointLinks from "./CheckpointLinks.ts"
import * as Company from "./Company.ts"
import * as Directory from "./Directory.ts"
import * as DirectoryExchange from "./DirectoryExchange.ts"
import * as PartyLinks from "./PartyLinks.ts"
import * as PartyMoves from "./PartyMoves.ts"
import * as Roles from "./Roles.ts"
import * as RoomOrders from "./RoomOrders.ts"
import * as StoredCheckpoint from "./StoredCheckpoint.ts"
import * as TunnelsLinks from "./tunnel/TunnelsLinks.ts"

const speedChecks = Schedule.union(Schedule.exponential(1_000), Schedule.spaced(120_000))

const checkSpeed = Effect.gen(function*() {
  const directory = yield* Directory.Directory
  const page = yield* PageThread
  const check = Effect.tap(page.isSlow, (isSlow) => directory.set({ isSlow: isSlow || undefined }))
  yield* Effect.repeat(check, { schedule: speedChecks, while: (isSlow) => isSlow })
})

/** Marks the card of a slow tab. The device may only have been busy, so the check is repeated until it passes. */
const speedCheck: Layer.Layer<never, never, Directory.Directory> = Layer.scopedDiscard(
  background("speed check", checkSpeed)
)

export const layer = Roles.layer.pipe(
  Layer.provideMerge(CheckpointLinks.layer),
  Layer.provideMerge(RoomOrders.layer),
  Layer.provideMerge(TunnelsLinks.layer),
  Layer.provideMerge(DirectoryExchange.layer),
  Layer.provideMerge(Company.layer),
  Layer.provideMerge(StoredCheckpoint.layer),
  Layer.provideMerge(PartyLinks.layer),
  Layer.provideMerge(PartyMoves.layer),
  Layer.provideMerge(speedCheck),
  Layer.provideMerge(Directory.layer),
  Layer.provideMerge(MembersLinks.layerPrivate)
)
