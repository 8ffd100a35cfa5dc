/** The nodes that this one has noticed but cannot link with, because their protocol has another version. */
import { Effect } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { ofOtherProtocol } from "../../../core/diagnosis/Advice.ts"
import type { OtherProtocol } from "../../../protocol/Discovery.ts"
import { type Identity, NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"

/** Such a node is listed for this long after it was last heard. Announcements and dials repeat every few seconds. */
const listedMs = 10_000
/** The senders are not authenticated, so both the list and the number of warnings are bounded. */
const nodesMax = 64

export class OtherProtocols {
  private readonly heard = new Map<string, { readonly node: OtherProtocol; readonly atMs: number }>()
  private readonly warned = new Set<string>()

  constructor(readonly nowMs: () => number) {}

  /** Records a node. Returns the warning to log if it is new, and otherwise null. */
  add({ address, name, protocol }: OtherProtocol): Effect.Effect<void> | null {
    const key = `${address} ${protocol}`
    const node = { address, protocol, name: name ?? this.heard.get(key)?.node.name ?? null }
    setBounded(this.heard, key, { node, atMs: this.nowMs() }, nodesMax)
    if (this.warned.has(key) || this.warned.size >= nodesMax) return null
    this.warned.add(key)
    return Effect.logWarning(ofOtherProtocol(node))
  }

  /** The nodes heard recently, by address. */
  list(): ReadonlyArray<OtherProtocol> {
    return [...this.heard.values()].filter(({ atMs }) => this.nowMs() - atMs < listedMs).map(({ node }) => node)
      .sort((a, b) => a.address < b.address ? -1 : 1)
  }
}

/**
 * The table is found through the node's identity. As a service, it would be a new requirement of released layers. As a
 * member of `NodeIdentity`, it would be missing from a user's own identity.
 */
const byNode = new WeakMap<Identity, OtherProtocols>()

/** The table that a node's discovery, links and status share. */
export const ofNode: Effect.Effect<OtherProtocols, never, NodeIdentity> = Effect.map(
  Effect.all([NodeIdentity, Effect.clock]),
  ([identity, clock]) => {
    const table = byNode.get(identity) ?? new OtherProtocols(() => Monotonic.nowMs(clock))
    byNode.set(identity, table)
    return table
  }
)
