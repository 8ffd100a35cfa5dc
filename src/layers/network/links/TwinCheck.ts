/** Applies `core/network/Twins` to handshakes: with this node's own id, or with the id of a peer that is already linked. */
import { Schema } from "effect"
import * as Twins from "../../../core/network/Twins.ts"
import type { Introduction } from "../../../protocol/Handshake.ts"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import type { Link } from "./Link.ts"
import type { Refusal, Stage } from "./LinkProtocol.ts"

/** Stops a node whose id is in use by another running node. */
export class TwinError extends DetailedError<TwinError>()("TwinError", { peerId: Schema.String }) {}

/** The name under which `Supervisor` reports a `TwinError`. */
export const twinCheck = "identity check"

/** `other` describes the twin that keeps running. */
export const errorOf = (peerId: string, other: string): TwinError =>
  new TwinError({
    peerId,
    detail: `another running node, ${other}, has the same id (${peerId}), because one data directory is a copy of the `
      + "other. Start this node with a new, empty --data-dir, and leave that directory out of disk images."
  })

/** Like `errorOf`, for runners, which are twins if they advertise the same address. */
export const sharedAddress = (peerId: string, other: string): TwinError =>
  new TwinError({
    peerId,
    detail: `another runner (${other}) is already running with the same address and port, as happens in containers on `
      + "different machines. Start each runner with --advertise HOST:PORT (or GAME_ADVERTISE), set to an address at "
      + "which the others reach it."
  })

/** What the check needs of its mesh. */
export interface TwinOwner {
  readonly nowMs: () => number
  /** Refuses a link that is up. */
  readonly expel: (link: Link, refusal: Refusal) => void
  readonly stop: (other: string) => void
}

const describe = ({ address, name }: Pick<Introduction, "address" | "name">): string => `${name} at ${address}`

const twinOf = (survivor: Introduction): Refusal => ({ reason: "twin", detail: describe(survivor) })

/** A handshake with another process that has this node's id. The dialer decides, once the welcome proves that both run. */
export const ofSelf = (owner: TwinOwner, me: Introduction, other: Introduction, stage: Stage): Refusal | null => {
  if (stage === "hello") return null
  if (!Twins.stops(me, other)) return twinOf(me)
  owner.stop(describe(other))
  return { reason: "self", detail: "this node's own id" }
}

/** A handshake with the id of the peer on `known`. Returns undefined if the usual rules decide. */
export const ofPeer = (
  owner: TwinOwner,
  known: Link,
  link: Link,
  other: Introduction,
  stage: Stage
): Refusal | null | undefined => {
  const linked = known.handshake.other!
  if (!Twins.mayBeTwins(linked, other)) return undefined
  const finding = known.newcomers.meet(other.process, link.serial, owner.nowMs(), known.allowanceMs)
  if (finding._tag === "silent") return undefined
  if (finding._tag === "ping") known.say({ _tag: "ping", number: finding.number })
  if (finding._tag !== "overlap") {
    const reason = other.incarnation > linked.incarnation ? "later" : "duplicate"
    return { reason, detail: `a node with this id is already linked, from ${linked.address}` }
  }
  if (stage === "hello") return null
  if (Twins.stops(other, linked)) return twinOf(linked)
  owner.expel(known, twinOf(other))
  return undefined
}
