/** Forced recovery of a log whose majority is gone for good. */
import type { PeerId } from "../../protocol/Ids.ts"
import { initial } from "./Configuration.ts"
import type { Stored } from "./Entry.ts"

/**
 * Returns the same log with a single voter, which becomes the leader at once. That commits all its entries, which is
 * necessary because the lost members may have acknowledged any of them. `note` is a command that records the recovery.
 * Use the result under a new group id, so that returning members of the old group cannot take part.
 */
export const alone = ({ entries, hardState, snapshot }: Stored, voter: PeerId, note: Uint8Array): Stored => {
  const term = hardState.term + 1
  const { index } = entries.at(-1) ?? snapshot
  return {
    snapshot,
    hardState: { ...hardState, term, vote: null },
    entries: [
      ...entries,
      { _tag: "command", index: index + 1, term, data: note },
      { _tag: "configuration", index: index + 2, term, configuration: initial([voter]) }
    ]
  }
}
