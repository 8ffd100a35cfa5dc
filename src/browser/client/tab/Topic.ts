/** Encrypted messages on a meeting topic, for the page itself rather than its node. */
import { randomBytes } from "@noble/hashes/utils.js"
import type { Schema } from "effect"
import * as Envelope from "../../../core/network/noise/Envelope.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { MeetingCommand, MeetingDriver, MeetingEvent, RelayStatus } from "../../webrtc/Driver.ts"

export interface Topic<A> {
  /** The message replaces one of the same `kind` that is still waiting for a relay. */
  readonly send: (message: A, kind: string) => void
  readonly relays: () => ReadonlyArray<RelayStatus>
  readonly close: () => void
}

interface Listener<A> {
  readonly message: (message: A) => void
  /** A relay has connected, and so has missed earlier messages. */
  readonly connected?: () => void
}

const bytesMax = 4_096

export const join = <A>(
  driver: MeetingDriver,
  { key, topic }: { readonly topic: string; readonly key: Uint8Array },
  schema: Schema.Schema<A>,
  listener: Listener<A>
): Topic<A> => {
  const read = bodyReader(schema)
  const relays = new Map<string, RelayStatus>()
  let isClosed = false
  const control = driver(topic, (event) => {
    if (isClosed) return
    if (event._tag === "relay") {
      const { state, url } = event.status
      const isBack = state === "connected" && relays.get(url)?.state !== "connected"
      relays.set(url, event.status)
      if (isBack) listener.connected?.()
    } else if (event._tag === "message" && event.bytes.length <= bytesMax) {
      const plain = Envelope.open(key, event.bytes)
      const message = plain && read(plain)
      if (message !== null) listener.message(message)
    }
  })
  return {
    send: (message, kind) => {
      const bytes = Envelope.seal(key, encodeBody(message, "msgpack"), randomBytes)
      if (!isClosed) control({ _tag: "publish", bytes, purpose: "reply", key: `page ${kind}` })
    },
    relays: () => [...relays.values()],
    close: () => {
      if (!isClosed) control({ _tag: "close" })
      isClosed = true
    }
  }
}

/** Lets a `guest` share the connections that the `owner` makes for the same topic. Until then, its messages are lost. */
export const sharing = (driver: MeetingDriver): { readonly owner: MeetingDriver; readonly guest: MeetingDriver } => {
  let control: ((command: MeetingCommand) => void) | null = null
  let emitToGuest = (_event: MeetingEvent): void => {}
  return {
    owner: (topic, emit) =>
      control = driver(topic, (event) => {
        emit(event)
        emitToGuest(event)
      }),
    guest: (_topic, emit) => {
      emitToGuest = emit
      return (command) => command._tag === "publish" ? control?.(command) : undefined
    }
  }
}
