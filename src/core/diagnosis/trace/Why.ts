/**
 * Traces an entry's causes back along Lamport's "happened before" relation, each time to the last thing that its node
 * learned.
 */
import type { Entry } from "../../../protocol/Trace.ts"
import { countUpTo, type Recording } from "./Recording.ts"
import { isRoutine } from "./Words.ts"

const stepsMax = 16
/** The maximum number of entries searched for one cause. */
const reach = 4_000

const causeOf = (recording: Recording, entry: Entry): Entry | undefined => {
  // Only acks and ignored messages are traced through routine entries, which would otherwise hide every real cause.
  const all = entry.label === "held" || (entry.to === undefined && entry.ignored !== undefined)
    ? recording.entries
    : recording.story
  const end = isRoutine(entry) && all === recording.story ? countUpTo(all, entry.atMs) : all.lastIndexOf(entry)
  const before = all.slice(Math.max(0, end - reach), end)
  if (entry.about !== undefined) {
    return before.findLast(({ kind, lane, role }) => kind === "fault" && (role === undefined || lane === entry.about))
  }
  const learnedMs = ({ atMs, endMs = Infinity, isLost, lane, to }: Entry): number =>
    (to ?? lane) !== entry.lane || isLost ? Infinity : to === undefined ? atMs : endMs
  return before.filter((one) => learnedMs(one) <= entry.atMs).sort((a, b) => learnedMs(a) - learnedMs(b)).at(-1)
}

/** The entry followed by its chain of causes, back to a fault. */
export const why = (recording: Recording, entry: Entry): ReadonlyArray<Entry> => {
  const chain = [entry]
  while (chain.length < stepsMax && chain.at(-1)!.kind !== "fault") {
    const cause = causeOf(recording, chain.at(-1)!)
    if (cause === undefined) break
    chain.push(cause)
  }
  return chain
}
