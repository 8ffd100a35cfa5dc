/** What docs/updates.md promises about a change of the rules. */
import type { Mode } from "../modes.ts"
import { entriesOf, type Entry, type EntryOf, type History } from "./History.ts"
import { mayLose } from "./losses.ts"
import type { Violation } from "./Violation.ts"

const sendingOf = (history: History, move: string): EntryOf<"sent"> | undefined =>
  entriesOf(history, "sent").find((sent) => sent.move === move)

/** The request to undo the version under which a move was sent. It does not cover a later deploy of that version. */
const undoOf = (history: History, move: string): Entry | undefined =>
  entriesOf(history, "undo").find((undo) => {
    const sent = sendingOf(history, move)
    const meanwhile = history.slice(history.indexOf(undo), history.indexOf(sent ?? undo))
    return sent?.version === undo.version && !meanwhile.some(({ type }) => type === "undone")
  })

/** Whether the operator had asked to undo the move before it was missed. */
export const isUndone = (history: History, move: string, missed: Entry): boolean => {
  const undo = undoOf(history, move)
  return undo !== undefined && history.indexOf(undo) < history.indexOf(missed)
}

export function* ofUndos(history: History, { moves, room }: EntryOf<"final">): Iterable<Violation> {
  for (const move of moves) if (undoOf(history, move)) yield `not undone: ${move} is still in ${room}`
}

export function* ofRules(mode: Mode, history: History): Iterable<Violation> {
  const canaries = new Set(entriesOf(history, "canary").map(({ rules }) => rules))
  const earlier = new Map<string, EntryOf<"applied">>()
  for (const entry of entriesOf(history, "applied")) {
    const [{ move, rules }, before] = [entry, earlier.get(entry.move)]
    const version = sendingOf(history, move)?.version
    if (canaries.has(rules)) yield `canary: ${rules} has applied ${move}`
    if (Number.parseInt(rules) !== version) yield `wrong rules: ${rules} has applied ${move} of version ${version}`
    // A client may have sent the move to both sides of a split.
    if (before !== undefined && before.rules !== rules && !mayLose(mode, history, before, entry)) {
      yield `reapplied: ${move} was applied by ${before.rules}, and later by ${rules}`
    }
    earlier.set(move, before ?? entry)
  }
  for (const { migratedTo, player, room, version } of entriesOf(history, "shown")) {
    if (migratedTo === version) continue
    yield `mismigrated: ${player} has version ${version}, but the migrations of ${room} add up to ${migratedTo}`
  }
}
