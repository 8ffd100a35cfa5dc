/**
 * Setting up the rules' time limit costs as much as dozens of ticks, and each owner sends its own messages. A standby or
 * gateway therefore applies the messages that arrive together under one limit.
 */
import type { RoomId } from "../../protocol/Ids.ts"
import type { LogEvents } from "../../protocol/Replication.ts"

export class LogBatch {
  private logs: Array<LogEvents> = []
  private appliers: Array<() => void> = []
  private readonly rooms = new Set<RoomId>()

  /** `prepare` computes the results of the logs, and `mayApply` checks a message against its rooms' present states. */
  constructor(
    private readonly prepare: (logs: ReadonlyArray<LogEvents>) => void,
    private readonly mayApply: (logs: ReadonlyArray<LogEvents>) => boolean
  ) {}

  /**
   * Adds one message, unless `mayApply` refuses it. Earlier messages about its rooms are applied first. The rules run only for
   * the logs that are `plain`.
   */
  add(logs: ReadonlyArray<LogEvents>, apply: () => void, plain: ReadonlyArray<LogEvents> = logs): boolean {
    if (logs.some(({ room }) => this.rooms.has(room))) this.flush()
    if (!this.mayApply(plain)) return false
    for (const { room } of logs) this.rooms.add(room)
    this.logs.push(...plain)
    this.appliers.push(apply)
    return true
  }

  /** Applies the messages in order. Call it before anything else reads or changes their rooms. */
  flush(): void {
    const { appliers, logs } = this
    if (appliers.length === 0) return
    this.logs = []
    this.appliers = []
    this.rooms.clear()
    this.prepare(logs)
    for (const apply of appliers) apply()
  }
}
