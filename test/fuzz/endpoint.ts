/** Fuzzes the UDP endpoint: unknown senders, dialers with cookies, and their later traffic. */
import { strict as assert } from "node:assert"
import type { UdpEndpoint } from "../../src/layers/network/udp/UdpEndpoint.ts"
import type { Place } from "../../src/services/Discovery.ts"
import { Machine, port, sumBytes, withSum } from "./Machine.ts"
import { bodiesOf, streamOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const dialers = [1, 2, 3, 4].map((n): Place => ({ address: `10.0.0.${1 + n}`, port: 4_000 + n }))
const handler = { receive: () => {}, message: () => {}, drained: () => {}, ended: () => {} }

/**
 * Each frame has the sender (2 bits) and the delay in milliseconds (6 bits), then the datagram without its checksum.
 */
const said = (dialer: number, ms: number, datagram: Uint8Array): Uint8Array =>
  Buffer.concat([Uint8Array.of(dialer | Math.min(ms, 63) << 2), datagram.subarray(0, -sumBytes)])

/** A dialer's datagrams during a handshake, and for some time after it. */
const recorded = (dialer: number, finishes: boolean): ReadonlyArray<Uint8Array> => {
  const bodies: Array<Uint8Array> = []
  const waiting: Array<() => void> = []
  let heardAtMs = 0
  const acceptor: Machine = new Machine("10.0.0.1", (datagram) => {
    waiting.push(() => other.receive(datagram, acceptor.endpoint.place, true))
  })
  const other: Machine = new Machine(dialers[dialer]!.address, (datagram) => {
    waiting.push(() => {
      bodies.push(said(dialer, acceptor.nowMs - heardAtMs, datagram))
      heardAtMs = acceptor.nowMs
      acceptor.receive(datagram, dialers[dialer]!)
    })
  })
  acceptor.endpoint.listen((connection) => {
    connection.handler = handler
    connection.write(new Uint8Array(3_000))
  })
  let dialled: Parameters<Parameters<UdpEndpoint["dial"]>[1]>[0] | null = null
  other.endpoint.dial({ address: "10.0.0.1", port }, (connection) => {
    dialled = connection
    connection.handler = handler
    connection.write(new Uint8Array(2_000))
  }, () => {})
  for (let ms = 0; ms < 120; ms++) {
    if (ms === 80 && finishes) dialled!.destroy()
    for (const machine of [other, acceptor]) {
      machine.settle()
      machine.pass(1)
    }
    for (const one of waiting.splice(0)) one()
  }
  return bodies
}

export const endpoint: Target = {
  name: "endpoint",
  seeds: () => {
    const [one, other] = [recorded(0, false), recorded(1, true)]
    return [
      streamOf(one.slice(0, 30)),
      streamOf(other.slice(0, 60)),
      ...[1, 2, 3].map((n) => streamOf(one.slice(0, n)))
    ]
  },
  run: (input) => {
    let answered = 0
    const machine = new Machine("10.0.0.1", (datagram) => answered += datagram.length)
    const { endpoint } = machine
    endpoint.listen((connection) => {
      connection.handler = handler
      connection.write(new Uint8Array(100))
    })
    for (const body of bodiesOf(input)) {
      if (body.length === 0) continue
      const first = body[0]!
      machine.pass(first >> 2)
      const datagram = withSum(body.subarray(1))
      const isStrange = endpoint.rejectedCount
      answered = 0
      machine.receive(datagram, dialers[first & 3]!)
      if (endpoint.rejectedCount > isStrange) {
        assert.ok(answered <= datagram.length, "strangers make it say more than they do")
      }
    }
    machine.pass(60_000)
    endpoint.close()
  }
}
