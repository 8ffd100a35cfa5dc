/** A worker, together with the tape of its current run. */
import type { Answer, Command } from "../Messages.ts"
import type { ElectionName, Scenario } from "../Scenario.ts"
import { Tape } from "../Tape.ts"

/** Injected by scripts/build-lab.js. */
declare const WORKER: string

export class Engine {
  private readonly worker = new Worker(WORKER)
  private id = 0
  private tape = new Tape()

  constructor(failed: (why: string) => void, replayed: (replay: Uint8Array | null) => void) {
    this.worker.addEventListener("error", ({ message }) => failed(message ?? "its worker could not be loaded"))
    this.worker.addEventListener("message", ({ data }: MessageEvent<Answer>) => {
      if ("replay" in data) replayed(data.replay)
      else if (data.id === this.id) this.tape.add(data.update)
    })
  }

  /** Starts a run that matches the previous one up to `knownMs` and reuses its tape. Pass −1 for a new tape. */
  begin(scenario: Scenario, election: ElectionName, knownMs: number): Tape {
    this.send({ _tag: "begin", id: ++this.id, scenario, election, knownMs })
    return this.tape = knownMs < 0 ? new Tape() : this.tape.rewind(knownMs)
  }

  send(command: Command): void {
    this.worker.postMessage(command, [])
  }
}
