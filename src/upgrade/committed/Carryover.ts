/**
 * Reads the entries with which 0.4.0 migrated a committed match. Each node reported how far its old log went, and one that
 * could have been elected with that log supplied the state at its end.
 */
import type { Stored } from "../../core/raft/Entry.ts"
import { majority } from "../../core/raft/Quorum.ts"
import { joined } from "../../protocol/Bytes.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Age, Awaiting, Part, Report } from "./CarryoverRecords.ts"

export const begun: Awaiting = { _tag: "awaiting", reports: [], parts: [] }

export const ageOf = ({ entries, snapshot }: Pick<Stored, "entries" | "snapshot">): Age => {
  const last = entries.at(-1)
  const { index, term } = last !== undefined && last.index > snapshot.index ? last : snapshot
  return [term, index]
}

export const compareAges = (a: Age, b: Age): number => a[0] - b[0] || a[1] - b[1]

/** Whether the reports prove that this node's old log holds everything that was committed. */
const maySupply = ({ reports }: Awaiting, node: PeerId): boolean => {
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
