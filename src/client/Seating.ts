/** The room and seat that an app wants. It is stored, so that a reload resumes it. */
import { Schema } from "effect"
import { isOpen } from "../core/Match.ts"
import { playerColors } from "../core/PlayerColors.ts"
import type { AnyGame } from "../games/Game.ts"
import { mainRoom, nameOf, Profile, RoomId, SeatToken } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import { roomIdOf } from "../protocol/RoomName.ts"
import { schemaProblem } from "../protocol/SchemaProblem.ts"
import { guard } from "../protocol/Validation.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import type { JoinOptions } from "./Room.ts"
import { randomToken, type TabStore } from "./TabStore.ts"

/** A null token means spectating. */
const Wanted = Schema.Struct({ room: RoomId, profile: Profile, token: Schema.NullOr(SeatToken) })
const isWanted = guard(Wanted)

const invalid = (message: string): never => {
  throw new ClientError("invalid", message)
}

export class Seating {
  private wanted: typeof Wanted.Type
  private options: RoomOptions | undefined

  constructor(private readonly client: Client, private readonly game: AnyGame, private readonly store: TabStore) {
    this.wanted = store.readJson("seat", isWanted)
      ?? { room: mainRoom, profile: { name: "Player", color: playerColors[0]! }, token: null }
  }

  get wantsSeat(): boolean {
    return this.wanted.token !== null
  }

  /** Whether the latest view shows the wanted room and seat. */
  get hasArrived(): boolean {
    const { ledger, shown } = this.client.play
    return shown !== null && (!this.wantsSeat || ledger !== null)
  }

  get isSeatFree(): boolean {
    const view = this.client.play.shown?.view
    if (view === undefined || (view.match !== null && !isOpen(view.match))) return false
    const seatsMax = this.client.cluster?.rooms.find(({ room }) => room === view.room)?.seatsMax ?? 0
    return Object.keys(view.seats).length < seatsMax
  }

  /**
   * With `resume`, plays only if this tab already has a seat in the room.
   * @throws ClientError if an option is invalid.
   */
  choose(given: JoinOptions, role: "play" | "watch" | "resume"): void {
    const before = this.wanted
    const room = given.room === undefined
      ? before.room
      : roomIdOf(given.room) ?? invalid(`${JSON.stringify(given.room)} is not a room name. Use 1 to 32 characters.`)
    const name = nameOf(given.name ?? "", 24) || before.profile.name
    const color = given.color?.toLowerCase() ?? before.profile.color
    if (!/^#[0-9a-f]{6}$/.test(color)) invalid(`${JSON.stringify(color)} is not a colour of the form #rrggbb.`)
    const { match } = this.game
    const options = given.options && { ...match?.defaults, ...given.options }
    const problem = options && (match ? schemaProblem(match.Options, options, true) : "the game has no matches")
    if (problem) invalid(`Invalid room options: ${problem}`)
    const kept = room === before.room && role !== "watch" ? before.token : null
    if (kept === null && this.client.session.seat !== null) this.client.leave()
    this.options = options
    this.want({ room, profile: { name, color }, token: role === "play" ? kept ?? randomToken() : kept })
  }

  /** Asks the node for the chosen room and seat. Call it only once a node has sent its welcome. */
  request(): void {
    const { profile, room, token } = this.wanted
    const { client, game, options } = this
    // A player's request opens a room with the default options. A spectator's does not.
    if (options !== undefined || (token === null && room !== mainRoom)) {
      client.connection.send({ _tag: "open", room, options: options ?? game.match?.defaults ?? {} })
    }
    client.enter(room, token === null ? null : { token, profile }, profile.name)
  }

  forgetSeat(): void {
    this.want({ ...this.wanted, token: null })
  }

  private want(wanted: typeof Wanted.Type): void {
    this.wanted = wanted
    this.store.write("seat", JSON.stringify(wanted))
  }
}
