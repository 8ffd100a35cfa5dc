/** Lets periodic work visit only the rooms that have changed since its last turn. */
import type { RoomId } from "../../protocol/Ids.ts"

/** Returns the rooms that have changed, opened or gone since its last call. Null means that any may have. */
export type Tracker = () => Iterable<RoomId> | null

/** A tracker that nobody reads stops collecting at this size. */
const collectedMax = 4_096

export class ChangedRooms {
  private readonly readers: Array<{ rooms: Set<RoomId> | null }> = []

  mark(room: RoomId): void {
    for (const reader of this.readers) {
      if (reader.rooms !== null && reader.rooms.add(room).size > collectedMax) reader.rooms = null
    }
  }

  track(): Tracker {
    const reader: ChangedRooms["readers"][number] = { rooms: null }
    this.readers.push(reader)
    return () => {
      const { rooms } = reader
      if (rooms?.size === 0) return []
      reader.rooms = new Set()
      return rooms
    }
  }
}

/** A value for each room that has one, in the order of the rooms' names. */
export class RoomIndex<A> {
  private readonly values = new Map<RoomId, A>()
  private names: ReadonlyArray<RoomId> | null = []
  private listed: ReadonlyArray<A> | null = []

  /** The same array for as long as no value changes. */
  get list(): ReadonlyArray<A> {
    this.names ??= [...this.values.keys()].sort()
    this.listed ??= this.names.map((room) => this.values.get(room)!)
    return this.listed
  }

  /** Undefined removes the room. */
  set(room: RoomId, value: A | undefined): void {
    const before = this.values.get(room)
    if (value === before) return
    if (value === undefined) this.values.delete(room)
    else this.values.set(room, value)
    if (value === undefined || before === undefined) this.names = null
    this.listed = null
  }

  clear(): void {
    for (const room of this.values.keys()) this.set(room, undefined)
  }
}
