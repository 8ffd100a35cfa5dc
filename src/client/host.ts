/** Runs a node in this browser tab, and connects to it. */
import type { ContextGame } from "../games/form/Form.ts"
import type { AnyGame } from "../games/Game.ts"
import { ClientError } from "./ClientError.ts"
import { connectInFrame, type ConnectOptions } from "./connect.ts"
import type { GameRoom } from "./Context.ts"
import type { Room } from "./Room.ts"
import { siteFolder } from "./tab/SiteFolder.ts"
import type { Absence, TabStatus } from "./tab/TabStatus.ts"

/** The options of `host`. Only `game` is required in a page that `hostless build` has written. */
export interface HostOptions<G extends AnyGame = AnyGame>
  extends Omit<ConnectOptions<G>, "url" | "key" | "WebSocket" | "transport" | "storage" | "token">
{
  /**
   * The link or invitation of the game to join, or null to start a new game.
   * @default the invitation in the page's URL, or a new game if there is none
   */
  readonly link?: string | null | undefined
  /**
   * The URLs of the Nostr relays through which tabs find each other. Without any, only tabs of this browser can join.
   * @default those in the site's hostless.json, or none
   */
  readonly relays?: ReadonlyArray<string> | undefined
  /**
   * STUN and TURN servers, as for `RTCPeerConnection`.
   * @default those in the site's hostless.json, or none
   */
  readonly iceServers?: ReadonlyArray<RTCIceServer> | undefined
  /**
   * A URL that answers with TURN servers and short-lived credentials. It is asked again before they expire.
   * @default the one in the site's hostless.json, or none
   */
  readonly turnCredentials?: string | undefined
  /**
   * Hides this player's IP addresses from the others, by using only TURN and `hostless meet`.
   * @default the setting in the site's hostless.json, or false
   */
  readonly relayOnly?: boolean | undefined
  /**
   * How many tabs run the rules and hold the match: at least 1, or "all". The others are light clients of these. If tabs
   * differ, the highest setting applies. A committed game accepts only "all".
   * @default the setting in the site's hostless.json, or 3
   */
  readonly replicas?: number | "all" | undefined
  /**
   * Starts a Worker whose module calls `runNode` from `hostless/worker` with the same game.
   * @default the Worker that `hostless build` has written
   */
  readonly worker?: (() => Worker) | undefined
  /** Reports the progress of joining, and problems at any later time. */
  readonly onStatus?: ((status: TabStatus) => void) | undefined
  /**
   * Called when a returning tab waits for players who may have played on without it, and with null when that ends. Show
   * their names, and offer to continue without them.
   * @default a dialog that does so
   */
  readonly onAbsence?: ((absence: Absence | null) => void) | undefined
}

/** A room whose node runs in this tab. When the page's last room closes, the node hands over and stops. */
export interface TabRoom<G extends AnyGame = AnyGame> extends Room<G> {
  /** The link that lets others join. Anyone who has it can read and host the game. */
  readonly link: string
  /** Continues a committed game without its closed tabs, whose unshared moves are lost. Use it in `no-majority`. */
  recover(): Promise<void>
}

/**
 * Starts or joins a game that runs in its players' tabs. The game's link replaces the page's URL, so that a reload returns
 * to the same seat. A tab that joins waits until it finds a host or `signal` aborts. Rejects with a `ClientError`.
 * @example
 * ```ts
 * import { host } from "hostless/client"
 * import { Gather } from "hostless/games"
 *
 * const room = await host({ game: Gather, name: "Ada" })
 * console.log(`Invite others with ${room.link}`)
 * ```
 */
export const host: {
  <G extends ContextGame>(options: HostOptions<G>): Promise<GameRoom<G> & TabRoom<G>>
  <G extends AnyGame>(options: HostOptions<G>): Promise<TabRoom<G>>
} = async (options: HostOptions): Promise<never> => {
  if (typeof options.game?.view !== "function") {
    throw new ClientError("invalid", "host() needs the game from game() or define().")
  }
  if (globalThis.document === undefined) {
    throw new ClientError("invalid", "host() needs a browser. In Node, use LanNode or connect().")
  }
  // @ts-expect-error As in `connect`. The inspector sees only the dev server's nodes, so its frames play there.
  if (!import.meta.env?.PROD && "hostlessFrame" in globalThis) return connectInFrame(options) as Promise<never>
  const folder = siteFolder()
  if (folder === null && options.worker === undefined) {
    throw new ClientError("invalid", "host() needs the worker option, unless \"hostless build\" has written the page.")
  }
  return (await import("./tab/Hosting.ts")).hostInBrowser(options, folder) as Promise<never>
}
