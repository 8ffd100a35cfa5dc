/** An outgoing connection attempt, on its own socket. Synchronous; owned by a `UdpEndpoint`. */
import { type Accepted, Dial } from "../../../core/network/udp/Dial.ts"
import { parse } from "../../../core/network/udp/Packet.ts"
import type { Place } from "../../../services/Discovery.ts"
import type { Datagrams, DatagramSocket } from "./Datagrams.ts"
import type { UdpConnection } from "./UdpConnection.ts"

/** What a dial needs from its endpoint. */
export interface DialOwner {
  readonly datagrams: Datagrams
  /** The dial's next timeout has changed. */
  readonly timed: (dial: UdpDial) => void
  /** The dial was accepted. Creates a connection on the socket, which is already connected to the peer. */
  readonly open: (accepted: Accepted, socket: DatagramSocket, remote: Place) => UdpConnection
  readonly rejected: () => void
  readonly over: (dial: UdpDial) => void
}

export class UdpDial {
  private socket: DatagramSocket | null = null
  private core: Dial | null = null
  private connection: UdpConnection | null = null
  private isOver = false

  /** Starts dialling. Calls either `connected` or `failed` once, unless `giveUp` is called first. */
  constructor(
    private readonly owner: DialOwner,
    from: string,
    private readonly to: Place,
    private readonly connected: (connection: UdpConnection) => void,
    private readonly failed: (detail: string) => void
  ) {
    owner.datagrams.bind(
      { address: from, port: 0 },
      { receive: (datagram) => this.receive(datagram), refused: () => this.refused() },
      (result) => {
        if (result instanceof Error) return this.fail(result.message)
        if (this.isOver) return result.close()
        this.socket = result
        result.connect(to, (error) => {
          if (error !== null) return this.fail(error.message)
          const { nowMs, uint32 } = owner.datagrams
          this.core = new Dial(uint32(), nowMs())
          this.tick()
        })
      }
    )
  }

  get timeoutAtMs(): number {
    return this.core?.timeoutAtMs ?? Infinity
  }

  tick(): void {
    const datagram = this.core?.transmit(this.owner.datagrams.nowMs()) ?? null
    if (datagram !== null) this.socket!.send(datagram, null)
    if (!this.isOver) this.owner.timed(this)
  }

  giveUp(): void {
    if (this.isOver) return
    this.end()
    this.socket?.close()
  }

  private fail(detail: string): void {
    if (this.isOver) return
    this.giveUp()
    this.failed(detail)
  }

  private end(): void {
    this.isOver = true
    this.core = null
    this.owner.over(this)
  }

  private refused(): void {
    if (this.connection !== null) this.connection.refused()
    else this.fail("connection refused")
  }

  private receive(datagram: Uint8Array): void {
    if (this.connection !== null) {
      if (!this.connection.receiveDatagram(datagram)) this.owner.rejected()
      return
    }
    const packet = parse(datagram)
    if (packet === null) return this.owner.rejected()
    const accepted = this.core?.receive(packet, this.owner.datagrams.nowMs()) ?? null
    if (accepted === null) return this.tick()
    // The handshake is complete, so the dial needs no more timers.
    this.core = null
    if (accepted.port === this.to.port) return this.open(accepted)
    // The acceptor has given the connection its own socket, on another port.
    this.socket!.connect({ address: this.to.address, port: accepted.port }, (error) => {
      if (error !== null) this.fail(error.message)
      else if (!this.isOver) this.open(accepted)
    })
  }

  private open(accepted: Accepted): void {
    this.end()
    // The port that was dialled identifies the node, whereas the accepted one differs for each connection.
    this.connection = this.owner.open(accepted, this.socket!, this.to)
    this.connected(this.connection)
    this.connection.flush()
  }
}
