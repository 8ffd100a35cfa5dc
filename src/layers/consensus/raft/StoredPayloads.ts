/** Extracts the state machine's own data from a stored log, so that it can be checked before the log is started. */
import type { Stored } from "../../../core/raft/Entry.ts"
import { decodeState } from "./Applied.ts"
import * as Command from "./Command.ts"

export interface Payloads {
  /** Null if the state machine has not taken a snapshot. */
  readonly snapshot: Uint8Array | null
  readonly commands: ReadonlyArray<Uint8Array>
}

export const payloadsOf = ({ entries, snapshot }: Stored): Payloads => {
  const state = decodeState(snapshot.data)?.[1]
  return {
    snapshot: state === undefined || state.length === 0 ? null : state,
    commands: entries.flatMap((entry) => {
      const command = entry._tag === "command" ? Command.parse(entry.data) : null
      return command?._tag === "numbered" ? [command.body] : []
    })
  }
}
