/** A UDP endpoint for the fuzz targets. */
import { strict as assert } from "node:assert"
import { createHash } from "node:crypto"
import { crc32c } from "../../src/core/network/udp/Crc32c.ts"
import type { Datagrams, DatagramSocket, SocketEvents } from "../../src/layers/network/udp/Datagrams.ts"
import { UdpEndpoint } from "../../src/layers/network/udp/UdpEndpoint.ts"
import type { Place } from "../../src/services/Discovery.ts"

export const sumBytes = 4
export const port = 50_020

/** Appends the checksum, so that a mutated datagram reaches the parser. */
export const withSum = (bytes: Uint8Array): Uint8Array => {
  const datagram = Buffer.alloc(bytes.length + sumBytes)
  datagram.set(bytes)
  datagram.writeUInt32BE(crc32c(datagram, bytes.length), bytes.length)
  return datagram
}

/** Fake sockets and timers. `sent` is called for each outgoing datagram. */
export class Machine {
  nowMs = 0
  private readonly timers: Array<{ readonly atMs: number; readonly run: () => void }> = []
  private readonly soon: Array<() => void> = []
  private words = 1
  private events: SocketEvents | null = null
  readonly endpoint: UdpEndpoint

  constructor(private readonly address: string, private readonly sent: (datagram: Uint8Array, to: Place) => void) {
    const datagrams: Datagrams = {
      bind: ({ port }, events, done) => {
        this.events = events
        done(this.socket(port))
      },
      nowMs: () => this.nowMs,
      after: (ms, run) => void this.timers.push({ atMs: this.nowMs + ms, run }),
      soon: (run) => void this.soon.push(run),
      uint32: () => this.words = Math.imul(this.words ^ 0x5bd1e995, 0x01000193) >>> 0,
      mac: (bytes) => createHash("sha256").update(bytes).digest()
    }
    this.endpoint = new UdpEndpoint(datagrams, { address, connected: false }, this.socket(port))
  }

  private socket(port: number): DatagramSocket {
    let peer: Place | null = null
    return {
      place: { address: this.address, port },
      send: (datagram, to) => this.sent(Uint8Array.from(datagram), (to ?? peer)!),
      connect: (to, done) => {
        peer = to
        this.soon.push(() => done(null))
      },
      close: () => {}
    }
  }

  /** Delivers to the listening socket, or to the most recently bound one. */
  receive(datagram: Uint8Array, from: Place, isDialer = false): void {
    if (isDialer) this.events?.receive(datagram, from)
    else this.endpoint.receive(datagram, from)
    this.settle()
  }

  pass(ms: number): void {
    this.nowMs += ms
    for (let turns = 0; turns < 100; turns++) {
      const due = this.timers.findIndex(({ atMs }) => atMs <= this.nowMs)
      if (due === -1) return
      this.timers.splice(due, 1)[0]!.run()
      this.settle()
    }
  }

  settle(): void {
    for (let turns = 0; this.soon.length > 0; turns++) {
      assert.ok(turns < 1_000, "there is always more to do")
      this.soon.shift()!()
    }
  }
}
