/** What a node is told about its journal, and where it reports a state that has differed. */
import { Options } from "@effect/cli"
import { Effect, Layer, Option } from "effect"
import { join } from "node:path"
import type { Keep } from "../layers/journal/Archive.ts"
import * as DesyncReportsFiles from "../layers/journal/DesyncReportsFiles.ts"
import { usualKeep } from "../layers/journal/JournalOver.ts"
import * as OptionChecks from "./OptionChecks.ts"
import { stateDirectory } from "./StateDirectory.ts"

const bytesOf: Readonly<Record<string, number>> = { kb: 1e3, mb: 1e6, gb: 1e9 }

const parseKeep = (text: string): Keep | null => {
  const [, number, unit] = /^(\d{1,6}(?:\.\d+)?) ?([kmg]b|d|days?)$/.exec(text.toLowerCase()) ?? []
  if (unit === undefined) return null
  return unit in bytesOf ? { bytes: Number(number) * bytesOf[unit]! } : { days: Number(number) }
}

export const all = {
  journalSync: OptionChecks.optional(
    Options.choice("journal-sync", ["100ms", "ack", "off"]),
    "WHEN",
    "what a power cut may take of the rooms in --data-dir: 100ms (by default), with ack nothing that a player has seen, with off 10 s"
  ),
  journalKeep: OptionChecks.optional(
    OptionChecks.parsed("journal-keep", "a size or days, such as 500MB or 30d", parseKeep),
    "SIZE|DAYS",
    `how much of past matches stays in --data-dir for replays, such as 2GB or 30d; by default ${
      usualKeep.bytes / 1e6
    }MB`
  )
}

/** In the data directory, or where the program keeps things by itself. */
export const desyncReports = (dataDir: Option.Option<string>) =>
  Layer.unwrapEffect(
    Effect.map(stateDirectory, (own) => DesyncReportsFiles.layer(join(Option.getOrElse(dataDir, () => own), "desyncs")))
  )
