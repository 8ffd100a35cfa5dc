/** Everything that a tab needs of its browser. A simulation replaces it. */
import { reportOf } from "../../../core/diagnosis/Network.ts"
import { isSlow } from "../../../core/tab/Speed.ts"
import type { TabState } from "../../../protocol/Heartbeat.ts"
import type { NetworkReport } from "../../../protocol/NetworkReport.ts"
import { gatherer } from "../../webrtc/BrowserProbe.ts"
import { systemClock } from "../../webrtc/Clock.ts"
import type { Servers } from "../../webrtc/Driver.ts"
import { meetingAt, serve } from "../../webrtc/PageBridge.ts"
import { probeServers } from "../../webrtc/Probe.ts"
import { type BrowserProfile, browserProfile } from "../saved/BrowserProfile.ts"
import type { StorageLike } from "../TabStore.ts"

export interface Page extends BrowserProfile {
  /** Each throws if the browser denies access. */
  readonly session: () => StorageLike
  readonly local: () => StorageLike

  readonly url: () => string
  readonly replaceUrl: (url: string) => void
  /** Whether the page is in a frame. */
  readonly isEmbedded: boolean
  /** The directory of the site, or the page's own path if `hostless build` has not written it. */
  readonly site: string
  /** The fingerprint of the rules and the hash of their built code, in a page that `hostless build` has written. */
  readonly fingerprint?: string | undefined
  readonly codeHash?: string | undefined
  /** Whether the site still serves the build that this page runs. Null if that cannot be told. */
  readonly isPublished: () => Promise<boolean | null>
  readonly browser: string
  readonly languages: ReadonlyArray<string>
  readonly state: () => TabState
  /** Measures the speed of the main thread. */
  readonly isSlow: () => boolean
  /** False if the device has no network at all. */
  readonly isOnline: () => boolean
  /** Reports changes of the tab's state, and then its end, until the signal aborts. */
  readonly watch: (changed: (state: TabState) => void, closing: () => void, signal: AbortSignal) => void

  readonly channel: () => MessageChannel
  /** Makes the WebRTC and relay connections for the node at the other end of the port. */
  readonly serve: typeof serve
  readonly meeting: typeof meetingAt
  readonly probe: (servers: Servers) => Promise<NetworkReport>
  /** Where `Tabs` keeps the nodes that this page has started. */
  readonly nodes: Map<string, unknown>
}

/** A phone suspends a hidden page within seconds, whereas a computer keeps its Worker running. */
const state = (): TabState =>
  !document.hidden ? "visible" : matchMedia("(hover: none) and (pointer: coarse)").matches ? "suspending" : "hidden"

const watch: Page["watch"] = (changed, closing, signal) => {
  for (const type of ["visibilitychange", "resume"]) document.addEventListener(type, () => changed(state()), { signal })
  document.addEventListener("freeze", () => changed("suspending"), { signal })
  addEventListener("pagehide", () => {
    closing()
    // A page that returns from the back/forward cache has no node.
    addEventListener("pageshow", () => location.reload())
  }, { signal })
}

const metaOf = (name: string): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name=${name}]`)?.content

/** The name of a build's folder contains a hash of its files. */
const isPublished = async (): Promise<boolean | null> => {
  const folder = /hostless-[0-9a-f]{12}/
  const html = await fetch(location.pathname, { cache: "no-cache" }).then((response) => response.text(), () => "")
  const [own, published] = [metaOf("hostless-site") ?? "", html].map((text) => folder.exec(text)?.[0])
  return own === undefined || published === undefined ? null : own === published
}

export const hasWebRtc = (): boolean => globalThis.RTCPeerConnection !== undefined

const withoutWebRtc: NetworkReport = {
  stun: "unnamed",
  nat: "unknown",
  turn: "unnamed",
  hasCredentialsFailed: false,
  isRelayOnly: false,
  lacksWebRtc: true
}

/** The shell and an app each have a copy of this module, and must know of each other's nodes. */
const nodesKey = Symbol.for("hostless.nodes")

const sharedNodes = (): Page["nodes"] => {
  const shared = globalThis as { [nodesKey]?: Page["nodes"] }
  shared[nodesKey] ??= new Map()
  return shared[nodesKey]
}

export const browserPage = (): Page => ({
  ...browserProfile(),
  session: () => sessionStorage,
  local: () => localStorage,
  url: () => location.href,
  replaceUrl: (url) => history.replaceState(history.state, "", url),
  isEmbedded: window.top !== window,
  site: new URL(metaOf("hostless-site")?.concat("..") ?? "", location.href).pathname,
  fingerprint: metaOf("hostless-fingerprint"),
  codeHash: metaOf("hostless-rules"),
  isPublished,
  browser: [["Firefox", "Firefox"], ["Edg", "Edge"], ["Chrome", "Chrome"], ["Safari", "Safari"]]
    .find(([token]) => navigator.userAgent.includes(`${token}/`))?.[1] ?? "Browser",
  languages: navigator.languages,
  state,
  isSlow: () => isSlow(systemClock.nowMs),
  isOnline: () => navigator.onLine,
  watch,
  channel: () => new MessageChannel(),
  serve,
  meeting: meetingAt,
  probe: async (servers) =>
    hasWebRtc() ? reportOf(await probeServers(gatherer, servers, location.href)) : withoutWebRtc,
  nodes: sharedNodes()
})
