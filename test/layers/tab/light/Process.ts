/** A node without any of a tab's layers, which joins a classroom as `hostless serve` would. */
import { Context, Effect, Layer } from "effect"
import * as Link from "../../../../src/browser/client/tab/Link.ts"
import { idOfKey } from "../../../../src/core/network/noise/KeyedId.ts"
import { keyPairOf } from "../../../../src/core/network/noise/KeyPair.ts"
import { tabSettings } from "../../../../src/core/tab/Settings.ts"
import * as WebRtcWorker from "../../../../src/layers/network/webrtc/WebRtcWorker.ts"
import * as EngineBully from "../../../../src/layers/peer/engine/EngineBully.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterMembers } from "../../../../src/services/network/ClusterMembers.ts"
import { NodeIdentity } from "../../../../src/services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import type { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { Journal, noJournal } from "../../../../src/services/storage/Journal.ts"
import { Pairing, PairingState } from "../../../../src/services/tab/Pairing.ts"
import type { Classroom } from "./Classroom.ts"

type Runner = <A, E>(
  effect: Effect.Effect<A, E, Layer.Layer.Success<typeof EngineBully.layer> | PeerLinks>
) => Promise<A>

/** Resolves to a function that runs effects in the process. It stops once it is removed or locked out. */
export const startProcess = ({ game, internet, link, world }: Classroom): Promise<Runner> => {
  const keyPair = keyPairOf(new Uint8Array(32).fill(7))
  const identity = { keyPair, peerId: idOfKey(keyPair.publicKey), name: "process", incarnation: 1 }
  const node = EngineBully.layer.pipe(
    Layer.provideMerge(WebRtcWorker.layerOver(internet.driversOf(internet.homes++), {})),
    Layer.provide([
      ClusterConfig.layer({ ...tabSettings, invitation: Link.parse(link!).invitation, guest: true }),
      CurrentGame.layer(game),
      Layer.succeed(Pairing, new PairingState(null)),
      Layer.succeed(Journal, noJournal),
      Layer.succeed(NodeIdentity, { ...identity, acceptedBefore: null, accept: () => Effect.void })
    ])
  )
  const run = <A, E>(effect: Effect.Effect<A, E>) =>
    new Promise<A>((onSuccess, onFailure) => world.fork(Effect.matchCause(effect, { onSuccess, onFailure }), "process"))
  return new Promise((resolve, reject) =>
    run(Effect.scoped(Effect.flatMap(Layer.build(node), (context) => {
      resolve((effect) => run(Effect.provide(effect, context)))
      return Effect.ignore(Context.get(context, ClusterMembers).excluded)
    }))).catch(reject)
  )
}
