/** Decides what `serve` runs: a server that keeps its rooms in a storage, or a node of a peer cluster. Pure. */
import { Option } from "effect"
import { isLoopback } from "../../layers/network/sockets/Networks.ts"
import { isRemoteOrigin } from "../../layers/network/sockets/RequestChecks.ts"
import type { Storage } from "../../layers/server/storage/StorageAddress.ts"
import { quoted } from "../play/List.ts"
import type { Chosen } from "../rules/OwnGame.ts"
import type { Asked } from "./ServeOptions.ts"

export type Mode =
  | { readonly _tag: "stored"; readonly storage: Storage }
  /** `selectedBy` is null for a game that runs on peers by default. */
  | { readonly _tag: "peers"; readonly selectedBy: string | null }
  | { readonly _tag: "refused"; readonly detail: string }

/**
 * | Use          | Without `--storage` | With PostgreSQL | With the embedded storage |
 * | ------------ | ------------------- | --------------- | ------------------------- |
 * | `any`        | works               | works           | works                     |
 * | `invitation` | selects peers       | works           | works                     |
 * | `links`      | selects peers       | works           | refused                   |
 * | `unsynced`   | selects peers       | works           | refused                   |
 * | `peers`      | selects peers       | refused         | refused                   |
 * | `database`   | refused             | works           | refused                   |
 */
type Use = "any" | "invitation" | "links" | "unsynced" | "peers" | "database"

/** It names every option, so a new one does not compile until its use is decided. */
const usesOf = ({ join, journalSync, transport, wire }: Asked): Readonly<Record<keyof Asked, Use>> => ({
  election: "peers",
  quorum: "peers",
  peer: "peers",
  transport: transport === "tcp" ? "links" : "peers",
  noPreempt: "peers",
  textbook: "peers",
  wire: wire === "json" ? "peers" : "any",
  journalKeep: "peers",
  relay: "peers",
  relayOnly: "peers",
  stun: "peers",
  turn: "peers",
  turnCredentials: "peers",
  turnPassword: "peers",
  turnUser: "peers",
  join: join?.link === undefined ? "invitation" : "peers",
  private: "invitation",
  controlPort: "links",
  advertise: "database",
  journalSync: Option.contains(journalSync, "off" as const) ? "unsynced" : "any",
  allowEmbed: "any",
  allowOrigin: "any",
  app: "any",
  backendToken: "any",
  clientPort: "any",
  cluster: "any",
  dataDir: "any",
  discoveryPort: "any",
  game: "any",
  httpPort: "any",
  hz: "any",
  ip: "any",
  logFile: "any",
  name: "any",
  newGame: "any",
  // Only peers record a trace.
  noTrace: "any",
  operatorToken: "any",
  origin: "any",
  perAddress: "any",
  proxyHeader: "any",
  proxyHops: "any",
  proxyIp: "any",
  quiet: "any",
  roomsMax: "any",
  scene: "any",
  screensMax: "any",
  server: "any",
  share: "any",
  storage: "any",
  trustProxy: "any",
  undoVersion: "any",
  without: "any"
})

const variables: Partial<Record<keyof Asked, string>> = {
  advertise: "GAME_ADVERTISE",
  join: "GAME_JOIN",
  origin: "GAME_ORIGIN",
  peer: "GAME_PEERS",
  proxyHeader: "GAME_PROXY_HEADER",
  proxyHops: "GAME_PROXY_HOPS",
  proxyIp: "GAME_PROXY_IP",
  transport: "GAME_TRANSPORT"
}

const nameOf = (key: keyof Asked): string => {
  const flag = `--${key.replace(/[A-Z]/g, "-$&").toLowerCase()}`
  return key in variables ? `${flag} (or ${variables[key]})` : flag
}

const isGiven = (value: unknown): boolean =>
  Option.isOption(value) ? Option.isSome(value) : Array.isArray(value) ? value.length > 0 : Boolean(value)

/** The name of the first option that is given and has one of these uses. */
const firstWith = (asked: Asked, ...wanted: ReadonlyArray<Use>): string | null => {
  const uses = usesOf(asked)
  const key = (Object.keys(uses) as Array<keyof Asked>).find((one) => wanted.includes(uses[one]) && isGiven(asked[one]))
  return key === undefined ? null : nameOf(key)
}

/** The option that lets other machines reach the server, if there is one. */
const openedBy = (asked: Asked): string | null => {
  const key = (["share", "trustProxy", "proxyIp", "proxyHops", "proxyHeader"] as const).find((one) =>
    isGiven(asked[one])
  )
  if (key !== undefined) return nameOf(key)
  if (asked.origin.some((url) => isRemoteOrigin(new URL(url).origin))) return nameOf("origin")
  return Option.exists(asked.ip, (ip) => !isLoopback(ip.replace(/^\[(.*)\]$/, "$1"))) ? "--ip (or GAME_IP)" : null
}

const refused = (detail: string): Mode => ({ _tag: "refused", detail })

const onStorage = (asked: Asked, storage: Storage): Mode => {
  const ofPeers = firstWith(asked, "peers")
  if (ofPeers !== null) {
    const reason = Option.isSome(asked.journalKeep)
      ? " A server with a storage keeps no journal. To record replays, give the game \"replays\"."
      : ""
    return refused(
      `${ofPeers} is for a peer cluster, and cannot be combined with --storage (or GAME_STORAGE). Remove one of them.${reason}`
    )
  }
  if (storage !== "embedded") return { _tag: "stored", storage }
  if (firstWith(asked, "unsynced") !== null) {
    return refused(
      "--journal-sync off cannot be combined with the embedded storage, for which moves always wait. Remove it."
    )
  }
  const ofLinks = firstWith(asked, "links", "database")
  return ofLinks === null ? { _tag: "stored", storage } : refused(
    `${ofLinks} is for links between servers, but the embedded storage has only one. Remove it, or use --storage postgres://….`
  )
}

export const modeOf = (asked: Asked, { file, game }: Chosen): Mode => {
  if (Option.isSome(asked.storage)) return onStorage(asked, asked.storage.value)
  const ofDatabase = firstWith(asked, "database")
  if (ofDatabase !== null) {
    return refused(
      `${ofDatabase} needs --storage postgres://…. In a peer cluster, give this server's address to the others with --peer.`
    )
  }
  if (file === undefined || game.ordering === "committed") return { _tag: "peers", selectedBy: null }
  const selectedBy = firstWith(asked, "peers", "links", "unsynced", "invitation")
  if (selectedBy !== null) return { _tag: "peers", selectedBy }
  const opening = Option.isNone(asked.dataDir) ? openedBy(asked) : null
  if (opening === null) return { _tag: "stored", storage: "embedded" }
  const command = `  hostless serve ${quoted(file)} …`
  return refused([
    `With ${opening}, other machines can reach this server, so it needs a lasting place for its rooms. `
    + "Choose a directory (in a container, a volume), or a database:",
    `${command} --data-dir DIR`,
    `${command} --storage postgres://USER:PASSWORD@HOST/DATABASE`
  ].join("\n"))
}
