/** A worker, and the tape of the run that it has. */
import type { Answer, Wish } from "../News.ts"
import type { ElectionName, Scenario } from "../Scenario.ts"
import { Tape } from "../Tape.ts"

/** Told by bin/build-lab.js. */
declare const WORKER: string

export class Engine {
  private readonly worker = new Worker(WORKER)
  private id = 0
  private tape = new Tape()

  constructor(failed: (why: string) => void, replayed: (replay: Uint8Array | null) => void) {
    this.worker.addEventListener("error", ({ message }) => failed(message ?? "its worker could not be loaded"))
    this.worker.addEventListener("message", ({ data }: MessageEvent<Answer>) => {
      if ("replay" in data) replayed(data.replay)
      else if (data.id === this.id) this.tape.add(data.news)
    })
  }

  /** `knownMs`: up to then it is the same as the run before, whose tape it goes on with; −1 for a new tape. */
  begin(scenario: Scenario, election: ElectionName, knownMs: number): Tape {
    this.wish({ _tag: "begin", id: ++this.id, scenario, election, knownMs })
    return this.tape = knownMs < 0 ? new Tape() : this.tape.rewind(knownMs)
  }

  wish(wish: Wish): void {
    this.worker.postMessage(wish, [])
  }
}
