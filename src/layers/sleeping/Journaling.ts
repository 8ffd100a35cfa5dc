/** Keeps a node's journal and its sleeping rooms consistent: at start-up, and when a room ends. */
import { Effect, Schedule } from "effect"
import * as Expiry from "../../core/host/Expiry.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { markOf, wasPlayed } from "../../core/storage/sleep/Marks.ts"
import type { Head } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Mark } from "../../protocol/Sleeper.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import * as Complete from "../../services/node/Complete.ts"
import { runner } from "../../services/node/Organs.ts"
import type { JournalService } from "../../services/storage/Journal.ts"
import { retry } from "../queues/Retry.ts"
import * as RetiredFiles from "./RetiredFiles.ts"
import { isDisplaced } from "./Scanning.ts"
import * as SleeperFile from "./SleeperFile.ts"
import type { SleepStore } from "./SleepStore.ts"

const retryEveryMs = 2_000

/**
 * `mayBeStale`: other nodes may have continued the restored rooms, and there is no quorum to wait for them. Those rooms
 * then sleep as they are, because any event of a new epoch would make them the newer copies.
 */
export const make = Effect.fnUntraced(
  function*(stored: SleepStore, mayBeStale: boolean, onEnd: (room: RoomId) => void) {
    const [game, journal, clock] = yield* Effect.all([CurrentGame, Complete.Journal, Effect.clock])
    const run = yield* runner("ends of sleeping rooms")
    const { index, outranks, unexpired } = stored

    const end = (mark: Mark): void => {
      const file = stored.end(mark)
      if (file === null) return
      run(retry(stored.keep(file), Schedule.spaced(retryEveryMs)))
      onEnd(mark.room)
    }
    /** For an end whose state this node does not have. */
    const ended = ({ reign, room, seed, seq, why }: Head): void => {
      const last = index.get(room)
      if (last === undefined || last.seed !== seed) return
      const { isSuccessor, openedAtMs, version } = last
      end({ room, reign, seq, seed, ...(why && { why }), version, openedAtMs, isSuccessor })
    }

    /** Stores the room's previous state if it has begun to expire. */
    const track = (state: RoomState): void => {
      const isExpiring = Expiry.isExpiring(game, state)
      if (!isExpiring && !state.ended) return void unexpired.set(state.room, state)
      const before = unexpired.get(state.room)
      unexpired.delete(state.room)
      if (!isExpiring || before?.seed !== state.seed) return
      const copy = Expiry.copyOf(
        game,
        markOf(game.version, before).version,
        before,
        Expiry.latestMs(state, clock.unsafeCurrentTimeMillis())
      )
      if (copy !== null) run(retry(stored.keepExpired(copy), Schedule.spaced(retryEveryMs)))
    }

    journal.found.ends.forEach(ended)
    const rooms: Array<RoomState> = []
    for (const state of journal.found.rooms) {
      const file = mayBeStale && wasPlayed(state) && SleeperFile.ofState(game, state, clock.unsafeCurrentTimeMillis())
      if (file) yield* Effect.ignore(stored.keep(file))
      const latest = index.get(state.room)
      const mark = markOf(game.version, state)
      if (latest === undefined || outranks(mark, latest)) {
        rooms.push(state)
        continue
      }
      const loser = wasPlayed(state) && isDisplaced(mark, latest) && SleeperFile.ofState(game, state, latest.savedAtMs)
      if (loser) run(retry(RetiredFiles.keepLoser(stored.rest, loser), Schedule.spaced(retryEveryMs)))
      journal.release(state.room)
    }
    rooms.forEach(track)

    const replicas: JournalService = {
      ...journal,
      found: {
        ...journal.found,
        rooms,
        isWhole: journal.found.isWhole && stored.isWhole,
        // A name that this version has used is no longer reserved.
        reserved: [...stored.reserved, ...journal.found.reserved ?? []].filter(({ room }) => !index.entry(room))
      },
      append: (state, event) => {
        track(state)
        journal.append(state, event)
        if (state.ended && wasPlayed(state)) end(markOf(game.version, state))
      },
      conclude: (head) => {
        unexpired.delete(head.room)
        journal.conclude(head)
        ended(head)
      }
    }
    return { ended, journal: replicas }
  }
)
