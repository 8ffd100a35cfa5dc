/** Mutants of the rules by which results reach players, and the queue guards its rooms. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const store = "layers/server/players/PlayerStore.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "recognising a result that has been settled",
    edits: [edit(store, "(yield* this.tables.outcomeOf(holders, key)) !== null", "false")],
    scenario: "counts a result once although it is delivered again",
    caughtBy: /^repeated/
  },
  {
    lacks: "storing a refusal under its key",
    edits: [edit(store, "if (key === undefined) return refused(reason)", "if (true) return refused(storable(reason))")],
    scenario: "refuses an update that exceeds the size limit, also once there is space again",
    caughtBy: /^applied/
  },
  {
    lacks: "following a guest who has signed in",
    edits: [edit("layers/server/players/People.ts", "return row?.successor == null\n", "return true\n")],
    scenario: "keeps a result while settle fails, lets it follow a sign-in, and never recreates an erased account",
    caughtBy: /^lost/
  },
  {
    lacks: "reading the saved data again for each match",
    edits: [edit("core/room/Stakes.ts", "record === undefined || one.account === undefined ?", "true ?")],
    scenario: "settles a rated match once although its host dies, and shows the new data to an unrated rematch",
    caughtBy: /^stale/
  },
  {
    lacks: "admitting only the lineup",
    edits: [edit("core/room/queue/Lineups.ts", "if (state.lineup !== undefined) {", "if (false) {")],
    scenario: "makes a player who leaves lose while their team wins, and admits no stranger or bot",
    caughtBy: /^stranger/
  },
  {
    lacks: "clearing Ready when a party changes",
    edits: [edit("core/room/queue/Parties.ts", "!seats.has(seat)", "true")],
    scenario: "clears the Ready of a leader whose page has not heard of the friend yet",
    caughtBy: /^still ready/
  },
  {
    lacks: "a limit on the time in which a cancellation is believed",
    edits: [edit("core/room/queue/Cancellations.ts", "<= graceMs", "<= Infinity")],
    scenario: "makes a player forfeit who has seen the countdown, or claims too late not to have",
    caughtBy: /^believed/
  },
  {
    lacks: "keeping a guest's seat from other accounts of its browser",
    edits: [edit("core/client/session/Tenure.ts", "this.player.aliases === undefined ||", "true ||")],
    scenario: "keeps the rooms, seats and replays of all an account's guests, and none for their secrets",
    caughtBy: /^another account/
  },
  {
    lacks: "giving an account only one of its aliases' seats",
    edits: [edit("core/room/Aliases.ts", "hasLeft(state, id)", "false")],
    scenario: "gives an account one of two aliases' seats in a match, even after it has left that one",
    caughtBy: /^second seat/
  },
  {
    lacks: "using a guest's ticket up",
    edits: [
      edit("layers/server/players/GuestStore.ts", "people.absorb(guest, own, spend)", "people.absorb(guest, own)")
    ],
    scenario: "moves a guest by a link that works once and only when confirmed, and keeps the browser's own guest",
    caughtBy: /^twice/
  },
  {
    lacks: "marking the scores that other rules write",
    edits: [edit("layers/server/players/PlayerNotes.ts", "${condition} AND ${isOther}", "false")],
    scenario: "ranks again after a deploy, and leaves the board to the new version while the old one still runs",
    caughtBy: /^written by the old version/
  }
]
