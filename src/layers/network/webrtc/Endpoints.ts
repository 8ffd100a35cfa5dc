/** Meeting endpoints, and tables of them. */
import { setBounded } from "../../../core/data/BoundedMap.ts"
import type { Place } from "../../../services/Discovery.ts"

export const random = (randomBytes: (length: number) => Uint8Array): string => {
  const [a, b, c, high, low] = randomBytes(5)
  return `240.${a}.${b}.${c}:${Math.max(1, high! * 256 + low!)}`
}

export const placeOf = (endpoint: string): Place => {
  const [address, port] = endpoint.split(":")
  return { address: address!, port: Number(port) }
}

export const of = ({ address, port }: Place): string => `${address}:${port}`

const entriesMax = 1_024

/** A value for each endpoint. When it is full, the least recently used entry is dropped. */
export class Table<Entry> {
  private readonly entries = new Map<string, Entry>()

  constructor(private readonly fresh: (endpoint: string) => Entry) {}

  get(endpoint: string): Entry {
    const entry = this.entries.get(endpoint) ?? this.fresh(endpoint)
    setBounded(this.entries, endpoint, entry, entriesMax)
    return entry
  }

  values(): Array<Entry> {
    return Array.from(this.entries.values())
  }
}
