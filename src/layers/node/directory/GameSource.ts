/** What the readers of a data directory return. */
import type { Stream } from "effect"
import type { RoomState } from "../../../core/room/Room.ts"

export type Rooms<E> = Stream.Stream<RoomState | null, E>
export type Failure = { readonly detail: string }

/** One place in which a game has stored rooms. */
export interface Source {
  readonly game: string
  readonly rooms: Rooms<Failure>
  /** The file, if this is an embedded storage. Only that has players and replays. */
  readonly file?: string
}
