/** Mutants of a browser's memory of its matches. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./savedMatches.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "the lock on a saved seat",
    edits: [edit("browser/client/saved/MatchKeeper.ts", "if (release === null) continue", "")],
    scenario: "servers: closed tabs leave their seats to new ones",
    caughtBy: /^players:/
  },
  {
    lacks: "restoring saved matches from the backup",
    edits: [edit("browser/client/saved/MatchIndex.ts", "await browser.durable.restore()", "")],
    scenario: "servers: closed tabs leave their seats to new ones",
    caughtBy: /^list:/
  },
  {
    lacks: "keeping a saved seat from other servers",
    edits: [edit("browser/client/saved/MatchIndex.ts", "this.addresses.includes(one)", "true")],
    scenario: "servers: a match is offered for its lifetime, at its own address, until it is forgotten",
    caughtBy: /^list:/
  },
  {
    lacks: "the newest tokens of a saved seat",
    edits: [edit("browser/client/Seats.ts", "!KeptSeats.covers(own.read(), newest)", "own.read() === null && newest")],
    scenario: "servers: a restored tab has the tokens that other tabs have chosen",
    caughtBy: /^seat:/
  },
  {
    lacks: "keeping a saved slot for the game's lifetime",
    edits: [edit("browser/client/tab/Slots.ts", "keptMs(old)", "keptMs(fresh)")],
    scenario: "tabs: a match is stored for its lifetime, until it is forgotten",
    caughtBy: /^list:/
  }
]
