/** The runners' lobbies on a gateway, and what they mean for the admission of its clients. */
import * as RoomChanges from "../../../core/client/session/RoomChanges.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { RoomSummary } from "../../../protocol/Session.ts"
import type { ShardMessageOf } from "../../../protocol/Shards.ts"

type Lobby = ShardMessageOf<"lobby">
/** A lobby with its whole list of rooms. `number` is null if the next list has to be sent whole. */
type HeldLobby = Omit<Lobby, "changes" | "number"> & { readonly number: number | null }

export const lacksOnAuth = "the runners have onAuth, but this gateway has none: start it with the same --server"

export class RunnerReports {
  readonly lobbies = new Map<PeerId, HeldLobby>()
  private all: ReadonlyArray<RoomSummary> | null = null

  /** If a message has been lost, the last list stays until the runner has sent a whole one. */
  receive(runner: PeerId, { changes, number, ...lobby }: Lobby): void {
    const before = this.lobbies.get(runner)
    const follows = before?.number === number - 1
    const rooms = changes === undefined ? lobby.rooms : follows ? RoomChanges.apply(before.rooms, changes) : null
    const kept = rooms ?? before?.rooms ?? []
    this.lobbies.set(runner, { ...lobby, rooms: kept, number: rooms === null ? null : number })
    if (kept !== before?.rooms) this.all = null
  }

  holdsRoomsOf(runner: PeerId): boolean {
    return this.lobbies.get(runner)?.number != null
  }

  forget(runner: PeerId): void {
    this.lobbies.delete(runner)
    this.all = null
  }

  /** The same array for as long as no list changes. */
  readonly rooms = (): ReadonlyArray<RoomSummary> => {
    this.all ??= [...this.lobbies.values()].flatMap(({ rooms }) => rooms)
    return this.all
  }

  readonly needAccounts = (): boolean => [...this.lobbies.values()].some(({ needsAccounts }) => needsAccounts)
}
