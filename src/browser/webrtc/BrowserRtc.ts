/** Peer connections in a browser. `RTCPeerConnection` exists only on a page's main thread. */
import {
  channelClosed,
  hintBacklogBytesMax,
  type RtcCommand,
  type RtcDriver,
  type RtcEvent,
  type RtcRole
} from "./Driver.ts"
import { separately } from "./Probe.ts"

const detailOf = (error: unknown): string => error instanceof Error ? error.message : String(error)

/** A browser may move a connection to a better pair of candidates at any time, and not all of them report that. */
const routeEveryMs = 1_000

/** Whether the selected pair of candidates includes a TURN server. Firefox marks the pair itself. */
const isRelayed = async (connection: RTCPeerConnection): Promise<boolean> => {
  const stats = await connection.getStats()
  const all = Array.from(stats.values())
  const pair = stats.get(all.find(({ type }) => type === "transport")?.selectedCandidatePairId)
    ?? all.find(({ selected }) => selected === true)
  return [pair?.localCandidateId, pair?.remoteCandidateId].map((id) => stats.get(id))
    .some((candidate) => candidate?.candidateType === "relay" || candidate?.relayProtocol !== undefined)
}

const connect = (
  connection: RTCPeerConnection,
  role: RtcRole,
  emit: (event: RtcEvent) => void
): (command: RtcCommand) => void => {
  const fail = (error: unknown): void => emit({ _tag: "closed", detail: detailOf(error) })
  // Both sides create both channels, which saves a round trip.
  const channels = {
    message: connection.createDataChannel("stream", { negotiated: true, id: 0 }),
    hint: connection.createDataChannel("hints", { negotiated: true, id: 1, ordered: false, maxRetransmits: 0 })
  }
  for (const _tag of ["message", "hint"] as const) {
    channels[_tag].binaryType = "arraybuffer"
    channels[_tag].addEventListener("message", ({ data }) => {
      if (data instanceof ArrayBuffer) emit({ _tag, bytes: new Uint8Array(data) })
    })
  }
  const followRoute = async (): Promise<void> => {
    for (let isFirst = true; channels.message.readyState === "open"; isFirst = false) {
      const route = { _tag: "route", isRelayed: await isRelayed(connection).catch(() => false) } as const
      emit(route)
      if (isFirst) emit({ _tag: "open" })
      await new Promise((resolve) => setTimeout(resolve, route.isRelayed ? routeEveryMs : 10 * routeEveryMs))
    }
  }
  channels.message.addEventListener("open", () => void followRoute())
  channels.message.addEventListener("close", () => fail(channelClosed))
  connection.addEventListener("icecandidateerror", ({ errorCode, errorText, url }) => {
    emit({ _tag: "error", url, code: errorCode, detail: errorText })
  })
  connection.addEventListener("connectionstatechange", () => {
    if (connection.connectionState === "failed") fail("no route to the peer")
  })
  connection.addEventListener("icecandidate", ({ candidate }) => {
    if (candidate?.candidate) emit({ _tag: "candidate", candidate: candidate.candidate })
  })
  const describe = async (): Promise<void> => {
    await connection.setLocalDescription()
    emit({ _tag: "description", sdp: connection.localDescription!.sdp })
  }
  if (role === "offer") describe().catch(fail)

  return (command) => {
    switch (command._tag) {
      case "description":
        return void connection.setRemoteDescription({ type: role === "offer" ? "answer" : "offer", sdp: command.sdp })
          .then(role === "answer" ? describe : null).catch(fail)
      case "candidate":
        // One unusable candidate does not rule out the others.
        return void connection.addIceCandidate({ candidate: command.candidate, sdpMLineIndex: 0 }).catch(() => {})
      case "will":
        return
      case "close":
        return connection.close()
      default: {
        const channel = channels[command._tag]
        if (channel.readyState !== "open") return
        if (command._tag === "hint" && channel.bufferedAmount > hintBacklogBytesMax) return
        try {
          channel.send(command.bytes as Uint8Array<ArrayBuffer>)
        } catch (error) {
          fail(error)
        }
      }
    }
  }
}

/** Why this browser cannot make a connection with these servers, or null. */
const objectionTo = (iceServers: Array<RTCIceServer>): string | null => {
  try {
    new RTCPeerConnection({ iceServers }).close()
    return null
  } catch (error) {
    return detailOf(error)
  }
}

/** Browsers have rules of their own beyond `checkIce`, so the entries that this one rejects are left out too. */
const create = (configuration: RTCConfiguration, emit: (event: RtcEvent) => void): RTCPeerConnection => {
  try {
    return new RTCPeerConnection(configuration)
  } catch (error) {
    if (objectionTo([]) !== null) throw error
    const iceServers = separately(configuration.iceServers ?? []).filter((server) => {
      const objection = objectionTo([server as RTCIceServer])
      if (objection === null) return true
      const detail = `ignored, because this browser rejects it: ${objection}`
      queueMicrotask(() => emit({ _tag: "error", url: server.urls, code: 0, detail }))
      return false
    })
    return new RTCPeerConnection({ ...configuration, iceServers: iceServers as Array<RTCIceServer> })
  }
}

export const driver = (configuration: RTCConfiguration): RtcDriver => (role, emit) => {
  try {
    return connect(create(configuration, emit), role, emit)
  } catch (error) {
    // WebRTC is disabled, or the page has too many connections.
    queueMicrotask(() => emit({ _tag: "closed", detail: detailOf(error) }))
    return () => {}
  }
}
