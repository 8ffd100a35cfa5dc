/** The page's side of the node in its Worker: starts it, reports its progress, and passes on the tab's state. */
import { Redacted } from "effect"
import { explain, type Explanation } from "../../core/diagnosis/Explain.ts"
import { wordingFor } from "../../core/diagnosis/Languages.ts"
import { reportOf } from "../../core/diagnosis/Network.ts"
import { type Facts, type Majority, type Stage, stageOf } from "../../core/tab/Joining.ts"
import type { TabState } from "../../protocol/Beat.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import type { RoutesStatus } from "../../protocol/Routes.ts"
import { gatherer } from "../../webrtc/BrowserProbe.ts"
import { serve } from "../../webrtc/PageBridge.ts"
import { probeServers } from "../../webrtc/Probe.ts"
import { ClientError } from "../ClientError.ts"
import { Listeners } from "../Listeners.ts"
import type { Endpoint, Transport } from "../Transport.ts"
import * as Link from "./Link.ts"
import { type Answer, type FromWorker, listen, type Order, type ToWorker } from "./Messages.ts"
import { portEndpoint } from "./PortEndpoint.ts"
import * as Slots from "./Slots.ts"

/** The contents of `hostless.json`. */
export interface SiteSettings {
  readonly relays: ReadonlyArray<string>
  readonly iceServers: ReadonlyArray<RTCIceServer>
  readonly turnCredentials?: string | undefined
  readonly relayOnly?: boolean | undefined
  /** Overrides for the node's timeouts, such as `suspectAfterMs`. */
  readonly timeouts: Readonly<Record<string, number>>
}

export interface Setup extends SiteSettings {
  readonly worker: Worker
  /** Null to start a new game. */
  readonly invitation: Invitation.Invitation | null
}

/** How far a tab has got in joining its game. */
export interface TabStatus {
  /** `stopped` is final, and so is `refused`: the moderator has locked the game or removed this tab. */
  readonly stage: Stage | "starting" | "stopped" | "refused"
  /** Set in the stage `no-majority`. */
  readonly majority: Majority | null
  /** Why the node has stopped, unless it was closed. */
  readonly failure: string | null
  /** False if the browser denies access to its storage, so that a reload loses the seat. */
  readonly isSaved: boolean
  /** Why this tab cannot connect, in the browser's language. There can be some while `playing`, if others cannot join. */
  readonly diagnoses: ReadonlyArray<Explanation>
  /** The route and round trip to each peer, and the state of the servers. It changes about once a second. */
  readonly routes: RoutesStatus | null
}

/** Stages also change with time. */
const refreshEveryMs = 500
/** How long the node may take to hand over and save. */
const stopMs = 4_000

/** A phone suspends a hidden page within seconds, whereas a computer keeps its Worker running. */
const tabState = (): TabState =>
  !document.hidden ? "visible" : matchMedia("(hover: none) and (pointer: coarse)").matches ? "suspending" : "hidden"

const browserName = (): string =>
  [["Firefox", "Firefox"], ["Edg", "Edge"], ["Chrome", "Chrome"], ["Safari", "Safari"]]
    .find(([token]) => navigator.userAgent.includes(`${token}/`))?.[1] ?? "Browser"

export class NodeInTab {
  status: TabStatus = { stage: "starting", majority: null, failure: null, isSaved: true, diagnoses: [], routes: null }
  readonly link: string
  readonly storage: Slots.SlotStorage
  readonly endpoint: Endpoint
  readonly transport: Transport = { endpoints: async () => [this.endpoint] }
  private readonly changes = new Listeners<TabStatus>()
  private readonly running = new AbortController()
  private facts: Facts | null = null
  private hostedAtMs = performance.now()

  /** Resolves as soon as the Worker has its instructions. */
  static async start(setup: Setup): Promise<NodeInTab> {
    const invitation = setup.invitation ?? Invitation.create()
    let node: NodeInTab | undefined
    const lost = (): void => node?.end("Another tab has taken over this tab's seat.")
    const slot = await Slots.take(Invitation.keysOf(invitation).topic, setup.invitation === null, lost)
    return node = new NodeInTab(setup.worker, invitation, slot, setup)
  }

