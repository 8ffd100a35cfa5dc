/**
 * The handshake `Noise_XXpsk0_25519_ChaChaPoly_BLAKE2b`, run by the `noise-handshake` library. It has three messages,
 * and the initiator writes the first. Without the pre-shared key, no message can be read or written.
 */
import { keyBytes, type KeyPair, keyPairOf } from "./KeyPair.ts"
import { load } from "./Library.ts"

export interface Options {
  readonly isInitiator: boolean
  /** The pre-shared key, 32 bytes. */
  readonly psk: Uint8Array
  /** Names the protocol that follows. Both sides must give the same bytes. */
  readonly prologue: Uint8Array
  /** This side's long-term key. */
  readonly keyPair: KeyPair
  /** The source of the ephemeral key. It must be cryptographically secure, except in a simulation. */
  readonly randomBytes: (length: number) => Uint8Array
}

/** The result of a handshake: one key for each direction, and the other side's long-term public key. */
export interface Session {
  readonly sendKey: Uint8Array
  readonly receiveKey: Uint8Array
  readonly remoteKey: Uint8Array
}

interface LibraryState {
  readonly complete: boolean
  readonly tx: Uint8Array
  readonly rx: Uint8Array
  readonly rs: Uint8Array
  initialise(prologue: Uint8Array): void
  send(payload: Uint8Array): Uint8Array
  recv(message: Uint8Array): Uint8Array
}

const noPayload = new Uint8Array(0)

export class NoiseHandshake {
  private readonly state: LibraryState
  private hasFailed = false

  constructor({ isInitiator, keyPair, prologue, psk, randomBytes }: Options) {
    const curve = {
      ALG: "25519",
      PKLEN: keyBytes,
      generateKeyPair: () => {
        // The library erases `secretKey` when the handshake ends.
        const secretKey = randomBytes(keyBytes)
        return { ...keyPairOf(secretKey), secretKey }
      },
      dh: (theirs: Uint8Array, ours: KeyPair) => ours.agree(theirs)
    }
    const State = load() as new(...parameters: ReadonlyArray<unknown>) => LibraryState
    this.state = new State("XXpsk0", isInitiator, keyPair, { psk, curve })
    this.state.initialise(prologue)
  }

  /** Null until this side has written or read the third message. */
  get session(): Session | null {
    const { complete, rs, rx, tx } = this.state
    return complete ? { sendKey: tx, receiveKey: rx, remoteKey: rs } : null
  }

  /**
   * Writes this side's next message. Returns null if the other side has sent an unusable key. The payload of the first
   * message can be replayed and has no forward secrecy.
   */
  write(payload: Uint8Array = noPayload): Uint8Array | null {
    return this.attempt(() => this.state.send(payload))
  }

  /** Reads the other side's next message and returns its payload. Returns null if it is not authentic. */
  read(message: Uint8Array): Uint8Array | null {
    // A copy, because the library keeps a part of the message and erases it later.
    return this.attempt(() => this.state.recv(Uint8Array.from(message)))
  }

  /** A failure leaves the library's state half updated, so it ends the handshake. */
  private attempt(step: () => Uint8Array): Uint8Array | null {
    if (this.hasFailed) return null
    try {
      return step()
    } catch {
      this.hasFailed = true
      return null
    }
  }
}
