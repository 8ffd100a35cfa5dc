/** The lines that a node prints when it starts: what is running, which address is for whom, and how to stop. */
import { Option } from "effect"
import { resolve } from "node:path"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import { quoted } from "../play/List.ts"
import type * as Invitations from "./Invitations.ts"
import type * as NodeOptions from "./NodeOptions.ts"

/** What other nodes need to know about this one in order to join it. */
export interface Setup extends Pick<NodeOptions.Given, "cluster" | "discoveryPort" | "election" | "quorum"> {
  readonly command: "play" | "serve"
  /** The name of a built-in game, or the file of the user's own. */
  readonly gameArgument: string
  readonly transport: "tcp" | "udp" | { readonly name: string }
  /** The address that the node listens on. */
  readonly address: string
  readonly privacy: Invitations.Chosen
  readonly join?: Invitations.Joining | undefined
  readonly relay?: ReadonlyArray<string>
  /** Undefined in a peer cluster. */
  readonly storage?: "embedded" | "PostgreSQL" | undefined
  /** The embedded storage's file. */
  readonly storageFile?: string | null
  /** The option that has selected the peer cluster for a game that would otherwise run on a storage. */
  readonly selectedBy?: string | null
  readonly share?: boolean
  readonly app?: Option.Option<string>
  readonly dataDir?: Option.Option<string>
  readonly peer?: ReadonlyArray<string>
  readonly server?: Option.Option<string>
}

export interface Running {
  readonly game: string
  readonly name: string
  readonly page: string
  readonly isShared: boolean
  readonly hasAccounts?: boolean
  /** Set if the owner's link was not printed: the file that holds it, or null if none could be written. */
  readonly keyFile?: string | null | undefined
}

const isPrivate = ({ privacy }: Setup): boolean => privacy.invitation !== undefined
const hasServerFile = ({ server = Option.none() }: Setup): boolean => Option.isSome(server)

/** The options by which `play`, `serve` and `join` find each other. */
const discoveryOptions = ({ address, cluster, discoveryPort }: Setup): ReadonlyArray<string> => [
  ...cluster === "lan" ? [] : ["--cluster", quoted(cluster)],
  ...discoveryPort === 50_000 ? [] : ["--discovery-port", String(discoveryPort)],
  ...Networks.isLoopback(address) ? ["--ip", address] : []
]

/** It is shown to players, so it holds neither a broker's credentials nor the invitation. */
const nodeCommand = (setup: Setup): string => {
  const { command, election, gameArgument, quorum, transport } = setup
  const link = typeof transport === "string" ? transport : quoted(transport.name)
  return [
    "hostless",
    command,
    ...command === "play" ? [] : ["--game"],
    quoted(gameArgument),
    ...hasServerFile(setup) ? ["--server", "SERVER_FILE"] : [],
    ...isPrivate(setup) ? ["--join", setup.join?.link === undefined ? "INVITATION" : "LINK"] : [],
    ...(setup.relay ?? []).flatMap((url) => ["--relay", quoted(url)]),
    ...discoveryOptions(setup),
    ...link === (command === "play" ? "tcp" : "udp") ? [] : ["--transport", link],
    ...quorum ? ["--quorum"] : [],
    ...election._tag === "Some" ? ["--election", election.value] : []
  ].join(" ")
}

/** A server with a new disk must be given its peers, or it may found a second cluster. */
const serverCommand = (setup: Setup): string => {
  const { dataDir = Option.none(), peer = [], transport } = setup
  if (Option.isNone(dataDir)) return nodeCommand(setup)
  const peers = peer.length > 0 || typeof transport === "object" ? peer.map((one) => quoted(one)) : ["EACH_SERVER"]
  return [nodeCommand(setup), "--data-dir NEW_DIRECTORY", ...peers.map((one) => `--peer ${one}`)].join(" ")
}

/** The command with which another player joins. */
export const joinCommand = (setup: Setup): string =>
  setup.command === "play"
    ? nodeCommand(setup)
    : ["hostless join", ...isPrivate(setup) ? ["--player-key", "PLAYER_KEY"] : [], ...discoveryOptions(setup)].join(" ")

const accessOf = (setup: Setup): string =>
  isPrivate(setup)
    ? "private: a node needs the invitation, and links are encrypted."
    : setup.storage === "PostgreSQL"
    ? "closed: a server needs the database, and links are encrypted."
    : setup.storage === "embedded"
    ? "closed to other servers."
    : typeof setup.transport === "object"
    ? "open to everybody who can use the broker, which can read all traffic. To change that, add --private."
    : `open to everybody ${
      Networks.isLoopback(setup.address) ? "on this machine" : "on the network"
    }, without encryption. `
      + "To change that, add --private."

