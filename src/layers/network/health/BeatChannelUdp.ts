/** Sends heartbeats as UDP datagrams. */
import { Effect, Layer } from "effect"
import { deafFactor } from "../../../core/election/health/State.ts"
import type { Heartbeat } from "../../../protocol/Heartbeat.ts"
import { BeatChannel, BeatError } from "../../../services/network/BeatChannel.ts"
import type { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig, type Timeouts } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { everywhere, recheck } from "../sockets/Networks.ts"
import * as UdpSocket from "../udp/UdpSocket.ts"
import * as HeartbeatIntake from "./HeartbeatIntake.ts"

export interface Options {
  /** The local IPv4 address to listen on, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * The UDP port to listen on.
   * @default any free port
   */
  readonly port?: number | undefined
}

/**
 * Whether the peer that a heartbeat goes to has just fallen silent. This machine's address may have changed, and the
 * node must then reconnect before its peers take it for deaf.
 */
const isUnanswered = ({ echoAgeMs, idle, rests }: Heartbeat, { beatEveryMs, suspectAfterMs }: Timeouts): boolean =>
  rests !== true && idle !== "patient" && echoAgeMs > 2 * beatEveryMs && echoAgeMs < deafFactor * suspectAfterMs

const make = Effect.fnUntraced(function*({ address, port = 0 }: Options) {
  const config = yield* ClusterConfig
  const intake = yield* HeartbeatIntake.make
  const place = `UDP port ${port}${address === everywhere ? "" : ` of ${address}`}`
  const socket = yield* UdpSocket.open({ address, port }).pipe(
    Effect.mapError((error) =>
      new BeatError(
        error.code === "EADDRINUSE"
          ? { reason: "port", detail: `${place} is taken by another program. Choose another.` }
          : error.code === "EADDRNOTAVAIL"
          ? { reason: "address", detail: `${address} is not an address of this machine. Choose one that is.` }
          : { reason: "network", detail: `Cannot listen for heartbeats on ${place}: ${error.message}` }
      )
    )
  )
  const run = yield* runner("heartbeat socket")
  socket.on("message", intake.receive)
  socket.on("error", (error) => run(Effect.logDebug("heartbeat socket error", { detail: error.message })))
  // Send errors are ignored, since any heartbeat may be lost.
  const lost = () => {}
  return {
    port: socket.address().port,
    send: ({ address, beatPort, peerId }, heartbeat) =>
      beatPort === null
        ? Effect.succeed(false)
        : Effect.sync(() => {
          if (isUnanswered(heartbeat, config)) recheck()
          const datagram = intake.encode(peerId, heartbeat)
          if (datagram !== null) socket.send(datagram, beatPort, address, lost)
          return datagram !== null
        }),
    protect: intake.protect,
    take: intake.take,
    rejected: intake.rejected
  } satisfies BeatChannel["Type"]
})

/** Provides `BeatChannel` over UDP. Fails with `BeatError` if the address or port cannot be bound. */
export const layer = (options: Options): Layer.Layer<BeatChannel, BeatError, NodeIdentity | ClusterConfig> =>
  Layer.scoped(BeatChannel, make(options))
