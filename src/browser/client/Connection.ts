/**
 * A client's connection to a node. It reconnects whenever it breaks, and asks its owner for another node if this one
 * stays down. `NodeLink` holds the policy.
 */
import * as KeepAlive from "../../core/client/session/KeepAlive.ts"
import * as NodeLink from "../../core/client/session/NodeLink.ts"
import { PieceReader } from "../../core/client/session/PieceReader.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import { queueNoticeEveryMs } from "../../protocol/Limits.ts"
import type { ClientMessage } from "../../protocol/Session.ts"
import { type FromNode, readFromNode } from "../../protocol/ViewBits.ts"
import { type Clock, repeat, sleep } from "../webrtc/Clock.ts"
import type { Endpoint, Socket } from "./Transport.ts"

/** The backoff between connection attempts. */
export const backoffMs = { first: 250, max: 2_000 }
/** The client pings every second while it waits for the node, so silence for `silentMsMax` means that the node or the network is stuck. */
const times: KeepAlive.Times = {
  openMsMax: 2_000,
  silentMsMax: 3_500,
  pingEveryMs: null,
  checkEveryMs: 500,
  // Browsers run a hidden tab's timers only once a second.
  stalledMs: 1_000
}

/**
 * A node that answers probes but opens no socket in time has a backlog of connections. If its clients kept giving up as
 * quickly, it would only ever accept sockets that they have abandoned. So their patience doubles, up to this limit.
 */
const backlogMsMax = 32_000

/** The timestamp of the ping that `drain` sends. No clock gives it. */
const lastPingAt = -1

/** A client's place in the queue of a node that many players are joining at once. */
export interface QueuePlace {
  /** 1 for the player who is next. */
  readonly place: number
  /** Roughly how much longer the wait takes. */
  readonly waitMs: number
}

export interface ConnectionEvents {
  readonly link: (link: NodeLink.NodeLink) => void
  readonly connected: () => void
  readonly message: (message: FromNode) => void
  /** Part of a message has arrived. */
  readonly progress?: (() => void) | undefined
  /** Called after each failure. Returns a node to try at once, or null to retry this one after a pause. */
  readonly seek: (link: NodeLink.NodeLink) => Promise<Endpoint | null>
}

/** Passes on a message of this size, possibly later. */
export type Cable = (direction: "up" | "down", bytes: number, deliver: () => void) => void

export class Connection {
  link: NodeLink.NodeLink
  /** The node that is being used or tried. */
  endpoint: Endpoint | null = null
  /** Added to the timeouts, for a distant node. */
  slackMs = 0
  /** Whether the session has begun again on an open socket, as when a light client changes replica. @internal */
  hasSwitched = false
  /** While this holds, the node's silence counts only if a message is unanswered. @internal */
  isResting: () => boolean = () => false
  /** Set while the node keeps the client in its queue. The node then sends only a notice now and then. @internal */
  queue: QueuePlace | null = null
  /** Whether something was sent after the node's last message. @internal */
  isUnanswered = false
  /** @internal */
  pieces = new PieceReader()
  cable: Cable = (_direction, _bytes, deliver) => deliver()
  private socket: Socket | null = null
  /** Ends the current socket. Another one follows, unless the connection is closed. */
  hangUp: (left?: boolean) => void = () => {}
  private isClosed = false
  private isMovingOn = false
  private drained: ((hasArrived: boolean) => void) | null = null

  constructor(private readonly events: ConnectionEvents, private readonly clock: Clock) {
    this.link = NodeLink.initial(clock.nowMs())
  }

  /** Runs until `close` is called. `firstOpenMs` is the timeout of the first socket. */
  async run(first: Endpoint, firstOpenMs = times.openMsMax): Promise<void> {
    this.events.link(this.link)
    let endpoint = first
    let openMs = firstOpenMs
    while (!this.isClosed) {
      const beganAtMs = this.clock.nowMs()
      this.isMovingOn = false
      this.endpoint = endpoint
      const end = await this.attempt(endpoint, openMs)
      const hasTimedOut = end._tag === "failed" && this.clock.nowMs() - beganAtMs >= openMs
      if (this.isClosed) return
      this.put(end)
      const other = await this.events.seek(this.link)
      openMs = hasTimedOut && other !== null ? Math.min(2 * openMs, backlogMsMax) : times.openMsMax
      endpoint = other ?? endpoint
      // The second condition keeps a node that accepts and then drops every connection from causing a busy loop.
      if (other === null || (this.clock.nowMs() - beganAtMs < backoffMs.first && !this.isMovingOn)) {
        await sleep(this.clock, KeepAlive.againAfterMs(this.link.failures, backoffMs))
      }
    }
  }

