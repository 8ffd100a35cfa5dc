/** Matches the entries of `--storage` with runners. A host name may resolve late, and to another address each time. */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Runner } from "../../../protocol/Voters.ts"
import { addressOf } from "./Names.ts"

export interface Entry extends Pick<Runner, "listedAs" | "place"> {
  /** The peer id that belongs to `place`. Null until the name resolves. */
  readonly peerId: PeerId | null
}

/** The entry that stands for this runner. `advertised` is its `HOST:PORT`, if it advertises a name. */
export const ownIn = (entries: ReadonlyArray<Entry>, self: Runner, advertised: string | undefined): Entry | undefined =>
  entries.find(({ listedAs }) => advertised !== undefined && listedAs === advertised)
    ?? entries.find((one) => addressOf(one) === addressOf(self))

export interface Match {
  /** The listed runners as they appear in a first configuration if they are absent, sorted by peer id. */
  readonly runners: ReadonlyArray<Runner>
  /** The entries that have no address of their own yet. With any, the size of a majority is unknown. */
  readonly unresolved: ReadonlyArray<string>
}

/** `seen` are this runner and those linked to it. */
export const match = (entries: ReadonlyArray<Entry>, seen: ReadonlyArray<Runner>): Match => {
  const runners: Array<Runner> = []
  const unresolved: Array<string> = []
  for (const entry of entries) {
    const { peerId } = seen.find(({ listedAs }) => listedAs !== undefined && listedAs === entry.listedAs) ?? entry
    if (peerId === null || runners.some((one) => one.peerId === peerId)) unresolved.push(entry.listedAs!)
    else runners.push({ ...entry, id: peerId, peerId, name: null })
  }
  return { runners: runners.sort((a, b) => a.peerId < b.peerId ? -1 : 1), unresolved }
}
