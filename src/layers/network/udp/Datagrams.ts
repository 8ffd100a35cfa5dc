/** The interface for datagram sockets and their clock, real (`DatagramsDgram`) or virtual. */
import type { Mac } from "../../../core/network/udp/AddressValidation.ts"
import type { Place } from "../../../services/Discovery.ts"

export interface SocketEvents {
  /** A datagram arrived. Its bytes will not be modified afterwards. */
  readonly receive: (datagram: Uint8Array, from: Place) => void
  /** The connected peer's port is closed (ECONNREFUSED). Called once per refused datagram. */
  readonly refused: () => void
}

export interface DatagramSocket {
  /** The local address and port. Once connected, the address is the one that the peer sees. */
  readonly place: Place
  /** Sends to `to`, or to the connected peer if it is null. A datagram that cannot be sent now is dropped. */
  readonly send: (datagram: Uint8Array, to: Place | null) => void
  /** Connects the socket, so that it receives only from `to`. May be called again. */
  readonly connect: (to: Place, done: (error: Error | null) => void) => void
  /** Closes the socket. No events follow. */
  readonly close: () => void
}

export interface Datagrams {
  /** Binds an exclusive socket. Port 0 picks a free port. The caller must close it. */
  readonly bind: (
    place: Place,
    events: SocketEvents,
    done: (result: DatagramSocket | NodeJS.ErrnoException) => void
  ) => void
  /** Monotonic time. */
  readonly nowMs: () => number
  /** Calls `run` after at least `ms`, unless the scope closes first. */
  readonly after: (ms: number, run: () => void) => void
  /** Calls `run` after the current batch of received datagrams, and before the next. */
  readonly soon: (run: () => void) => void
  /** An unpredictable random integer, 0 ≤ n < 2^32. */
  readonly uint32: () => number
  /** A MAC function with a secret key. */
  readonly mac: Mac
}
