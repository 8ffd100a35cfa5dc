/** The options of `jwtAuth`. They often come from the environment, where a missing one must not switch a check off. */
import type { Refusal } from "../core/data/Refusal.ts"
import type { AuthRequest, SignedIn } from "../services/clients/Accounts.ts"

/** The claims of a verified token. */
export interface JwtClaims {
  readonly sub: string
  /** Seconds since 1970. */
  readonly exp: number
  readonly [claim: string]: unknown
}

type AccountResult<Data> = Partial<Omit<SignedIn<Data>, "expiresAt">> | Refusal

/** Where an option is a list, any of its values is accepted. */
export interface JwtOptions<Data = unknown> {
  /** Where the provider publishes its keys: the `jwks_uri` of its OpenID configuration. */
  readonly jwksUrl: string | URL
  /** The exact `iss` of the tokens, including any final slash. */
  readonly issuer: string | ReadonlyArray<string>
  /** The `aud` that names your game. If the provider's tokens have none, give `claims` instead. */
  readonly audience?: string | ReadonlyArray<string> | undefined
  /** Other claims that a token must have, such as `{ client_id: "my-game" }`. */
  readonly claims?: Readonly<Record<string, string | number | boolean | ReadonlyArray<string>>> | undefined
  /** How far the provider's clock may differ from the server's. @default 60000 */
  readonly clockToleranceMs?: number | undefined
  /** What a refused player reads. @default "Please sign in to play." */
  readonly message?: string | undefined
  /** Runs for each valid token. Returns the player's `name`, `data` or another `id`, or `refuse(reason)`. */
  readonly account?: (
    claims: JwtClaims,
    request: AuthRequest & { readonly signal: AbortSignal }
  ) => AccountResult<Data> | PromiseLike<AccountResult<Data>>
}

const names = ["jwksUrl", "issuer", "audience", "claims", "clockToleranceMs", "message", "account"]

const isEmpty = (value: unknown): boolean =>
  Array.isArray(value) ? value.length === 0 || value.some(isEmpty) : (value ?? "") === ""

const problemOf = (options: JwtOptions): string | null => {
  const { audience, claims = {}, clockToleranceMs = 0, issuer, jwksUrl } = options
  const unknown = Object.keys(options).find((name) => !names.includes(name))
  if (unknown !== undefined) return `${unknown} is not an option. The options are ${names.join(", ")}`
  if (!/^https?:\/\/./.test(String(jwksUrl))) return "jwksUrl must be an https:// or http:// address"
  const checks = Object.entries({ ...claims, issuer, ...(audience !== undefined && { audience }) })
  const [empty] = checks.find(([, value]) => isEmpty(value)) ?? []
  if (empty !== undefined) return `${empty} has no value`
  if (!Number.isFinite(clockToleranceMs) || clockToleranceMs < 0) return "clockToleranceMs must be 0 or more"
  return audience === undefined && Object.keys(claims).every((claim) => claim === "iss")
    ? "give audience, or claims such as client_id. Otherwise the provider's tokens for other apps would be accepted"
    : null
}

export const checkOptions = (options: JwtOptions): void => {
  const problem = problemOf(options)
  if (problem !== null) throw new TypeError(`Invalid options of jwtAuth: ${problem}.`)
}
