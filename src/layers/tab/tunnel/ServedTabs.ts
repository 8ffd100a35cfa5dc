/** The tabs whose pages this tab's engine serves, including its own. */
import type { Source } from "../../../core/network/admission/Source.ts"
import { Joiner, split } from "../../../core/tab/TunnelPieces.ts"
import { bodyBytesMax } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { type FromReplica, isPiece, type ToReplica } from "../../../protocol/Tunnel.ts"
import type { AttachedSession, SessionsService } from "../../../services/clients/Sessions.ts"
import type { TabBots } from "../../../services/tab/TabBots.ts"

/** This much may be on its way or unconfirmed before it counts as a backlog. */
const windowBytes = 64 * 1024

interface Connection {
  session: AttachedSession | null
  unreadBytes: number
  readonly joiner: Joiner
}

/**
 * A replica's end of the tunnel to one tab, which may be its own: that page's connections to `Sessions`, and its bots.
 */
class ServedTab {
  private readonly connections = new Map<number, Connection>()
  private bots: TabBots | undefined

  /** `moveMs` is how long a seat waits for its player to arrive at another replica. */
  constructor(
    private readonly sessions: SessionsService,
    private readonly source: Source,
    private readonly moveMs: number,
    private readonly send: (message: FromReplica) => void
  ) {}

  get isEmpty(): boolean {
    return this.connections.size === 0 && this.bots === undefined
  }

  receive(message: ToReplica): void {
    if (isPiece(message)) {
      const connection = this.connections.get(message[0])
      const body = connection?.joiner.add(message) ?? "incomplete"
      if (body === "too large") this.end(message[0])
      else if (body !== "incomplete") connection!.session?.receive(body)
      return
    }
    switch (message._tag) {
      case "open":
        return this.open(message.id)
      case "pong":
        return this.connections.get(message.id)?.session?.heard()
      case "read": {
        const connection = this.connections.get(message.id)
        if (connection !== undefined) connection.unreadBytes = Math.max(0, connection.unreadBytes - message.bytes)
        return connection?.session?.drained()
      }
      case "close":
        return this.detach(message.id, message.isMoving)?.gone()
      case "bots":
        this.bots?.stop(this.moveMs)
        this.bots = message.bots === null ? undefined : this.sessions.runBots({
          found: message.bots,
          save: (bots) => this.send({ _tag: "bots", bots })
        })
    }
  }

  close(isMoving: boolean): void {
    for (const id of this.connections.keys()) this.detach(id, isMoving)?.gone()
    this.bots?.stop(isMoving ? this.moveMs : 0)
    this.bots = undefined
  }

  private open(id: number): void {
    const { connections, sessions, send, source } = this
    if (connections.has(id)) return this.end(id)
    if (sessions.isFull(source)) return send({ _tag: "closed", id })
    const connection: Connection = { session: null, unreadBytes: 0, joiner: new Joiner(bodyBytesMax) }
    connections.set(id, connection)
    connection.session = sessions.attach({
      isNearby: source.isHere,
      isTunnelled: !source.isHere,
      bots: () => this.bots,
      isOpen: () => connections.get(id) === connection,
      // This tab's own page misses its pings if it stops reading, and is then disconnected.
      bufferedBytes: () => source.isHere ? 0 : Math.max(0, connection.unreadBytes - windowBytes),
      send: (body) => {
        connection.unreadBytes += body.length
        split(id, body, send)
      },
      sendNewest: null,
      ask: () => send({ _tag: "ping", id }),
      end: () => this.end(id)
    }, source)
  }

  private end(id: number): void {
    const session = this.detach(id, false)
    if (session === null) return
    this.send({ _tag: "closed", id })
    // Like a socket, it reports its end after the call that closed it has returned.
    void Promise.resolve().then(session.gone)
  }

  private detach(id: number, isMoving: boolean): AttachedSession | null {
    const session = this.connections.get(id)?.session ?? null
    this.connections.delete(id)
    if (isMoving) session?.moving(this.moveMs)
    return session
  }
}

export class ServedTabs {
  private readonly tabs = new Map<PeerId, ServedTab>()

  constructor(
    private readonly sessions: SessionsService,
    private readonly self: PeerId,
    private readonly moveMs: number,
    private readonly send: (to: PeerId, message: FromReplica) => void
  ) {}

  get ids(): ReadonlyArray<PeerId> {
    return [...this.tabs.keys()]
  }

  has(id: PeerId): boolean {
    return this.tabs.has(id)
  }

  receive(from: PeerId, message: ToReplica): void {
    if (isPiece(message)) return this.tabs.get(from)?.receive(message)
    // Each tab has the quotas of one address.
    const source = { name: `tab ${from}`, isHere: from === this.self }
    const tab = this.tabs.get(from) ?? new ServedTab(this.sessions, source, this.moveMs, (one) => this.send(from, one))
    this.tabs.set(from, tab)
    tab.receive(message)
    if (tab.isEmpty) this.tabs.delete(from)
  }

  /** Forgets a tab. Returns whether it was being served. */
  close(id: PeerId, isMoving: boolean): boolean {
    this.tabs.get(id)?.close(isMoving)
    return this.tabs.delete(id)
  }

  dismiss(id: PeerId, isMoving: boolean): void {
    if (this.close(id, isMoving)) this.send(id, { _tag: "dismissed" })
  }
}
