/** Peer connections in a browser. `RTCPeerConnection` exists only on a page's main thread. */
import {
  hintBacklogBytesMax,
  type IceServer,
  type RtcCommand,
  type RtcDriver,
  type RtcEvent,
  type RtcRole
} from "./Driver.ts"

const detailOf = (error: unknown): string => error instanceof Error ? error.message : String(error)

const connect = (
  iceServers: ReadonlyArray<IceServer>,
  role: RtcRole,
  emit: (event: RtcEvent) => void
): (command: RtcCommand) => void => {
  const connection = new RTCPeerConnection({ iceServers: iceServers as Array<RTCIceServer> })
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
  channels.message.addEventListener("open", () => emit({ _tag: "open" }))
  channels.message.addEventListener("close", () => fail("the data channel closed"))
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

export const driver = (iceServers: ReadonlyArray<IceServer>): RtcDriver => (role, emit) => {
  try {
    return connect(iceServers, role, emit)
  } catch (error) {
    // WebRTC is disabled, the page has too many connections, or an ICE server's URL is invalid.
    queueMicrotask(() => emit({ _tag: "closed", detail: detailOf(error) }))
    return () => {}
  }
}
