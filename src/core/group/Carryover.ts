/**
 * Chooses the state with which a committed match continues in a new version.
 *
 * The new version continues the same Raft log, but cannot apply the old commands. So each node reports how far its old
 * log went, and a node that could have been elected with that log supplies the state at its end. Like any leader's log,
 * it holds every committed entry (Raft paper, 5.4.1). The majority that has reported has left the old version, which can
 * therefore commit nothing more. Reports and state are log entries, so all nodes take the same state, once.
 */
import { joined } from "../../protocol/Bytes.ts"
import type { Age, Awaiting, Part, Report } from "../../protocol/Carryover.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Stored } from "../raft/Entry.ts"
import { majority } from "../raft/Quorum.ts"

export const begun: Awaiting = { _tag: "awaiting", reports: [], parts: [] }

export const ageOf = ({ entries, snapshot }: Pick<Stored, "entries" | "snapshot">): Age => {
  const last = entries.at(-1)
  const { index, term } = last !== undefined && last.index > snapshot.index ? last : snapshot
  return [term, index]
}

export const compareAges = (a: Age, b: Age): number => a[0] - b[0] || a[1] - b[1]

/** Whether the reports prove that this node's old log holds everything that was committed. */
export const maySupply = ({ reports }: Awaiting, node: PeerId): boolean => {
  const own = reports.find((report) => report.node === node)
  // A match that has reached a version in between must continue from there.
  if (own === undefined || reports.some(({ from }) => from > own.from)) return false
  const behind = reports.filter((one) =>
    one.counts && own.voters.includes(one.node) && compareAges(one.age, own.age) <= 0
  )
  return behind.length >= majority(own.voters.length)
}

/** Applies a committed entry. Returns the migrated snapshot once all its parts have arrived. */
export const step = (state: Awaiting, entry: Report | Part): Awaiting | Uint8Array => {
  const isOthers = ({ node }: Report | Part): boolean => node !== entry.node
  const parts = state.parts.filter(isOthers)
  if (entry._tag === "report") return { ...state, parts, reports: [...state.reports.filter(isOthers), entry] }
  const own = [...state.parts.filter((part) => entry.at > 0 && !isOthers(part)), entry]
  if (own.length !== entry.at + 1 || !maySupply(state, entry.node)) return state
  return own.length === entry.of ? joined(own.map(({ bytes }) => bytes)) : { ...state, parts: [...parts, ...own] }
}
