/** Keeps a copy of each room at the dev server, which outlives a node that is restarted, stuck or killed. */
import { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import type { DevRooms } from "../../layers/inspection/DevRooms.ts"
import type { Checkpoint } from "../../protocol/DevChannel.ts"
import { deliver, report } from "./Channel.ts"

const everyMs = 250
/** A long timeline is saved less often, so that saving takes at most this share of the time. */
const timeShareMax = 0.02

const isSame = (a: RoomState | undefined, b: RoomState): boolean =>
  a !== undefined && a.game === b.game && a.seats === b.seats && a.match === b.match && a.outbox === b.outbox &&
  a.paused === b.paused

export const make = (rooms: DevRooms, hosted: () => ReadonlyArray<RoomState>) => {
  let saved = new Map<string, RoomState>()
  let costMs = 0

  const saveRoom = ({ paused, room }: RoomState): Effect.Effect<void> =>
    rooms.control("save", { id: room }).pipe(
      Effect.flatMap(({ file }) => deliver({ _tag: "checkpoint", room, file, isPaused: paused !== undefined })),
      Effect.catchAll(({ detail, reason }) =>
        Effect.sync(() => {
          if (reason === "unavailable") saved.delete(room)
          else report({ _tag: "shared", text: `Cannot keep room "${room}" for a restart. ${detail}`, isError: true })
        })
      )
    )

  const saveChanged = Effect.gen(function*() {
    const [before, states, since] = [saved, hosted(), process.cpuUsage()]
    saved = new Map(states.map((state) => [state.room, state]))
    yield* Effect.forEach(states.filter((state) => !isSame(before.get(state.room), state)), saveRoom)
    costMs = process.cpuUsage(since).user / 1_000
  })

  const restore = Effect.fnUntraced(
    function*({ file, isPaused, room }: Checkpoint) {
      const { notice } = yield* rooms.control("load", { id: room, file })
      if (!isPaused) yield* rooms.control("play", { id: room })
      if (notice !== undefined) report({ _tag: "notice", text: `Restored room "${room}". ${notice}` })
    },
    (restoring, { room }) =>
      Effect.catchAll(
        restoring,
        ({ detail }) =>
          deliver({ _tag: "notice", text: `Cannot restore room "${room}", so it begins again. ${detail}` })
      )
  )

  return {
    restore,
    saveAll: Effect.suspend(() => Effect.forEach(hosted(), saveRoom, { discard: true })),
    keepSaving: Effect.forever(
      Effect.flatMap(saveChanged, () => Effect.sleep(Math.max(everyMs, costMs / timeShareMax)))
    )
  }
}
