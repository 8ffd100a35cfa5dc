/** Draws conclusions about a network from the answers of STUN and TURN servers. */
import type { NetworkReport } from "../../protocol/NetworkReport.ts"

/** A public address and port from which a STUN server saw a local socket send. */
export interface Mapping {
  /** Any name for the socket. */
  readonly socket: string
  readonly address: string
  readonly port: number
  /** Whether the address is one of this machine's own. */
  readonly isLocal: boolean
}

export interface Answers {
  /** `rttMs` is null for a server that did not answer. */
  readonly stun: ReadonlyArray<{ readonly host: string; readonly rttMs: number | null }>
  readonly mappings: ReadonlyArray<Mapping>
  readonly turn: ReadonlyArray<{ readonly outcome: "allocated" | "refused" | "unreachable" }>
}

export interface Probed extends Answers {
  /** Why the TURN credentials could not be fetched, or null. */
  readonly credentialsFailure: string | null
  readonly isRelayOnly: boolean
}

/** Only IPv4 counts, since a socket's IPv6 address differs from its IPv4 address without any NAT. */
export const natOf = ({ mappings, stun }: Answers): NetworkReport["nat"] => {
  const seen = mappings.filter(({ address }) => !address.includes(":"))
  if (seen.length === 0) return "unknown"
  if (seen.every(({ isLocal }) => isLocal)) return "none"
  // A server inside the local network sees the local address, which says nothing about the NAT.
  const outside = seen.filter(({ isLocal }) => !isLocal)
  const differ = (a: Mapping, b: Mapping): boolean =>
    a.socket === b.socket && (a.address !== b.address || a.port !== b.port)
  if (outside.some((a) => outside.some((b) => differ(a, b)))) return "strict"
  // Two ports of one host are not enough here, because some NATs choose their port by the destination's address.
  const hosts = new Set(stun.filter(({ rttMs }) => rttMs !== null).map(({ host }) => host))
  return hosts.size >= 2 && outside.length === mappings.length ? "cone" : "unknown"
}

export const reportOf = (
  answers: Probed
): NetworkReport => ({
  stun: answers.stun.length === 0
    ? "unnamed"
    : answers.stun.some(({ rttMs }) => rttMs !== null)
    ? "answered"
    : "silent",
  nat: natOf(answers),
  turn: (["allocated", "refused", "unreachable"] as const)
    .find((best) => answers.turn.some(({ outcome }) => outcome === best)) ?? "unnamed",
  hasCredentialsFailed: answers.credentialsFailure !== null,
  isRelayOnly: answers.isRelayOnly
})
