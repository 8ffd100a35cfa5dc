/** Passes a room's views to one boardgame.io client, and that client's actions to the room. */
import type { ChatMessage, CredentialedActionShape, FilteredMetadata, LogEntry, State, SyncInfo } from "boardgame.io"
import { ClientError } from "../client/ClientError.ts"
import type { GameRoom } from "../client/Context.ts"
import type { ClientOptions } from "./Engine.ts"
import type { BoardgameRules } from "./Rules.ts"
import { throughJson } from "./Text.ts"
import type { PrivateView, View } from "./Views.ts"

export interface Listener {
  readonly matchID: string
  /** Null for a spectator. */
  readonly playerID: string | null
  /** For a room that has no match yet. */
  readonly creation: { readonly numPlayers?: number | undefined; readonly setupData?: unknown }
  readonly receive: ClientOptions["transportDataCallback"]
  readonly setConnected: (isConnected: boolean) => void
  readonly onError: (error: ClientError) => void
  /** The room will not let this client in. */
  readonly onRefused: (error: ClientError) => void
}

/** What the client was last given. */
interface Shown {
  readonly room: string
  readonly state: string
  readonly stateID: number
  readonly logEnd: number
  readonly view: View
  readonly own: PrivateView
}

const metadataOf = ({ players }: View): FilteredMetadata =>
  players.map((player, id) => player === null ? { id } : { id, name: player.name, isConnected: player.isConnected })

const logBetween = (from: number, to: number, { log, logStart }: View, own: PrivateView): Array<LogEntry> => {
  const start = Math.max(from, logStart)
  const texts = log.slice(start - logStart, Math.max(0, to - logStart))
  return texts.map((text, at) => JSON.parse(own?.log[start + at] ?? text))
}

const syncOf = ({ own, state, view }: Pick<Shown, "own" | "state" | "view">): SyncInfo => ({
  state: JSON.parse(state),
  initialState: JSON.parse((own ?? view).initial ?? state),
  log: logBetween(0, Infinity, view, own),
  filteredMetadata: metadataOf(view)
})

/** False if play has been undone since, so that the client's log has entries that the room's lacks. */
const continues = ({ logEnd, view }: Shown, { log, logStart }: View): boolean =>
  logEnd <= logStart || log[logEnd - logStart - 1] === view.log.at(-1)

const noView = "The game's playerView has thrown for this player. The host's log has the error."
const superseded = "This player's seat is now being played on another device or in another tab."
const noSpectators = "This game cannot be watched, because its playerView throws when playerID is null."

export class Relay {
  private shown: Shown | null = null
  /** Set once the client has lost its place, for example to another tab. It gets a whole state when it is back. */
  private isShutOut = false
  private metadata = ""
  /** The actions that have been sent and have no result yet. */
  private pending = 0
  /** Set if the client has predicted something that an update would not correct. */
  private isAstray = false
  /** The view at which the player's own was missing, so that this is reported once. */
  private blindAt: View | null = null
  private isEntering = false
  private isStopped = false
  private readonly unsubscribe: () => void

  /** `heard` has the chat messages that the client was last offered. It outlasts a relay, as the client's list does. */
  constructor(
    private readonly room: GameRoom<BoardgameRules>,
    private readonly listener: Listener,
    private readonly heard: Set<string>
  ) {
    this.unsubscribe = room.subscribe(() => this.update())
  }

  stop(): void {
    this.isStopped = true
    this.unsubscribe()
  }

  /** Replaces the client's state and log, once it has no action under way. */
  sync(): void {
    this.isAstray = true
    this.update()
  }

  /** Takes back the client's predictions when the room has no newer state for it. */
  takeBack(): void {
    const { listener: { matchID, receive }, shown } = this
    if (shown !== null) receive({ type: "sync", args: [matchID, syncOf(shown)] })
  }

  async send({ _stateID: stateID }: State, { payload, type }: CredentialedActionShape.Any): Promise<void> {
    // The client ignores an update that is behind its prediction, and with it the update's log entries.
    if (++this.pending > 1) this.isAstray = true
    try {
      // The server would only see a spectator.
      if (this.room.connection.isSuperseded) throw new ClientError("refused", superseded)
      if (type === "UNDO" || type === "REDO") await this.room.moves.play({ type, stateID })
      else if (type === "MAKE_MOVE" || type === "GAME_EVENT") {
        await this.room.moves.play({ type, name: payload.type, args: throughJson(payload.args ?? []), stateID })
      } else throw new ClientError("invalid", `A client can send only moves, events, undo and redo, not ${type}.`)
    } catch (error) {
      this.isAstray = true
      this.report(error)
    }
    this.pending--
    // The client is still in its `dispatch` if the action has failed at once.
    await Promise.resolve()
    this.update()
  }

