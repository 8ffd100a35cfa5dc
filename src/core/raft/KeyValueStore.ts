/**
 * A deterministic key-value state machine with JSON keys and values. Values are compared as canonical JSON, so key
 * order within an object does not matter.
 */
import type { Json, Operation, Result } from "../../protocol/KeyValue.ts"

/**
 * Canonical JSON (RFC 8785): sorted keys and no whitespace, so that equal values give equal text. It recurses to the
 * value's depth, which the parser has already limited.
 */
const canonical = (value: Json): string => {
  if (typeof value !== "object" || value === null) return JSON.stringify(value)
  if (isList(value)) return `[${value.map(canonical).join(",")}]`
  const names = Object.keys(value).sort()
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name]!)}`).join(",")}}`
}

const isList = (value: Json): value is ReadonlyArray<Json> => Array.isArray(value)

/**
 * The limit on the total characters of all keys and values. At three bytes each at most, a snapshot stays within its
 * size limit.
 */
const charactersMax = 16 * 1024 * 1024

/** The punctuation around each entry in a snapshot. */
const entryCharacters = "[,],".length

export class Store {
  /** Keys and values as canonical JSON. */
  private values = new Map<string, string>()
  private characters = 0

  /** `max` is the capacity in characters; see `charactersMax`. */
  constructor(private readonly max: number = charactersMax) {}

  /** Returns undefined if the key does not exist. */
  read(key: Json): Json | undefined {
    const value = this.values.get(canonical(key))
    return value === undefined ? undefined : JSON.parse(value) as Json
  }

  apply(operation: Operation): Result {
    const key = canonical(operation.key)
    if (operation._tag === "write") return this.set(key, canonical(operation.value))
    const present = this.values.get(key)
    if (present === undefined ? !operation.create : present !== canonical(operation.from)) {
      return present === undefined ? "no-such-key" : "mismatch"
    }
    return this.set(key, canonical(operation.to))
  }

  /** The store's contents as a JSON array of pairs. */
  snapshot(): string {
    return `[${Array.from(this.values, ([key, value]) => `[${key},${value}]`).join(",")}]`
  }

  /** Replaces the contents with a snapshot. If the snapshot is invalid, it throws and leaves the store unchanged. */
  restore(snapshot: string): void {
    const values = new Map<string, string>()
    let characters = 0
    for (const [key, value] of JSON.parse(snapshot) as ReadonlyArray<readonly [Json, Json]>) {
      const entry = [canonical(key), canonical(value)] as const
      values.set(...entry)
      characters += sizeOf(...entry)
    }
    this.values = values
    this.characters = characters
  }

  private set(key: string, value: string): Result {
    const present = this.values.get(key)
    const characters = this.characters + sizeOf(key, value) - (present === undefined ? 0 : sizeOf(key, present))
    if (characters > this.max) return "full"
    this.characters = characters
    this.values.set(key, value)
    return "done"
  }
}

const sizeOf = (key: string, value: string): number => key.length + value.length + entryCharacters
