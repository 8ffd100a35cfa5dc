/** Brings back the rooms of logs that were set aside, once their owner starts with related rules. */
import { Effect } from "effect"
import { Restoring } from "../../core/journal/Restoring.ts"
import { verdictOf } from "../../core/journal/Returning.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import { type Copies, named } from "./Copies.ts"
import type { Disk } from "./Disk.ts"
import * as Legacy from "./Legacy.ts"
import * as Loading from "./Loading.ts"
import type { StoredLog } from "./StoredLog.ts"

/** Adds their rooms to the current log, whose first checkpoint then supersedes these files. */
export const bringBack = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, current: Restoring<StoredLog>, aside: ReadonlyArray<StoredLog>, copies: Copies) {
    const { files, log } = current
    const before = log.held.rooms
    const unloadable: Array<Loading.Unloadable> = []
    // This version has failed to take those rooms before, so a new release of hostless must not end a match for them.
    const yields = files.some(({ header, isLegacy }) => isLegacy && header!.version === game.version)
    const hadPeers = aside.length > 0 && (yield* Legacy.hadPeers(disk))
    let hasReturned = false

    for (const file of [...aside].reverse()) {
      const newer = [...aside, ...files].filter(({ hasCheckpoint, number }) => hasCheckpoint && number > file.number)
      const waits = yield* Legacy.waitingIn(disk, game, file, newer)
      const restored = new Restoring(game, [file])
      const ends = new Map(log.held.ends.map((end) => [end.room, end]))
      for (const one of Loading.removeBlocked(game, restored).filter(({ head }) => waits(head.room))) {
        const { reign, room } = one.head
        // After a crash, 0.4.0 took the match from its peers. It may have ended or gone to sleep since.
        const wasSupplied = !file.isFinal && hadPeers && before.some((state) => state.reign.epoch > reign.epoch)
        const name = copies.keep(file)
        if (!wasSupplied && (room === mainRoom || !log.newestOf(room))) unloadable.push({ ...one, log: name })
        else yield* Effect.logInfo(`Room "${room}" in ${name} is not continued, because it has been played since.`)
      }
      const verdicts = restored.log.held.rooms.filter(({ room }) => waits(room))
        .map((old) => [old.room, verdictOf(old, log.newestOf(old.room), ends.get(old.room), yields)] as const)
      const [rooms, outranked] = ["returns", "outranked"]
        .map((wanted) => verdicts.flatMap(([room, verdict]) => verdict === wanted ? [room] : []))

      for (const end of file.isLegacy && newer.length > 0 ? [] : restored.log.held.ends) {
        if (ends.has(end.room) || log.newestOf(end.room)) continue
        if (restored.log.newestOf(end.room)) log.restore(end)
        else log.adopt(restored.log, end.room)
      }
      for (const room of rooms!) log.adopt(restored.log, room)
      if (rooms!.length > 0) {
        yield* Effect.logInfo(`Continuing ${named(rooms!)} from ${file.name}, which was set aside.`)
      }
      hasReturned ||= rooms!.length > 0
      yield* copies.replaced(file, outranked!)
      yield* copies.continued(file, restored, false)
      // It has the undo points of the rooms that 0.4.0 has migrated.
      if (file.isLegacy && newer.length > 0) copies.keep(file)
    }
    const replaced = before.filter(({ room, seed }) => log.newestOf(room)?.seed !== seed).map(({ room }) => room)
    for (const file of files) yield* copies.replaced(file, replaced)
    return { unloadable, hasReturned }
  }
)
