/**
 * A Chrome without UDP reaches TURN over TCP or TLS. Its checks then need a repair, which `TurnGate` can make only on
 * this node's own TURN route. So a browser built on libwebrtc gets this node's public addresses only once it has shown
 * that it can use UDP. Otherwise the library would settle on a route from its own socket, on which no check succeeds.
 */
import { udpCandidateOf } from "../../../browser/webrtc/Candidate.ts"
import type { RtcDriver } from "../../../browser/webrtc/Driver.ts"
import { isPrivate } from "../../../core/network/IpAddress.ts"

const isPublic = (line: string): boolean => {
  const { address = "", type = "relay" } = udpCandidateOf(line) ?? {}
  return type !== "relay" && !isPrivate(address)
}

/** libwebrtc leaves the user name of a description's origin empty. */
const isLibwebrtc = (sdp: string): boolean => /^o=- /m.test(sdp)

/** The first byte of a relayed candidate's priority is 0 for TLS, 1 for TCP and 2 for UDP. */
const udpRelayPriorityMin = 2 << 24

const showsUdp = (line: string): boolean => {
  const type = udpCandidateOf(line)?.type
  return type === "srflx" || (type === "relay" && Number(line.split(" ")[3]) >= udpRelayPriorityMin)
}

export const withholding = (driver: RtcDriver): RtcDriver => (role, emit) => {
  let withheld: Array<string> | null = []
  const release = (): void => {
    for (const candidate of withheld ?? []) queueMicrotask(() => emit({ _tag: "candidate", candidate }))
    withheld = null
  }
  const control = driver(role, (event) => {
    if (withheld !== null && event._tag === "candidate" && isPublic(event.candidate)) withheld.push(event.candidate)
    else emit(event)
  })
  return (command) => {
    control(command)
    if (command._tag === "description" && !isLibwebrtc(command.sdp)) release()
    if (command._tag === "candidate" && showsUdp(command.candidate)) release()
  }
}
