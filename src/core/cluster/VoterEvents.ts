/** Describes changes in the health of the Raft voters for an operator's log. */
import type { PeerId } from "../../protocol/Ids.ts"
import type { VotersStatus } from "../../protocol/Voters.ts"
import { ConditionTimer } from "./ConditionTimer.ts"
import type { LogEvent } from "./RegistryEvents.ts"

/** Shorter absences are not reported. Every voter is missing for a moment when a process starts. */
const downAfterMs = 1_500

export class VoterEvents {
  private readonly down = new ConditionTimer<PeerId>(downAfterMs)
  private readonly lost = new ConditionTimer<"majority">(downAfterMs)
  private term = 0

  look({ members, survives, term }: VotersStatus, nowMs: number): ReadonlyArray<LogEvent> {
    const voters = members.filter(({ role }) => role === "voter")
    // By address rather than by disk, so that a voter that returns with an empty disk gets its all-clear.
    const down = this.down.look(voters.filter(({ isUp }) => !isUp).map(({ peerId }) => peerId), nowMs)
    const lost = this.lost.look(survives < 0 ? ["majority"] : [], nowMs)
    const about = (level: LogEvent["level"], text: string) => (peer: PeerId): ReadonlyArray<LogEvent> => {
      const voter = voters.find(({ peerId }) => peerId === peer)
      return voter === undefined ? [] : [{ level, text, notes: { voter: voter.name, survives } }]
    }
    const count = { up: voters.filter(({ isUp }) => isUp).length, voters: voters.length }
    const events: Array<LogEvent> = [
      ...down.began.flatMap(about("warning", "voter down")),
      ...down.ended.flatMap(about("info", "voter back")),
      ...lost.began.map((): LogEvent => ({ level: "warning", text: "majority of voters lost", notes: count })),
      ...lost.ended.map((): LogEvent => ({ level: "info", text: "majority of voters restored", notes: count }))
    ]
    const leader = members.find(({ isLeader }) => isLeader)
    if (leader !== undefined && term > this.term) {
      this.term = term
      events.push({ level: "info", text: "leader elected", notes: { leader: leader.name, term } })
    }
    return events
  }
}
