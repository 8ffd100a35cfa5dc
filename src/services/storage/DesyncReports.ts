/** Stores a replay of the last seconds before a node's state diverged from the host's. The default discards it. */
import { Context, Effect } from "effect"
import type { JournalError } from "./Journal.ts"

export interface DesyncReportsService {
  /** Stores the replay and returns its file path, or null if it was not stored. */
  readonly keep: (replay: Uint8Array) => Effect.Effect<string | null>
  /** Removes the stored reports that fail the test. */
  readonly retain: (test: (replay: Uint8Array) => boolean) => Effect.Effect<void, JournalError>
}

export class DesyncReports extends Context.Reference<DesyncReports>()("hostless/DesyncReports", {
  defaultValue: (): DesyncReportsService => ({ keep: () => Effect.succeed(null), retain: () => Effect.void })
}) {}
