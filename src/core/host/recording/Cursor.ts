/** Runs a recording under given rules, with a host's checks and its time limit. Synchronous. */
import { noNode } from "../../../protocol/BackendRecord.ts"
import type { Event } from "../../../protocol/Event.ts"
import type { Epoch, Seq } from "../../../protocol/Ids.ts"
import type { Recording } from "../../../protocol/Recording.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import * as Random from "../../data/Random.ts"
import { checkInvariant } from "../../room/GameInvariant.ts"
import type { RoomState } from "../../room/Room.ts"
import { privateView, sharedView } from "../../room/Secrets.ts"
import { mayMove } from "../../room/Turns.ts"
import { summariesOf } from "../backend/Summaries.ts"
import type { Bot } from "../Bot.ts"
import { type CheckedRules, stateBytesMax } from "../faults/StateCheck.ts"
import { attempt, Failed } from "../faults/TimeLimit.ts"
import { Trial, Verdict } from "../faults/Trial.ts"

export interface ReplayedRules extends CheckedRules {
  readonly bot?: Bot | undefined
}

export interface Position {
  /** How many events have been applied. */
  readonly count: number
  /** Null before the room has opened. */
  readonly state: RoomState | null
  /** Set if the rules cannot go further. `event` is null for a view or a bot. */
  readonly failure: { readonly rule: string; readonly event: Event | null; readonly thrown: unknown } | null
}

/** The events under one time limit. */
const batchSize = 32
const checkpointsMax = 64

/** An `opened` event does not name its host. */
const reign: ReignRef = { epoch: 1 as Epoch, host: noNode }

export class Cursor {
  private readonly trial: Trial
  /** In order, and at least `spacing` events apart. A failure ends them, so that a loop runs only once. */
  private readonly checkpoints: Array<Position>
  private readonly spacing: number
  private latest: Position

  constructor(private readonly rules: ReplayedRules, readonly recording: Recording) {
    this.trial = new Trial(rules, stateBytesMax)
    this.latest = { count: 0, state: recording.from, failure: null }
    this.checkpoints = [this.latest]
    this.spacing = Math.max(batchSize, recording.events.length / checkpointsMax)
  }

  /** The position after `count` events, or an earlier one with a failure. */
  at(count: number): Position {
    const { checkpoints, latest, recording: { events } } = this
    const goal = Math.max(0, Math.min(count, events.length))
    const checkpoint = checkpoints.findLast((one) => one.count <= goal)!
    let now = latest.count <= goal && latest.count > checkpoint.count ? latest : checkpoint
    while (now.count < goal && now.failure === null) {
      now = this.after(now, events.slice(now.count, Math.min(goal, now.count + batchSize)))
      if (now.failure !== null || now.count >= checkpoints.at(-1)!.count + this.spacing) checkpoints.push(now)
    }
    this.latest = now.count === goal ? { ...now, failure: null } : now
    return this.latest
  }

  /** Runs all events, and then whatever has failed. The result has no failure if these rules have fixed it. */
  retry(): Position {
    const end = this.at(Infinity)
    const { failure } = this.recording
    if (end.failure !== null || failure === null) return end
    if (failure.event !== null) return this.after(end, [failure.event])
    const result = attempt(() => this.call(failure.rule, end.state!))
    return result instanceof Failed
      ? { ...end, failure: { rule: failure.rule, event: null, thrown: result.thrown } }
      : end
  }

  private after({ count, state }: Position, events: ReadonlyArray<Event>): Position {
    const end = { seq: events[0]!.seq - 1 as Seq }
    const verdict = new Verdict({ room: this.recording.room, state, end, drafts: events, reign })
    const result = attempt(() => this.trial.run(verdict))
    // Other rules may end the room earlier, and the remaining events then change nothing.
    if (!(result instanceof Failed)) return { count: count + events.length, state: verdict.state, failure: null }
    const done = verdict.states.length
    const failure = { rule: verdict.rule, event: events[done] ?? null, thrown: result.thrown }
    return { count: count + done, state: verdict.state, failure }
  }

  /** Calls a rule that applies no event. A bot's memory is not recorded, so it starts afresh. */
  private call(rule: string, state: RoomState): void {
    const { rules } = this
    if (rule === "invariant") return checkInvariant(rules, state)
    if (rule === "scores") return void rules.outcome(state.game)
    if (rule === "summary") return void (rules.Summary && summariesOf(rules, state))
    const view = sharedView(rules, state.game)
    for (const { seat } of state.seats) {
      const own = privateView(rules, state, seat)
      if (rule === "bot") {
        rules.bot?.({
          view,
          privateView: own,
          seat,
          mayMove: mayMove(rules, state, seat),
          random: Random.source(state.seed),
          memory: {}
        })
      }
    }
  }
}
