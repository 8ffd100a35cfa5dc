/** Writes the rooms whose actions or backend calls wait for the journal. Those that arrive during one write share the next. */
import { Effect, type Scope } from "effect"
import { repeatedly, runner } from "../../../services/node/Supervisor.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import type { Shards } from "./Shards.ts"

/**
 * Returns whether it has left some rooms for another write. It may also fail, or leave rooms out. `writeApart` starts a
 * room's own write, which returns whether it has succeeded, and which the other rooms do not wait for.
 */
export type Write = (
  rooms: ReadonlyArray<HostedRoom>,
  writeApart: (room: HostedRoom, write: Effect.Effect<boolean>) => void
) => Effect.Effect<boolean>

const retryAfterMs = 20

const longestWaitingFirst = (rooms: ReadonlyArray<HostedRoom>): ReadonlyArray<HostedRoom> =>
  rooms.toSorted((a, b) => a.writtenAtMs - b.writtenAtMs || 0)

export class ActionWrites {
  private waiting = new Set<HostedRoom>()
  private readonly work = Effect.unsafeMakeLatch(false)
  private includesAll = false
  /** The rooms whose own write is running. Each row builds on the one before, so they must not start another. */
  private readonly apart = new Set<HostedRoom>()

  /** `isNeeded` says whether the actions of a shard wait for the journal now. */
  constructor(readonly isNeeded: (shard: HostedRoom["shard"]) => boolean) {}

  /** Takes the place of the periodic write, because only one batch may run at a time. */
  readonly includeAll: Effect.Effect<void> = Effect.sync(() => {
    this.includesAll = true
    this.work.unsafeOpen()
  })

  add(room: HostedRoom): void {
    this.waiting.add(room)
    this.work.unsafeOpen()
  }

  /** Rooms that are not written are tried again for as long as they are hosted. */
  run(shards: Pick<Shards, "awake" | "rooms">, write: Write): Effect.Effect<never, never, Scope.Scope> {
    return Effect.flatMap(runner("large room writer"), (start) => {
      const writeApart = (room: HostedRoom, own: Effect.Effect<boolean>): void => {
        this.apart.add(room)
        const settled = Effect.flatMap(own, (isKept) => isKept ? Effect.void : Effect.sleep(retryAfterMs))
        start(Effect.map(settled, () => {
          this.apart.delete(room)
          this.add(room)
        }))
      }
      return repeatedly(this.work.whenOpen(Effect.suspend(() => this.step(shards, (all) => write(all, writeApart)))))
    })
  }

  private step(
    shards: Pick<Shards, "awake" | "rooms">,
    write: (rooms: ReadonlyArray<HostedRoom>) => Effect.Effect<boolean>
  ): Effect.Effect<void> {
    const isFree = (room: HostedRoom): boolean => !this.apart.has(room)
    const rooms = [...this.waiting]
      .filter((room) => shards.rooms.get(room.id) === room && room.isWriteUrgent && isFree(room))
    this.waiting.clear()
    const all = this.includesAll
      ? [...new Set([...rooms, ...longestWaitingFirst(shards.awake().filter(isFree))])]
      : rooms
    const isIdle = rooms.length === 0 && !this.includesAll
    this.includesAll = false
    if (isIdle) {
      this.work.unsafeClose()
      return Effect.void
    }
    const before = rooms.map(({ journal }) => journal.kept)
    // The rooms that this write leaves out must come first in the next.
    return Effect.flatMap(write(all), (isCutOff) => {
      this.includesAll ||= isCutOff && all !== rooms
      const left = rooms.filter((room, at) => room.journal.kept === before[at] && isFree(room))
      this.waiting = new Set([...left, ...this.waiting])
      return left.length > 0 && left.length === rooms.length ? Effect.sleep(retryAfterMs) : Effect.void
    })
  }
}
