/** Reads the lines that describe ICE candidates (RFC 8839). */

export interface Candidate {
  readonly type: string
  readonly address: string
  readonly port: number
  /** The local address and port behind a reflexive candidate. Browsers usually hide it, and give the same for all. */
  readonly base: string
}

/** Null for anything but a UDP candidate. */
export const udpCandidateOf = (line: string): Candidate | null => {
  const found = /candidate:\S+ \d+ udp \d+ (\S+) (\d+) typ (\w+)(?: raddr (\S+) rport (\d+))?/i.exec(line)
  return found && { address: found[1]!, port: Number(found[2]), type: found[3]!, base: `${found[4]} ${found[5]}` }
}
