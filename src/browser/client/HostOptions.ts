/** What `host` takes and returns. These types are apart from it, because the module that it loads on demand needs them too. */
import type { AnyGame } from "../../games/Game.ts"
import type { ConnectOptions } from "./ConnectOptions.ts"
import type { Room } from "./Room.ts"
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
