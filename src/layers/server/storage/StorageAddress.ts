/** Where a server keeps its rooms: in the embedded storage, or at a PostgreSQL address. */
import { isAddress } from "./postgres/PostgresAddress.ts"

export type Storage = "embedded" | { readonly url: string }

export const parse = (text: string): Storage | null => {
  if (isAddress(text)) return { url: text }
  // Existing deployments call the embedded storage `raft`.
  return /^(?:embedded|raft)$/i.test(text) ? "embedded" : null
}
