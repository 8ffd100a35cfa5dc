/** The room and seat that an app wants. They are stored, so that a reload resumes them. */
import type { Played } from "../../core/client/session/Positions.ts"
import { isEqual } from "../../core/data/StateHash.ts"
import { choiceProblem, limitProblem, roomOptionsProblem, withoutUnset } from "../../core/room/context/PlayerChoice.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import { toolsOf } from "../../games/ClientTools.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom } from "../../protocol/ForClients.inlined.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { isShowing, roomIdOf } from "../../protocol/RoomName.ts"
import type { Retry } from "../../protocol/SeatTokens.ts"
import { nameOf } from "../../protocol/Text.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import { isAfterUpdate } from "./reloadForUpdate.ts"
import type { JoinOptions } from "./Room.ts"
import type { SavedSeat } from "./RoomSession.ts"
import type { Seats, Wanted } from "./Seats.ts"
import { randomToken } from "./TabStore.ts"

export type Role = "play" | "watch" | "resume"

export const invalid = (message: string): never => {
  throw new ClientError("invalid", message)
}

export const roomOf = (name: string): RoomId =>
  isShowing(name)
    ? name as RoomId
    : roomIdOf(name) ?? invalid(`${JSON.stringify(name)} is not a room name. Use 1 to 32 characters.`)

export class Seating {
  wanted: Wanted
  /** False until a room has been chosen. */
  isChosen = false
  /** A seat from another tab of this browser, which the next choice of its room continues. */
  inherited: SavedSeat | null = null
  /** The token of the seat that another device or tab has taken. */
  superseded: Wanted["token"] = null
  /** Set if the player has not asked for the seat, because the page has reloaded or searched again by itself. */
  retry: Retry | undefined
  /** Makes the token of a new seat. */
  newToken = randomToken
  private readonly id = randomToken()
  private options: RoomOptions | undefined
  private playerOptions: RoomOptions | undefined
  private freshToken = ""

  /** `isDefault`: the app has named no room, so that it returns to the last one after a reload. */
  constructor(
    private readonly client: Client,
    private readonly game: AnyGame | undefined,
    readonly seats: Seats,
    private readonly isDefault: boolean,
    public keepsSeat?: boolean
  ) {
    this.wanted = seats.of(seats.last.room) ?? seats.last
  }

  /** Whether the latest view shows the wanted room and seat. */
  get hasArrived(): boolean {
    const { ledger, shown } = this.client.play
    // A suspended room seats no newcomers, who watch until it continues.
    const mustWait = this.client.session.fault?.kind === "suspended" && this.client.session.fault.isSeatless === true
    return shown !== null && (this.wanted.token === null || ledger !== null || mustWait)
  }

  /** Whether no client has held the wanted seat before. An account may have, whatever the token. */
  get isNew(): boolean {
    return this.wanted.token === this.freshToken && this.client.session.node?.accounts !== true
  }

  get saved(): SavedSeat | null {
    const { profile, room, token } = this.wanted
    const tokens = this.seats.tokensOf(room).read()
    return token === null ? null : { room, profile, token, ...(tokens?.token === token && { tokens }) }
  }

