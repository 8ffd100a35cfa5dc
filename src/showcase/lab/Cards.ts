/** What the panel beside the diagram shows for each node at a given moment. */
import { type LogTail, type NodeState, type PerLane, tailMax } from "./Messages.ts"
import { clientLane, lanes } from "./Scenario.ts"
import type { Tape } from "./Tape.ts"

export interface Cell {
  readonly index: number
  /** The term or epoch. Undefined if the log has no such entry, and 0 if a snapshot has replaced it. */
  readonly term: number | undefined
  readonly isCommitted: boolean
}

export interface Card {
  readonly lane: number
  readonly role: string
  /** Whether the node is dead or stopped, so that the rest is the last state that it had. */
  readonly isStill: boolean
  readonly facts: string
  readonly timer: { readonly text: string; readonly share: number } | null
  readonly cells: ReadonlyArray<Cell>
  /** Whether the log is too far behind the longest one for its cells to line up with that one's. */
  readonly isApart: boolean
  /** The commit index, or the last event that clients may see. */
  readonly commit: string
  readonly progress: string
}

const listed = (values: PerLane): string => values.map(([lane, value]) => `${lanes[lane]} ${value}`).join(", ")

const factsOf = ({ epoch, raft }: NodeState): string =>
  [
    raft && `term ${raft.term}`,
    raft && (raft.vote === null ? "no vote" : `voted for ${lanes[raft.vote]}`),
    epoch !== undefined && `epoch ${epoch}`
  ].filter(Boolean).join(", ")

const isApart = (last: number, longest: number): boolean => longest - last >= tailMax - 1

/** Logs are aligned to the longest one, so that they can be compared. One that is far behind shows its own end. */
const cellsOf = ({ commit, last, terms }: LogTail, longest: number): ReadonlyArray<Cell> => {
  const end = Math.max(tailMax, isApart(last, longest) ? last + tailMax / 2 : longest)
  return Array.from({ length: tailMax }, (_, at) => {
    const index = end - tailMax + 1 + at
    return { index, term: terms[terms.length - 1 - (last - index)], isCommitted: index <= commit }
  })
}

const progressOf = ({ applied = [], match = [], sent }: NodeState, showsInputs: boolean): string => {
  if (sent !== undefined) return `sent input ${sent}, confirmed ${applied[0]?.[1]}`
  if (showsInputs && applied.length > 0) return `applied inputs: ${listed(applied)}`
  return match.length > 0 ? `match: ${listed(match)}` : ""
}

const timerOf = ({ timer }: NodeState, atMs: number): Card["timer"] => {
  if (timer === undefined) return null
  const elapsedMs = Math.max(0, Math.round(atMs - timer.startedMs))
  const shownMs = Math.min(elapsedMs, timer.timeoutMs)
  return { text: `${timer.name} ${shownMs} of ${timer.timeoutMs} ms`, share: shownMs / timer.timeoutMs }
}

export const cardsAt = (tape: Tape, nowMs: number, showsInputs: boolean): ReadonlyArray<Card> => {
  const shown = tape.recording.lanesAt(nowMs)
  const longest = Math.max(0, ...shown.map((lane) => tape.stateAt(lane, nowMs)?.log?.last ?? 0))
  return shown.map((lane) => {
    const state = tape.stateAt(lane, nowMs) ?? { atMs: 0, lane, role: lane === clientLane ? "client" : "starting" }
    const { atMs, role } = tape.recording.roleAt(lane, nowMs)!
    const isStill = role === "dead" || role === "stopped"
    const { log, raft } = state
    return {
      lane,
      role: isStill ? role! : state.role,
      isStill,
      facts: factsOf(state),
      timer: role === "dead" ? null : timerOf(state, isStill ? atMs : nowMs),
      cells: log === undefined ? [] : cellsOf(log, longest),
      isApart: log !== undefined && isApart(log.last, longest),
      commit: log === undefined ? "" : `${raft ? "commit" : "shown"} ${log.commit}`,
      progress: role === "dead" ? "" : progressOf(state, showsInputs)
    }
  })
}