const continuation = ({ command, election, quorum, storage }: Setup): string =>
  storage === "embedded"
    ? "when you start the server again"
    : `on any other ${command === "play" ? "nodes" : "servers"}${
      quorum || Option.contains(election, "raft" as const) ? ", if they are a majority" : ""
    }`

/** Where the embedded storage is, or why your own game has none. */
const roomsOf = ({ dataDir = Option.none(), selectedBy, storageFile }: Setup): ReadonlyArray<string> => {
  if (storageFile) return [`Rooms are saved in ${resolve(storageFile)}`]
  if (!selectedBy) return []
  const place = Option.isSome(dataDir) ? `saves its rooms in ${dataDir.value}` : "saves nothing without --data-dir"
  return [`${selectedBy} selects a peer cluster. This server ${place}.`]
}

const ownerAdvice = ({ keyFile, page }: Running): string =>
  keyFile === undefined
    ? `open the full ${new URL(page).host} address above. Keep it private: it contains your key.`
    : `the address above is for players. ${
      keyFile === null
        ? "To administer this node, set GAME_OPERATOR_TOKEN."
        : `The owner's link is on the first line of ${keyFile}`
    }`

export const lines = (setup: Setup, running: Running): ReadonlyArray<string> => {
  const { game, hasAccounts = false, isShared, name } = running
  const isLocal = Networks.isLoopback(setup.address)
  const where = isLocal ? "in another terminal on this machine" : "on another machine in this network"
  const hasLink = setup.join?.link !== undefined
  const browsers = hasLink
    ? "open the game's link."
    : isShared
    ? "scan the QR code above, or open the address below it."
    : isLocal
    ? `cannot connect, because this node listens on ${setup.address} only.`
    : setup.share
    ? "cannot connect until this machine is on a network."
    : "choose Invite on the page, or restart with --share."
  const others: ReadonlyArray<readonly [string, string]> = setup.command === "play"
    ? [["Other players", `${hasLink ? "open the game's link, or run" : `run this ${where}`}: ${joinCommand(setup)}`]]
    : [
      [
        "Players",
        hasAccounts || Option.isSome(setup.app ?? Option.none())
          ? "open your app in a browser."
          : `run this ${where}: ${joinCommand(setup)}`
      ],
      [
        "More servers",
        setup.storage === "embedded"
          ? "need a shared database. Give all of them --storage postgres://…."
          : setup.storage === "PostgreSQL"
          ? `start them with the same --game, ${hasServerFile(setup) ? "--server, " : ""}--cluster and --storage${
            isPrivate(setup) ? ", and --join INVITATION" : ""
          }.`
          : serverCommand(setup)
      ]
    ]
  const rows = [
    ["You", ownerAdvice(running)],
    ...others,
    ["Phones", browsers],
    ["Access", `${hasAccounts ? "Your server file admits players. For nodes, the cluster is " : ""}${accessOf(setup)}`],
    ["To stop", `press Ctrl-C. The game continues ${continuation(setup)}.`]
  ]
  const role = setup.command === "play" ? `Running ${game} on node` : `Serving ${game} as server`
  return [
    `${role} "${name}" in ${isPrivate(setup) ? "private " : ""}cluster "${setup.cluster}".`,
    ...rows.map(([who, what]) => `  ${`${who}:`.padEnd(15)}${what}`),
    ...roomsOf(setup)
  ]
}

/** What it takes for other machines to reach a page that they cannot. */
const sharing = ({ address, dataDir = Option.none(), share, storage }: Setup): string =>
  share
    ? Networks.isLoopback(address) ? "choose another --ip (or GAME_IP)" : "connect this one to a network"
    : storage === "embedded" && Option.isNone(dataDir)
    ? "use --share and --data-dir"
    : "use --share"

/** What follows a server's two links in a terminal. */
export const brief = (setup: Setup, { game, hasAccounts = false, isShared }: Running): ReadonlyArray<string> => [
  `Serving ${game}. ${isShared ? "" : `To let other machines connect, ${sharing(setup)}. `}Press Ctrl-C to stop.`,
  ...roomsOf(setup),
  ...isPrivate(setup) || setup.storage !== undefined || Networks.isLoopback(setup.address)
    ? []
    : [`${hasAccounts ? "Your server file admits players. For nodes, the" : "The"} cluster is ${accessOf(setup)}`]
]
