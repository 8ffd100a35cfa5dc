/** Keeps a process from ordering moves while `hostless backup --stop` reads its rooms, and afterwards. */
import type { Stop } from "../../../protocol/Operation.ts"

/** Play resumes by itself if the command has been silent for this long. */
const leaseMs = 120_000

/** Why a write is refused. */
export const playStopped = "Play has been stopped by \"hostless backup --stop\"."

export class PlayStop {
  private id: number | null = null
  private untilMs = -Infinity
  private isFinal = false

  constructor(private readonly nowMs: () => number) {}

  get isOn(): boolean {
    return this.isFinal || (this.id !== null && this.nowMs() < this.untilMs)
  }

  /** How much longer play stays stopped, unless the command asks for more. */
  get leftMs(): number {
    return this.isFinal ? Infinity : this.isOn ? this.untilMs - this.nowMs() : 0
  }

  /** Returns whether play has been stopped ever since this command's `begin`. */
  take({ id, step }: Stop): boolean {
    if (step !== "begin" && (id !== this.id || !this.isOn)) return false
    this.id = step === "cancel" ? null : id
    this.untilMs = this.nowMs() + leaseMs
    this.isFinal ||= step === "finish"
    return true
  }
}

export const stopMessages: { readonly [Step in Stop["step"]]?: string } = {
  begin: "Play has stopped for a backup.",
  finish: "The backup is complete. Play stays stopped until this server restarts.",
  cancel: "The backup has failed, so play resumes."
}
