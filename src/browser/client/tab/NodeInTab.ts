/**
 * The page's handle on its node. It reports the node's progress, and outlasts a restart: the node starts again when the tab
 * changes to another match of its link. A move to a new link needs none.
 */
import { bytesToHex, hexToBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { Either, Redacted } from "effect"
import * as Envelope from "../../../core/network/noise/Envelope.ts"
import type { OwnSeat, Party } from "../../../core/tab/Joining.ts"
import type { Own } from "../../../core/tab/Matches.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import type { Found, Place } from "../../../protocol/InvitationLink.ts"
import { listen, type PortMessage, postBytes } from "../../../protocol/PagePorts.ts"
import type { Visitor } from "../../../protocol/Party.ts"
import { repeat } from "../../webrtc/Clock.ts"
import { ClientError } from "../ClientError.ts"
import { Listeners } from "../Listeners.ts"
import { randomToken, type StorageLike } from "../TabStore.ts"
import type { Endpoint, Transport } from "../Transport.ts"
import type { StartWorker } from "./EarlyWorker.ts"
import * as Link from "./Link.ts"
import type { Answer, Order } from "./Messages.ts"
import { type Ending, NodeRun, type Owner } from "./NodeRun.ts"
import type { Page } from "./Page.ts"
import { Progress } from "./Progress.ts"
import type { SiteSettings } from "./SiteSettings.ts"
import * as Slots from "./Slots.ts"
import { inAnySlot, type Slot } from "./Slots.ts"
import { type Absence, starting, type TabStatus } from "./TabStatus.ts"

/** The new invitation is encrypted with the old one, so that this entry reveals neither. */
const moveEntryOf = (old: Invitation.Invitation): { readonly name: string; readonly key: Uint8Array } => {
  const { signalling, topic } = Invitation.keysOf(old)
  return { name: `moved:${topic}`, key: Invitation.deriveKey(signalling, "moved") }
}

const rememberMove = ({ storage }: Slot, old: Invitation.Invitation, next: Invitation.Invitation): void => {
  const { key, name } = moveEntryOf(old)
  storage.setItem(name, bytesToHex(Envelope.seal(key, utf8ToBytes(Redacted.value(next)), randomBytes)))
}

/** Leads a player from a match's old link to its new one. Only a browser that took part in the move knows the way. */
const followMoves = (page: Page, place: Place): Place => {
  const { key, name } = moveEntryOf(place.invitation)
  const sealed = inAnySlot(page, name) ?? ""
  const text = /^(?:[0-9a-f]{2})+$/.test(sealed) ? Envelope.open(key, hexToBytes(sealed)) : null
  const invitation = text && Either.getOrNull(Invitation.parse(new TextDecoder().decode(text)))
  return invitation === null ? place : followMoves(page, { invitation, match: "" })
}

interface OwnNode {
  readonly channel: () => MessageChannel
  /** Passes a new connection's other end to the node. */
  readonly attach: (port: MessagePort) => void
  readonly order: (order: Order) => Promise<Answer>
  /** Waits while the node starts. */
  readonly isRunning: () => Promise<boolean>
}

/** The node in this tab's Worker, reached over a `MessagePort`. */
const portEndpoint = ({ attach, channel, isRunning, order }: OwnNode): Endpoint => ({
  address: "this tab's node",
  open: (events) => {
    const { port1: port, port2: other } = channel()
    const signal = (message: PortMessage): void => port.postMessage(message, [])
    let isSwitching = false
    // The session restarts together with its welcome, so that the app never sees it reconnecting.
    const receive = (body: Uint8Array): void => {
      if (isSwitching) {
        isSwitching = false
        events.opened()
        signal("switch")
      }
      events.message(body)
    }
    listen<PortMessage>(port, (message) => {
      if (message === "open") events.opened()
      else if (message === "switch") isSwitching = true
      else if (message === "ping" || typeof message === "number") signal(message)
      else if (message === "close") events.closed(false)
      else receive(message)
    })
    attach(other)
    return {
      send: (body) => postBytes(port, body),
      close: () => {
        signal("close")
        port.close()
      }
    }
  },
  probe: async () => await isRunning() ? "open" : null,
  request: async (path, { body } = {}) => {
    const { isDone, text } = await order({ path, body: typeof body === "string" ? body : "" })
    return new Response(text, { status: isDone ? 200 : 409 })
  }
})

/** Why a node starts again. `abandoned` is a change of match that leaves play behind. */
export type Restart = "switched" | "abandoned"

/** Stages also change with time. */
const refreshEveryMs = 500

const noParty: Party = { people: [], isLocked: false }

export class NodeInTab implements Owner {
  status = starting
  party = noParty
  visitor: Visitor = { name: null, queued: null }
  link = ""
  /** Reports a restart once `storage` is that of the new run. */
  readonly restarts = new Listeners<Restart>()
  /** Reports a move to a new link, once `link` and `place` show it. */
  readonly moves = new Listeners<void>()
  /** Resolves once the node has stopped for good and has released its slot. */
  readonly ended: Promise<void>
  readonly storage: StorageLike = {
    getItem: (key) => this.run.slot.storage.getItem(key),
    setItem: (key, value) => this.run.slot.storage.setItem(key, value)
  }
  readonly transport: Transport
  place: Place
  private run!: NodeRun
  private progress!: Progress
  /** Set from the decision to restart until the new run has begun. */
  private restarting: Promise<void> | null = null
  private readonly changes = new Listeners<TabStatus>()
  private readonly running = new AbortController()
  private isStopping = false

  private constructor(
    readonly page: Page,
    readonly settings: SiteSettings,
    private readonly worker: StartWorker,
    private readonly found: Found
  ) {
    const { signal } = this.running
    this.place = found
    const endpoint = portEndpoint({
      channel: page.channel,
      attach: (port) => void this.current().then((run) => run.post({ _tag: "client", port }, port)),
      order: (order) => this.order(order),
      isRunning: () => this.until((stage) => stage !== "starting").then(() => true, () => false)
    })
    this.transport = { endpoints: async () => [endpoint] }
    this.ended = new Promise((resolve) => signal.addEventListener("abort", () => resolve()))
  }

  /** Resolves as soon as the Worker has its instructions. `isNew`: this tab has just created the invitation. */
  static async start(
    page: Page,
    settings: SiteSettings,
    worker: StartWorker,
    found: Found,
    isNew: boolean
  ): Promise<NodeInTab> {
    const node = new NodeInTab(page, settings, worker, found)
    await page.durable.restore()
    await node.begin(followMoves(page, found), isNew ? "found" : "open", null)
    void node.ended.then(repeat(page.clock, refreshEveryMs, node.changed))
    return node
  }

  get slot(): Slots.Slot {
    return this.run.slot
  }

  get inviter(): string | null {
    return this.found.inviter
  }

  /** How the tab has come to its match. */
  get arrival(): "founding" | "joining" | "returning" {
    const { isFounder, isNew } = this.run.slot
    return !isNew ? "returning" : isFounder ? "founding" : "joining"
  }

  /** Calls the listener now, and after each change of the status or the party. */
  onStatus(listener: (status: TabStatus) => void): () => void {
    listener(this.status)
    return this.changes.add(listener)
  }

  /** Resolves once the stage satisfies `isReached`. Rejects with a `ClientError` if the node stops first. */
  until(isReached: (stage: TabStatus["stage"]) => boolean): Promise<void> {
    let stop = (): void => {}
    return new Promise<void>((resolve, reject) => {
      stop = this.onStatus(({ failure, stage }) => {
        if (!this.running.signal.aborted) return isReached(stage) && resolve()
        reject(new ClientError(failure === null ? "cancelled" : "unreachable", failure ?? "The node was closed."))
      })
    }).finally(() => stop())
  }

  /** Calls the listener when the tab begins to wait for absent players, when they change, and with null at the end. */
  onAbsence(listener: (absence: Absence | null) => void): () => void {
    const continueWithout = (): void => this.run.post({ _tag: "continue" })
    let reported = "null"
    const report = (names: TabStatus["absent"] = null): void => {
      const text = JSON.stringify(names)
      if (text === reported) return
      reported = text
      listener(names && { names, continueWithout })
    }
    const stop = this.onStatus(({ absent }) => report(absent))
    return () => {
      stop()
      report(null)
    }
  }

  /** Tells the other tabs the player's name, or that the player waits for a seat. */
  introduce(news: Partial<Visitor>): void {
    const visitor = { ...this.visitor, ...news }
    if (JSON.stringify(visitor) === JSON.stringify(this.visitor)) return
    this.visitor = visitor
    this.run.post({ _tag: "visitor", visitor })
  }

  claim(seat: OwnSeat): void {
    this.run.post({ _tag: "seat", seat })
  }

  /** Call at the first view. A light client then loads its engine. */
  viewed(): void {
    this.run.post({ _tag: "viewed" })
  }

  /** Call before an action is sent, or once an input is applied. The tab then never leaves this match without being asked. */
  willPlay(): void {
    if (this.restarting !== null) return
    const { slot } = this.run
    if (!slot.hasPlay()) slot.update({ hasPlay: true })
    // A player who waits for a seat can only chat.
    if (slot.isSpare() && this.visitor.queued === null) slot.update({ isSpare: false })
  }

  async order(order: Order): Promise<Answer> {
    return (await this.current()).order(order)
  }

  /** Continues a committed game without its closed tabs. */
  recover(): Promise<Answer> {
    return this.order({ path: "api/recover", body: "" })
  }

  /** The game's one lock: the party refuses new tabs, and this tab's rooms refuse seats to those that are linked already. */
  async lock(on: boolean): Promise<Answer> {
    const answer = await this.order({ path: `api/members/${on ? "lock" : "unlock"}`, body: "" })
    if (answer.isDone) await this.lockRooms(on)
    return answer
  }

  private async lockRooms(on: boolean): Promise<void> {
    for (const room of this.party.moderated ?? []) {
      await this.order({ path: "api/moderate", body: JSON.stringify({ room, measure: { _tag: "lock", on } }) })
    }
  }

  /** Moves the match and the open tabs to a new link, and unlocks it. The answer lists the ids of the nodes left behind. */
  async move(): Promise<Answer> {
    const answer = await this.order({ path: "api/party/move", body: Redacted.value(Invitation.create()) })
    if (answer.isDone) await this.lock(false)
    return answer
  }

  /** Hands over if this tab is the host, and stops the node. */
  stop(): void {
    this.isStopping = true
    void this.current().then((run) => run.stop())
  }

  readonly own = (): Own => this.progress.own

  readonly moved = (invitation: Invitation.Invitation): void => {
    const old = this.place.invitation
    // A tab that is changing to another match stays on its link.
    if (this.restarting !== null || Redacted.value(invitation) === Redacted.value(old)) return
    rememberMove(this.run.slot, old, invitation)
    this.run.moveTo(invitation)
    this.progress.moved()
    this.show({ invitation, match: "" })
    this.moves.emit()
  }

  readonly changed = (): void => {
    const { facts, isOver } = this.run
    if (facts === null || isOver || this.restarting !== null) return
    const { follow, status } = this.progress.assess(facts)
    this.run.announceIfDue()
    if (follow !== null) this.switchTo(follow)
    else this.report(status, facts.party)
  }

  private async current(): Promise<NodeRun> {
    await this.restarting
    return this.run
  }

  private readonly switchTo = (match: string | null): void => {
    const place = { ...this.place, match: match ?? randomToken().slice(0, 8) }
    void this.restart(place, match === null ? "found" : "switch")
  }

  private restart(place: Place, how: "found" | "switch"): Promise<void> {
    if (this.isStopping || this.run.isOver) return Promise.resolve()
    this.restarting ??= (async () => {
      const { progress, run } = this
      const wasWaiting = progress.own.standing === "waiting"
      const back = how === "switch" && !wasWaiting ? this.place.match : null
      const hadPlay = run.slot.hasPlay()
      run.stop()
      await Promise.resolve()
      this.report({ ...starting, isSaved: this.status.isSaved }, noParty)
      await run.ended
      run.slot.update({ isLeft: true })
      await this.begin(place, how, back)
      this.restarts.emit(hadPlay ? "abandoned" : "switched")
    })().catch(({ message }: Error) => this.end({ failure: message })).finally(() => this.restarting = null)
    return this.restarting
  }

  /** `back` is the match to return to if nobody is left in this one. */
  private async begin({ invitation, match }: Place, how: Slots.Choice, back: string | null): Promise<void> {
    const { page } = this
    const lost = (): void => this.run.end("Another tab has taken over this tab's seat.")
    const slot = await Slots.take(page, { topic: Invitation.keysOf(invitation).topic, match }, how, lost)
    this.show({ invitation, match: slot.match })
    try {
      this.run = new NodeRun(this, this.worker(), this.place, slot)
    } catch (error) {
      slot.release()
      throw error
    }
    const { run } = this
    this.progress = new Progress(page, run, { inviter: this.inviter, back, match: slot.match, switchTo: this.switchTo })
    void run.ended.then((ending) => this.restarting === null && this.end(ending))
  }

  private show(place: Place): void {
    this.link = Link.show(this.page, { ...place, inviter: this.inviter }, this.place)
    this.place = place
  }

  private end({ failure, isRefused }: Ending): void {
    this.running.abort()
    this.report(
      { ...starting, stage: isRefused ? "refused" : "stopped", failure, isSaved: this.status.isSaved },
      noParty
    )
  }

  private report(status: TabStatus, party: Party): void {
    if (JSON.stringify([status, party]) === JSON.stringify([this.status, this.party])) return
    this.party = party
    this.status = status
    this.changes.emit(status)
  }
}
