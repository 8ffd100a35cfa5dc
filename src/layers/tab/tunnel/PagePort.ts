/**
 * One connection of this tab's page, which outlasts a change of replica. The old replica serves it until the new one has
 * sent its welcome, and gets the page's messages until the page has confirmed the switch.
 */
import { Joiner, split } from "../../../core/tab/TunnelPieces.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { listen, type PortMessage, postBytes } from "../../../protocol/PagePorts.ts"
import { readPiece } from "../../../protocol/Pieces.ts"
import { type FromReplica, isPiece, type ToReplica } from "../../../protocol/Tunnel.ts"

/** The page confirms what it has read in steps of this size, so that the replica skips views for a slow one. */
const confirmedBytes = 32 * 1024
const messageBytesMax = 64 * 1024 * 1024

export interface Owner {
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

export class PagePort {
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
    if ((leg.unconfirmedBytes += body.length) < confirmedBytes) return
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
