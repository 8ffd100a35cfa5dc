/** The `multiplayer` option of boardgame.io's clients. It connects whenever the client's match or player changes. */
import type { ChatMessage, CredentialedActionShape, State } from "boardgame.io"
import { mainRoom } from "../../protocol/Ids.ts"
import { roomOfUuid } from "../../protocol/Unlisted.ts"
import { ClientError } from "../client/ClientError.ts"
import { connect } from "../client/connect.ts"
import type { ConnectOptions } from "../client/ConnectOptions.ts"
import type { GameRoom } from "../client/Context.ts"
import type { StorageLike } from "../client/TabStore.ts"
import { systemClock } from "../webrtc/Clock.ts"
import { type BaseTransport, type ClientOptions, engine } from "./Engine.ts"
import { Relay } from "./Relay.ts"
import type { BoardgameRules } from "./Rules.ts"
import { checkEngine } from "./Version.ts"

/**
 * The options of `Hostless`: either `game`, with any options of `connect`, or a `room` that you have connected yourself and
 * will close yourself.
 */
export type TransportOptions =
  & {
    /** Passed to the game's `setup`, if this client creates the match. */
    readonly setupData?: unknown
    /** Gets each failed connection and each refused claim, move or chat message. @default `console.error` */
    readonly onError?: ((error: ClientError) => void) | undefined
    /** Gets the room once the client has connected, for its `link`, `addBot` or `leave`. */
    readonly onRoom?: ((room: GameRoom<BoardgameRules>) => void) | undefined
  }
  & (
    | Omit<ConnectOptions<BoardgameRules>, "room" | "spectate" | "autoJoin" | "signal"> & { readonly room?: undefined }
    | { readonly room: GameRoom<BoardgameRules> }
  )

const unknownUuid =
  "There is no match with this UUID. Only a backend can create one, so use a matchID of up to 32 characters."

const retryMs = 2_000
/** A client that asks for a taken `playerID` holds a seat until its claim is refused. So a full room is tried once more. */
const claimMs = 1_000

class RoomTransport extends engine.Transport {
  private relay: Relay | null = null
  /** The relay that the room has shut out for good. Its client still shows the match. */
  private refused: Relay | null = null
  /** Ends the current connection, or the attempt at one. Null while the client is stopped. */
  private session: AbortController | null = null
  private readonly heard = new Set<string>()

  constructor(private readonly client: ClientOptions, private readonly options: TransportOptions) {
    super(client)
  }

  connect(): void {
    this.disconnect()
    this.session = new AbortController()
    const { signal } = this.session
    // React mounts a component twice in strict mode, and changes the match and the player in two calls.
    void Promise.resolve().then(() => this.open(signal, true))
  }

  disconnect(): void {
    this.end()
    this.session = null
  }

  sendAction(state: State, action: CredentialedActionShape.Any): void {
    if (this.relay !== null) return void this.relay.send(state, action)
    this.report(new ClientError("cancelled", "The client is not connected to a match."))
    // The client is still in its `dispatch`.
    void Promise.resolve().then(() => this.refused?.takeBack())
  }

  sendChatMessage(_matchID: string, message: ChatMessage): void {
    if (this.relay === null) this.report(new ClientError("cancelled", "The client is not connected to a match."))
    else void this.relay.chat(message)
  }

  requestSync(): void {
    this.relay?.sync()
  }

  updateMatchID(matchID: string): void {
    this.matchID = matchID
    if (this.session !== null) this.connect()
  }

  updatePlayerID(playerID: string): void {
    this.playerID = playerID
    if (this.session !== null) this.connect()
  }

  updateCredentials(credentials?: string): void {
    Object.assign(this, { credentials })
    if (this.session !== null) this.connect()
  }

  private async open(signal: AbortSignal, isFirst: boolean): Promise<void> {
    if (signal.aborted) return
    let room: GameRoom<BoardgameRules>
    try {
      room = this.options.room ?? await connect({ ...this.connectOptions(), signal })
    } catch (error) {
      if (signal.aborted) return
      const { reason } = error as ClientError
      if (reason === "full" && isFirst) {
        return signal.addEventListener("abort", systemClock.after(claimMs, () => void this.open(signal, false)))
      }
      const mayPass = reason === "unreachable" || reason === "busy"
      if (reason === "no-room" && roomOfUuid(this.matchID) !== null) this.report(new ClientError(reason, unknownUuid))
      else if (isFirst || !mayPass) this.report(error as ClientError)
      // boardgame.io's own transport keeps trying too.
      if (mayPass) signal.addEventListener("abort", systemClock.after(retryMs, () => void this.open(signal, false)))
      return
    }
    if (!signal.aborted) this.attach(room, signal)
  }

