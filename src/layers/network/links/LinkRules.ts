/**
 * Pure rules that keep at most one link per peer.
 *
 * Of two nodes, the one with the lower id normally dials. A dial from the higher one is accepted too, since it may know
 * an address without knowing which node is there. When two connections compete:
 * - The dialer decides, on receiving `welcome`. If it already has a link, it drops the new connection. Otherwise its
 *   `confirm` replaces any half-open link that the acceptor still holds.
 * - If both dial at once, the lower node's connection wins. Each side drops the other as soon as it sees both. It wins
 *   only once: if it is still pending when the higher node dials again, that dial is accepted.
 * - If two dials from one node overlap, the one with fewer relays wins on both sides, whichever `confirm` arrives last.
 */
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import type { Refusal, Role, Stage } from "./LinkProtocol.ts"

/** A handshake in progress, and what this node knows about the peer. */
export interface Situation {
  readonly me: PeerId
  readonly role: Role
  readonly stage: Stage
  readonly other: Introduction
  /** The introduction of the node already linked under that id, if any. */
  readonly existing: Introduction | null
  /** Whether the existing link came up after this connection began. */
  readonly existingIsNewer: boolean
  /** Whether the existing link has fewer relays than this connection. */
  readonly existingIsShorter?: boolean
  readonly links: number
  /** Whether the peer's address has used up its quota of links. */
  readonly isCrowded: boolean
  readonly putOff: boolean
  /** Whether this node has sent the peer a `hello` and is waiting for `welcome`. */
  readonly dialling: boolean
  /** Whether this node has sent the peer a `welcome` and is waiting for `confirm`. */
  readonly dialled: boolean
}

const direction: Refusal = { reason: "direction", detail: "the lower id dials" }
const linked: Refusal = { reason: "duplicate", detail: "already linked" }

/** Returns the reason to refuse the connection, or null to accept it. */
export const judge = (situation: Situation): Refusal | null => {
  const { dialled, dialling, existing, existingIsNewer, isCrowded, links, me, other, putOff, role, stage } = situation
  if (existing === null && links >= membersMax - 1) {
    return { reason: "full", detail: `the cluster is full (${membersMax} nodes)` }
  }
  if (existing === null && isCrowded) {
    return { reason: "full", detail: "too many nodes from one address; raise the limit with --per-address links=N" }
  }
  if (putOff) return { reason: "later", detail: "disconnected a moment ago; retry later" }
  const first = (role === "dialer") === (me < other.peerId)
  switch (stage) {
    case "hello":
      if (existing !== null && !succeeds(other, existing)) {
        return { reason: "duplicate", detail: `a node with this id is already linked, from ${existing.address}` }
      }
      return !first && dialling ? direction : null
    case "welcome":
      if (existing !== null && other.incarnation <= existing.incarnation) return linked
      return !first && dialled ? direction : null
    case "confirm":
      return existing !== null && existingIsNewer && (!first || situation.existingIsShorter === true) ? linked : null
  }
}

/** Whether a new connection may replace a link: it comes from the same process, or from a later start of the node. */
const succeeds = (other: Introduction, existing: Introduction): boolean =>
  other.incarnation > existing.incarnation ||
  (other.incarnation === existing.incarnation && other.process === existing.process)

/** The refusals that last until somebody changes one of the two nodes. */
const mismatches: ReadonlySet<Refusal["reason"]> = new Set([
  "version",
  "game",
  "settings",
  "locked",
  "removed",
  "key"
])

/** Whether a refusal counts as rejected traffic. The others also occur between healthy nodes of one cluster. */
export const isForeign = ({ reason }: Refusal): boolean =>
  mismatches.has(reason) || reason === "cluster" || reason === "invalid"

/** Whether the user may need to act on a refusal. `ours`: this node refused. */
export const isActionable = ({ reason }: Refusal, role: Role, ours: boolean): boolean =>
  mismatches.has(reason) || reason === "full"
  || (reason === "twin" && ours)
  || (reason === "cluster" && role === "dialer")
  // From the acceptor, `duplicate` means two nodes share an id. From the dialer it only means that both dialled.
  || (reason === "duplicate" && ours === (role === "acceptor"))
