/** The options of `attach`. Most are those of `hostless serve`, and fall back to the same environment variables. */
import type { AnyGame } from "../../games/Game.ts"
import type { HooksWith, RoomsContext } from "../../services/backend/ServerHooks.ts"
import type { PerAddress } from "../../services/clients/AddressLimits.ts"

export interface LogEntry {
  /** The name of a method of `console`, and of most loggers. */
  readonly level: "info" | "warn" | "error"
  readonly message: string
  readonly fields: Readonly<Record<string, unknown>>
}

export interface AttachOptions<G extends AnyGame = AnyGame> {
  readonly game: G
  /** What a server file would pass to `defineServer`. `undefined` is refused, so that a missing import cannot admit everybody. */
  readonly hooks?: HooksWith<NoInfer<G>, RoomsContext<NoInfer<G>>>
  /**
   * The path below which hostless answers all requests.
   * @default "/hostless"
   */
  readonly path?: string | undefined
  /**
   * A PostgreSQL address, which needs the package `pg`.
   * @default GAME_STORAGE, or else the embedded storage of this process alone
   */
  readonly storage?: string | undefined
  /** The directory of the embedded storage. Required without PostgreSQL. */
  readonly dataDir?: string | undefined
  /**
   * Keeps several deployments of a game apart in one storage.
   * @default "lan"
   */
  readonly cluster?: string | undefined
  /** This process's name in logs and in the status. */
  readonly name?: string | undefined
  /**
   * The players' key, as 32 hexadecimal digits. Give all processes the same.
   * @default GAME_KEY, or else the invitation's key, or else a random key, which only the embedded storage keeps
   */
  readonly key?: string | undefined
  /**
   * Your site's public addresses, such as `https://chess.example`. Other host names, except `localhost`, are refused.
   * @default GAME_ORIGIN
   */
  readonly origin?: string | ReadonlyArray<string> | undefined
  /** Other sites whose pages may connect, such as your dev server. */
  readonly allowOrigins?: ReadonlyArray<string> | undefined
  /**
   * The addresses or CIDR ranges of trusted proxies. Those on this machine are then trusted too.
   * @default GAME_PROXY_IP
   */
  readonly proxies?: ReadonlyArray<string> | undefined
  /**
   * How many proxies every request passes through.
   * @default GAME_PROXY_HOPS
   */
  readonly proxyHops?: number | undefined
  /**
   * The header in which your proxy names the client, such as `X-Real-IP`. It takes precedence over `proxyHops`.
   * @default GAME_PROXY_HEADER
   */
  readonly proxyHeader?: string | undefined
  /**
   * Opens the status, the metrics and administration to its holder.
   * @default GAME_OPERATOR_TOKEN
   */
  readonly operatorToken?: string | undefined
  /**
   * Turns on the HTTP API for other backends. The returned `rooms` needs no token.
   * @default GAME_BACKEND_TOKEN
   */
  readonly backendToken?: string | undefined
  /**
   * With PostgreSQL, the address at which this process listens for the cluster's other processes.
   * @default GAME_IP, or else 127.0.0.1 unless `advertise` is given
   */
  readonly ip?: string | undefined
  /**
   * The port for those links. Players never use it.
   * @default 43234, or the next free port unless `advertise` names a port
   */
  readonly linkPort?: number | undefined
  /**
   * Where the other processes reach this one, as `HOST` or `HOST:PORT`.
   * @default GAME_ADVERTISE, or else where it listens
   */
  readonly advertise?: string | undefined
  /**
   * An invitation (`h1-…`) that all processes need besides the database. It admits gateways that have no database.
   * @default GAME_JOIN
   */
  readonly invitation?: string | undefined
  /** Quotas for each remote address and account, such as `{ seats: 30 }`. */
  readonly perAddress?: Partial<PerAddress> | undefined
  /** As `--max-rooms`. */
  readonly roomsMax?: number | undefined
  /** The maximum number of clients from other machines, as `--max-screens`. */
  readonly screensMax?: number | undefined
  /** What waits for the storage, as `--journal-sync`. */
  readonly journalSync?: "100ms" | "actions" | "ack" | undefined
  /** The game's name, to confirm once that it may start on a storage that holds only other games' unfinished rooms, as `--new-game`. */
  readonly newGame?: string | undefined
  /** Confirms once that `hooks` no longer has these members, which the storage has been served with, as `--without` does. */
  readonly without?: ReadonlyArray<"guests" | "onAuth"> | undefined
  /** Undoes the update to this newer version of the game, as `--undo-version`. */
  readonly undoVersion?: number | undefined
  /**
   * How long `close` keeps serving while `PATH/serving` fails, so that a load balancer can notice.
   * @default GAME_STOP_DELAY_MS, or else 2000 if that route was requested in the last minute
   */
  readonly stopDelayMs?: number | undefined
  /**
   * Receives every log entry, including the audit log.
   * @default warnings, errors and the audit log go to standard error
   */
  readonly log?: ((entry: LogEntry) => void) | undefined
}
