/** Where runners keep their rooms: a PostgreSQL address, or `raft` for the embedded storage. */
import * as StaticPlaces from "../../network/discovery/StaticPlaces.ts"
import { isAddress } from "./postgres/PostgresAddress.ts"

/** `voters` is the list that may follow `raft:`. `Placement` refuses it unless it names only this runner. */
export type Storage = { readonly url: string } | { readonly voters: ReadonlyArray<string> }

export const parse = (text: string): Storage | null => {
  if (isAddress(text)) return { url: text }
  if (text.toLowerCase() === "raft") return { voters: [] }
  const voters = /^raft:(?:\/\/)?(.+)/i.exec(text)?.[1]!.split(",").map((one) => one.trim())
  return voters?.every((one) => StaticPlaces.parse(one) !== null) ? { voters } : null
}