  /** Returns false if there is no open connection. */
  readonly send = (message: ClientMessage): boolean => {
    const { socket } = this
    if (socket === null) return false
    this.isUnanswered = true
    this.write(socket, message)
    return true
  }

  private write(socket: Socket, message: ClientMessage): void {
    const body = encodeBody(message, "msgpack")
    this.cable("up", body.length, () => socket.send(body))
  }

  /** Returns the message that this body is or completes, or null. */
  private join(socket: Socket, body: Uint8Array): Uint8Array | null {
    const whole = this.pieces.take(body, this.clock.nowMs(), (read) => this.write(socket, read))
    if (whole === null) this.events.progress?.()
    return whole
  }

  put(input: NodeLink.Input): void {
    this.link = NodeLink.step(this.link, input, this.clock.nowMs())
    this.events.link(this.link)
  }

  /** Like `hangUp`, but the next node is tried without a pause. @internal */
  moveOn(left: boolean): void {
    this.isMovingOn = true
    this.hangUp(left)
  }

  close(): void {
    this.isClosed = true
    if (this.drained === null) this.hangUp()
  }

  /** Closes once the node has read all that was sent, and reports whether it has. A dead socket may look open. @internal */
  drain(report: (hasArrived: boolean) => void): void {
    this.isClosed = true
    if (this.socket === null) return report(false)
    const cancel = this.clock.after(times.openMsMax + this.slackMs, () => this.hangUp())
    this.drained = (hasArrived) => {
      this.drained = null
      cancel()
      this.hangUp()
      report(hasArrived)
    }
    this.send({ _tag: "ping", at: lastPingAt })
  }

  /** Runs one socket and returns how it ended. */
  private attempt(endpoint: Endpoint, openMs: number): Promise<NodeLink.Input> {
    return new Promise((resolve) => {
      let isOver = false
      let alive = KeepAlive.dialing(this.clock.nowMs())
      const end = (left = false): void => {
        if (isOver) return
        isOver = true
        stopWatching()
        this.socket = null
        this.queue = null
        this.pieces = new PieceReader()
        socket.close()
        this.drained?.(false)
        resolve(alive.isOpen ? { _tag: "broke", left } : { _tag: "failed" })
      }
      const patience = (): KeepAlive.Times => ({
        ...times,
        openMsMax: openMs + this.slackMs,
        silentMsMax: times.silentMsMax + this.slackMs + (this.queue === null ? 0 : 4 * queueNoticeEveryMs)
      })
      const stopWatching = repeat(this.clock, times.checkEveryMs, () => {
        if (alive.isOpen && !this.isUnanswered && this.isResting()) alive = KeepAlive.excused(alive, this.clock.nowMs())
        const [looked, finding] = KeepAlive.look(alive, patience(), this.clock.nowMs())
        alive = looked
        if (finding !== null) end()
      })
      const socket: Socket = endpoint.open({
        opened: () => {
          if (isOver) return
          // The new replica has not seen what was sent to the old one.
          if (this.drained !== null) return end()
          this.hasSwitched = this.socket === socket
          this.socket = socket
          this.pieces = new PieceReader()
          alive = KeepAlive.opened(alive, this.clock.nowMs())
          this.put({ _tag: "opened" })
          this.events.connected()
        },
        message: (body) =>
          this.cable("down", body.length, () => {
            alive = KeepAlive.heard(alive, this.clock.nowMs())
            this.isUnanswered = false
            const whole = isOver ? null : this.join(socket, body)
            const message = whole && readFromNode(whole)
            if (message === null || isOver) return
            if (this.drained === null) this.events.message(message)
            else if (message._tag === "pong" && message.at === lastPingAt) this.drained(true)
          }),
        closed: end
      })
      this.hangUp = end
    })
  }
}
