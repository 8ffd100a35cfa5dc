// Runs in a page. A rollback confirms one tick, in which the opponent's input is a surprise, and predicts eight ticks again.
import { Timeline } from "checkout/dist/core/client/prediction/Timeline.js"
import { idle } from "../../../program/templates/duel/fighter.ts"
import rules from "../../../program/templates/duel/game.ts"

const ticksAhead = 8
const ticksPerFight = 300

const fail = (thrown) => {
  throw thrown
}

const viewOf = (clock, state) => ({ clock, ended: false, match: { stage: "playing" }, state })

/** Repeats the start of a fight from its `first` state, and returns the number of rollbacks. */
globalThis.rollBack = (first, fights) => {
  for (let fight = 0; fight < fights; fight++) {
    const confirmed = new Timeline(rules, fail)
    const predicted = new Timeline(rules, fail)
    confirmed.confirm(viewOf(0, first))
    for (let clock = 1; clock <= ticksPerFight; clock++) {
      const value = { ...idle, move: clock % 2 === 0 ? 1 : -1 }
      confirmed.extend(clock, [{ tick: clock, seat: 2, isAction: false, value }])
      predicted.confirm(viewOf(clock, confirmed.ticks.at(-1).state))
      if (predicted.extend(clock + ticksAhead, []) !== ticksAhead) throw new Error(`No rollback in tick ${clock}.`)
    }
  }
  return fights * ticksPerFight
}
