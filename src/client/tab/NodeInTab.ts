/** The page's side of the node in its Worker: starts it, reports its progress, and passes on the tab's state. */
import { Redacted } from "effect"
import { explain, type Explanation } from "../../core/diagnosis/Explain.ts"
import { wordingFor } from "../../core/diagnosis/Languages.ts"
import { type Facts, type Majority, type Stage, stageOf } from "../../core/tab/Joining.ts"
import type * as Invitation from "../../protocol/Invitation.ts"
import type { RoutesStatus } from "../../protocol/Routes.ts"
import { repeat } from "../../webrtc/Clock.ts"
import { ClientError } from "../ClientError.ts"
import { Listeners } from "../Listeners.ts"
import type { StorageLike } from "../TabStore.ts"
import type { Transport } from "../Transport.ts"
import { type Answer, type FromWorker, listen, type Order, type ToWorker } from "./Messages.ts"
import type { Page } from "./Page.ts"
import { portEndpoint } from "./PortEndpoint.ts"
import type { Slot } from "./Slots.ts"

/** The contents of `hostless.json`. */
export interface SiteSettings {
  readonly relays: ReadonlyArray<string>
  readonly iceServers: ReadonlyArray<RTCIceServer>
  readonly turnCredentials?: string | undefined
  readonly relayOnly?: boolean | undefined
  /** Overrides for the node's timeouts, such as `suspectAfterMs`. */
  readonly timeouts: Readonly<Record<string, number>>
}

/** A returning tab is waiting for players who were still there when it left, and who may have played on. */
export interface Absence {
  /** Their names. A name is null if this tab never knew it. */
  readonly names: ReadonlyArray<string | null>
  /** Continues from this tab's state. If they have played on, one side's play is undone when they return. */
  readonly continueWithout: () => void
}

/** How far a tab has got in joining its game. */
export interface TabStatus {
  /** `stopped` is final, and so is `refused`: the moderator has locked the game or removed this tab. */
  readonly stage: Stage | "starting" | "stopped" | "refused"
  /** Set in the stage `no-majority`. */
  readonly majority: Majority | null
  /** In that stage, `host` adds the room's `recover`, because there may be no room yet. */
  readonly recover?: () => Promise<void>
  /** Set while the tab waits for absent players: their names (see `Absence`). */
  readonly absent?: Absence["names"] | null
  /** Whether the tab was frozen and has not caught up yet. */
  readonly isReconnecting?: boolean
  /** Why the node has stopped, unless it was closed. */
  readonly failure: string | null
  /** False while the browser's storage is blocked, full or failing, so that a reload would lose the latest play. */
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

const starting: TabStatus = {
  stage: "starting",
  majority: null,
  absent: null,
  isReconnecting: false,
  failure: null,
  isSaved: true,
  diagnoses: [],
  routes: null
}

export class NodeInTab {
  status = starting
  readonly storage: StorageLike
  readonly transport: Transport
  /** Resolves once the node has stopped and has released its slot. */
  readonly ended: Promise<void>
  private readonly changes = new Listeners<TabStatus>()
  private readonly running = new AbortController()
  private facts: Facts | null = null
  private hostedAtMs: number

  constructor(
    private readonly page: Page,
    private readonly worker: Worker,
    invitation: Invitation.Invitation,
    readonly link: string,
    private readonly slot: Slot,
    private readonly settings: SiteSettings
  ) {
    const { timeouts, ...servers } = settings
    const { signal } = this.running
    this.storage = slot.storage
    this.hostedAtMs = page.clock.nowMs()
    const endpoint = portEndpoint({
      channel: page.channel,
      attach: (port) => this.post({ _tag: "client", port }, port),
      order: (order) => this.order(order),
      isRunning: () => !signal.aborted
    })
    this.transport = { endpoints: async () => [endpoint] }

    const { port1, port2: bridge } = page.channel()
    const connections = page.serve(port1, servers)
    const stopRefreshing = repeat(page.clock, refreshEveryMs, () => this.refresh())
    this.ended = new Promise((resolve) =>
      signal.addEventListener("abort", () => {
        stopRefreshing()
        connections.close()
        worker.terminate()
        slot.release()
        resolve()
      })
    )
    worker.addEventListener("message", ({ data }) => this.hear(data))
    worker.addEventListener("error", ({ message }) => this.end(message || "The node's Worker could not be loaded."))
    page.watch((tab) => this.post({ _tag: "tab", tab }), () => this.end(null), signal)

    const { isFounder, isOutdated, name: database } = slot
    const start = {
      invitation: Redacted.value(invitation),
      isFounder,
      isOutdated,
      label: page.browser,
      database,
      bridge
    }
    this.post({ _tag: "start", ...start, timeouts, tab: page.state() }, bridge)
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

  /** Calls the listener when the tab begins to wait for absent players, when they change, and with null at the end. */
  onAbsence(listener: (absence: Absence | null) => void): () => void {
    const continueWithout = (): void => this.post({ _tag: "continue" })
    let told = "null"
    const stop = this.onStatus(({ absent = null }) => {
      if (told !== (told = JSON.stringify(absent))) listener(absent && { names: absent, continueWithout })
    })
    return () => {
      stop()
      if (told !== (told = "null")) listener(null)
    }
  }

  private order(order: Order): Promise<Answer> {
    const { port1, port2: port } = this.page.channel()
    this.post({ _tag: "order", ...order, port }, port)
    const stopped = this.ended.then((): Answer => ({ isDone: false, text: "This tab's node has stopped." }))
    return Promise.race([new Promise<Answer>((resolve) => listen(port1, resolve)), stopped]).finally(() =>
      port1.close()
    )
  }

  /** Continues a committed game without its closed tabs. */
  recover(): Promise<Answer> {
    return this.order({ path: "api/recover", body: "" })
  }

  /** Hands over if this tab is the host, and stops the node. */
  stop(): void {
    this.post({ _tag: "stop" })
    this.page.clock.after(stopMs, () => this.end(null))
  }

  private post(message: ToWorker, ...ports: Array<MessagePort>): void {
    this.worker.postMessage(message, ports)
  }

  private hear(message: FromWorker): void {
    if (this.running.signal.aborted) return
    if (message._tag === "stopped") return this.end(message.failure, message.isRefused ? "refused" : "stopped")
    if (message._tag === "probe") {
      return void this.page.probe(this.settings).then((report) => message.port.postMessage(report, []))
    }
    if (message._tag === "outdated") {
      this.slot.setOutdated(message.isOutdated)
      return message.port.postMessage(null, [])
    }
    if (this.facts?.hasHost === true) this.hostedAtMs = this.page.clock.nowMs()
    this.facts = message.facts
    this.refresh(message.isSaved)
  }

  private refresh(isSaved = this.status.isSaved): void {
    if (this.facts === null || this.running.signal.aborted) return
    const stage = stageOf(this.facts, this.page.clock.nowMs() - this.hostedAtMs)
    const majority = stage === "no-majority" ? this.facts.majority : null
    const diagnoses = this.facts.diagnoses.map((one) => explain(one, wordingFor(this.page.languages)))
    const { absent, isReconnecting, routes } = this.facts
    this.report({ stage, majority, absent, isReconnecting, failure: null, isSaved, diagnoses, routes })
  }

  end(failure: string | null, stage: "stopped" | "refused" = "stopped"): void {
    if (this.running.signal.aborted) return
    this.running.abort()
    this.report({ ...starting, stage, failure, isSaved: this.status.isSaved })
  }

  private report(status: TabStatus): void {
    if (JSON.stringify(status) !== JSON.stringify(this.status)) this.changes.emit(this.status = status)
  }
}
