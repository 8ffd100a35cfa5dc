/** A common interface for sending numbered messages, so that all transports are measured in the same way. */
import type { Effect, Scope } from "effect"
import type { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"

/** One publisher and one consumer, each with its own connection. */
export interface Channel {
  /**
   * Completes when the broker confirms the message, or immediately in modes without confirms. Fails if the connection
   * closes first.
   */
  readonly send: (number: number) => Promise<void>
  /** Kills and replaces the consumer. Null if the mode does not support this. */
  readonly replaceConsumer: (() => Promise<void>) | null
  /** Reconnects both ends. */
  readonly reconnect: () => Promise<void>
}

export interface Mode {
  readonly name: string
  /** Whether `send` waits for the broker's confirmation. */
  readonly confirms: boolean
  /** Calls `receive` for each incoming message. */
  readonly open: (receive: (number: number) => void) => Effect.Effect<Channel, BenchError, Scope.Scope>
}

/** About the size of a small game's tick. */
export const messageBytes = 100

export const encode = (number: number): Buffer => {
  const bytes = Buffer.alloc(messageBytes)
  bytes.writeUInt32BE(number)
  return bytes
}

export const decode = (bytes: Uint8Array): number =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(0)
