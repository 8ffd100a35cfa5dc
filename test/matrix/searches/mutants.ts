/** Mutants of the rules by which waiting players are moved. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const policy = "core/host/WaitingRooms.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "ending the search when the match begins",
    edits: [edit("layers/clients/RoomFinders.ts", "if (hasBegun(state, seat)) return room", "")],
    scenario: { way: "LAN", title: "a player whose match has begun is never moved" },
    caughtBy: /^moved/
  },
  {
    lacks: "merging only rooms with equal options",
    edits: [edit(policy, "areEqual(options, state.options ?? {})", "true")],
    scenario: { way: "LAN", title: "lobby: a reload resumes only a search with equal options" },
    caughtBy: /^options/
  },
  {
    lacks: "keeping players away from one whom they have removed",
    edits: [edit(policy, "(moderation?.barred.length ?? 0) === 0", "true")],
    scenario: { way: "LAN", title: "lobby: a removed player and the others stay apart" },
    caughtBy: /^moved/
  }
]
