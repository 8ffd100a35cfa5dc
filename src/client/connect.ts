/** Connects an app to a room. */
import type { AnyGame } from "../games/Game.ts"
import { prepare } from "../games/Prepare.ts"
import { ClientError } from "./ClientError.ts"
import { ConnectedRoom } from "./ConnectedRoom.ts"
import { Nodes } from "./Nodes.ts"
import type { Motion } from "./Play.ts"
import type { JoinOptions, Room, ViewOf } from "./Room.ts"
import { loadShell, siteFolder } from "./tab/SiteFolder.ts"
import { type StorageLike, TabStore } from "./TabStore.ts"
import type { Transport } from "./Transport.ts"
import { type WebOptions, webTransport } from "./WebTransport.ts"

/** The options of `connect`. Only `game` is required. */
export interface ConnectOptions<G extends AnyGame = AnyGame> extends JoinOptions, WebOptions, Motion<ViewOf<G>> {
  /** The game's definition, the same one that the nodes run. */
  readonly game: G
  /**
   * With false, the client spectates until `room.join()` is called. A reload still resumes its seat.
   * @default true
   */
  readonly autoJoin?: boolean | undefined
  /**
   * With true, the client takes no seat. With `if-full`, it spectates while the room is full or a match is under way,
   * and takes a seat as soon as one is free.
   * @default false
   */
  readonly spectate?: boolean | "if-full" | undefined
  /**
   * Where the seat's token is kept across reloads. Clients that share a storage share a seat.
   * @default sessionStorage, or memory outside a browser
   */
  readonly storage?: StorageLike | undefined
  /**
   * How long to wait for the room's first view, in milliseconds.
   * @default 15000
   */
  readonly timeoutMs?: number | undefined
  /** Cancels the connection attempt, or closes the room. */
  readonly signal?: AbortSignal | undefined
  /** Replaces WebSockets, along with `url` and `key`. */
  readonly transport?: Transport | undefined
}

/**
 * Connects to a room and takes a seat. Resolves once the first view has arrived, or rejects with a `ClientError`. From
 * then on the room reconnects by itself, to another node if necessary. In a page that `hostless build` has written, it
 * first offers to start a game or joins the one in the link, with a node in this tab.
 * @example
 * ```ts
 * import { connect } from "hostless/client"
 * import { Gather } from "hostless/games"
 *
 * const room = await connect({ game: Gather, name: "Ada" })
 * room.onView((view) => console.log(view))
 * ```
 */
export const connect = async <G extends AnyGame>(options: ConnectOptions<G>): Promise<Room<G>> => {
  const { autoJoin = true, game, signal, spectate, timeoutMs = 15_000, url } = options
  if (typeof game?.view !== "function") throw new ClientError("invalid", "connect() needs the game from define().")
  await prepare(game)
  const site = url === undefined && options.transport === undefined ? siteFolder() : null
  const tab = site === null ? null : await (await loadShell(site)).open(true)
  const store = new TabStore(`hostless:app:${game.name}`, options.storage ?? tab?.storage)
  // Nodes that one cluster advertised must not be used for another.
  const cluster = `nodes:${typeof url === "function" ? "" : url ?? ""}`
  const nodes = new Nodes(options.transport ?? tab?.transport ?? await webTransport(options, store), store, cluster)
  const found = await nodes.find()
  if (signal?.aborted) throw new ClientError("cancelled", "The connection attempt was cancelled.")
  if (found instanceof ClientError) throw found

  const room = new ConnectedRoom(options as ConnectOptions, nodes, store)
  room.seating.choose(options, spectate === true ? "watch" : autoJoin ? "play" : "resume")
  signal?.addEventListener("abort", room.close)
  const late = `${found.address} answers, but sent no view within ${timeoutMs} ms. `
    + "Its cluster may have no host, or a proxy may be blocking WebSockets."
  const timer = setTimeout(() => room.end(new ClientError("unreachable", late)), timeoutMs)
  try {
    await room.start(found)
    return room as Room as Room<G>
  } catch (error) {
    room.close()
    throw error
  } finally {
    clearTimeout(timer)
  }
}
