/** Builds a node's `LinkMesh` from its services, and enforces the handshake timeout while the scope is open. */
import { Effect, FiberId } from "effect"
import { AddressLimits } from "../../../services/clients/AddressLimits.ts"
import { Discovery } from "../../../services/Discovery.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { BeatChannel } from "../../../services/network/BeatChannel.ts"
import { InvitationChanges } from "../../../services/network/InvitationChanges.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { MessageTap } from "../../../services/node/Tracing.ts"
import * as OtherProtocols from "../sockets/OtherProtocols.ts"
import type { Link } from "./Link.ts"
import type { DialOutcome } from "./Link.ts"
import { LinkMesh, type MeshOptions } from "./LinkMesh.ts"
import { Overlay } from "./Overlay.ts"
import * as OwnIntroduction from "./OwnIntroduction.ts"
import * as Privacy from "./Privacy.ts"

export interface ManagedMesh {
  readonly mesh: LinkMesh
  /** `LinkMesh.begin`, plus the handshake timeout. */
  readonly attach: LinkMesh["begin"]
}

/** Creates this node's mesh. Closing the scope notifies all peers that the node has left. */
export const make = Effect.fnUntraced(function*(options: MeshOptions) {
  const clock = yield* Effect.clock
  const me = yield* OwnIntroduction.make(options.nonce)
  const run = yield* runner("peer links")
  const nowNanos = () => clock.unsafeCurrentTimeNanos()
  const attach: ManagedMesh["attach"] = (role, expected, wire, settled, via = []) => {
    const usualMs = mesh.table.handshakeMs(via)
    const expire = Effect.gen(function*() {
      yield* Effect.sleep(usualMs)
      const measuredMs = link.wire.handshakeMs?.() ?? 0
      if (measuredMs > usualMs) yield* Effect.sleep(measuredMs - usualMs)
      mesh.expire(link)
    })
    const timer = run(expire)
    const onSettled = (outcome: DialOutcome) => {
      timer.unsafeInterruptAsFork(FiberId.none)
      settled?.(outcome)
    }
    const link: Link = mesh.begin(role, expected, wire, onSettled, via)
    return link
  }
  const { links: perAddressMax } = yield* AddressLimits
  const privacy = yield* Privacy.make(run)
  const otherProtocols = (yield* Discovery).otherProtocols ?? (yield* OtherProtocols.make)
  const mesh = new LinkMesh(
    {
      perAddressMax,
      overlay: yield* Overlay,
      privacy,
      tap: yield* MessageTap,
      otherProtocols,
      ...options
    },
    me,
    yield* MessageQueues,
    nowNanos,
    (effect) => run(effect),
    attach
  )
  const invitations = yield* InvitationChanges
  invitations.listen((next) => {
    privacy?.moveTo(next)
    // These have begun their handshake with the old invitation.
    for (const link of Array.from(mesh.table.pending)) mesh.abort(link)
  })
  if (privacy !== undefined) (yield* BeatChannel).protect?.(mesh.heartbeats)
  if (privacy !== undefined && (yield* ClusterConfig).guest === true) {
    run(Privacy.warnIfNobodyFound(mesh.service()))
  }
  yield* Effect.addFinalizer(() => Effect.sync(() => mesh.close()))
  return { mesh, attach }
})