  private connectOptions(): ConnectOptions<BoardgameRules> {
    const { onError: _onError, onRoom: _onRoom, setupData: _setupData, ...given } = this.options
    const options = given as ConnectOptions<BoardgameRules>
    const isChosen = options.quickMatch || options.unlisted || (options.code ?? options.resume) !== undefined
    const playerID = this.playerID ?? null
    return {
      token: this.credentials ?? undefined,
      roomList: false,
      ...options,
      room: isChosen ? undefined : this.matchID === "default" ? mainRoom : this.matchID,
      spectate: playerID === null,
      seatKey: `player-${playerID}`
    }
  }

  private attach(room: GameRoom<BoardgameRules>, signal: AbortSignal): void {
    const { client: { numPlayers }, matchID, options } = this
    const playerID = this.playerID === null || this.playerID === undefined ? null : String(this.playerID)
    const isOwn = options.room === undefined
    if (isOwn) room.onError((error) => this.report(error))
    else if (playerID !== null && room.seat === null) {
      this.report(new ClientError("invalid", `Player ${playerID} needs a seat, but the room is spectating.`))
    }
    const relay: Relay = new Relay(room, {
      matchID,
      playerID,
      creation: { numPlayers, setupData: options.setupData },
      receive: (data) => (relay === this.relay || relay === this.refused) && this.notifyClient(data),
      setConnected: (isConnected) => isConnected === this.isConnected || this.setConnectionStatus(isConnected),
      onError: (error) => this.report(error),
      onRefused: (error) => {
        // A seat without a `playerID` would keep a real player out.
        if (isOwn && room.privateView === null) room.leave()
        this.end()
        this.refused = relay
        this.report(error)
      }
    }, this.heard)
    this.relay = relay
    relay.update()
    if (!signal.aborted) options.onRoom?.(room)
  }

  private end(): void {
    this.relay?.stop()
    this.relay = null
    this.refused = null
    this.session?.abort()
    if (this.isConnected) this.setConnectionStatus(false)
  }

  private report(error: ClientError): void {
    // oxlint-disable-next-line no-console -- A room without a listener does the same.
    if (this.options.onError === undefined) console.error(`hostless: ${error.message}`)
    else this.options.onError(error)
  }
}

const memoryStorage = (): StorageLike => {
  const items = new Map<string, string>()
  return { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => void items.set(key, value) }
}

/**
 * The `multiplayer` option for a `Client` of boardgame.io, in place of `SocketIO`. The client's `matchID` names the room.
 * @example
 * ```ts
 * import { Client } from "boardgame.io/client"
 * import { fromBoardgameIO, Hostless } from "hostless/boardgame"
 *
 * const TicTacToe = { name: "tic-tac-toe", moves: {} }
 * const multiplayer = Hostless({ game: fromBoardgameIO(TicTacToe), name: "Ada" })
 * Client({ game: TicTacToe, multiplayer, matchID: "friday", playerID: "0" }).start()
 * ```
 */
export const Hostless = (options: TransportOptions): (client: ClientOptions) => BaseTransport => {
  checkEngine()
  const rules = options?.room === undefined ? options?.game : options.room.game
  if (rules?.moves?.["claim"] === undefined) {
    throw new ClientError(
      "invalid",
      typeof options?.room === "string"
        ? "Hostless() takes the name of the room from the client's matchID. Its option room is for the result of connect()."
        : "Hostless() needs the option game, with the result of fromBoardgameIO(), or a room of that game."
    )
  }
  // Outside a browser, nothing else would keep a client's seat from `stop` to `start`.
  const hasStorage = options.room !== undefined || options.storage !== undefined || globalThis.window !== undefined
  return (client) => new RoomTransport(client, hasStorage ? options : { ...options, storage: memoryStorage() })
}
