/** The source of keys and nonces. Effect's `Random` must not be used for them, because it is predictable. */
import { randomBytes } from "@noble/hashes/utils.js"
import { Context } from "effect"

/** Returns random bytes from the system's secure generator. Only a simulation may replace it. */
export class SecureRandom extends Context.Reference<SecureRandom>()("hostless/SecureRandom", {
  defaultValue: (): (length: number) => Uint8Array => randomBytes
}) {}
