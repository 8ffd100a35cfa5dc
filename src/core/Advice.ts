/** Troubleshooting advice, shared by the page, the status and the log. */
import type { Unanswered } from "../protocol/Discovery.ts"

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
