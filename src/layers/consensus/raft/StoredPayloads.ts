/** Reads the state machine's own data in a stored log, without starting the log. */
import type { Stored } from "../../../core/raft/Entry.ts"
import type { Bounds } from "../../../core/raft/Sessions.ts"
import type { StateMachineService } from "../../../services/consensus/StateMachine.ts"
import { Applied, decodeState } from "./Applied.ts"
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

const ignore = (): void => {}
const nobody = {
  opened: ignore,
  settled: ignore,
  unknownSession: ignore,
  restored: ignore,
  add: ignore,
  addEntry: ignore
}

/** Applies all entries to the machine, whether they are committed or not. */
export const replay = (
  { entries, snapshot }: Stored,
  given: Pick<StateMachineService, "apply" | "restore">,
  sessions: Bounds
): void => {
  const machine = {
    apply: (command: Uint8Array) => given.apply(command),
    restore: (bytes: Uint8Array) => given.restore(bytes),
    // A replay takes no snapshot.
    snapshot: () => new Uint8Array(0)
  }
  const applied = new Applied(machine, sessions, nobody, nobody)
  if (snapshot.index > 0) applied.restore(snapshot)
  for (const entry of entries) if (entry.index > snapshot.index) applied.apply(entry)
}
