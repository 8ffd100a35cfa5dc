/** One run of a tab's node: its Worker, its connections, and its signposts to the other matches of the link. */
import { Redacted } from "effect"
import type { Facts } from "../../../core/tab/Joining.ts"
import { Matches, type Own } from "../../../core/tab/Matches.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import { clusterOf, type Place } from "../../../protocol/InvitationLink.ts"
import { listen } from "../../../protocol/PagePorts.ts"
import { Signpost, type Visitor } from "../../../protocol/Party.ts"
import type { MeetingDriver } from "../../webrtc/Driver.ts"
import { randomToken } from "../TabStore.ts"
import type { Answer, FromWorker, Order, ToWorker } from "./Messages.ts"
import type { Page } from "./Page.ts"
import type { SiteSettings } from "./SiteSettings.ts"
import type { Slot } from "./Slots.ts"
import * as Topic from "./Topic.ts"

export interface Ending {
  readonly failure: string | null
  readonly isRefused?: boolean
}

export interface Owner {
  readonly page: Page
  readonly settings: SiteSettings
  readonly visitor: Visitor
  readonly own: () => Own
  readonly changed: () => void
  /** The node has moved to this invitation. It may be reported more than once. */
  readonly moved: (invitation: Invitation.Invitation) => void
}

/** How long the node may take to hand over and save. */
const stopMs = 4_000

export class NodeRun {
  /** Null until the node runs. */
  facts: Facts | null = null
  isSaved = true
  /** When the run began, or last had a host. */
  hostedAtMs: number
  /** Both are set by `listenAt`. */
  matches!: Matches
  private signposts!: Topic.Topic<Signpost>
  /** Resolves once the node has stopped and has released its slot. */
  readonly ended: Promise<Ending>
  private readonly running = new AbortController()
  private isStopping = false
  /** The node's own connections to the meeting servers. */
  private readonly sharedMeeting: MeetingDriver

  constructor(
    private readonly owner: Owner,
    private readonly worker: Worker,
    place: Place,
    readonly slot: Slot
  ) {
    const { page, settings: { replicas, timeouts, ...servers }, visitor } = owner
    const { signal } = this.running
    this.hostedAtMs = page.clock.nowMs()

    const meeting = page.meeting(servers.relays)
    const shared = Topic.sharing(meeting)
    const { port1, port2: bridge } = page.channel()
    const connections = page.serve(port1, servers, shared.owner)
    this.sharedMeeting = shared.guest
    // The founder's match meets on the link's own topic, so it needs no second connection.
    this.listenAt(place, place.match === "" ? shared.guest : meeting)
    this.ended = new Promise((resolve) =>
      signal.addEventListener("abort", () => {
        this.signposts.close()
        connections.close()
        worker.terminate()
        slot.release()
        resolve(signal.reason)
      })
    )
    worker.addEventListener("message", ({ data }) => this.hear(data))
    worker.addEventListener("error", ({ message }) => this.end(message || "The node's Worker could not be loaded."))
    page.watch((tab) => this.post({ _tag: "tab", tab }), () => this.end(null), signal)

    const { isFounder, isOutdated, name: database } = slot
    const { browser: label, codeHash, fingerprint } = page
    const invitation = Redacted.value(clusterOf(place))
    const start = { invitation, isFounder, isOutdated, label, database, bridge, fingerprint, timeouts, visitor }
    this.post({ _tag: "start", ...start, codeHash, replicas, tab: page.state() }, bridge)
  }

  get isOver(): boolean {
    return this.running.signal.aborted
  }

  /** Sends the call to the other matches, if one is due. */
  announceIfDue(): void {
    this.announce(this.matches.due(this.owner.own(), this.owner.page.clock.dateMs()))
  }

  /** The node has moved to this link, and the matches of the old one stay behind. */
  moveTo(invitation: Invitation.Invitation): void {
    this.slot.moveTo(Invitation.keysOf(invitation).topic)
    this.signposts.close()
    this.listenAt({ invitation, match: "" }, this.sharedMeeting)
  }

  order(order: Order): Promise<Answer> {
    const { port1, port2: port } = this.owner.page.channel()
    this.post({ _tag: "order", ...order, port }, port)
    const stopped = this.ended.then((): Answer => ({ isDone: false, text: "This tab's node has stopped." }))
    return Promise.race([new Promise<Answer>((resolve) => listen(port1, resolve)), stopped]).finally(() =>
      port1.close()
    )
  }

  post(message: ToWorker, ...ports: Array<MessagePort>): void {
    this.worker.postMessage(message, ports)
  }

  /** Hands over if this tab is the host, and stops the node. */
  stop(): void {
    this.announce(this.matches.farewell(this.owner.own(), this.owner.page.clock.dateMs()))
    this.isStopping = true
    this.post({ _tag: "stop" })
    this.owner.page.clock.after(stopMs, () => this.end(null))
  }

  end(failure: string | null, isRefused = false): void {
    this.running.abort({ failure, isRefused } satisfies Ending)
  }

  private listenAt({ invitation, match }: Place, meeting: MeetingDriver): void {
    const { owner } = this
    const { signalling, topic } = Invitation.keysOf(invitation)
    const key = Invitation.deriveKey(signalling, "signposts")
    this.matches = new Matches(match, randomToken(), owner.page.clock.dateMs())
    this.signposts = Topic.join(meeting, { topic, key }, Signpost, {
      message: (signpost) => this.announce(this.matches.hear(signpost, owner.own(), owner.page.clock.dateMs())),
      connected: () => this.matches.callSoon()
    })
  }

  private rankSpare({ hasHost, linked }: Facts): void {
    if (hasHost || linked > 0) this.slot.update({ isLast: linked === 0 })
  }

  private announce(signpost: Signpost | null): void {
    if (signpost !== null && !this.isStopping) this.signposts.send(signpost, `${signpost.kind} ${signpost.echo?.tab}`)
  }

  private hear(message: FromWorker): void {
    const { page, settings } = this.owner
    if (this.isOver) return
    switch (message._tag) {
      case "stopped":
        return this.end(message.failure, message.isRefused)
      case "probe":
        return void page.probe(settings).then((report) => message.port.postMessage(report, []))
      case "echo":
        return message.port.postMessage(null, [])
      case "isSlow":
        return message.port.postMessage(page.isSlow(), [])
      case "outdated":
        this.slot.update({ isOutdated: message.isOutdated })
        return message.port.postMessage(null, [])
      case "moved":
        this.owner.moved(Redacted.make(message.invitation))
        return message.port.postMessage(null, [])
      case "facts":
        if (this.facts === null || this.facts.hasHost) this.hostedAtMs = page.clock.nowMs()
        if (message.facts.standing === "played" && !this.slot.hasPlay()) this.slot.update({ hasPlay: true })
        if (this.slot.isSpare()) this.rankSpare(message.facts)
        this.facts = message.facts
        this.isSaved = message.isSaved
        return this.owner.changed()
    }
  }
}
