/** An `onAuth` for identity providers that issue JSON Web Tokens and publish their keys. */
/* oxlint-disable no-restricted-globals -- this runs in the server file, on the same real clock as jose */
import { errors, jwtVerify, type JWTVerifyOptions } from "jose"
import { reasonOf, type Refusal, refuse } from "../core/data/Refusal.ts"
import { type Grounds, withGrounds } from "../services/backend/Grounds.ts"
import type { AuthRequest, SignedIn } from "../services/clients/Accounts.ts"
import { checkOptions, type JwtClaims, type JwtOptions } from "./JwtOptions.ts"
import { ProviderKeys } from "./ProviderKeys.ts"

/** A token that arrives with less time left suggests that the clocks differ, so only it gets the tolerance added. */
const nearlyExpiredMs = 5_000
/** In seconds this is the year 5138, and in milliseconds 1973. */
const expMax = 1e11

const mismatch = (claim: string, found: unknown, wanted: unknown): Grounds => ({
  why: found === undefined
    ? `the token has no "${claim}" claim${claim === "aud" ? ": check another claim instead, such as client_id" : ""}`
    : `the token's "${claim}" is ${JSON.stringify(found)}, not ${JSON.stringify(wanted) ?? "a valid value"}`
})

const lacksKey = (error: unknown): boolean =>
  error instanceof errors.JWKSNoMatchingKey || error instanceof errors.JWSSignatureVerificationFailed

/** A provider may rotate keys that have no `kid`, so a wrong signature can mean an unknown key too. */
const groundsOf = (error: errors.JOSEError, { audience, issuer }: JwtOptions): Grounds => {
  if (lacksKey(error)) return { why: "none of the provider's keys has signed the token", isTemporary: true }
  if (!(error instanceof errors.JWTClaimValidationFailed || error instanceof errors.JWTExpired)) {
    return { why: `the token is not a JWT that a public key can verify: ${error.message}` }
  }
  const { claim, payload: { [claim]: found } } = error
  if (typeof found !== "number" || (claim !== "exp" && claim !== "nbf")) {
    return mismatch(claim, found, { aud: audience, iss: issuer }[claim])
  }
  const seconds = Math.round(Math.abs(found - Date.now() / 1_000))
  const when = claim === "exp" ? `expired ${seconds} s ago` : `becomes valid in ${seconds} s`
  return { why: `by this server's clock, the token ${when} ("${claim}")`, isTemporary: true }
}

/** Tries each key that fits the token's header. */
const verify = async (token: string, keys: ProviderKeys, expected: JWTVerifyOptions): Promise<JwtClaims> => {
  try {
    return (await jwtVerify<JwtClaims>(token, keys.find, expected)).payload
  } catch (error) {
    if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error
    for await (const key of error) {
      const result = await jwtVerify<JwtClaims>(token, key, expected)
        .catch((failure: unknown) => lacksKey(failure) ? null : Promise.reject(failure))
      if (result !== null) return result.payload
    }
    throw new errors.JWSSignatureVerificationFailed()
  }
}

/**
 * Returns an `onAuth` that admits players with a valid JWT, under the id in its `sub`. It follows the provider's key
 * rotations and tolerates clock skew. The node logs the cause of each refusal.
 * @example
 * ```ts
 * export default defineServer({
 *   onAuth: jwtAuth({ jwksUrl: "https://login.example/jwks.json", issuer: "https://login.example/", audience: "chess" })
 * })
 * ```
 * @throws TypeError if an option is unknown or invalid, or if there is neither `audience` nor `claims`.
 */
export const jwtAuth = <Data = never>(
  options: JwtOptions<Data>
): (request: AuthRequest & { readonly signal: AbortSignal }) => Promise<SignedIn<Data> | Refusal> => {
  checkOptions(options)
  const { account, audience, claims: wanted = {}, clockToleranceMs = 60_000, issuer, jwksUrl } = options
  const keys = new ProviderKeys(new URL(jwksUrl))
  const expected: JWTVerifyOptions = {
    issuer: [issuer].flat(),
    ...(audience !== undefined && { audience: [audience].flat() }),
    requiredClaims: ["sub", "exp"],
    clockTolerance: clockToleranceMs / 1_000
  }
  const refusal = (grounds: Grounds): Refusal =>
    withGrounds(refuse(options.message ?? "Please sign in to play."), grounds)

  return async (request) => {
    const { token } = request
    if (!token) return refusal({ why: "the client has no token" })
    const claims = await verify(token, keys, expected)
      .catch((error) =>
        lacksKey(error) ? keys.reload().then(() => verify(token, keys, expected)) : Promise.reject(error)
      )
      .catch((error) => error instanceof errors.JOSEError ? error : Promise.reject(error))
    if (claims instanceof errors.JOSEError) return refusal(groundsOf(claims, options))
    if (claims.exp > expMax) {
      return refusal({ why: `the token's "exp" is in milliseconds, but must be in seconds since 1970` })
    }
    for (const [claim, values] of Object.entries(wanted)) {
      const isAccepted = [values].flat().some((value) => [claims[claim]].flat().includes(value))
      if (!isAccepted) return refusal(mismatch(claim, claims[claim], values))
    }
    const more = await account?.(claims, request)
    if (account !== undefined && (typeof more !== "object" || more === null)) {
      throw new TypeError("The account option of jwtAuth must return an object or refuse(reason).")
    }
    if (reasonOf(more) !== null) return more as Refusal
    if (!(more && "id" in more) && (typeof claims.sub !== "string" || claims.sub === "")) {
      return refusal({ why: `the token's "sub" is ${JSON.stringify(claims.sub)}, but must be a non-empty string` })
    }
    const endMs = claims.exp * 1_000
    const expiresAt = new Date(endMs - Date.now() < nearlyExpiredMs ? endMs + clockToleranceMs : endMs)
    return { id: claims.sub, ...more, expiresAt }
  }
}
