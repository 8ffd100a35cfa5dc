/** Peer connections in Node, through the optional package `node-datachannel`. */
import { Effect } from "effect"
import type { DataChannel, PeerConnection } from "node-datachannel"
import { LinkError } from "../../services/PeerLinks.ts"
import {
  hintBacklogBytesMax,
  type IceServer,
  type RtcCommand,
  type RtcDriver,
  type RtcEvent
} from "../../webrtc/Driver.ts"
import { attempt } from "../sockets/HandlerErrors.ts"
import { isMissing } from "../sockets/Missing.ts"
import { everywhere } from "../sockets/Networks.ts"

const library = "node-datachannel"

const detailOf = (error: unknown): string => error instanceof Error ? error.message : String(error)

/** The library takes credentials inside the URL. */
const urlsOf = ({ credential = "", urls, username }: IceServer): ReadonlyArray<string> =>
  [urls].flat().map((url) =>
    username === undefined
      ? url
      : url.replace(":", () => `:${encodeURIComponent(username)}:${encodeURIComponent(credential)}@`)
  )

/**
 * Browsers hide their addresses behind mDNS names, which the library would look up in the DNS. There is no need: it
 * learns the address from the browser's first packet.
 */
const isHidden = (candidate: string): boolean => /\.local /.test(candidate)

const open = (connection: PeerConnection, role: "offer" | "answer", emit: (event: RtcEvent) => void) => {
  const channels: Record<"message" | "hint", DataChannel> = {
    message: connection.createDataChannel("stream", { negotiated: true, id: 0 }),
    hint: connection.createDataChannel("hints", { negotiated: true, id: 1, unordered: true, maxRetransmits: 0 })
  }
  for (const _tag of ["message", "hint"] as const) {
    channels[_tag].onMessage((data) =>
      typeof data === "string" ? undefined : emit({ _tag, bytes: new Uint8Array(data) })
    )
  }
  channels.message.onOpen(() => emit({ _tag: "open" }))
  channels.message.onClosed(() => emit({ _tag: "closed", detail: "the data channel closed" }))
  connection.onStateChange((state) => {
    if (state === "failed") emit({ _tag: "closed", detail: "no route to the peer" })
  })
  connection.onLocalDescription((sdp) => emit({ _tag: "description", sdp }))
  // An offer's candidates wait for the answer. If the peer got through earlier, the library would begin DTLS before it
  // has stored the answer's fingerprint, and then reject the certificate or wait a second for a retransmission.
  let withheld: Array<RtcEvent> | null = role === "offer" ? [] : null
  connection.onLocalCandidate((line) => {
    const event = { _tag: "candidate", candidate: line.replace(/^a=/, "") } as const
    if (withheld === null) emit(event)
    else withheld.push(event)
  })
  if (role === "offer") connection.setLocalDescription("offer")

  return (command: RtcCommand): void => {
    switch (command._tag) {
      case "description":
        connection.setRemoteDescription(command.sdp, role === "offer" ? "answer" : "offer")
        if (role === "answer") connection.setLocalDescription("answer")
        for (const event of withheld ?? []) queueMicrotask(() => emit(event))
        withheld = null
        return
      case "candidate":
        try {
          return isHidden(command.candidate) ? undefined : connection.addRemoteCandidate(command.candidate, "0")
        } catch {
          // One unusable candidate does not rule out the others.
          return
        }
      case "close":
        channels.message.close()
        channels.hint.close()
        return connection.close()
      default: {
        const channel = channels[command._tag]
        const isStale = command._tag === "hint" && channel.bufferedAmount() > hintBacklogBytesMax
        if (channel.isOpen() && !isStale) channel.sendMessageBinary(command.bytes)
      }
    }
  }
}

export interface Options {
  /** The local address to use, or `0.0.0.0` for all of them. */
  readonly address: string
  readonly iceServers?: ReadonlyArray<IceServer> | undefined
}

/** Loads the library. Fails with `LinkError` if it is not installed or has no binary for this machine. */
export const driver = Effect.fnUntraced(function*({ address, iceServers = [] }: Options) {
  const { PeerConnection } = yield* Effect.tryPromise({
    try: () => import("node-datachannel"),
    catch: (error) =>
      new LinkError({
        reason: "network",
        detail: isMissing(error, library)
          ? `WebRTC needs a package that is not installed. Run "npm install ${library}".`
          : `WebRTC needs the package ${library}, which failed to load: ${detailOf(error).split("\n")[0]}`
      })
  })
  const config = {
    iceServers: iceServers.flatMap(urlsOf),
    disableAutoNegotiation: true,
    ...(address === everywhere ? {} : { bindAddress: address })
  }
  const made: RtcDriver = (role, emit) => {
    const orFail = <A>(act: () => A): A | undefined => {
      try {
        return act()
      } catch (error) {
        queueMicrotask(() => emit({ _tag: "closed", detail: detailOf(error) }))
      }
    }
    const control = orFail(() => open(new PeerConnection("", config), role, (event) => attempt(() => emit(event))))
    return (command) => orFail(() => control?.(command))
  }
  return made
})
