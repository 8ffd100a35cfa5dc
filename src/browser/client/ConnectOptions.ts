/** What an app can pass to `connect`. */
import type { Download } from "../../core/client/session/PieceReader.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { ClientError } from "./ClientError.ts"
import type { QueuePlace } from "./Connection.ts"
import type { Motion } from "./Play.ts"
import type { JoinOptions, PrivateViewOf, ViewOf } from "./Room.ts"
import type { Token } from "./SignIn.ts"
import type { StorageLike } from "./TabStore.ts"
import type { Transport } from "./Transport.ts"
import type { WebOptions } from "./WebTransport.ts"

/** The options of `connect`. Only `game` is required. */
export interface ConnectOptions<G extends AnyGame = AnyGame>
  extends JoinOptions<G>, WebOptions, Motion<NonNullable<ViewOf<G>>, NonNullable<PrivateViewOf<G>>>
{
  /** The game's definition, the same one that the nodes run. */
  readonly game: G
  /**
   * With false, the client spectates until `room.join()` is called. A reload still resumes its seat.
   * @default true
   */
  readonly autoJoin?: boolean | undefined
  /**
   * With true, the client takes no seat. With `if-full`, it spectates while the room is full or a match is under way,
   * and takes a seat as soon as one is free. Between tabs, such clients also take turns after each match.
   * @default false
   */
  readonly spectate?: boolean | "if-full" | undefined
  /**
   * With false, `room.rooms` has only this client's room, which saves traffic on a busy server. With `lobby`, that is so only
   * while the player has a seat in a drop-in game or in a match that is under way.
   * @default true
   */
  readonly roomList?: boolean | "lobby" | undefined
  /** Plays the finished match with this id, from `room.result.replay` or `listReplays`, instead of entering a room. */
  readonly replay?: string | undefined
  /** With `replay`, the seat to watch from, or null for the shared view. @default the player's own seat */
  readonly seat?: number | null | undefined
  /** Continues the match with this `id` from `listSavedMatches`. It overrides the other ways to choose a room. */
  readonly resume?: string | undefined
  /**
   * Where the seat's token is kept across reloads. Clients that share a storage share a seat. With a storage of your own,
   * the browser does not remember a seat on a server for other tabs.
   * @default sessionStorage, or memory outside a browser
   */
  readonly storage?: StorageLike | undefined
  /** Keeps the seat apart from those of clients with another key, and for the whole browser instead of one tab. @internal */
  readonly seatKey?: string | undefined
  /**
   * How long to wait for a node to answer and send the room's first view, in milliseconds. A view that is still arriving gets
   * more time, the wait in a server's queue does not count, and a tab's own node has no limit. A full server is tried again
   * until the time is up.
   * @default 15000, or 120000 in a page that `reloadForUpdate` has just reloaded
   */
  readonly timeoutMs?: number | undefined
  /**
   * What the server file's `onAuth` receives. A function is called for each connection and each room, and again before
   * the token expires. Between tabs, and without `onAuth`, it is not used.
   */
  readonly token?: Token | undefined
  /**
   * If this tab has a seat as a guest, that seat passes to the account of `token`, and the rules' `onSignIn` is called.
   * @default true with `resume`, and otherwise false
   */
  readonly keepSeat?: boolean | undefined
  /**
   * For a `code` between tabs: called with three emoji and their names in the browser's language. Show them, because the
   * other player admits this one only if both see the same. A server never calls it.
   */
  readonly onCheck?: ((check: string, words?: string) => void) | undefined
  /**
   * Called if the servers are in the middle of an update, so that the app can tell the player. With it, `connect` waits for
   * as long as the update takes, whatever `timeoutMs` says. If the room cannot be migrated, it is called with that error, and
   * `connect` waits for corrected rules.
   */
  readonly onUpdating?: ((failure?: ClientError) => void) | undefined
  /** Called repeatedly while a room's first view is taking long to arrive, so that the app can show a progress bar. */
  readonly onProgress?: ((download: Download) => void) | undefined
  /**
   * Called every few seconds while the player waits in the queue of a server that many are joining at once, and with null when
   * that wait has ended.
   */
  readonly onQueue?: ((queue: QueuePlace | null) => void) | undefined
  /** Cancels the connection attempt, or closes the room. */
  readonly signal?: AbortSignal | undefined
  /** Replaces WebSockets, along with `url` and `key`. */
  readonly transport?: Transport | undefined
}

/** In JavaScript, nothing else would report a misspelt option. */
const optionNames: Readonly<Record<keyof ConnectOptions, true>> = {
  aheadMsMax: true,
  autoJoin: true,
  budgetMs: true,
  code: true,
  color: true,
  create: true,
  game: true,
  keepSeat: true,
  key: true,
  name: true,
  onCheck: true,
  onProgress: true,
  onQueue: true,
  onUpdating: true,
  options: true,
  party: true,
  playerOptions: true,
  predicts: true,
  quickMatch: true,
  replay: true,
  resume: true,
  room: true,
  roomList: true,
  seat: true,
  seatKey: true,
  signal: true,
  snapBeyond: true,
  spectate: true,
  storage: true,
  timeoutMs: true,
  token: true,
  track: true,
  trackPrivate: true,
  transport: true,
  unlisted: true,
  url: true,
  WebSocket: true
}

/** This only warns, because an app may pass an object that also holds settings of its own. */
export const warnOfUnknown = (options: ConnectOptions): void => {
  for (const name of Object.keys(options)) {
    if (!Object.hasOwn(optionNames, name)) {
      console.warn(`hostless: connect() has no option "${name}", so it is ignored.`)
    }
  }
}
