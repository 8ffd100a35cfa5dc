/** The part of a node's introduction that is the same on all its links. */
import { Effect } from "effect"
import { processOf } from "../../../core/network/Twins.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import type { Introduction } from "../../../protocol/Handshake.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { ClientPort } from "../../../services/clients/ClientPort.ts"
import { SharedPage } from "../../../services/http/SharedPage.ts"
import { BeatChannel } from "../../../services/network/BeatChannel.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { TrustedKeys } from "../../../services/network/TrustedKeys.ts"
import { Application } from "../../../services/node/Application.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"

export type OwnIntroduction = Omit<Introduction, "nonce" | "address">

/** `nonce` returns a unique 128-bit value in hex. */
export const make = Effect.fnUntraced(function*(nonce: () => string) {
  const identity = yield* NodeIdentity
  const config = yield* ClusterConfig
  const application = yield* Application
  const clock = yield* Effect.clock
  // Runners and gateways of all versions link as version 0, and name no rules.
  const { rules } = application
  const me: OwnIntroduction = {
    version: protocolVersion,
    cluster: config.cluster,
    game: application.name,
    gameVersion: application.version,
    ...(rules && rules.oldest < rules.version && { migratesFrom: rules.oldest }),
    ...(rules && { rules }),
    ...(config.undoVersion !== undefined && { undoes: config.undoVersion }),
    gameShape: application.shape ?? 0,
    // A quorum runs on Raft.
    election: config.quorum ? "raft" : config.election,
    quorum: config.quorum,
    // Runners serve no clients and gateways never link with each other, so neither has to agree with its peers.
    ...(application.version > 0 && (yield* Accounts) !== null && { accounts: true }),
    ...((yield* TrustedKeys) !== null && { hasDatabase: true }),
    peerId: identity.peerId,
    incarnation: identity.incarnation,
    process: identity.incarnation > 0 ? processOf(clock.unsafeCurrentTimeMillis(), nonce()) : nonce(),
    name: identity.name,
    beatPort: (yield* BeatChannel).port,
    clientPort: yield* ClientPort,
    page: yield* SharedPage,
    preempts: config.preempt
  }
  return me
})
