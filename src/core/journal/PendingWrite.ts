/** The records of one write to the log. The events of many rooms share a record. */
import type { Run } from "../codec/Logs.ts"
import { eventsWeightMax } from "../codec/Weight.ts"
import type { EventBatch } from "./EventBatch.ts"
import type { Record } from "./Records.ts"

export class PendingWrite {
  readonly records: Array<Record> = []
  private runs: Array<Run> | null = null
  private weight = 0

  add(record: Record): void {
    this.records.push(record)
    this.runs = null
  }

  addEvents({ events, to, weight }: EventBatch): void {
    this.weight += weight
    if (this.runs === null || this.weight > eventsWeightMax) {
      this.records.push({ _tag: "runs", runs: this.runs = [] })
      this.weight = weight
    }
    this.runs.push({ room: to.room, events })
  }
}
