/** The page's recording of the last five minutes of a run, so that any moment in it can be shown instantly. */
import { countUpTo, Recording } from "../../core/diagnosis/trace/Recording.ts"
import type { Frame, NodeState, Update } from "./Messages.ts"
import { lanes } from "./Scenario.ts"

const keptMs = 300_000
const forgetEveryMs = 10_000

export class Tape {
  fromMs = 0
  untilMs = 0
  readonly frames: ReadonlyArray<Array<Frame>> = lanes.map(() => [])
  readonly states: ReadonlyArray<Array<NodeState>> = lanes.map(() => [])
  /** The times of the scenario's steps so far. */
  steps: Array<number> = []

  constructor(readonly recording = new Recording(lanes)) {}

  add({ ends, entries, frames, ignored, states, steps, untilMs }: Update): this {
    for (const entry of entries) this.recording.add(entry)
    for (const end of ends) this.recording.end(...end)
    for (const frame of frames) this.frames[frame.lane]!.push(frame)
    for (const one of ignored) this.recording.ignore(...one)
    for (const state of states) this.states[state.lane]!.push(state)
    this.steps.push(...steps)
    this.untilMs = untilMs
    if (untilMs - this.fromMs > keptMs + forgetEveryMs) {
      this.fromMs = untilMs - keptMs
      this.recording.forget(this.fromMs)
      for (const own of [...this.frames, ...this.states]) own.splice(0, countUpTo(own, this.fromMs) - 1)
    }
    return this
  }

  /**
   * Discards everything after `toMs`, ready for a new run that is identical up to then. `untilMs` restarts from 0 and
   * tracks the new run's progress.
   */
  rewind(toMs: number): this {
    this.recording.rewind(toMs)
    for (const own of [...this.frames, ...this.states]) own.length = countUpTo(own, toMs)
    this.steps = this.steps.filter((atMs) => atMs <= toMs)
    this.untilMs = 0
    return this
  }

  stateAt(lane: number, atMs: number): NodeState | undefined {
    const own = this.states[lane] ?? []
    return own[countUpTo(own, atMs) - 1]
  }

  frameAt(lane: number, atMs: number): Frame | undefined {
    const own = this.frames[lane] ?? []
    return own[countUpTo(own, atMs) - 1]
  }
}
