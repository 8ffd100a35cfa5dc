/** For transports without a separate datagram channel, where heartbeats travel over the links. */
import { Effect, Layer } from "effect"
import { BeatChannel } from "../../../services/network/BeatChannel.ts"

/** A `BeatChannel` that neither sends nor receives. */
export const layer: Layer.Layer<BeatChannel> = Layer.succeed(BeatChannel, {
  port: null,
  send: () => Effect.succeed(false),
  take: Effect.never,
  rejected: Effect.succeed(0)
})
