/** What the tests of the journal share. */
import { rulesOf } from "../../../../src/core/host/RulesId.ts"
import type { AppliedEntry } from "../../../../src/core/replication/replica/CheckedStates.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { history } from "../../../../src/tools/simulation/BotMatch.ts"

/** A bot's match whose states name their rules, as those of a host do. */
export const matchOf = (game: AnyGame, ticks: number, rules = rulesOf(game)): ReadonlyArray<AppliedEntry> =>
  Array.from(history(game, 1, ticks), ({ before, event, state }) => (
    { before: { rules, ...before }, event, state: { rules, ...state } }
  ))

/** What a new process would find if this one were killed now. */
export const copyOf = ({ files }: MemoryDisk): MemoryDisk => {
  const copy = new MemoryDisk()
  for (const [name, file] of files) copy.files.set(name, { ...file, writes: [...file.writes] })
  return copy
}
