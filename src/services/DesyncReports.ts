/** Where a node puts the replay of the last seconds before its state differed from its host's. By default nowhere. */
import { Context, Effect } from "effect"

export interface DesyncReportsService {
  /** Gives the file's path, or null where it is not kept. */
  readonly keep: (replay: Uint8Array) => Effect.Effect<string | null>
}

export class DesyncReports extends Context.Reference<DesyncReports>()("hostless/DesyncReports", {
  defaultValue: (): DesyncReportsService => ({ keep: () => Effect.succeed(null) })
}) {}