  private constructor(
    private readonly worker: Worker,
    invitation: Invitation.Invitation,
    { isFounder, name: database, release, storage }: Slots.Slot,
    private readonly settings: SiteSettings
  ) {
    const { timeouts, ...servers } = settings
    this.link = Link.linkTo(invitation)
    this.storage = storage
    const { signal } = this.running
    this.endpoint = portEndpoint((port) => this.post({ _tag: "client", port }, port), () => !signal.aborted)

    const { port1, port2: bridge } = new MessageChannel()
    const connections = serve(port1, servers)
    const timer = setInterval(() => this.refresh(), refreshEveryMs)
    signal.addEventListener("abort", () => {
      clearInterval(timer)
      connections.close()
      worker.terminate()
      release()
    })
    worker.addEventListener("message", ({ data }) => this.hear(data))
    worker.addEventListener("error", ({ message }) => this.end(message || "The node's Worker could not be loaded."))
    document.addEventListener("visibilitychange", () => this.post({ _tag: "tab", tab: tabState() }), { signal })
    document.addEventListener("freeze", () => this.post({ _tag: "tab", tab: "suspending" }), { signal })
    document.addEventListener("resume", () => this.post({ _tag: "tab", tab: tabState() }), { signal })
    addEventListener("pagehide", () => {
      this.end(null)
      // A page that returns from the back/forward cache has no node.
      addEventListener("pageshow", () => location.reload())
    }, { signal })

    const start = { invitation: Redacted.value(invitation), isFounder, label: browserName(), database, bridge }
    this.post({ _tag: "start", ...start, timeouts, tab: tabState() }, bridge)
  }

  /** Calls the listener now and after each change. */
  onStatus(listener: (status: TabStatus) => void): () => void {
    listener(this.status)
    return this.changes.add(listener)
  }

  /** Resolves once the stage satisfies `isReached`. Rejects with a `ClientError` if the node stops first. */
  until(isReached: (stage: TabStatus["stage"]) => boolean): Promise<void> {
    return new Promise((resolve, reject) =>
      this.onStatus(({ failure, stage }) => {
        if (!this.running.signal.aborted) return isReached(stage) && resolve()
        reject(new ClientError(failure === null ? "cancelled" : "unreachable", failure ?? "The node was closed."))
      })
    )
  }

  order(order: Order): Promise<Answer> {
    const { port1, port2: port } = new MessageChannel()
    this.post({ _tag: "order", ...order, port }, port)
    return new Promise<Answer>((resolve) => listen(port1, resolve)).finally(() => port1.close())
  }

  /** Continues a committed game without its closed tabs. */
  recover(): Promise<Answer> {
    return this.order({ path: "api/recover", body: "" })
  }

  /** Hands over if this tab is the host, and stops the node. */
  stop(): void {
    this.post({ _tag: "stop" })
    setTimeout(() => this.end(null), stopMs)
  }

  private post(message: ToWorker, ...ports: Array<MessagePort>): void {
    this.worker.postMessage(message, ports)
  }

  private hear(message: FromWorker): void {
    if (message._tag === "stopped") return this.end(message.failure, message.isRefused ? "refused" : "stopped")
    if (message._tag === "probe") {
      return void probeServers(gatherer, this.settings, location.href)
        .then((result) => message.port.postMessage(reportOf(result), []))
    }
    if (this.facts?.hasHost === true) this.hostedAtMs = performance.now()
    this.facts = message.facts
    this.refresh(message.isSaved)
  }

  private refresh(isSaved = this.status.isSaved): void {
    if (this.facts === null || this.running.signal.aborted) return
    const stage = stageOf(this.facts, performance.now() - this.hostedAtMs)
    const majority = stage === "no-majority" ? this.facts.majority : null
    const diagnoses = this.facts.diagnoses.map((one) => explain(one, wordingFor(navigator.languages)))
    this.report({ stage, majority, failure: null, isSaved, diagnoses, routes: this.facts.routes })
  }

  private end(failure: string | null, stage: "stopped" | "refused" = "stopped"): void {
    if (this.running.signal.aborted) return
    this.running.abort()
    this.report({ ...this.status, stage, majority: null, failure, diagnoses: [], routes: null })
  }

  private report(status: TabStatus): void {
    if (JSON.stringify(status) !== JSON.stringify(this.status)) this.changes.emit(this.status = status)
  }
}
