/** Compares the limits that a relay publishes (NIP-11) with what a room needs. The document does not state rates. */

/** An offer with the maximum number of candidates of ordinary length, encrypted and in base64. */
const contentLength = 8_192

const needs: ReadonlyArray<readonly [field: string, least: number, what: string]> = [
  ["max_message_length", contentLength + 512, "bytes per message"],
  ["max_content_length", contentLength, "characters per event"],
  ["max_subscriptions", 2, "subscriptions"],
  ["max_subid_length", 8, "characters in a subscription's id"]
]

/** One clause for each limit that a room would exceed. `document` may be anything. */
export const exceededIn = (document: unknown): ReadonlyArray<string> => {
  const limits: { readonly [field: string]: unknown } = Object(Object(document).limitation)
  // Relays write 0 for a limit that they do not have.
  const numberAt = (field: string): number | null =>
    typeof limits[field] === "number" && limits[field] > 0 ? limits[field] : null
  return [
    ...needs.filter(([field, least]) => (numberAt(field) ?? Infinity) < least)
      .map(([field, least, what]) => `it allows ${numberAt(field)} ${what}, and a room needs up to ${least}`),
    ...numberAt("min_pow_difficulty") === null ? [] : ["it demands proof of work"],
    ...limits["payment_required"] === true ? ["it demands payment"] : [],
    ...limits["restricted_writes"] === true ? ["it restricts who may write, and players use throwaway keys"] : []
  ]
}
