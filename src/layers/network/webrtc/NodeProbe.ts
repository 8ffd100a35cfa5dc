/** Probes the network with `node-datachannel`. */
import { Effect, type Scope } from "effect"
import type { RtcConfig } from "node-datachannel"
import { lookup } from "node:dns/promises"
import { setTimeout as sleep } from "node:timers/promises"
import { udpCandidateOf } from "../../../browser/webrtc/Candidate.ts"
import { answerMs, gather, type Gathered, type Gatherer, hostOf, stunUrlOf } from "../../../browser/webrtc/Probe.ts"
import type { LinkError } from "../../../services/PeerLinks.ts"
import { everywhere } from "../sockets/Networks.ts"
import * as NodeIceServers from "./NodeIceServers.ts"
import * as NodeRtc from "./NodeRtc.ts"

const nothing: Gathered = { candidates: [], isComplete: false, isRefused: false }

/** The library would look the name up itself, but that time would count as the server's round trip. */
const resolve = (host: string): Promise<string | null> =>
  host.startsWith("[") ? Promise.resolve(host) : Promise.race([
    lookup(host, { family: 4 }).then(({ address }) => address, () => null),
    sleep(answerMs, null, { ref: false })
  ])

/** `address` is the local address to use, or `0.0.0.0` for all of them. */
export const gatherer = Effect.fnUntraced(
  function*(address: string): Effect.fn.Return<Gatherer, LinkError, Scope.Scope> {
    const { PeerConnection } = yield* NodeRtc.load
    const bindAddress = address === everywhere ? undefined : address
    const convert = yield* NodeIceServers.make(bindAddress, () => {})
    const common = { disableAutoNegotiation: true, ...bindAddress !== undefined && { bindAddress } }
    const gatherWith = (config: RtcConfig): Promise<Gathered> =>
      gather(({ candidate, complete }) => {
        const connection = new PeerConnection("", { ...common, ...config })
        connection.onLocalCandidate((line) => candidate(udpCandidateOf(line)))
        connection.onGatheringStateChange((state) => state === "complete" ? complete() : undefined)
        const channel = connection.createDataChannel("probe")
        // The library releases a closed connection's resources from these two listeners.
        connection.onStateChange(() => {})
        channel.onClosed(() => {})
        connection.setLocalDescription("offer")
        return () => {
          channel.close()
          connection.close()
        }
      })
    return {
      stun: async (urls) => {
        const addresses = await Promise.all(urls.map((url) => resolve(hostOf(url))))
        // A connection asks only one STUN server, so there is one for each. Multiplexing makes them share a socket.
        const each = await Promise.all(urls.map(async (url, at) => {
          const server = addresses[at]!
          if (server === null) return nothing
          return {
            ...await gatherWith({ iceServers: [url.replace(hostOf(url), server)], enableIceUdpMux: true }),
            server
          }
        }))
        return { each, together: each.flatMap(({ candidates }) => candidates) }
      },
      turn: async (server) => {
        const gathered = await gatherWith({
          iceServers: await convert([server]).catch(() => []),
          iceTransportPolicy: "relay"
        })
        // Over TCP, only an answer from the server ends the gathering.
        return { ...gathered, isRefused: gathered.isComplete && stunUrlOf(server.urls) === null }
      }
    }
  }
)
