/** The part of a node's introduction that is the same on all its links. */
import { Effect, Option } from "effect"
import { headOf } from "../../core/RoomStore.ts"
import { processOf } from "../../core/Twins.ts"
import { protocolVersion } from "../../protocol/Discovery.ts"
import type { Introduction } from "../../protocol/Handshake.ts"
import { eventFormat } from "../../protocol/Suspension.ts"
import { Accounts } from "../../services/Accounts.ts"
import { Application } from "../../services/Application.ts"
import { BeatChannel } from "../../services/BeatChannel.ts"
import { ClientPort } from "../../services/ClientPort.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { SharedPage } from "../../services/SharedPage.ts"
import { failures } from "../sockets/FailedMigrations.ts"

export type OwnIntroduction = Omit<Introduction, "nonce" | "address">

/** `nonce` returns a unique 128-bit value in hex. */
export const make = Effect.fnUntraced(function*(nonce: () => string) {
  const identity = yield* NodeIdentity
  const config = yield* ClusterConfig
  const application = yield* Application
  const clock = yield* Effect.clock
  const olderVersions = Object.keys(Option.getOrNull(yield* Effect.serviceOption(CurrentGame))?.migrations ?? {})
  const [failed] = yield* failures
  const me: OwnIntroduction = {
    version: protocolVersion,
    cluster: config.cluster,
    game: application.name,
    gameVersion: application.version,
    ...(olderVersions.length > 0 && { migratesFrom: Math.min(...olderVersions.map(Number)) }),
    ...(failed && { unmigrated: headOf(failed.old) }),
    gameShape: application.shape ?? 0,
    eventFormat,
    // A quorum runs on Raft. Earlier releases had another protocol for it, and must not link with this one.
    election: config.quorum ? "raft" : config.election,
    quorum: config.quorum,
    // Runners serve no clients and gateways never link with each other, so neither has to agree with its peers.
    ...(application.version > 0 && (yield* Accounts) !== null && { accounts: true }),
    peerId: identity.peerId,
    incarnation: identity.incarnation,
    process: identity.incarnation > 0 ? processOf(clock.unsafeCurrentTimeMillis(), nonce()) : nonce(),
    name: identity.name,
    beatPort: (yield* BeatChannel).port,
    clientPort: yield* ClientPort,
    page: yield* SharedPage,
    preempts: config.preempt,
    auth: "none"
  }
  return me
})
