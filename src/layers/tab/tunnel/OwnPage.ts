/** A tab's end of the tunnel. It keeps its page's connections and its bots at the replica that serves it. */
import { Joiner, split } from "../../../core/tab/TunnelPieces.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { listen, type PortMessage, postBytes } from "../../../protocol/PagePorts.ts"
import { readPiece } from "../../../protocol/Pieces.ts"
import { botsMax, type FromReplica, isPiece, type SavedBot, type ToReplica } from "../../../protocol/Tunnel.ts"

/** The page confirms what it has read in steps of this size, so that the replica skips views for a slow one. */
const confirmedBytes = 32 * 1024
const messageBytesMax = 64 * 1024 * 1024

interface Owner {
  readonly nextId: () => number
  readonly send: (to: PeerId, message: ToReplica) => void
  /** The port has closed, or has left a replica. */
  readonly changed: () => void
  /** A replica has skipped views for the page. */
  readonly skipped: () => void
}

interface Leg {
  readonly replica: PeerId
  readonly id: number
  readonly joiner: Joiner
  unconfirmedBytes: number
  isOpen: boolean
}

/**
 * One connection of this tab's page, which outlasts a change of replica. The old replica serves it until the new one
 * has sent its welcome, and gets the page's messages until the page has confirmed the switch.
 */
class PagePort {
  isOpen = true
  /** The page writes to the first and reads from the last. */
  private readonly legs: Array<Leg> = []
  /** Waits for its welcome. */
  private next: Leg | null = null

  constructor(private readonly port: MessagePort, private readonly owner: Owner) {
    listen<PortMessage>(port, (message) => this.fromPage(message))
  }

  uses(replica: PeerId): boolean {
    return this.legs.some((leg) => leg.isOpen && leg.replica === replica)
  }

  /** Without a replica, a new port waits for one, and any other closes so that the page knows. */
  moveTo(replica: PeerId | null): void {
    if (!this.isOpen || this.next?.replica === replica) return
    this.release(this.next, true)
    this.next = null
    const current = this.legs.at(-1)
    if (replica === null) return current && this.close(true)
    if (current?.isOpen && current.replica === replica) return
    const id = this.owner.nextId()
    this.next = { replica, id, joiner: new Joiner(messageBytesMax), unconfirmedBytes: 0, isOpen: true }
    this.owner.send(replica, { _tag: "open", id })
  }

  /** The replica has forgotten this tab. Call `moveTo` next. */
  lose(replica: PeerId): void {
    for (const leg of this.legs) if (leg.replica === replica) this.release(leg, true)
    if (this.next?.replica !== replica) return
    this.release(this.next, true)
    this.next = null
  }

  /** Ignores the messages for other ports. */
  receive(from: PeerId, message: Exclude<FromReplica, { readonly _tag: "bots" | "dismissed" | "leaving" }>): void {
    const id = isPiece(message) ? message[0] : message.id
    const leg = this.next?.id === id ? this.next : this.legs.at(-1)
    if (leg?.id !== id || leg.replica !== from || !leg.isOpen) return
    if (isPiece(message)) {
      const body = leg.joiner.add(message)
      if (body === "too large") this.close(false)
      else if (body !== "incomplete") this.toPage(leg, body)
    } else if (message._tag === "ping") this.signal("ping")
    else {
      leg.isOpen = false
      if (this.next?.isOpen !== true) this.close(true)
    }
  }

  private toPage(leg: Leg, body: Uint8Array): void {
    if (leg === this.next) {
      this.next = null
      this.signal(this.legs.push(leg) === 1 ? "open" : "switch")
    }
    if (readPiece(body)?.hasSkipped) this.owner.skipped()
    postBytes(this.port, body)
    leg.unconfirmedBytes += body.length
    if (leg.unconfirmedBytes < confirmedBytes) return
    this.signal(leg.unconfirmedBytes)
    leg.unconfirmedBytes = 0
  }

  private fromPage(message: PortMessage): void {
    if (message === "close") return this.close(false)
    if (message === "switch") {
      this.release(this.legs.shift()!, true)
      return this.owner.changed()
    }
    const [leg] = this.legs
    if (leg?.isOpen !== true) return
    const send = (one: ToReplica): void => this.owner.send(leg.replica, one)
    if (typeof message === "string") send({ _tag: "pong", id: leg.id })
    else if (typeof message === "number") send({ _tag: "read", id: leg.id, bytes: message })
    else split(leg.id, message, send)
  }

  private close(isMoving: boolean): void {
    if (!this.isOpen) return
    this.isOpen = false
    for (const leg of [...this.legs, this.next]) this.release(leg, isMoving)
    this.signal("close")
    this.port.close()
    this.owner.changed()
  }

  private release(leg: Leg | null, isMoving: boolean): void {
    if (leg?.isOpen !== true) return
    leg.isOpen = false
    this.owner.send(leg.replica, { _tag: "close", id: leg.id, isMoving })
  }

  private signal(message: PortMessage): void {
    this.port.postMessage(message, [])
  }
}

const skipsMax = 16

export class OwnPage implements Owner {
  /** This tab's own id while its engine serves the page. */
  server: PeerId | null = null
  private ports: ReadonlyArray<PagePort> = []
  private lastId = 0
  private skips = 0
  private botsAt: PeerId | null = null
  private botsWereAt: PeerId | null = null

  constructor(
    readonly send: Owner["send"],
    private bots: ReadonlyArray<SavedBot>,
    private readonly saveBots: (bots: ReadonlyArray<SavedBot>) => void
  ) {}

  /** A fast link skips only a few views, while a large first one is arriving. */
  get hasNarrowLink(): boolean {
    return this.skips > skipsMax
  }

  readonly skipped = (): void => void this.skips++

  readonly nextId = (): number => ++this.lastId

  /** The bots move last, because the page may add one at the old replica until it has left. */
  readonly changed = (): void => {
    const { botsAt, server } = this
    this.ports = this.ports.filter(({ isOpen }) => isOpen)
    if (botsAt === server) return
    if (botsAt !== null) {
      if (this.ports.some((port) => port.uses(botsAt))) return
      this.botsWereAt = botsAt
      this.send(botsAt, { _tag: "bots", bots: null })
    }
    this.botsAt = server
    this.startBots()
  }

  attach(port: MessagePort): void {
    this.ports = [...this.ports, new PagePort(port, this)]
    this.moveTo(this.server)
  }

  moveTo(server: PeerId | null): void {
    this.server = server
    for (const port of this.ports) port.moveTo(server)
    this.changed()
  }

  /** The replica has forgotten this tab. Call `moveTo` next. */
  lose(replica: PeerId): void {
    for (const port of this.ports) port.lose(replica)
    if (this.botsAt !== replica) return
    this.botsAt = null
    this.send(replica, { _tag: "bots", bots: null })
  }

  receive(from: PeerId, message: Exclude<FromReplica, { readonly _tag: "dismissed" | "leaving" }>): void {
    if (isPiece(message) || message._tag !== "bots") return this.ports.forEach((port) => port.receive(from, message))
    if (from === this.botsAt) {
      this.bots = message.bots
      return this.saveBots(this.bots)
    }
    // The report of a new bot may have crossed the move.
    const added = message.bots.filter(({ token }) => !this.bots.some((bot) => bot.token === token))
    if (from !== this.botsWereAt || added.length === 0) return
    this.bots = [...this.bots, ...added]
    this.saveBots(this.bots)
    this.startBots()
  }

  private startBots(): void {
    if (this.botsAt !== null) this.send(this.botsAt, { _tag: "bots", bots: this.bots.slice(0, botsMax) })
  }
}
