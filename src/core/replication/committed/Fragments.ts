/** A command that is too large for one entry of the log travels in several, and takes effect with the last to arrive. */
import { joined } from "../../../protocol/Bytes.ts"
import type { Fragment } from "../../../protocol/Committed.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { commandBytesMax } from "../../../protocol/Raft.ts"
import { crc32c } from "../../network/udp/Crc32c.ts"

/** Leaves space for the entry's other fields. */
const fragmentBytes = commandBytesMax - 256

export const split = (command: Uint8Array): ReadonlyArray<Fragment> => {
  const of = Math.ceil(command.length / fragmentBytes)
  const sum = crc32c(command, command.length, 0)
  return Array.from({ length: of }, (_, at) => (
    { sum, at, of, bytes: command.subarray(at * fragmentBytes, (at + 1) * fragmentBytes) }
  ))
}

/** The incomplete command of each node. */
export type Incomplete = Map<PeerId, ReadonlyArray<Fragment>>

/** Returns the command if this fragment completes it. A fragment of another command replaces the node's earlier ones. */
export const add = (incomplete: Incomplete, node: PeerId, next: Fragment): Uint8Array | null => {
  const all = [...incomplete.get(node)?.filter(({ at, sum }) => sum === next.sum && at !== next.at) ?? [], next]
  incomplete.set(node, all)
  if (all.length < next.of) return null
  incomplete.delete(node)
  return joined(all.sort((a, b) => a.at - b.at).map(({ bytes }) => bytes))
}
