/** Troubleshooting advice, shared by the page, the status and the log. */
import { type OtherProtocol, protocolVersion, type Unanswered } from "../../protocol/Discovery.ts"
import { readable } from "../../protocol/Ids.ts"

/**
 * Advice for a node that does not answer. Both nodes dial, so it is enough for one of them to know an address that
 * works.
 */
export const ofUnanswered = ({ address, connects, here, name }: Unanswered): string =>
  connects
    ? `${name} accepts connections at ${address} but does not answer. The network may be dropping large packets, as some `
      + "VPNs do, or that machine may be overloaded."
    : `${name} was discovered at ${address} but does not answer. Allow Node.js through the firewall on that machine, or start hostless `
      + `there with --peer ${here}.`

export const ofOtherProtocol = ({ address, name, protocol }: OtherProtocol): string =>
  `${name ?? "The node"} at ${readable(address)} uses protocol version ${protocol} and cannot play with this node, `
  + `which uses version ${protocolVersion}. Upgrade hostless ${protocol < protocolVersion ? "there" : "here"}.`
