/**
 * Asks who announces itself for a proof that it is where its datagrams say: a cookie that only its receiver can send back.
 * Nothing is kept for who is asked. Whatever strangers send, little is said to one place, and not much to one address:
 * another may have sent it in their names.
 */
import { KeyRateLimiter } from "../../core/admission/KeyRateLimiter.ts"
import { AddressValidation, type Mac } from "../../core/udp/AddressValidation.ts"
import { protocolVersion, type Prove } from "../../protocol/Discovery.ts"

/** So many words go to one place, and to one address, within so many milliseconds: 250 bytes each at most. */
export const windowMs = 100
export const wordsPerPlace = 4
export const wordsPerAddress = 20

/** Where a datagram came from. */
export interface Source {
  readonly address: string
  /** The address, with a port where it has one. */
  readonly place: string
}

export class AddressProofs {
  private readonly gate: AddressValidation
  private readonly places: KeyRateLimiter
  private readonly addresses: KeyRateLimiter

  constructor(mac: Mac) {
    this.gate = new AddressValidation(mac)
    this.places = new KeyRateLimiter(wordsPerPlace, windowMs, mac)
    this.addresses = new KeyRateLimiter(wordsPerAddress, windowMs, mac)
  }

  /** Whether something may be said to who is not known. */
  mayTell({ address, place }: Source, nowMs: number): boolean {
    return this.places.allows(place, nowMs) && this.addresses.allows(address, nowMs)
  }

  /** What to ask, or null where enough was said lately. */
  question(source: Source, nowMs: number): Prove | null {
    if (!this.mayTell(source, nowMs)) return null
    const cookie = Buffer.from(this.gate.issue(source.address, 0, nowMs)).toString("hex")
    return { hostless: protocolVersion, kind: "prove", cookie }
  }

  /** Whether this is what was sent to that address lately. */
  check({ address }: Source, proof: string | undefined, nowMs: number): boolean {
    return proof !== undefined && this.gate.check(address, 0, Buffer.from(proof, "hex"), nowMs)
  }
}
