/** The recordings of a replica's rooms. Any tab of the party may have them, because each gets the rooms' whole state. */
import { Effect } from "effect"
import { fileOf, listOf, savedWith, suspensionOf, whyUnreadable } from "../../core/host/recording/Finding.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { RecordingInfo } from "../../protocol/RecordingInfo.ts"
import { Replica } from "../../services/host/Replica.ts"
import * as Supervision from "../faults/Supervision.ts"

export interface TabRecordings {
  readonly list: (room: RoomId) => ReadonlyArray<RecordingInfo>
  /** Returns a sentence if there is no file. */
  readonly file: (room: RoomId, key?: string) => { readonly file: string } | string
}

export const make = Effect.map(
  Effect.all([Replica, Supervision.ofNode]),
  ([{ now }, { supervisor: { recorder } }]): TabRecordings => ({
    list: (room) => listOf(suspensionOf(now(room)), recorder.failures.find({ room })),
    file: (room, key) => {
      const state = now(room)
      const saved = savedWith(state, key)
      if (saved !== null) return fileOf(saved)
      if (key === undefined) {
        return state === null
          ? "This tab does not have the room."
          : fileOf(recorder.recent(state))
      }
      const [kept] = recorder.failures.find({ room, key })
      return kept === undefined
        ? whyUnreadable(state) ?? "This tab has no recording with that key."
        : fileOf(kept.recording)
    }
  })
)
