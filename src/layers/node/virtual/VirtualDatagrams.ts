/** The datagram sockets of a virtual machine. All events go through the network's agenda, so runs are deterministic. */
import { createHmac } from "node:crypto"
import type { Mac } from "../../../core/network/udp/AddressValidation.ts"
import type { Place } from "../../../services/Discovery.ts"
import type { Datagrams, DatagramSocket, SocketEvents } from "../../network/udp/Datagrams.ts"
import type { VirtualMachine, VirtualPort } from "./VirtualMachine.ts"
import type { VirtualNetwork } from "./VirtualNetwork.ts"

/** The start of the ephemeral port range. */
const ephemeralPort = 32_768

export class VirtualDatagramSocket implements DatagramSocket, VirtualPort {
  private peer: Place | null = null
  /** The local address, fixed when the socket connects. Until then it follows the machine's current address. */
  private address: string | null = null

  constructor(
    private readonly network: VirtualNetwork,
    private readonly machine: VirtualMachine,
    private readonly port: number,
    private readonly events: SocketEvents
  ) {}

  get place(): Place {
    return { address: this.address ?? this.machine.place.address, port: this.port }
  }

  readonly send = (datagram: Uint8Array, to: Place | null): void => {
    const { machine, network } = this
    const goal = to ?? this.peer
    if (!this.isOpen || goal === null) return
    const place: Place = { address: this.address ?? machine.towards(goal.address), port: this.port }
    if (!machine.has(place.address)) return
    const target = network.lastAt(goal.address)
    if (target === null) return
    const here = { machine, address: place.address }
    const there = { machine: target, address: goal.address }
    const unreachable = () => {
      network.datagram(target, here, "link", datagram, () => this.refused(goal), null)
    }
    network.datagram(machine, there, "link", datagram, (bytes) => {
      const socket = target.ports.get(goal.port)
      if (socket === undefined || !socket.takesFrom(place)) unreachable()
      else socket.receive(bytes, place)
    }, unreachable)
  }

  readonly connect = (to: Place, done: (error: Error | null) => void): void => {
    this.peer = to
    this.address = this.machine.towards(to.address)
    this.network.agenda.post(this.network.agenda.nowNanos(), () => {
      if (this.isOpen) this.machine.enter(() => done(null))
    })
  }

  readonly close = (): void => {
    if (this.isOpen) this.machine.ports.delete(this.port)
  }

  private get isOpen(): boolean {
    return this.machine.ports.get(this.port) === this
  }

  readonly takesFrom = ({ address, port }: Place): boolean =>
    this.peer === null || (this.peer.address === address && this.peer.port === port)

  readonly receive = (datagram: Uint8Array, from: Place): void => this.events.receive(datagram, from)

  /** Handles a "port closed" reply from the other machine. */
  private refused(at: Place): void {
    if (this.isOpen && this.peer?.address === at.address && this.peer.port === at.port) this.events.refused()
  }
}

/** A machine's MAC function, with a key that is the same in every run. */
export const macOf = ({ peerId }: VirtualMachine): Mac => (bytes) => createHmac("sha256", peerId).update(bytes).digest()

/** Creates a machine's `Datagrams`. `chance` returns a random integer, 0 ≤ n < 2^32. */
export const make = (network: VirtualNetwork, machine: VirtualMachine, chance: () => number): Datagrams => {
  const { agenda } = network
  let lastPort = ephemeralPort - 1
  const freePort = (): number => {
    do lastPort = lastPort >= 0xffff ? ephemeralPort : lastPort + 1
    while (machine.ports.has(lastPort))
    return lastPort
  }
  const at = (nanos: number, run: () => void): void => agenda.post(nanos, () => machine.enter(run))
  return {
    bind: ({ port }, events, done) => {
      if (machine.ports.has(port)) {
        const error = new Error(`bind EADDRINUSE ${machine.place.address}:${port}`)
        return done(Object.assign(error, { code: "EADDRINUSE" }))
      }
      const own = port === 0 ? freePort() : port
      const socket = new VirtualDatagramSocket(network, machine, own, events)
      machine.ports.set(own, socket)
      done(socket)
    },
    nowMs: () => agenda.nowNanos() / 1e6,
    // Round up to whole milliseconds, like real timers. This also means fewer wake-ups.
    after: (ms, run) => at(Math.ceil(agenda.nowNanos() / 1e6 + ms) * 1e6, run),
    soon: (run) => at(agenda.nowNanos(), run),
    uint32: chance,
    mac: macOf(machine)
  }
}
