/** The default election, in which the highest id hosts. With a quorum, it runs on a Raft group. */
import { Effect, Layer, Option } from "effect"
import { RaftGroupStorage } from "../../../services/consensus/RaftGroupStorage.ts"
import { Election } from "../../../services/Election.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as RaftGroupLinks from "../group/RaftGroupLinks.ts"
import * as RaftGroupStorageMemory from "../group/RaftGroupStorageMemory.ts"
import * as BullyDriver from "./BullyDriver.ts"
import * as RaftDriver from "./RaftDriver.ts"

const storage = Layer.unwrapEffect(Effect.map(
  Effect.serviceOption(RaftGroupStorage),
  Option.match({ onNone: () => RaftGroupStorageMemory.layer, onSome: Layer.succeed(RaftGroupStorage) })
))

const withQuorum = Layer.scoped(Election, RaftDriver.make("bully")).pipe(
  Layer.provide(RaftGroupLinks.layer()),
  Layer.provide(storage)
)

/**
 * Provides `Election`. The live node with the highest id becomes the host.
 *
 * With `quorum`, it stores its votes in a `RaftGroupStorage` if you provide one. Otherwise a restarted node rejoins on the
 * strength of its stored identity, which takes about a second longer.
 */
export const layer: typeof BullyDriver.layer = Layer.unwrapEffect(
  Effect.map(ClusterConfig, ({ quorum }) => quorum ? withQuorum : BullyDriver.layer)
)
