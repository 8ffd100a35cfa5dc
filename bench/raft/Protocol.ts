/** The messages between the benchmark and its node processes, and the format of commands on their TCP connections. */
import { payloadBytes } from "./Load.ts"

/** A node's configuration, passed as its argument. */
export interface Setup {
  /** Starts at 1. */
  readonly n: number
  /** The link addresses of all nodes, in order. */
  readonly places: ReadonlyArray<string>
  /** The directory for its log. */
  readonly directory: string
}

/**
 * From a node to the benchmark. `commands` is its command port, and `leader` is its leader's number, counting from 1.
 */
export type Heard =
  | { readonly _tag: "up"; readonly commands: number }
  | { readonly _tag: "leader"; readonly leader: number | null }
  | { readonly _tag: "failed"; readonly detail: string }

/** A command, with its sequence number on the connection. */
export const requestBytes = 4 + payloadBytes
/** The sequence number, followed by 1 if the command was committed or 0 if not. */
export const answerBytes = 5

export const requestOf = (number: number, command: Uint8Array): Buffer => {
  const bytes = Buffer.allocUnsafe(requestBytes)
  bytes.writeUInt32BE(number, 0)
  bytes.set(command, 4)
  return bytes
}

export const parseRequest = (bytes: Buffer): { readonly number: number; readonly command: Uint8Array } => ({
  number: bytes.readUInt32BE(0),
  command: bytes.subarray(4)
})

export const answerOf = (number: number, committed: boolean): Buffer => {
  const bytes = Buffer.allocUnsafe(answerBytes)
  bytes.writeUInt32BE(number, 0)
  bytes[4] = committed ? 1 : 0
  return bytes
}

export const parseAnswer = (bytes: Buffer): { readonly number: number; readonly committed: boolean } => ({
  number: bytes.readUInt32BE(0),
  committed: bytes[4] === 1
})

/** Splits a stream into fixed-size records. */
export class Records {
  private rest: Buffer = Buffer.alloc(0)

  constructor(private readonly size: number) {}

  push(chunk: Buffer): ReadonlyArray<Buffer> {
    const all = this.rest.length === 0 ? chunk : Buffer.concat([this.rest, chunk])
    const count = Math.floor(all.length / this.size)
    this.rest = all.subarray(count * this.size)
    return Array.from({ length: count }, (_, i) => all.subarray(i * this.size, (i + 1) * this.size))
  }
}
