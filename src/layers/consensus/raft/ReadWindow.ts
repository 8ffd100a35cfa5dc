/** Batches the reads that this node asks the leader to confirm (dissertation, 6.4). */
import { Effect } from "effect"
import type { Read } from "../../../core/raft/Output.ts"
import { RaftLogError } from "../../../services/consensus/RaftLog.ts"

/** Maximum confirmation requests in flight. Reads that arrive meanwhile share the next one. */
const questionsMax = 8

export interface Waiting {
  readonly deadline: number
  /** Performs the read and resumes the caller. Null once cancelled. */
  look: (() => void) | null
  /** The first request that was sent for this read. The answer to it, or to any later one, confirms the read. */
  firstId?: number
  readonly fail: (error: Effect.Effect<never, RaftLogError>) => void
}

interface Question {
  readonly reads: ReadonlyArray<Waiting>
  readonly askedAt: number
}

const late = () => new RaftLogError({ reason: "unavailable", detail: "no leader confirmed the read in time" })

export class ReadWindow {
  private waiting: Array<Waiting> = []
  private readonly questions = new Map<number, Question>()
  private ready: Array<{ readonly index: number; readonly reads: ReadonlyArray<Waiting> }> = []
  private size = 0
  private tickNow = 0

  /**
   * `nextId` and all later ids must be unused by this node. A request may be lost, so it is repeated after
   * `askAgainTicks`.
   */
  constructor(
    private nextId: number,
    private readonly options: {
      readonly waitingMax: number
      readonly timeoutTicks: number
      readonly askAgainTicks: number
    }
  ) {}

  /** Returns null if too many reads are waiting. */
  add(look: () => void, fail: Waiting["fail"]): Waiting | null {
    if (this.size >= this.options.waitingMax) return null
    const waiting: Waiting = { look, fail, deadline: this.tickNow + this.options.timeoutTicks }
    this.size++
    this.waiting.push(waiting)
    return waiting
  }

  cancel(waiting: Waiting): void {
    waiting.look = null
  }

  /** The callback returns whether the request was sent. */
  ask(ask: (id: number) => boolean): void {
    if (this.waiting.length === 0 || this.questions.size >= questionsMax) return
    const id = this.nextId++
    if (!ask(id)) return
    for (const waiting of this.waiting) waiting.firstId ??= id
    this.questions.set(id, { reads: this.waiting, askedAt: this.tickNow })
    this.waiting = []
  }

  settled(read: Read): void {
    const question = this.questions.get(read.id)
    if (question === undefined) return this.settledLate(read)
    this.questions.delete(read.id)
    if (read._tag === "ready") this.ready.push({ index: read.index, reads: question.reads })
    else this.waiting = [...question.reads, ...this.waiting]
  }

  /** On a long path every answer may arrive after its request was repeated, so a late answer has to count. */
  private settledLate(read: Read): void {
    if (read._tag !== "ready" || read.id >= this.nextId) return
    const isConfirmed = ({ firstId = Infinity }: Waiting): boolean => firstId <= read.id
    const reads = [...this.asked(), ...this.waiting].filter(isConfirmed)
    if (reads.length === 0) return
    this.ready.push({ index: read.index, reads })
    this.waiting = this.waiting.filter((one) => !isConfirmed(one))
    for (const [id, question] of this.questions) {
      this.questions.set(id, { ...question, reads: question.reads.filter((one) => !isConfirmed(one)) })
    }
  }

  /** Call when the requests in flight may never be answered. */
  askAgain(): void {
    this.waiting = [...this.asked(), ...this.waiting]
    this.questions.clear()
  }

  private asked(): ReadonlyArray<Waiting> {
    return [...this.questions.values()].flatMap(({ reads }) => reads)
  }

  /** Performs the reads that were waiting for entries up to `applied`. */
  answer(applied: number): void {
    if (this.ready.length === 0) return
    const later = this.ready.filter(({ index }) => index > applied)
    for (const { index, reads } of this.ready) {
      if (index > applied) continue
      this.size -= reads.length
      for (const { look } of reads) look?.()
    }
    this.ready = later
  }

  tick(): void {
    this.tickNow++
    const [oldest] = this.questions.values()
    if (oldest !== undefined && this.tickNow - oldest.askedAt >= this.options.askAgainTicks) this.askAgain()
    if (this.waiting.length > 0) this.waiting = this.kept(this.waiting)
    if (this.ready.length > 0) this.ready = this.ready.map(({ index, reads }) => ({ index, reads: this.kept(reads) }))
  }

  fail(error: RaftLogError): void {
    this.askAgain()
    const all = [...this.waiting, ...this.ready.flatMap(({ reads }) => reads)]
    for (const { fail, look } of all) if (look !== null) fail(Effect.fail(error))
    this.waiting = []
    this.ready = []
    this.size = 0
  }

  /** Removes the reads that have timed out or were cancelled. */
  private kept(reads: ReadonlyArray<Waiting>): Array<Waiting> {
    return reads.filter(({ deadline, fail, look }) => {
      if (look !== null && deadline > this.tickNow) return true
      this.size--
      if (look !== null) fail(Effect.fail(late()))
      return false
    })
  }
}
