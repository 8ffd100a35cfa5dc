/**
 * Verifies that an announcer really is at its source address, by sending a cookie that it must echo. No state is kept
 * per challenge. Replies are rate limited per port and per address, because the source may be forged.
 */
import { Either, Encoding } from "effect"
import { KeyRateLimiter } from "../../../core/network/admission/KeyRateLimiter.ts"
import { AddressValidation, type Mac } from "../../../core/network/udp/AddressValidation.ts"
import { protocolVersion, type Prove } from "../../../protocol/Discovery.ts"

/** Reply limits per `windowMs`, for one address and port and for one address. A reply is at most 250 bytes. */
export const windowMs = 100
export const wordsPerPlace = 4
export const wordsPerAddress = 20

/** The source of a datagram. */
export interface Source {
  readonly address: string
  /** The address and, if there is one, the port. */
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

  /** Whether the rate limits allow a reply to this unverified source. */
  mayReply({ address, place }: Source, nowMs: number): boolean {
    return this.places.allows(place, nowMs) && this.addresses.allows(address, nowMs)
  }

  /** Creates a challenge, or returns null if the rate limit has been reached. */
  question(source: Source, nowMs: number): Prove | null {
    if (!this.mayReply(source, nowMs)) return null
    const cookie = Encoding.encodeHex(this.gate.issue(source.address, 0, nowMs))
    return { hostless: protocolVersion, kind: "prove", cookie }
  }

  /** Whether `proof` is a cookie that was recently sent to this address. */
  check({ address }: Source, proof: string | undefined, nowMs: number): boolean {
    return proof !== undefined &&
      this.gate.check(address, 0, Either.getOrElse(Encoding.decodeHex(proof), () => new Uint8Array()), nowMs)
  }
}
