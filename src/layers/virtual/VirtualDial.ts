/** Opens a stream connection on a virtual network, as TCP's handshake does. */
import type { Place } from "../../services/Discovery.ts"
import { type Cables, type VirtualMachine, VirtualSocket } from "./VirtualMachine.ts"
import type { Conditions } from "./VirtualPaths.ts"

/** The initial retry delay for a connection attempt across a cut. It doubles on each retry (RFC 6298). */
const synAgainNanos = 1_000_000_000

interface Network extends Cables {
  readonly conditions: Conditions
  at(address: string): VirtualMachine | null
}

interface DialEvents {
  /** The target has accepted the connection. The dialler does not know yet. */
  readonly opened: () => void
  readonly connected: (socket: VirtualSocket) => void
  readonly refused: (detail: string) => void
}

/** Returns a function that cancels the attempt. */
export const dial = (
  network: Network,
  from: VirtualMachine,
  to: Place,
  { connected, opened, refused }: DialEvents
): () => void => {
  let waiting = true
  const target = () => network.at(to.address)
  const arrival = () => {
    const machine = target()
    return machine === null
      ? network.agenda.nowNanos() + network.conditions.latencyMs * 1e6
      : network.arrival(from, machine, 64)
  }
  let againNanos = synAgainNanos
  const attempt = (now: number): void => {
    if (!waiting || !from.isAlive) return
    const machine = target()
    if (
      machine !== null &&
      (network.isCut(from, machine, to.address) || network.isCut(machine, from, from.towards(to.address)))
    ) {
      network.agenda.post(now + againNanos, attempt)
      againNanos *= 2
      return
    }
    const nobody = machine === null || machine.place.port !== to.port
      || (machine.isRunning && machine.onConnection === null)
    if (nobody) {
      return network.agenda.post(arrival(), () =>
        from.enter(() => {
          if (waiting) refused("connection refused")
        }))
    }
    const near = new VirtualSocket(network, from, from.towards(to.address))
    const far = new VirtualSocket(network, machine, to.address)
    near.other = far
    far.other = near
    from.sockets.add(near)
    machine.sockets.add(far)
    opened()
    machine.enter(() => machine.onConnection?.(far))
    network.agenda.post(arrival(), () =>
      from.enter(() => {
        if (waiting) connected(near)
        else near.end()
      }))
  }
  network.agenda.post(arrival(), attempt)
  return () => {
    waiting = false
  }
}
