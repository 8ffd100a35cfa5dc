/** Checks what the developer's `onAuth` has returned, before any of it reaches a room. */
import type { Schema } from "effect"
import { type Account, accountIdLengthMax } from "../../protocol/Account.ts"
import { nameOf } from "../../protocol/Ids.ts"
import { check, type Checked } from "../data/ClientValues.ts"

export interface Verified {
  readonly account: Account
  /** The ids of the guests that the account has been. Set only by a server with `guests`. */
  readonly aliases?: ReadonlyArray<string> | undefined
  readonly name: string | null
  /** Milliseconds since 1970, or null. */
  readonly expiresAtMs: number | null
}

/** A shorter token is no secret. During development it is often just the player's name. */
const secretLengthMin = 24

export const lacksData = "The server's onAuth has returned no data, but the game's AccountData schema requires it."

/** Omitted data is null, or an empty record for a schema whose fields are all optional. */
export const dataOf = (data: unknown, AccountData: Schema.Schema.AnyNoContext | undefined): Checked =>
  data != null ? check("account's data", data, AccountData) : [null, {}]
    .map((empty) => check("account's data", empty, AccountData)).find((one) => typeof one !== "string") ?? lacksData

/** Whether the id survives encoding. */
export const isStableId = (id: string): boolean => !/^\ufeff|\p{Surrogate}/u.test(id)

/** The account in normal form, or a sentence that says what is wrong with the result. */
export const verified = (
  result: unknown,
  token: string | null,
  AccountData: Schema.Schema.AnyNoContext | undefined
): Verified | string => {
  const { data, expiresAt, id, name, ...others }: Readonly<Record<string, unknown>> = Object(result)
  if (typeof id !== "string" || id === "" || id.length > accountIdLengthMax || !isStableId(id)) {
    return `onAuth must return refuse(reason), or an object whose id is a text of 1 to ${accountIdLengthMax} characters.`
  }
  // A misspelt `expiresAt` must not result in access that never expires.
  const [unknown] = Object.keys(others)
  if (unknown !== undefined) {
    return `onAuth has returned the unknown field "${unknown}". The fields are id, name, data and expiresAt.`
  }
  if (name != null && typeof name !== "string") return "The name that onAuth has returned is not a text."
  const expiresAtMs = expiresAt == null ? null : (expiresAt as { getTime?: () => number }).getTime?.() ?? NaN
  if (Number.isNaN(expiresAtMs)) {
    return "The expiresAt that onAuth has returned is not a valid Date."
  }
  const checked = dataOf(data, AccountData)
  if (typeof checked === "string") return checked
  const isSecret = token !== null && token.length >= secretLengthMin
  if (isSecret && JSON.stringify([id, name, checked.value]).includes(JSON.stringify(token).slice(1, -1))) {
    return "onAuth has returned the token itself, which would put it into the room's log."
  }
  return {
    account: { id, data: checked.value },
    name: nameOf(name ?? "", 24) || null,
    expiresAtMs
  }
}

/** When a client should renew a token that has `leftMs` to live: half a minute early, or after three quarters of that. */
export const renewInMs = (leftMs: number): number =>
  Math.round(Math.min(2 ** 30, Math.max(1_000, leftMs - Math.min(30_000, leftMs / 4))))
