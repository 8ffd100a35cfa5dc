/** Logs refused links: as a warning, once, if the user may need to act on it, and otherwise at debug level. */
import { Effect } from "effect"
import type { OtherProtocols } from "../sockets/OtherProtocols.ts"
import type { Link } from "./Link.ts"
import { otherProtocolOf, otherVersionOf, type Refusal } from "./LinkProtocol.ts"
import * as LinkRules from "./LinkRules.ts"

const warningsMax = 256

export class RefusalLog {
  private readonly warned = new Set<string>()

  constructor(private readonly otherProtocols: OtherProtocols | undefined) {}

  /** A link has come up, so earlier refusals of this node or address no longer count. */
  linked({ handshake, wire }: Link): void {
    if (this.otherProtocols === undefined) return
    const [{ nowMs, update }, { name, peerId, unmigrated }] = [this.otherProtocols, handshake.other!]
    for (const node of [peerId, wire.remote]) update.linked(node, nowMs())
    update.introduced(peerId, name, unmigrated, nowMs())
  }

  /** `ours` is true if this node refused. */
  add(
    { expected, handshake: { me, other, stranger }, role, wire }: Link,
    refusal: Refusal,
    ours: boolean
  ): Effect.Effect<void> {
    const version = otherVersionOf(refusal, ours)
    if (version !== null && this.otherProtocols !== undefined) {
      const { nowMs, update } = this.otherProtocols
      const introduced = stranger && { name: stranger.name, saves: stranger.incarnation > 0 }
      const node = stranger?.peerId ?? expected ?? wire.remote
      update.refused(node, wire.remote, version, introduced, nowMs())
      update.isSuperseded ||= version > me.gameVersion && (stranger?.migratesFrom ?? Infinity) <= me.gameVersion
    }
    // A compatible node has answered at this address, but may have been linked by its own dial already.
    if (other !== null) this.otherProtocols?.update.linked(wire.remote, this.otherProtocols.nowMs())
    const protocol = otherProtocolOf(refusal, ours)
    if (protocol !== null) {
      return this.otherProtocols?.add({ address: wire.ends?.there ?? wire.remote, name: null, protocol }) ?? Effect.void
    }
    const note = { remote: wire.remote, reason: refusal.reason, detail: refusal.detail, by: ours ? "us" : "them" }
    const key = `${refusal.reason} ${refusal.detail}`
    if (!LinkRules.isActionable(refusal, role, ours) || this.warned.has(key) || this.warned.size >= warningsMax) {
      return Effect.logDebug("link refused", note)
    }
    this.warned.add(key)
    return Effect.logWarning("link refused", note)
  }
}
