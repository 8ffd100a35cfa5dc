/** What led to an entry: back along Lamport's "happened before", each time to the last thing that its node had learned. */
import type { Entry } from "../../protocol/Trace.ts"
import { countUpTo, type Recording } from "./Recording.ts"
import { isRoutine } from "./Words.ts"

const stepsMax = 16
/** So many entries are looked back over for one step. */
const reach = 4_000

const causeOf = (recording: Recording, entry: Entry): Entry | undefined => {
  // An answer to routine follows from routine; all else would drown in it.
  const all = entry.label === "held" ? recording.entries : recording.story
  const end = isRoutine(entry) && all === recording.story ? countUpTo(all, entry.atMs) : all.lastIndexOf(entry)
  const before = all.slice(Math.max(0, end - reach), end)
  if (entry.about !== undefined) {
    return before.findLast(({ kind, lane, role }) => kind === "fault" && (role === undefined || lane === entry.about))
  }
  const learnedMs = ({ atMs, endMs = Infinity, isLost, lane, to }: Entry): number =>
    (to ?? lane) !== entry.lane || isLost ? Infinity : to === undefined ? atMs : endMs
  return before.filter((one) => learnedMs(one) <= entry.atMs).sort((a, b) => learnedMs(a) - learnedMs(b)).at(-1)
}

/** The entry, its cause, that one's cause, and so on up to a fault. */
export const why = (recording: Recording, entry: Entry): ReadonlyArray<Entry> => {
  const chain = [entry]
  while (chain.length < stepsMax && chain.at(-1)!.kind !== "fault") {
    const cause = causeOf(recording, chain.at(-1)!)
    if (cause === undefined) break
    chain.push(cause)
  }
  return chain
}
