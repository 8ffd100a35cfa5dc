/** Mutants of the range of sight, and of how it is drawn. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const respawn: Scenario = { way: "peers", title: "nothing glides after a respawn or a change of seat" }

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "the exact test of the range",
    edits: [edit("games/Spatial.ts", "<= radius * radius", "<= Infinity")],
    scenario: respawn,
    caughtBy: /^range/
  },
  {
    lacks: "forgetting where a returning object was",
    edits: [edit("core/client/smoothing/Smoothing.ts", "known.get(name) ?? clock", "0")],
    scenario: respawn,
    caughtBy: /^glide/
  },
  {
    lacks: "predicting only during play",
    edits: [edit("core/client/smoothing/PrivateMotion.ts", "view.match?.stage ?? ", "")],
    scenario: { way: "peers", title: "nobody is predicted to move before the match begins" },
    caughtBy: /^early/
  },
  {
    lacks: "checking an index after its rule has returned",
    edits: [edit("core/room/Applying.ts", "ruleReturns.count++", "")],
    scenario: { way: "peers", title: "views see what step has moved in place after a search" },
    caughtBy: /^range/
  }
]
