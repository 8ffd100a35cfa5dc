// The four Redis commands that the driver uses, within one process.
import { Effect } from "effect"
import { BrokerError } from "hostless/services"

type Listener = (subject: string, bytes: Uint8Array) => void
const connections = new Set<{ subjects: Set<string>; listener: Listener }>()
const subscribers = (subject: string) => [...connections].filter(({ subjects }) => subjects.has(subject))

export const open = async (_address: string) => {
  const connection = { subjects: new Set<string>(), listener: (() => {}) as Listener }
  connections.add(connection)
  return {
    close: async () => void connections.delete(connection),
    onClose: (_listener: () => void) => {},
    onMessage: (listener: Listener) => void (connection.listener = listener),
    publish: async (subject: string, bytes: Uint8Array) =>
      subscribers(subject).map((one) => setImmediate(() => one.listener(subject, bytes))).length,
    subscribe: async (subject: string) => void connection.subjects.add(subject),
    unsubscribe: async (subject: string) => void connection.subjects.delete(subject),
    numberOfSubscribers: async (subject: string) => subscribers(subject).length
  }
}

export const pack = (from: string, datagram: Uint8Array): Uint8Array => Buffer.concat([Buffer.from(`${from} `), datagram])

export const unpack = (bytes: Uint8Array) => {
  const end = bytes.indexOf(32)
  return { from: Buffer.from(bytes.subarray(0, end)).toString(), datagram: bytes.subarray(end + 1) }
}

export const ask = <A>(request: () => Promise<A>) =>
  Effect.tryPromise({ try: request, catch: (cause) => new BrokerError({ reason: "lost", detail: String(cause) }) })
