/** Canonical JSON (RFC 8785): sorted keys and no whitespace, so that equal values give equal text. */
import type { Json } from "../../protocol/KeyValue.ts"

/** Recurses to the value's depth, which the parser has already limited. */
export const canonical = (value: Json): string => {
  if (typeof value !== "object" || value === null) return JSON.stringify(value)
  if (isList(value)) return `[${value.map(canonical).join(",")}]`
  const names = Object.keys(value).sort()
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name]!)}`).join(",")}}`
}

const isList = (value: Json): value is ReadonlyArray<Json> => Array.isArray(value)
