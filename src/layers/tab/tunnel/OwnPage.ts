/** A tab's end of the tunnel. It keeps its page's connections and its bots at the replica that serves it. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { botsMax, type FromReplica, isPiece, type SavedBot } from "../../../protocol/Tunnel.ts"
import { type Owner, PagePort } from "./PagePort.ts"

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
      this.send(this.botsWereAt = botsAt, { _tag: "bots", bots: null })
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
    if (from === this.botsAt) return this.saveBots(this.bots = message.bots)
    // The report of a new bot may have crossed the move.
    const added = message.bots.filter(({ token }) => !this.bots.some((bot) => bot.token === token))
    if (from !== this.botsWereAt || added.length === 0) return
    this.saveBots(this.bots = [...this.bots, ...added])
    this.startBots()
  }

  private startBots(): void {
    if (this.botsAt !== null) this.send(this.botsAt, { _tag: "bots", bots: this.bots.slice(0, botsMax) })
  }
}
