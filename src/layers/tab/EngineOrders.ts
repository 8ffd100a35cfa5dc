/** Carries out `RoomOrders` on a replica, each with the authority of the tab that gave it. */
import { Effect, Layer } from "effect"
import { fileOf, listOf, savedWith, suspensionOf, whyUnreadable } from "../../core/host/recording/Finding.ts"
import type { SeatRecord } from "../../protocol/Event.ts"
import type { RoomId, TokenHash } from "../../protocol/Ids.ts"
import type { RecordingInfo } from "../../protocol/RecordingInfo.ts"
import type { RoomOrder } from "../../protocol/RoomOrders.ts"
import { GameServer } from "../../services/GameServer.ts"
import { Replica } from "../../services/host/Replica.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Moderating from "../clients/Moderating.ts"
import { Supervision } from "../hosting/faults/Supervision.ts"
import { type Result, RoomOrders } from "./RoomOrders.ts"

/** The recordings of a replica's rooms. Any tab of the party may have them, because each gets the rooms' whole state. */
interface TabRecordings {
  readonly list: (room: RoomId) => ReadonlyArray<RecordingInfo>
  /** Returns a sentence if there is no file. */
  readonly file: (room: RoomId, key?: string) => { readonly file: string } | string
}

const makeRecordings = Effect.map(
  Effect.all([Replica, Supervision]),
  ([{ now }, { ruleRunner: { recorder } }]): TabRecordings => ({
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

type Vacate = Extract<RoomOrder, { readonly _tag: "vacate" }>

const belongsTo = ({ member, seats }: Vacate, { node, tokenHash }: SeatRecord): boolean =>
  seats === undefined ? node === member : seats.some((one) => one.tokenHash === tokenHash)

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const [orders, replica, server, { repeatMs }] = yield* Effect.all([RoomOrders, Replica, GameServer, ClusterConfig])
  const recordings = yield* makeRecordings
  const moderateAs = (moderator: TokenHash | null) => Moderating.make(replica, server, moderator, repeatMs)

  /** The seats stay reserved if another tab moderates their room. */
  const vacate = Effect.fnUntraced(function*(order: Vacate) {
    for (const { room, seats } of yield* replica.rooms) {
      for (const { seat } of seats.filter((record) => belongsTo(order, record))) {
        yield* Effect.ignore(moderateAs(order.moderator)(room, { _tag: "remove", seat }))
      }
    }
  })

  yield* orders.serve((order): Result => {
    switch (order._tag) {
      case "moderate":
        return moderateAs(order.moderator)(order.room, order.measure)
      case "vacate":
        return vacate(order)
      case "recordings":
        return Effect.succeed(recordings.list(order.room))
      case "recording": {
        const found = recordings.file(order.room, order.key)
        return typeof found === "string" ? Effect.fail({ detail: found }) : Effect.succeed(found.file)
      }
    }
  })
}))
