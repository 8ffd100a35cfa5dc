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

  begin(scenario: Scenario, election: ElectionName): Tape {
    this.wish({ _tag: "begin", id: ++this.id, scenario, election })
    return this.tape = new Tape()
  }

  wish(wish: Wish): void {
    this.worker.postMessage(wish, [])
  }
}
