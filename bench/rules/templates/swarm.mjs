// Prints the microseconds of CPU time that a tick of `swarm` takes with 100 players, for its rule and the check of the new state.
import { stateBytesMax, StateCheck } from "checkout/dist/core/host/faults/StateCheck.js"
import * as Room from "checkout/dist/core/room/Room.js"
import { testRoom } from "hostless/testkit"
import rules from "../../../program/templates/swarm/game.ts"

const players = 100
const reign = { epoch: 1, host: "00000000-0000-4000-8000-000000000000" }
const check = new StateCheck(rules, stateBytesMax)
const tried = Object.create(rules, { confirmsStep: { value: check.confirms } })
// A test room runs each rule more than once, so it only provides the first state.
const first = testRoom(rules, { players: Array.from({ length: players }, (_, at) => `Ada ${at}`) }).room

const cpuUs = () => {
  const { system, user } = process.cpuUsage()
  return system + user
}

/** Each player turns twice a second. */
const measure = (ticks) => {
  const startUs = cpuUs()
  let state = first
  for (let tick = 0; tick < ticks; tick++) {
    const before = state
    const inputs = before.seats.filter(({ seat }) => seat % 10 === tick % 10)
      .map(({ lastInput, seat }) => [seat, lastInput + 1, { heading: (seat * 37 + tick) % 64, dash: false }])
    state = Room.apply(tried, before, Room.numbered({ _tag: "tick", inputs }, before), reign)
    check.check(state, before)
  }
  return (cpuUs() - startUs) / ticks
}

measure(600)
console.log(measure(600))
