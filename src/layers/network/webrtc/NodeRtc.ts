/** Peer connections in Node, through the optional package `node-datachannel`. */
import { Effect } from "effect"
import type * as DataChannels from "node-datachannel"
import type { DataChannel, PeerConnection, RtcConfig } from "node-datachannel"
import {
  channelClosed,
  deferred,
  hintBacklogBytesMax,
  type IceServer,
  type RtcCommand,
  type RtcDriver,
  type RtcEvent,
  type RtcRole
} from "../../../browser/webrtc/Driver.ts"
import { LinkError } from "../../../services/PeerLinks.ts"
import { attempt } from "../sockets/HandlerErrors.ts"
import { isMissing } from "../sockets/Missing.ts"
import { everywhere } from "../sockets/Networks.ts"
import * as NodeIceServers from "./NodeIceServers.ts"
import { withholding } from "./PublicCandidates.ts"
import { TurnGate } from "./TurnGate.ts"

type Library = Pick<typeof DataChannels, "PeerConnection">

const library = "node-datachannel"

const detailOf = (error: unknown): string => error instanceof Error ? error.message : String(error)

/** A peer that reads nothing must not fill the memory. Browsers have the same limit. */
const backlogBytesMax = 16 * 1024 * 1024

/**
 * Browsers hide their addresses behind mDNS names, which the library would look up in the DNS. There is no need: it
 * learns the address from the browser's first packet.
 */
const isHidden = (candidate: string): boolean => /\.local /.test(candidate)

const open = (connection: PeerConnection, gate: TurnGate, role: RtcRole, emit: (event: RtcEvent) => void) => {
  const channels: Record<"message" | "hint", DataChannel> = {
    message: connection.createDataChannel("stream", { negotiated: true, id: 0 }),
    hint: connection.createDataChannel("hints", { negotiated: true, id: 1, unordered: true, maxRetransmits: 0 })
  }
  for (const _tag of ["message", "hint"] as const) {
    channels[_tag].onMessage((data) =>
      typeof data === "string" ? undefined : emit({ _tag, bytes: new Uint8Array(data) })
    )
  }
  const reportRoute = (): void => {
    // The connection may have closed since the event.
    const pair = channels.message.isOpen() ? connection.getSelectedCandidatePair() : null
    if (pair !== null) emit({ _tag: "route", isRelayed: pair.local.type === "relay" || pair.remote.type === "relay" })
  }
  channels.message.onOpen(() => {
    reportRoute()
    emit({ _tag: "open" })
  })
  connection.onIceStateChange((state) => {
    if (state === "connected" || state === "completed") gate.open()
    // The channel opens on the first pair that works. The library settles on the best one a few seconds later.
    if (state === "completed") reportRoute()
  })
  channels.message.onClosed(() => emit({ _tag: "closed", detail: channelClosed }))
  connection.onStateChange((state) => {
    if (state === "failed") emit({ _tag: "closed", detail: "no route to the peer" })
  })
  connection.onLocalDescription((sdp) => {
    gate.describe(sdp)
    emit({ _tag: "description", sdp })
  })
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
      case "will":
        // A process that stops closes its links itself.
        return
      case "close":
        channels.message.close()
        channels.hint.close()
        return connection.close()
      default: {
        const channel = channels[command._tag]
        if (channel.bufferedAmount() > backlogBytesMax) throw new Error("the peer does not read its messages")
        const isStale = command._tag === "hint" && channel.bufferedAmount() > hintBacklogBytesMax
        if (channel.isOpen() && !isStale) channel.sendMessageBinary(command.bytes)
      }
    }
  }
}

/** Loads the library. Fails with `LinkError` if it is not installed or has no binary for this machine. */
export const load: Effect.Effect<Library, LinkError> = Effect.tryPromise({
  try: () => import("node-datachannel"),
  catch: (error) =>
    new LinkError({
      reason: "network",
      detail: isMissing(error, library)
        ? `WebRTC needs a package that is not installed. Run "npm install ${library}".`
        : `WebRTC needs the package ${library}, which failed to load: ${detailOf(error).split("\n")[0]}`
    })
})

/** Returns a function that gives the driver for a list of servers. */
export const drivers = Effect.fnUntraced(function*(address: string) {
  const { PeerConnection } = yield* load
  const bindAddress = address === everywhere ? undefined : address
  /** The tunnels are shared, so the newest connection reports their errors. */
  let report = (_event: RtcEvent): void => {}
  const convert = yield* NodeIceServers.make(bindAddress, (error) => report({ _tag: "error", ...error }))
  const driverWith = (iceServers: RtcConfig["iceServers"], gate: TurnGate): RtcDriver => (role, emit) => {
    const config = { iceServers, disableAutoNegotiation: true, ...bindAddress !== undefined && { bindAddress } }
    const orFail = <A>(act: () => A): A | undefined => {
      try {
        return act()
      } catch (error) {
        queueMicrotask(() => emit({ _tag: "closed", detail: detailOf(error) }))
      }
    }
    const guarded: typeof emit = (event) => attempt(() => emit(event))
    report = guarded
    const control = orFail(() => open(new PeerConnection("", config), gate, role, guarded))
    return (command) => orFail(() => control?.(command))
  }
  return (iceServers: ReadonlyArray<IceServer>): RtcDriver => (role, emit) => {
    const gate = new TurnGate(bindAddress)
    const ready = convert(iceServers).then((all) => gate.before(all)).then((servers) => {
      const hasTurn = servers.some((server) => typeof server !== "string")
      return hasTurn ? withholding(driverWith(servers, gate)) : driverWith(servers, gate)
    })
    const control = deferred(ready)(role, emit)
    return (command) => {
      if (command._tag === "close") gate.close()
      control(command)
    }
  }
})