  async chat({ id, payload }: ChatMessage): Promise<void> {
    try {
      await this.room.moves.chat(throughJson({ id, payload }))
    } catch (error) {
      this.report(error)
    }
  }

  update(): void {
    if (this.isStopped) return
    const { listener, room: { connection, privateView, seat, view } } = this
    const own = listener.playerID !== null && privateView?.playerID === listener.playerID ? privateView : null
    const isAdmitted = view.creator === "person" && (listener.playerID === null || own !== null)
    if (!isAdmitted) {
      this.isShutOut = true
      listener.setConnected(false)
      if (this.isAstray && this.pending === 0) {
        this.isAstray = false
        this.takeBack()
      }
      const isClaimed = listener.playerID !== null && view.players[Number(listener.playerID)]?.seat === seat
      if (isClaimed && this.blindAt !== view) listener.onError(new ClientError("refused", noView))
      this.blindAt = isClaimed ? view : null
      const mayEnter = listener.playerID === null || (seat !== null && !isClaimed)
      if (mayEnter && !this.isEntering && connection.status === "connected") void this.enter(view)
      return
    }
    const { state } = own ?? view
    if (state === null) return listener.onRefused(new ClientError("refused", noSpectators))
    listener.setConnected(connection.status === "connected")
    this.showState(view, own, state)
    this.showPlayers(view)
    this.showChat(view)
  }

  /** Creates the match or claims the `playerID`. This is needed again if the room restarts, or loses play. */
  private async enter(view: View): Promise<void> {
    const { listener: { creation, onRefused, playerID }, room } = this
    this.isEntering = true
    try {
      if (view.creator !== "person") await room.moves.create(throughJson(creation))
      else if (playerID !== null) await room.moves.claim({ playerID })
    } catch (error) {
      // Otherwise the room has changed meanwhile, and the next attempt is for the new one.
      const isFinal = !(error instanceof ClientError) || (error.reason !== "unknown" && error.reason !== "cancelled")
      if (isFinal && !this.isStopped) return onRefused(asClientError(error))
    }
    this.isEntering = false
    this.update()
  }

  private showState(view: View, own: PrivateView, text: string): void {
    const { listener: { matchID, receive }, room: { id }, shown } = this
    const mustSync = this.isShutOut || (this.isAstray && this.pending === 0)
    this.isShutOut = false
    if (shown?.state === text && shown.room === id && !mustSync) return
    const state: State = JSON.parse(text)
    const logEnd = view.logStart + view.log.length
    this.shown = { room: id, state: text, stateID: state._stateID, logEnd, view, own }
    if (shown?.room === id && state._stateID >= shown.stateID && continues(shown, view)) {
      // Plugins keep a move's effects only in the state after that move. Integer keys are in ascending order.
      let from = shown.logEnd
      for (const [stateID, step] of Object.entries((own ?? view).recent)) {
        if (Number(stateID) <= shown.stateID) continue
        receive({ type: "update", args: [matchID, JSON.parse(step.state), logBetween(from, step.logEnd, view, own)] })
        from = step.logEnd
      }
      if (!mustSync) return receive({ type: "update", args: [matchID, state, logBetween(from, logEnd, view, own)] })
    }
    this.isAstray = this.pending > 0
    this.metadata = JSON.stringify(metadataOf(view))
    receive({ type: "sync", args: [matchID, syncOf({ own, state: text, view })] })
  }

  private showPlayers(view: View): void {
    const metadata = metadataOf(view)
    const text = JSON.stringify(metadata)
    if (text === this.metadata) return
    this.metadata = text
    this.listener.receive({ type: "matchData", args: [this.listener.matchID, metadata] })
  }

  private showChat({ chat }: View): void {
    const fresh = chat.filter((text) => !this.heard.has(text))
    if (fresh.length === 0) return
    this.heard.clear()
    for (const text of chat) this.heard.add(text)
    for (const text of fresh) this.listener.receive({ type: "chat", args: [this.listener.matchID, JSON.parse(text)] })
  }

  private report(error: unknown): void {
    if (!this.isStopped) this.listener.onError(asClientError(error))
  }
}

/** Anything else comes from a value that JSON cannot hold, such as a click event that was passed to a move. */
export const asClientError = (error: unknown): ClientError =>
  error instanceof Error && error.name === "ClientError"
    ? error as ClientError
    : new ClientError("invalid", `The value cannot be sent: ${error instanceof Error ? error.message : String(error)}`)
