/**
 * Handles a follower whose state differs from its host's: finds the first differing event, writes a report and warns
 * the user.
 */
import { Effect } from "effect"
import * as Replay from "../../../core/diagnosis/replay/Replay.ts"
import { type AppliedEntry, CheckedStates } from "../../../core/replication/replica/CheckedStates.ts"
import type { HeldRooms } from "../../../core/replication/RoomStore.ts"
import { differencesOf } from "../../../core/room/context/OwnState.ts"
import * as Room from "../../../core/room/Room.ts"
import { readable } from "../../../protocol/Ids.ts"
import type { Trouble } from "../../../protocol/Journal.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { DesyncReports } from "../../../services/storage/DesyncReports.ts"

/** Rules that diverge once diverge every second, so reports are rate-limited. */
const reportEveryMs = 60_000
/** How long the page and the status show the warning. */
const warningMs = 10_000

export type Desyncs = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(rooms: HeldRooms) {
  const game = yield* CurrentGame
  const { digestEvery } = yield* ClusterConfig
  const reports = yield* DesyncReports
  const run = yield* runner("desync reporter")
  const nowMs = yield* Monotonic.reader
  const compared = new CheckedStates(game, rooms)
  /** Kept until the host answers. */
  let history: ReadonlyArray<AppliedEntry> = []
  let reportedAtMs = -Infinity
  let detail = ""

  const report = Effect.fnUntraced(function*(upToIt: ReadonlyArray<AppliedEntry>, theirs: Room.RoomState) {
    const { state } = upToIt.at(-1)!
    const fields = readable(differencesOf(state, theirs, 5).map(({ path }) => path).join(", "))
    reportedAtMs = nowMs()
    detail = `Room ${state.room} differed from its host's at tick ${state.clock}, in ${fields}.`
    const file = yield* reports.keep(
      yield* Effect.try(() => Replay.encode(game, Replay.ofDesync(game, upToIt, theirs)))
    )
    if (file !== null) detail += ` See: hostless replay diff ${file}`
  }, Effect.ignore)

  return {
    /** The host has the same state. */
    agreed: (state: Room.RoomState): void => compared.add(state),
    /** The host has a different state. Returns the hashes to send to it. */
    found: Effect.fnUntraced(function*(state: Room.RoomState) {
      yield* Effect.logWarning(`room ${state.room} diverged from the host's state at event ${state.seq}`)
      if (nowMs() - reportedAtMs < reportEveryMs) return {}
      compared.add(state)
      history = compared.history(state.room, 0, state.seq)
      return { hashes: history.slice(-2 * digestEvery).map((applied) => Room.hash(applied.state)) }
    }),
    answered: (theirs: Room.RoomState): Effect.Effect<void> =>
      Effect.sync(() => {
        const at = history.findIndex(({ state }) => state.room === theirs.room && state.seq === theirs.seq)
        if (at < 0) return
        run(Effect.flatMap(report(history.slice(0, at + 1), theirs), () => Effect.logWarning(detail)))
        history = []
      }),
    trouble: (): Trouble | null => nowMs() - reportedAtMs < warningMs ? { what: "differed", detail } : null
  }
})
