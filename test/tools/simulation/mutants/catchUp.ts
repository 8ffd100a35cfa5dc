/**
 * Runs a new host's rules for showing events without a simulated cluster. Its followers catch up one event at a time,
 * which the simulator's faults cannot arrange.
 */
import { majority } from "../../../../src/core/raft/Quorum.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { Hosting } from "../../../../src/layers/peer/ticking/Hosting.ts"
import type { Event } from "../../../../src/protocol/Event.ts"
import type { Seq } from "../../../../src/protocol/Ids.ts"
import { foldAll, reignOf, room } from "../../../core/logs.ts"
import type { CatchUp } from "./scenario.ts"

type Log = CatchUp["logs"][number]

const eventOf = (epoch: number, index: number, log: Log): Event => {
  const seq = index + 1 as Seq
  if (index === 0) return { _tag: "opened", seq, room, seed: 1 }
  return epoch === log[index - 1]
    ? { _tag: "tick", seq, inputs: [] }
    : { _tag: "reigned", seq, reign: reignOf(epoch), cause: "crash" }
}

const stateOf = (log: Log): Room.RoomState => foldAll(log.map(eventOf))

/** A log that lacks the shown state, and that some majority would continue because it holds no better one. */
const rivalOf = (logs: ReadonlyArray<Log>, shown: Room.RoomState): Log | undefined => {
  const states = logs.map(stateOf)
  return logs.find((_, slot) =>
    !Room.contains(states[slot]!, shown)
    && states.filter((other) => Room.compareHeads(states[slot]!, other) >= 0).length >= majority(logs.length)
  )
}

/** Checks after every acknowledgement that what clients may see would survive any election. */
export const playCatchUp = (scenario: CatchUp, trace?: (line: string) => void): string | null => {
  const logs = [...scenario.logs]
  const own = logs[0]!
  const state = stateOf(own)
  const members = logs.map((_, slot) => reignOf(1, slot + 1).host)
  const hosting = new Hosting({
    self: members[0]!,
    reign: { ...state.reign, members, root: reignOf(1) },
    cause: "crash",
    needsQuorum: true,
    deposed: null,
    forgot: false,
    sinceMs: 0,
    knownStall: 0
  })
  let shown = 0
  for (let slot = 1; slot < logs.length; slot++) {
    hosting.followers.add(members[slot]!)
    const common = own.findLastIndex((epoch, index) => epoch === logs[slot]![index]) + 1
    for (let seq = common + 1; seq <= own.length; seq++) {
      logs[slot] = own.slice(0, seq)
      hosting.followers.holds(members[slot]!, room, seq as Seq)
      shown = Math.max(hosting.shownSeq(state, state.seq, 0), hosting.shownThere(state, state.seq, 0))
      trace?.(`logs ${JSON.stringify(logs)}, shown up to event ${shown}`)
      const rival = shown === 0 ? undefined : rivalOf(logs, stateOf(own.slice(0, shown)))
      if (rival !== undefined) return `seen: event ${shown} is shown, but a majority could continue log [${rival}]`
    }
  }
  return shown === own.length ? null : `5: all members hold ${own.length} events, but only ${shown} are shown`
}
