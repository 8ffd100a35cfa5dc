/** The `RaftGroupStorage` as a committed game uses it. It gives `Rooms` the origin of each log, and keeps replaced logs. */
import { Effect, Layer } from "effect"
import type { Entry, Stored } from "../../../core/raft/Entry.ts"
import type { Bounds } from "../../../core/raft/Sessions.ts"
import { outlives } from "../../../core/replication/replica/Losses.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { LogCopy } from "../../../services/consensus/LogCopy.ts"
import {
  type KeptGroup,
  RaftGroupStorage,
  type RaftGroupStorageService
} from "../../../services/consensus/RaftGroupStorage.ts"
import type { RaftStorageService, StoredWrite } from "../../../services/consensus/RaftStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { originOf, replacementFor } from "../../../upgrade/CommittedLog.ts"
import { undoneMessage } from "../../hosting/UndonePlay.ts"
import { Rooms } from "./Rooms.ts"
import type { Contents } from "./StoredLog.ts"
import * as StoredLog from "./StoredLog.ts"

const checkEveryMs = 100
/** How many looks the new log gets to arrive, and then to be applied. */
const looks = { arrival: 300, applying: 10 }

const unverifiedMessage = "a Raft log was set aside, because its group was replaced by one that may lack its play"

interface Log {
  readonly kept: KeptGroup
  readonly stored: Stored
}

const lastIndexOf = ({ entries, snapshot }: Stored): number => Math.max(entries.at(-1)?.index ?? 0, snapshot.index)

/** The rooms that have had a player. Null if the log cannot be read completely. */
const playedIn = (contents: Contents | string): ReadonlyArray<RoomState> | null =>
  typeof contents === "string" || contents.unreadable.length > 0
    ? null
    : contents.rooms.filter(({ nextSeat }) => nextSeat > 1)

/**
 * A node that enters another group gives up its log before it has seen the new one, and cannot know yet whether that
 * continues its rooms. So it keeps a copy, which it removes if they all turn up, and reports otherwise.
 *
 * Call the returned function before the `old` log is replaced.
 */
const keepReplacedLogs = Effect.fnUntraced(
  function*({ setAside }: RaftGroupStorageService, read: (log: Log) => Contents | string) {
    const rooms = yield* Rooms
    const run = yield* runner("check of replaced logs")

    const lacking = (played: ReadonlyArray<RoomState>): ReadonlyArray<RoomState> => {
      const { all } = rooms.log()!
      return played.filter((before) => !outlives(all.rooms.get(before.room) ?? all.ends.get(before.room), before))
    }

    const verify = Effect.fnUntraced(
      function*(played: ReadonlyArray<RoomState>, copy: LogCopy, hasArrived: () => boolean) {
        for (let look = 0; !hasArrived(); look++) {
          if (look === looks.arrival) return yield* Effect.logWarning(unverifiedMessage)
          yield* Effect.sleep(checkEveryMs)
        }
        for (let look = 0; look < looks.applying && lacking(played).length > 0; look++) {
          yield* Effect.sleep(checkEveryMs)
        }
        const names = lacking(played).map(({ room }) => room)
        yield* names.length > 0
          ? Effect.annotateLogs(Effect.logWarning(undoneMessage), { rooms: names.join(",") })
          : Effect.catchAll(copy.remove, ({ detail }) => Effect.logWarning(detail))
      },
      Effect.onInterrupt(() => Effect.logWarning(unverifiedMessage))
    )

    return Effect.fnUntraced(function*(old: Log, next: Log) {
      // A member that is admitted to its own group again was only behind.
      if (next.kept.group === old.kept.group && next.kept.welcomedAt > old.kept.welcomedAt) return
      const played = playedIn(read(old))
      const before = rooms.log()
      if (played?.length === 0 || setAside === null) return
      const copy = yield* setAside
      const withPlace = Effect.annotateLogs({ group: old.kept.group, kept: copy.place })
      if (played === null) return yield* withPlace(Effect.logWarning(unverifiedMessage))
      yield* withPlace(Effect.logInfo("keeping a copy of the Raft log while this node changes groups"))
      const hasArrived = (): boolean =>
        rooms.log() !== before && rooms.reign() !== null && lastIndexOf(next.stored) >= next.kept.welcomedAt
      run(withPlace(verify(played, copy, hasArrived)))
    })
  }
)

/** A copy of a log in memory, which follows the writes to its storage. */
class Mirror {
  stored: Stored & { readonly entries: Array<Entry> }

  constructor(readonly kept: KeptGroup, stored: Stored) {
    this.stored = { ...stored, entries: [...stored.entries] }
  }

  follow({ entries: added, keepTo, snapshot }: StoredWrite): void {
    if (snapshot !== null) {
      this.stored = {
        ...this.stored,
        snapshot,
        entries: this.stored.entries.filter(({ index }) => index > snapshot.index)
      }
    }
    const { entries } = this.stored
    while ((entries.at(-1)?.index ?? 0) > keepTo) entries.pop()
    for (const entry of added) entries.push(entry)
  }
}

const make = Effect.fnUntraced(function*(sessions: Bounds) {
  const [groups, game, rooms, links] = yield* Effect.all([RaftGroupStorage, CurrentGame, Rooms, PeerLinks])
  const replacing = yield* keepReplacedLogs(
    groups,
    ({ kept, stored }) => StoredLog.contentsOf(game, stored, kept.rules ?? rooms.rules, sessions)
  )
  let present: Mirror | null = null

  const enter = (log: Mirror, stored: Stored, storage: RaftStorageService): RaftStorageService => {
    present = log
    rooms.origin = originOf(stored, log.kept.rules ?? rooms.rules, sessions)
    return {
      load: Effect.succeed(stored),
      write: (writes) =>
        Effect.suspend(() => {
          for (const write of writes) log.follow(write)
          return storage.write(writes)
        })
    }
  }

  const create = Effect.fnUntraced(function*(kept: KeptGroup, first: Stored) {
    const log = new Mirror(kept, first)
    if (present !== null) yield* replacing(present, log)
    const storage = yield* groups.begin(kept, first)
    return enter(log, first, storage)
  })

  /** A recovery continues this node's own log. A newcomer gets that of the leader, for which it counts as having voted. */
  const begin = Effect.fnUntraced(function*(kept: KeptGroup, first: Stored) {
    const tip = present?.stored.tip
    if (lastIndexOf(first) > 0) {
      return yield* create({ ...kept, rules: rooms.origin.rules }, { ...first, ...(tip && { tip }) })
    }
    const leader = (yield* links.peers).find(({ peerId }) => peerId === first.hardState.vote)
    const { fingerprint: _, ...rules } = leader?.rules ?? rooms.rules
    return yield* create({ ...kept, rules }, first)
  })

  const last = Effect.gen(function*() {
    const own = yield* groups.last
    const stored = own && (yield* own.storage.load)
    if (own === null || stored === null) return null
    const { kept, storage } = own
    const original = yield* replacementFor(stored, groups)
    return original
      ? { kept: original.kept, storage: yield* create(original.kept, original.stored) }
      : { kept, storage: enter(new Mirror(kept, stored), stored, storage) }
  })

  return RaftGroupStorage.of({ last, begin, earlier: Effect.succeed([]), setAside: null })
})

export const layer = (sessions: Bounds) => Layer.scoped(RaftGroupStorage, make(sessions))
