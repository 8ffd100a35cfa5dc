/**
 * A backend's access to all rooms of the cluster. Each call checks its request, continues across a failover, and returns
 * once its change is as safe as the cluster can make it. `id` is a room's UUID or its name. See docs/backend.md.
 */
import { Context, type Effect } from "effect"
import type { RecordingOptions } from "../../protocol/RecordingInfo.ts"
import type * as Calls from "./BackendCalls.ts"
import type { RoomsError } from "./RoomsError.ts"

type Call<A> = Effect.Effect<A, RoomsError>

export interface RoomsService {
  /** Creates an unlisted room with seats for these accounts. */
  readonly create: (request: Calls.CreateRequest) => Call<Calls.RoomChanged>
  /** One page of rooms, in order of name. It wakes none, and may lag a moment behind play. */
  readonly list: (request?: Calls.ListRequest) => Call<Calls.RoomPage>
  /** The whole state, or one player's view. It does not wake the room. */
  readonly read: {
    (id: string): Call<Calls.RoomDetails>
    (id: string, options: { readonly player: Calls.Player }): Call<Calls.PlayerView>
  }
  /** Passes a command to the game's `onCommand`, once for each key. */
  readonly send: (id: string, command: unknown, options: Calls.SendOptions) => Call<Calls.RoomChanged>
  /** Takes a player's seat away. */
  readonly remove: (id: string, player: Calls.Player) => Call<Calls.RoomChanged>
  /** Ends the match with a result. */
  readonly end: (id: string, options?: Calls.EndOptions) => Call<Calls.RoomChanged>
  /** Deletes the room for good, with its logs, replays, copies and waiting effects. */
  readonly delete: (id: string) => Call<Calls.RoomDeleted>
  /** Retries a suspended room, or restores an expired one. */
  readonly resume: (id: string, options?: Calls.ResumeOptions) => Call<Calls.RoomChanged>
  /** The room as the text of a file. It contains hidden information and account ids. */
  readonly export: (id: string) => Call<string>
  /** Creates a room from an exported file. */
  readonly import: (file: string, options?: Calls.ImportOptions) => Call<Calls.RoomChanged>
  /** Deletes the account's rooms, or removes it from them with `onErase`. If one needs `force` and lacks it, none changes. */
  readonly erase: (account: string, options?: Calls.EraseOptions) => Call<Calls.Erasure>
  /** The failures of rules that have a recording, newest first. */
  readonly recordings: (request?: Calls.RecordingsRequest) => Call<Calls.RecordingList>
  /** A failure, or the room's recent play, as the text of a file. It contains hidden information and account ids. */
  readonly recording: (id: string, options?: RecordingOptions) => Call<string>
}

export class Rooms extends Context.Tag("hostless/Rooms")<Rooms, RoomsService>() {}
