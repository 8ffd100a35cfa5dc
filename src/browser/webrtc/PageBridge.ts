/**
 * The main thread's half of a tab's transport. It holds the peer connections, and also the relays' sockets, so that
 * signing their events never delays a tick.
 */
import * as Bridge from "./Bridge.ts"
import * as BrowserRtc from "./BrowserRtc.ts"
import { allOf, Kind, type MeetingDriver, type RtcDriver, type Servers, type Will } from "./Driver.ts"
import { dateAt } from "./Http.ts"
import * as IceServers from "./IceServers.ts"
import * as Nostr from "./Nostr.ts"
import { checkRelays } from "./ServerUrls.ts"

/** How long connections stay open after a goodbye, so that it can leave. */
const lingerMs = 500

/** Tabs of one browser need no server to find each other. */
const otherTabs: MeetingDriver = (topic, emit) => {
  const channel = new BroadcastChannel(`hostless-meeting-${topic}`)
  channel.addEventListener("message", ({ data }) => {
    if (data instanceof Uint8Array) emit({ _tag: "message", bytes: data })
  })
  return (command) => {
    if (command._tag === "close") channel.close()
    else if (command._tag === "publish") channel.postMessage(command.bytes)
  }
}

/** Joins topics at the site's relays, and with the other tabs of this browser. */
export const meetingAt = (relays: Servers["relays"]): MeetingDriver => {
  const { invalid, urls } = checkRelays(relays, location.href)
  // A page cannot read the date of another origin, so its own server stands in for the relay.
  const askDate: Nostr.Options["askDate"] = (_url, answer) => void dateAt(location.href).then(answer)
  return allOf([otherTabs, Nostr.driver(urls, WebSocket, { askDate, invalid })])
}

/** The messages that one use of a driver sends when the page closes. */
class Wills {
  private readonly all = new Map<string, () => void>()

  keep({ bytes, name }: Will, send: (bytes: Uint8Array) => void): void {
    if (bytes === null) this.all.delete(name)
    else this.all.set(name, () => send(bytes))
  }

  readonly send = (): void => this.all.forEach((send) => send())
}

/**
 * Serves the node at the other end of the port. Relative URLs are resolved against the page's.
 *
 * WebRTC takes many seconds to notice a closed tab, and a Worker gets no chance to run when its page goes. So this
 * thread says goodbye to every peer itself, at `pagehide` and on `close`.
 */
export const serve = (
  port: MessagePort,
  servers: Servers,
  atRelays: MeetingDriver = meetingAt(servers.relays)
): { readonly close: () => void } => {
  const { relayOnly } = servers
  const ice = IceServers.make(servers, location.href, (iceServers) =>
    BrowserRtc.driver({
      iceServers: iceServers as Array<RTCIceServer>,
      iceTransportPolicy: relayOnly === true ? "relay" : "all"
    }))
  const goodbyes = new Set<() => void>()
  const rtc: RtcDriver = (role, emit) => {
    const control = ice.rtc(role, emit)
    const wills = new Wills()
    const goodbye = (): void => {
      wills.send()
      control({ _tag: "message", bytes: Uint8Array.of(Kind.goodbye) })
    }
    goodbyes.add(goodbye)
    return (command) => {
      if (command._tag === "close") goodbyes.delete(goodbye)
      if (command._tag === "will") wills.keep(command, (bytes) => control({ _tag: "message", bytes }))
      else control(command)
    }
  }
  const join = allOf([ice.meeting, atRelays])
  const meeting: MeetingDriver = (topic, emit) => {
    const control = join(topic, emit)
    const wills = new Wills()
    const check = (): void => control({ _tag: "check" })
    goodbyes.add(wills.send)
    addEventListener("online", check)
    return (command) => {
      if (command._tag === "close") {
        goodbyes.delete(wills.send)
        removeEventListener("online", check)
      }
      if (command._tag === "will") wills.keep(command, (bytes) => control({ _tag: "frame", url: command.url, bytes }))
      else control(command)
    }
  }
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
