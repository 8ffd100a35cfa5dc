/** Reads and hashes the sources of rules. */
import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import * as Embedded from "./Embedded.ts"

export const textOf = (file: string): string | null => {
  const embedded = Embedded.textAt(file)
  if (embedded !== undefined) return Buffer.from(embedded).toString("latin1")
  try {
    return readFileSync(file, "latin1")
  } catch {
    return null
  }
}

export const hashOf = (value: unknown, digits = 16): string =>
  createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, digits)
