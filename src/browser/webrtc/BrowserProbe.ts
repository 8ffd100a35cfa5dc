/** Probes the network with a browser's peer connections. */
import { udpCandidateOf } from "./Candidate.ts"
import { gather, type Gathered, type Gatherer } from "./Probe.ts"

const gatherWith = (configuration: RTCConfiguration): Promise<Gathered> =>
  gather(({ candidate, complete, refused }) => {
    const connection = new RTCPeerConnection(configuration)
    connection.createDataChannel("probe")
    connection.addEventListener("icecandidate", (event) => {
      if (event.candidate === null) complete()
      else candidate(udpCandidateOf(event.candidate.candidate))
    })
    // Codes from 700 on are the browser's own, and mean that no answer came.
    connection.addEventListener(
      "icecandidateerror",
      ({ errorCode }) => errorCode >= 400 && errorCode < 600 && refused()
    )
    connection.setLocalDescription().catch(() => {})
    return () => connection.close()
  }, ({ type }) => type === "relay")

export const gatherer: Gatherer = {
  stun: async (urls) => {
    // A connection does not say which server a candidate came from, and merges equal answers.
    const [together, ...each] = await Promise.all(
      [urls, ...urls.map((url) => [url])].map((some) => gatherWith({ iceServers: some.map((url) => ({ urls: url })) }))
    )
    return { each, together: together!.candidates }
  },
  turn: (server) => gatherWith({ iceServers: [server as RTCIceServer], iceTransportPolicy: "relay" })
}
