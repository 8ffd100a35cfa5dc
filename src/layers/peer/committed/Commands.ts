/** The bytes of a committed game's commands, and of their results. */
import { split } from "../../../core/replication/committed/Fragments.ts"
import { Command, type Outcome, Outcomes, verdictFormat } from "../../../protocol/Committed.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { commandBytesMax } from "../../../protocol/Raft.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { formats, refusingNewer } from "../../../protocol/StoredFormat.ts"

export const readCommand = refusingNewer(bodyReader(Command), "An entry of the Raft log", formats.committed)
const readOutcomes = bodyReader(Outcomes)

export const encodeCommand = (command: Command): Uint8Array => encodeBody(command, "msgpack")
/** Returns an empty list if the command was invalid. */
export const decodeOutcomes = (bytes: Uint8Array): ReadonlyArray<Outcome> => readOutcomes(bytes) ?? []

/** The log entries that hold the command. */
export const entriesOf = (command: Command): ReadonlyArray<Uint8Array> => {
  const whole = encodeCommand(command)
  return whole.length <= commandBytesMax
    ? [whole]
    : split(whole).map((fragment) => encodeCommand({ format: verdictFormat, node: command.node, wishes: [], fragment }))
}
