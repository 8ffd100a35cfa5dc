/**
 * The losses that docs/guarantees.md and the durability table of docs/journal.md allow. A fault covers only the play
 * that it can reach, so it never excuses a move from another part of the story.
 */
import type { Mode } from "../modes.ts"
import type { Entry, History } from "./History.ts"

/** Play this recent may be on only two nodes. */
const recentMs = 120
/** Enough for a round trip, but too short for restarted nodes to have answered. */
const promptMs = 20
/** After a heal, both sides play on until they have dialled each other again. */
const redialMs = 10_000
/** A restarted node waits this long for its previous peers. */
const peerWaitMs = 2_000
/** Without a disk it knows of none, and only listens for a host. */
const listenMs = 300

/** The cluster just after an entry. */
interface Moment {
  readonly entry: Entry
  readonly up: ReadonlyArray<string>
  /** How many nodes have ever started. */
  readonly members: number
  /** Whether a cut separates running nodes, or did so too recently for them to have met again. */
  readonly isSplit: boolean
}

const momentsOf = (history: History): ReadonlyArray<Moment> => {
  let up: ReadonlyArray<string> = []
  let sides: ReadonlyArray<ReadonlyArray<string>> = []
  const started = new Set<string>()
  let splitUntilMs = -Infinity
  const isCut = () => sides.some((side) => new Set(up.map((node) => side.includes(node))).size > 1)
  return history.map((entry) => {
    if (isCut()) splitUntilMs = entry.atMs + redialMs
    if (entry.type === "start") up = [...up, entry.node]
    else if ("node" in entry) up = up.filter((node) => node !== entry.node)
    else if (entry.type === "cut") sides = [...sides, entry.side]
    else if (entry.type === "heal") sides = []
    else if (entry.type === "settled") splitUntilMs = -Infinity
    for (const node of up) started.add(node)
    return { entry, up, members: started.size, isSplit: isCut() || entry.atMs < splitUntilMs }
  })
}

/**
 * Without a majority: whether all nodes that held a move have lost it, or others have run without them, which is a split
 * in time. The move spreads to all running nodes whenever the cluster settles.
 */
const hasLostHolders = ({ storage }: Mode, moments: ReadonlyArray<Moment>): boolean => {
  const holders = new Set(moments[0]!.up)
  let apartSinceMs = Infinity
  for (const { entry, isSplit, up } of moments) {
    if (entry.type === "settled" && up.some((node) => holders.has(node))) {
      for (const node of up) holders.add(node)
    } else if ("node" in entry && (entry.type === "wipe" || storage === "none")) {
      holders.delete(entry.node)
    }
    if (holders.size === 0 || entry.atMs - apartSinceMs >= (storage === "none" ? listenMs : peerWaitMs)) return true
    const lacking = up.filter((node) => !holders.has(node)).length
    apartSinceMs = lacking > 0 && (lacking === up.length || isSplit) ? Math.min(apartSinceMs, entry.atMs) : Infinity
  }
  return false
}

/** Whether most of the nodes were wiped before any of them had rejoined. A stopped node still counts as a member. */
const hasLostMajority = (moments: ReadonlyArray<Moment>): boolean => {
  const wiped = new Set<string>()
  return moments.some(({ entry, members, up }) => {
    if (entry.type === "wipe") wiped.add(entry.node)
    if (entry.type === "settled") up.forEach((node) => wiped.delete(node))
    return wiped.size > members / 2
  })
}

/** Between tabs: whether every browser that may have held a move has been wiped. No story lets a player continue alone. */
const hasLostCopies = (moments: ReadonlyArray<Moment>): boolean => {
  const holders = new Set(moments[0]!.up)
  return moments.some(({ entry, up }) => {
    if (entry.type === "settled") up.forEach((node) => holders.add(node))
    if (entry.type === "wipe") holders.delete(entry.node)
    return holders.size === 0
  })
}

/** Whether faults right after a move have reached all of its copies. */
const wasTooRecent = (mode: Mode, recent: ReadonlyArray<Moment>): boolean => {
  const { up } = recent[0]!
  const hasDied = (node: string): boolean =>
    recent.some(({ entry }) => (entry.type === "kill" || entry.type === "power cut") && entry.node === node)
  const dead = up.filter(hasDied).length
  return !mode.hasMajority && dead >= 2 && dead < up.length
}

/** Nodes can die while their acknowledgement is on its way, so a move that was answered promptly counts from its sending. */
const startOf = (history: History, confirmed: Entry): Entry =>
  history.find((entry) =>
    entry.type === "sent" && confirmed.type === "acknowledged" && entry.move === confirmed.move
    && confirmed.atMs - entry.atMs <= promptMs
  ) ?? confirmed

/**
 * Whether the mode may undo play that was confirmed at one entry, an acknowledgement or an effect, and found missing at
 * a later one.
 */
export const mayLose = (mode: Mode, history: History, confirmed: Entry, missed: Entry): boolean => {
  const all = momentsOf(history).slice(0, history.indexOf(missed) + 1)
  const moments = all.slice(history.indexOf(confirmed))
  const recent = all.slice(history.indexOf(startOf(history, confirmed))).filter(({ entry }) =>
    entry.atMs <= confirmed.atMs + recentMs
  )
  if (mode.engine === "tabs" && !mode.hasMajority) return hasLostCopies(moments)
  if (wasTooRecent(mode, recent)) return true
  return mode.hasMajority
    ? mode.storage === "disks" && hasLostMajority(moments)
    : moments[0]!.isSplit || hasLostHolders(mode, moments)
}
