import { isObject } from "../../../protocol/Records.ts"

/** One line of about `length` characters. It reads only as much of the value as it shows. */
export const preview = (value: unknown, length = 100): string => {
  if (typeof value === "string") return JSON.stringify(value.length > length ? `${value.slice(0, length)}…` : value)
  if (!isObject(value)) return String(value)
  const isList = Array.isArray(value)
  let text = ""
  for (const key of isList ? value.keys() : Object.keys(value)) {
    if (text !== "") text += ", "
    if (text.length >= length) {
      text += "…"
      break
    }
    if (!isList) text += `${String(key).slice(0, 40)}: `
    text += preview(value[key], Math.max(0, length - text.length - 2))
  }
  return isList ? `[${text}]` : `{${text}}`
}

export const count = (number: number): string => number.toLocaleString("en", { maximumFractionDigits: 1 })

const inUnits = (amount: number, units: ReadonlyArray<readonly [size: number, name: string]>): string => {
  const [size, name] = units.findLast(([size]) => amount >= size) ?? units[0]
  return `${count(amount / size)} ${name}`
}

export const duration = (ms: number): string =>
  inUnits(Math.max(0, ms), [[1000, "s"], [60_000, "min"], [3_600_000, "h"], [86_400_000, "d"]])

export const size = (bytes: number): string => inUnits(bytes, [[1, "B"], [1000, "kB"], [1_000_000, "MB"]])

export const date = (ms: number): string =>
  new Date(ms).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "medium" })
