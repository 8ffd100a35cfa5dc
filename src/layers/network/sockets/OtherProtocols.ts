/** The nodes that this one has noticed but cannot link with, because their protocol has another version. */
import { Effect } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { ofOtherProtocol } from "../../../core/diagnosis/Advice.ts"
import type { OtherProtocol } from "../../../protocol/Discovery.ts"
import type { OtherProtocols } from "../../../services/Discovery.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"

/** Such a node is listed for this long after it was last heard. Announcements and dials repeat every few seconds. */
const listedMs = 10_000
/** The senders are not authenticated, so both the list and the number of warnings are bounded. */
const nodesMax = 64

class Table implements OtherProtocols {
  private readonly heard = new Map<string, { readonly node: OtherProtocol; readonly atMs: number }>()
  private readonly warned = new Set<string>()

  constructor(readonly nowMs: () => number) {}

  add({ address, name, protocol }: OtherProtocol): Effect.Effect<void> | null {
    const key = `${address} ${protocol}`
    const node = { address, protocol, name: name ?? this.heard.get(key)?.node.name ?? null }
    setBounded(this.heard, key, { node, atMs: this.nowMs() }, nodesMax)
    if (this.warned.has(key) || this.warned.size >= nodesMax) return null
    this.warned.add(key)
    return Effect.logWarning(ofOtherProtocol(node))
  }

  list(): ReadonlyArray<OtherProtocol> {
    return [...this.heard.values()].filter(({ atMs }) => this.nowMs() - atMs < listedMs).map(({ node }) => node)
      .sort((a, b) => a.address < b.address ? -1 : 1)
  }
}

export const make: Effect.Effect<OtherProtocols> = Effect.map(Monotonic.reader, (nowMs) => new Table(nowMs))
