/**
 * The main thread's half of a tab's transport. It holds the peer connections, and also the relays' sockets, so that
 * signing their events never delays a tick.
 */
import * as Bridge from "./Bridge.ts"
import * as BrowserRtc from "./BrowserRtc.ts"
import { allOf, Kind, type MeetingDriver, type RtcDriver, type Servers } from "./Driver.ts"
import * as Nostr from "./Nostr.ts"
import { relayUrl } from "./ServerUrls.ts"

/** How long connections stay open after a goodbye, so that it can leave. */
const lingerMs = 500

/** Tabs of one browser need no server to find each other. */
const otherTabs: MeetingDriver = (topic, emit) => {
  const channel = new BroadcastChannel(`hostless-meeting-${topic}`)
  channel.addEventListener("message", ({ data }) => {
    if (data instanceof Uint8Array) emit({ _tag: "message", bytes: data })
  })
  return (command) => command._tag === "close" ? channel.close() : channel.postMessage(command.bytes)
}

const invalidRelay = (url: string): MeetingDriver => (_topic, emit) => {
  const detail = "invalid URL; it must start with wss:// or ws://"
  queueMicrotask(() => emit({ _tag: "relay", status: { url, state: "failed", detail } }))
  return () => {}
}

/**
 * Serves the node at the other end of the port. Relative relay URLs are resolved against the page's.
 *
 * WebRTC takes many seconds to notice a closed tab, and a Worker gets no chance to run when its page goes. So this
 * thread says goodbye to every peer itself, at `pagehide` and on `close`.
 */
export const serve = (port: MessagePort, { iceServers = [], relays }: Servers): { readonly close: () => void } => {
  const connect = BrowserRtc.driver(iceServers)
  const goodbyes = new Set<() => void>()
  const rtc: RtcDriver = (role, emit) => {
    const control = connect(role, emit)
    const goodbye = (): void => control({ _tag: "message", bytes: Uint8Array.of(Kind.goodbye) })
    goodbyes.add(goodbye)
    return (command) => {
      if (command._tag === "close") goodbyes.delete(goodbye)
      control(command)
    }
  }
  const meeting = allOf([
    otherTabs,
    Nostr.driver(relays.flatMap((text) => relayUrl(text, location.href) ?? []), WebSocket),
    ...relays.filter((text) => relayUrl(text, location.href) === null).map(invalidRelay)
  ])
  const stop = Bridge.serve(port, { rtc, meeting })
  const sayGoodbye = (): void => goodbyes.forEach((goodbye) => goodbye())
  addEventListener("pagehide", sayGoodbye)
  return {
    close: () => {
      removeEventListener("pagehide", sayGoodbye)
      sayGoodbye()
      setTimeout(stop, lingerMs)
    }
  }
}
