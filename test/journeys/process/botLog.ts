/** Reads a `--bot-log`, which is the player's own record of what was acknowledged. */
import { existsSync, readFileSync } from "node:fs"
import type { BotRecord } from "../../../src/layers/clients/BotsPlaying.ts"

/** The bot may be writing the last line. */
const recordsIn = (file: string): ReadonlyArray<BotRecord> =>
  existsSync(file) ? readFileSync(file, "utf8").split("\n").slice(0, -1).map((line) => JSON.parse(line)) : []

const acknowledgedIn = (file: string) => recordsIn(file).filter((record) => record._tag === "acknowledged")

export const acknowledgements = (file: string): number => acknowledgedIn(file).length

export const lastAcknowledged = (file: string) => acknowledgedIn(file).at(-1)

/**
 * Lists the signs that acknowledged inputs were lost. A bot continues after the last input that its seat holds, so it
 * then sends an acknowledged number again, or needs another seat. `mayLeave`: it may have given up its seat or been away
 * for too long, in which case its next seat must have a higher number.
 */
export const losses = (file: string, mayLeave = false): ReadonlyArray<string> => {
  const found: Array<string> = []
  let last: Extract<BotRecord, { readonly _tag: "acknowledged" }> | null = null
  for (const record of recordsIn(file)) {
    if (mayLeave && record._tag === "seated" && record.seat > (last?.seat ?? 0)) last = null
    if (last !== null && (record.seat !== last.seat || (record._tag === "input" && record.number <= last.number))) {
      found.push(`${JSON.stringify(record)} follows ${JSON.stringify(last)} in ${file}`)
      last = null
    }
    if (record._tag !== "acknowledged") continue
    if (record.verdict === "disputed") found.push(`${JSON.stringify(record)} in ${file}`)
    last = record
  }
  return found
}
