/** The actions of a scenario that are still to come, including those that wait for an earlier line or for an event. */
import { type Action, endsWait } from "../Scenario.ts"
import type { Recorder } from "./Recorder.ts"

export class Agenda {
  private readonly coming: Array<Action> = []
  private waiting: Array<Action> = []

  constructor(private readonly nowMs: () => number, private readonly recorder: Pick<Recorder, "watch">) {}

  /** When the next action is due, or Infinity. */
  get nextMs(): number {
    return this.coming[0]?.atMs ?? Infinity
  }

  add(action: Action): void {
    this.coming.splice(this.coming.findLastIndex(({ atMs }) => atMs <= action.atMs) + 1, 0, action)
  }

  /** Removes the action that is due, and schedules the one that depends on it. */
  take(): Action {
    const action = this.coming.shift()!
    if (action.verb === "when") this.wait([...this.waiting, action])
    else this.proceed(action)
    return action
  }

  private wait(waiting: Array<Action>): void {
    this.waiting = waiting
    this.recorder.watch = waiting.length === 0 ? null : (lane, text) => {
      const over = waiting.filter((action) => endsWait(action, lane, text))
      if (over.length > 0) this.wait(waiting.filter((action) => !over.includes(action)))
      for (const action of over) this.proceed(action)
    }
  }

  private proceed({ next }: Action): void {
    if (next !== undefined) this.add({ ...next, atMs: this.nowMs() + next.atMs })
  }
}
