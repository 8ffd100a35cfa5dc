/** Logs refused links: as a warning, once, if the user may need to act on it, and otherwise at debug level. */
import { Effect } from "effect"
import type { OtherProtocols } from "../sockets/OtherProtocols.ts"
import type { Link } from "./Link.ts"
import { otherProtocolOf, type Refusal } from "./LinkProtocol.ts"
import * as LinkRules from "./LinkRules.ts"

const warningsMax = 256

export class RefusalLog {
  private readonly warned = new Set<string>()

  constructor(private readonly otherProtocols: OtherProtocols | undefined) {}

  /** `ours` is true if this node refused. */
  add({ role, wire }: Link, refusal: Refusal, ours: boolean): Effect.Effect<void> {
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
