/** Options for a node's journal. */
import { Options } from "@effect/cli"
import { type Keep, usualKeep } from "../../core/storage/Keep.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"

const bytesOf: Readonly<Record<string, number>> = { kb: 1e3, mb: 1e6, gb: 1e9 }

const parseKeep = (text: string): Keep | null => {
  const [, number, unit] = /^(\d{1,6}(?:\.\d+)?) ?([kmg]b|d|days?)$/.exec(text.toLowerCase()) ?? []
  if (unit === undefined) return null
  return unit in bytesOf ? { bytes: Number(number) * bytesOf[unit]! } : { days: Number(number) }
}

export const all = {
  journalSync: OptionChecks.optional(
    Options.choice("journal-sync", ["100ms", "actions", "ack", "off"]),
    "WHEN",
    "what waits for the storage, and so survives a power cut; actions: everything but plain ticks; ack: everything; off: nothing; 100ms: like actions, but nothing waits for PostgreSQL, and \"play\" continues unsaved on a full disk; with a majority, moves always wait (default: actions, or 100ms for \"play\")"
  ),
  journalKeep: OptionChecks.optional(
    OptionChecks.parsed("journal-keep", "a size or a number of days, such as 500MB or 30d", parseKeep),
    "SIZE|DAYS",
    `how much match history to keep in --data-dir for replays, such as 2GB or 30d (default: ${usualKeep.bytes / 1e6}MB)`
  )
}
