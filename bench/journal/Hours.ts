/** Journals an hour of Gather in virtual time. Measures its size, and the time to verify and seek in its replay. */
import { Effect, Struct } from "effect"
import { writeFileSync } from "node:fs"
import { diff } from "../../src/core/diagnosis/replay/Diff.ts"
import * as Replay from "../../src/core/diagnosis/replay/Replay.ts"
import { ReplayCursor } from "../../src/core/diagnosis/replay/ReplayCursor.ts"
import { verify } from "../../src/core/diagnosis/replay/Verify.ts"
import type { AppliedEntry } from "../../src/core/replication/replica/CheckedStates.ts"
import * as Room from "../../src/core/room/Room.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import { MemoryDisk } from "../../src/layers/peer/journal/JournalMemory.ts"
import * as JournalOver from "../../src/layers/peer/journal/JournalOver.ts"
import { CurrentGame } from "../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { history } from "../../src/tools/simulation/BotMatch.ts"
import * as VirtualTime from "../../src/tools/simulation/time/VirtualTime.ts"

const hour = 3_600 * Gather.tickRate

/** The disk contents after the node has stopped. */
const journaled = (game: AnyGame) =>
  VirtualTime.runSync(
    Effect.gen(function*() {
      const disk = new MemoryDisk()
      const journal = yield* Effect.scoped(
        Effect.tap(
          JournalOver.make(disk, {}),
          Effect.fnUntraced(function*({ append }) {
            for (const { before, event, state } of history(game, 8, hour)) {
              if (before.seq === 1) append(before, null)
              append(state, event)
              if (event.seq % game.tickRate === 0) yield* Effect.sleep(1_000)
            }
          })
        )
      )
      const bytes = (yield* disk.list).reduce((sum, file) => sum + file.bytes, 0)
      return { kilobytes: Math.round(bytes / 1_000), segments: yield* journal.read((yield* journal.recordings)[0]!.id) }
    }).pipe(Effect.provide([ClusterConfig.layer(), CurrentGame.layer(game)])),
    { timeLimit: "2 hours" }
  )

/** Returns the duration in milliseconds, and throws if the result is wrong. */
const timed = (isRight: () => boolean): number => {
  const beganMs = performance.now()
  if (!isRight()) throw new Error(`not so: ${isRight}`)
  return Math.round(performance.now() - beganMs)
}

/** Writes the one-hour replay to `out`. */
export const anHour = (out: string | null) => {
  const { kilobytes, segments } = journaled(Gather)
  const file = Replay.encode(Gather, Replay.seal(Gather, segments))
  if (out !== null) writeFileSync(out, file)
  const cursor = new ReplayCursor(Gather, { segments })
  const jumps = Array.from({ length: 200 }, (_, at) => at * 104_729 % hour)
  return {
    "an idle hour with 8 seats, KB": journaled(Struct.omit(Gather, "bot")).kilobytes,
    "an hour with 8 bots, KB": kilobytes,
    "its replay, KB": Math.round(file.length / 1_000),
    "verify, ms": timed(() => verify(Gather, file) === null),
    "the longest of 200 jumps, ms": Math.max(...jumps.map((tick) => timed(() => cursor.seek(tick).clock === tick)))
  }
}

/** The same events, with the states that rules would reach if they ignored all inputs. */
function* withoutInputs(entries: Iterable<AppliedEntry>): Generator<AppliedEntry> {
  let state: Room.RoomState | undefined
  for (const entry of entries) {
    const { event } = entry
    const before = state ?? entry.before
    state = Room.apply(
      Gather,
      before,
      event._tag === "tick" ? { ...event, inputs: [] } : event,
      before.reign
    ) as Room.RoomState
    yield { before, event, state }
  }
}

/** The two replays diverge in their last seconds. */
export const aMillion = () => {
  const replay = Replay.of(Gather, history(Gather, 4, 1_000_000))
  const end = Replay.of(Gather, withoutInputs(Replay.applied(Gather, replay.segments.slice(-1))))
  const files = [replay, { ...end, segments: [...replay.segments.slice(0, -1), ...end.segments] }].map((one) =>
    Replay.encode(Gather, one)
  )
  const read = (at: number) => Replay.decode(Gather, files[at]!) as Replay.Replay
  return {
    "diff of two files of a million events, ms": timed(() => typeof diff(Gather, read(0), read(1)) === "object")
  }
}
