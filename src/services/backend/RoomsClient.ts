/** The Promise form of the service `Rooms`. */
import type { AnyGame } from "../../games/Game.ts"
import type { RecordingOptions } from "../../protocol/RecordingInfo.ts"
import type * as Calls from "../clients/BackendCalls.ts"
import type { RoomsError } from "../clients/RoomsError.ts"

type TypeOf<G, Name> = Name extends keyof G ? NonNullable<G[Name]> extends { readonly Type: infer A } ? A : never
  : unknown

/**
 * A backend's access to all rooms. Each call continues across a failover, and rejects with a `RoomsFailure`. `id` is a
 * room's UUID or its name.
 */
export interface RoomsClient<G extends AnyGame = AnyGame> {
  /** Creates an unlisted room with seats for these accounts. */
  create(request: Calls.CreateRequest<TypeOf<G, "AccountData">>): Promise<Calls.RoomChanged>
  /** One page of rooms, in order of name. It wakes none, and may lag a moment behind play. */
  list(request?: Calls.ListRequest): Promise<Calls.RoomPage<TypeOf<G, "Summary">>>
  /** The whole state. It does not wake the room. */
  read(id: string): Promise<Calls.RoomDetails<TypeOf<G, "State">, TypeOf<G, "Summary">>>
  /** One player's view. It does not wake the room. */
  read(
    id: string,
    options: { readonly player: Calls.Player }
  ): Promise<Calls.PlayerView<ReturnType<G["view"]>, TypeOf<G, "PrivateView">>>
  /** Passes a command to the game's `onCommand`, once for each key. */
  send(id: string, command: TypeOf<G, "Command">, options: Calls.SendOptions): Promise<Calls.RoomChanged>
  /** Takes a player's seat away. */
  remove(id: string, player: Calls.Player): Promise<Calls.RoomChanged>
  /** Ends the match with a result. */
  end(id: string, options?: Calls.EndOptions): Promise<Calls.RoomChanged>
  /** Deletes the room for good, with its logs, replays, copies and waiting effects. */
  delete(id: string): Promise<Calls.RoomDeleted>
  /** Retries a suspended room, or restores an expired one. */
  resume(id: string, options?: Calls.ResumeOptions<TypeOf<G, "State">>): Promise<Calls.RoomChanged>
  /** The room as the text of a file. It contains hidden information and account ids. */
  export(id: string): Promise<string>
  /** Creates a room from an exported file. */
  import(file: string, options?: Calls.ImportOptions): Promise<Calls.RoomChanged>
  /** Deletes the account's rooms, or removes it from them with `onErase`. If one needs `force` and lacks it, none changes. */
  erase(account: string, options?: Calls.EraseOptions): Promise<Calls.Erasure>
  /** The failures of rules that have a recording, newest first. */
  recordings(request?: Calls.RecordingsRequest): Promise<Calls.RecordingList>
  /** A failure, or the room's recent play, as the text of a file. It contains hidden information and account ids. */
  recording(id: string, options?: RecordingOptions): Promise<string>
}

/** A registered symbol, because the server file and the program each have a copy of this module. */
const mark: unique symbol = Symbol.for("hostless/RoomsFailure")

/** A call has failed. Only after `unavailable` may it have taken effect, and it is then safe to repeat. */
export class RoomsFailure extends Error {
  override readonly name: string = "RoomsFailure"
  readonly reason: RoomsError["reason"]
  /** The wrong part of the request, such as `seats.0.account`. */
  readonly field: string | undefined

  constructor({ detail, field, reason }: Pick<RoomsError, "detail" | "field" | "reason">) {
    super(detail)
    this.reason = reason
    this.field = field
    Object.defineProperty(this, mark, {})
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return mark in Object(value)
  }
}
