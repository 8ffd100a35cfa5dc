/** Keeps a node's IP addresses out of what it sends to its peers. */
import type { RtcDriver } from "./Driver.ts"

const isRelayed = (candidate: string): boolean => candidate.split(" ")[7] === "relay"
const addressOf = (candidate: string): string | undefined => candidate.split(" ")[4]

/** A relayed candidate names the address from which the TURN server was reached. Its foundation is a hash of it. */
const withoutOrigin = (candidate: string): string =>
  `candidate:1 ${candidate.split(" ").slice(1, 8).join(" ")} raddr 0.0.0.0 rport 0`

const withoutCandidates = (sdp: string): string => sdp.replace(/^a=(?:candidate:|end-of-candidates).*\r?\n?/gm, "")

/** Passes on only the local candidates that are on a TURN server, whatever the library has gathered. */
export const hiding = (driver: RtcDriver): RtcDriver => (role, emit) =>
  driver(role, (event) => {
    if (event._tag === "description") {
      emit({ ...event, sdp: withoutCandidates(event.sdp).replace(/IN IP[46] \S+/g, "IN IP4 0.0.0.0") })
    } else if (event._tag !== "candidate") emit(event)
    else if (isRelayed(event.candidate)) emit({ ...event, candidate: withoutOrigin(event.candidate) })
  })

/**
 * For a library that probes every remote candidate from its own socket too, which would show the peer its address. It
 * is given only the candidates on a TURN server that it uses itself.
 */
export const confined = (driver: RtcDriver): RtcDriver => (role, emit) => {
  const servers = new Set<string | undefined>()
  const waiting = new Set<string>()
  const release = (): void => {
    for (const candidate of waiting) {
      if (servers.has(addressOf(candidate)) && waiting.delete(candidate)) control({ _tag: "candidate", candidate })
    }
  }
  const control = driver(role, (event) => {
    emit(event)
    if (event._tag !== "candidate" || !isRelayed(event.candidate)) return
    servers.add(addressOf(event.candidate))
    release()
  })
  return (command) => {
    if (command._tag === "description") return control({ ...command, sdp: withoutCandidates(command.sdp) })
    if (command._tag !== "candidate") return control(command)
    // Other white space could make the library read another address than this code does.
    if (/^[!-~]+(?: [!-~]+)+$/.test(command.candidate) && isRelayed(command.candidate)) waiting.add(command.candidate)
    release()
  }
}