  /**
   * With `resume`, plays only if this tab already has a seat in the room. `fresh` is the token for a new seat.
   * @throws ClientError if an option is invalid.
   */
  choose(given: JoinOptions, role: Role, fresh = this.newToken()): void {
    const room = given.room === undefined ? this.wanted.room : roomOf(given.room)
    const inherited: Wanted | null = this.inherited?.room === room ? this.inherited : null
    const stored = inherited ?? (this.isChosen && room === this.wanted.room ? this.wanted : this.seats.of(room))
    const { profile } = inherited ?? (this.isChosen ? this.wanted : stored ?? this.wanted)
    const name = nameOf(given.name ?? "", 24) || profile.name
    const color = given.color?.toLowerCase() ?? profile.color
    if (!/^#[0-9a-f]{6}$/.test(color)) invalid(`${JSON.stringify(color)} is not a colour of the form #rrggbb.`)
    const options = this.optionsOf(given)
    const playerOptions = withoutUnset(given.playerOptions)
    const problem = playerOptions && this.game && choiceProblem(this.game, playerOptions, toolsOf(this.game).problemsBy)
    if (problem) invalid(problem)
    this.playerOptions = playerOptions ?? this.playerOptions
    const { refused, token: kept = null } = stored ?? {}
    const token = role === "play" ? kept ?? refused ?? fresh : role === "resume" ? kept : null
    if (token === fresh) this.freshToken = fresh
    const isAutomatic = !this.isChosen && stored !== null && isAfterUpdate()
    this.change({ room, profile: { name, color }, token, refused })
    if (isAutomatic) this.retry = {}
    this.options = options
  }

  /** @throws ClientError if the game does not accept the options. */
  optionsOf(given: JoinOptions): RoomOptions | undefined {
    const { game } = this
    const options = given.options && { ...optionRulesOf(game)?.defaults, ...withoutUnset(given.options) }
    const Options = optionRulesOf(game)?.Options
    const problem = options && game &&
      (Options ? toolsOf(game).problemsBy(Options)(options) ?? limitProblem(options) : "the game has no options")
    return problem ? invalid(roomOptionsProblem(problem)) : options
  }

  /** Continues with a seat from another tab or page. */
  adopt({ profile, room, token, tokens }: SavedSeat): void {
    if (tokens !== undefined) this.seats.tokensOf(room).write(tokens)
    this.change({ room, profile, token })
    this.options = undefined
  }

  /** Asks for the superseded seat again. */
  reclaim(): void {
    const { superseded: token, wanted } = this
    if (token === null) return this.choose({}, "play")
    this.adopt({ ...wanted, token })
  }

  /** The storage is now that of another match, in which the player may have had a seat before. */
  restore(): void {
    const { room, token } = this.wanted
    if (this.isChosen) this.store({ ...this.wanted, token: token && (this.seats.of(room)?.token ?? randomToken()) })
  }

  /** Asks the node for the chosen room and seat. Call it only once a node has sent its welcome. */
  request(played?: Played): void {
    const { profile, room, token } = this.wanted
    const { client, game, options } = this
    const exists = room === mainRoom || isShowing(room) || client.cluster?.rooms.some((one) => one.room === room)
    // A player's request opens a room with the default options. A spectator's does not.
    const opening = options ?? (token === null && !exists && game ? optionRulesOf(game)?.defaults ?? {} : undefined)
    if (opening !== undefined) client.signIn.send({ _tag: "open", room, options: opening })
    const applicant = { ...profile, ...this.playerOptions && { options: this.playerOptions } }
    const player = { profile: applicant, keepsSeat: this.keepsSeat ?? false, retry: this.retry }
    client.enter(room, token === null ? null : { ...player, token }, profile.name, played)
  }

  /** Warns once about options for the main room, which the host has opened with the game's defaults. */
  checkOptions(): void {
    const { options } = this
    const actual = this.client.cluster?.rooms.find(({ room }) => room === mainRoom)?.options
    if (options === undefined || this.wanted.room !== mainRoom || actual == null) return
    this.options = undefined
    if (Object.entries(options).every(([name, value]) => isEqual(actual[name], value))) return
    console.warn(
      `hostless: the room "main" always has the game's default options, so ${JSON.stringify(options)} was not applied. `
        + "Name another room, or change the defaults."
    )
  }

  seated(seat: SeatId): void {
    const { saved } = this
    if (saved !== null && !isShowing(saved.room)) this.seats.keep({ ...saved, seat })
  }

  /** `isTaken`: another client has the seat now, so the next request must not use its token. */
  refused(isTaken: boolean): void {
    const { refused, token } = this.wanted
    this.superseded = isTaken ? token ?? this.superseded : null
    // Another client of this page has taken the seat over, and the stored seat is now its own.
    if (isTaken && this.seats.of(this.wanted.room)?.by !== this.id) this.wanted = { ...this.wanted, token: null }
    else this.store({ ...this.wanted, token: null, refused: isTaken ? undefined : token ?? refused })
  }

  /** The room is gone, so a reload must not return to it. */
  forget(): void {
    this.seats.write({ ...this.wanted, room: mainRoom, token: null, refused: undefined, ...this.seats.of(mainRoom) })
  }

  /** Gives up the seat, if there is one. */
  leave(): void {
    const { token } = this.wanted
    if (token === null) return
    if (this.client.session.seat !== null) this.client.leave()
    this.seats.drop(token)
    this.store({ ...this.wanted, token: null })
  }

  private change(wanted: Wanted): void {
    if (this.isChosen && wanted.token !== this.wanted.token) this.leave()
    this.isChosen = true
    this.inherited = null
    this.seats.catchUp(wanted)
    this.retry = undefined
    this.superseded = null
    this.store(wanted)
  }

  private store(wanted: Wanted): void {
    this.wanted = { ...wanted, isDefault: this.isDefault, by: this.id }
    if (!isShowing(wanted.room)) this.seats.write(this.wanted)
  }
}
