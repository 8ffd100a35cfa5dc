/** The options shared by all commands that run a node. */
import { Args, type Command, HelpDoc, Options } from "@effect/cli"
import { Config, Effect, Option } from "effect"
import { plainSpelling } from "../../core/data/text/Typed.ts"
import { further } from "../../core/network/admission/Allowances.ts"
import { originOf } from "../../core/network/eventrelay/Origins.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as Embedding from "../../layers/http/Embedding.ts"
import { parse as parseBroker } from "../../layers/network/broker/BrokerUrl.ts"
import type * as LanNode from "../../layers/node/LanNode.ts"
import { roomsMax } from "../../protocol/Event.ts"
import { shardedRoomsMax } from "../../protocol/Limits.ts"
import { type PerAddress, usual } from "../../services/clients/AddressLimits.ts"
import { ofPlayer, ofServer } from "../../services/clients/Capacity.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import { didYouMean } from "../cli/Suggestions.ts"
import * as BackendToken from "./BackendToken.ts"
import * as BuiltInGames from "./BuiltInGames.ts"
import * as Invitations from "./Invitations.ts"
import * as JournalOptions from "./JournalOptions.ts"
import * as OperatorToken from "./OperatorToken.ts"
import * as ProxyOptions from "./ProxyOptions.ts"

const quotaMax = 10_000
const defaultQuotas = { ...usual, ...further }
const quotaNames = Object.keys(defaultQuotas) as ReadonlyArray<keyof PerAddress>

const parseQuota = (text: string): readonly [keyof PerAddress, number] | null => {
  const [, name, digits] = /^([a-z]+)=(\d{1,5})$/.exec(plainSpelling(text)) ?? []
  const known = quotaNames.find((one) => one === name)
  const count = Number(digits)
  return known === undefined || count < 1 || count > quotaMax ? null : [known, count]
}

/** `--per-address WHAT=N`: a node's quotas for each remote address. */
const perAddressOption: Options.Options<Partial<PerAddress>> = OptionChecks.parsedOption(
  Options.repeated(Options.text("per-address")).pipe(
    Options.withPseudoName("WHAT=N"),
    Options.withDescription(
      `a quota for each remote address and account; repeatable (default: ${
        quotaNames.map((name) => `${name}=${defaultQuotas[name]}`).join(", ")
      })`
    )
  ),
  (texts) => {
    const given = texts.map(parseQuota).filter((one) => one !== null)
    return given.length === texts.length ? Object.fromEntries(given) : null
  },
  (texts) =>
    `--per-address takes one of ${quotaNames.join(", ")} and a number up to ${quotaMax}, such as seats=30, not ${
      JSON.stringify(texts.find((text) => parseQuota(text) === null)!.slice(0, 60))
    }.`
)

export const portMax = 65_535

/** Advice for a command that was given no game, or an unknown one. */
export const chooseGame = (command: string): string =>
  `Run "hostless ${command}" with one of these: ${BuiltInGames.names.join(", ")}.`

/** The first argument: a built-in game, or null if there is none. */
export const gameIfAny = (command: string) =>
  Args.text({ name: "game" }).pipe(
    Args.withDescription(`the game to play: ${BuiltInGames.names.join(", ")}, or a file such as ./game.js`),
    Args.optional,
    Args.mapEffect((given): Effect.Effect<AnyGame | null, HelpDoc.HelpDoc> => {
      if (Option.isNone(given)) return Effect.succeed(null)
      const name = given.value
      const lowerCase = name.toLowerCase()
      if (BuiltInGames.isName(lowerCase)) return BuiltInGames.load(lowerCase)
      return Effect.fail(HelpDoc.p(
        /^(?:https?:|h1-)/i.test(name)
          ? `To join a game by its link or invitation, run "hostless ${command} --join LINK".`
          : /[./\\]/.test(name)
          ? `Put the game's file first: hostless ${command} ${name}, then the options.`
          : `Unknown game ${JSON.stringify(name.slice(0, 60))}.${didYouMean(name, BuiltInGames.names)} ${
            chooseGame(command)
          }`
      ))
    })
  )

/** The first argument: a built-in game. */
export const game = (command: string) =>
  Args.mapEffect(
    gameIfAny(command),
    (found) => found === null ? Effect.fail(HelpDoc.p(`No game given. ${chooseGame(command)}`)) : Effect.succeed(found)
  )

export const cluster = OptionChecks.name("cluster").pipe(
  Options.withPseudoName("NAME"),
  Options.withDescription("nodes with the same cluster name and game play together (default: lan)"),
  Options.withDefault("lan")
)

export const ip = Options.text("ip").pipe(
  Options.withPseudoName("IP"),
  Options.withDescription(
    "the address to listen on; use 127.x.y.z to play on one machine (or GAME_IP; default: all of this "
      + "machine's addresses)"
  ),
  Options.withFallbackConfig(Config.string("GAME_IP")),
  Options.optional
)

export const discoveryPort = OptionChecks.integer("discovery-port", 1, portMax).pipe(
  Options.withPseudoName("PORT"),
  Options.withDescription(
    "the UDP port on which nodes find each other; must be the same on all nodes (default: 50000)"
  ),
  Options.withDefault(50_000)
)

/** The link protocol or a broker URL. The error does not echo the value, which may contain a password. */
export const transportIfGiven = (usual: "tcp" | "udp") =>
  OptionChecks.parsedOption(
    Options.text("transport").pipe(
      Options.withPseudoName("NAME|URL"),
      Options.withDescription(
        "how nodes connect: tcp, udp, or a broker such as amqp://USER:PASSWORD@HOST or "
          + `nats://HOST; must be the same on all nodes (or GAME_TRANSPORT; default: ${usual})`
      ),
      Options.withFallbackConfig(Config.string("GAME_TRANSPORT"))
    ),
    (text) => (["tcp", "udp"] as const).find((name) => name === text.toLowerCase()) ?? parseBroker(text),
    () =>
      "--transport takes tcp, udp, amqp://USER:PASSWORD@HOST:PORT/VHOST, nats://USER:PASSWORD@HOST:PORT or "
      + "nats://TOKEN@HOST:PORT, and so does GAME_TRANSPORT. Use amqps:// or tls:// to require TLS."
  ).pipe(Options.withDefault(null))

export const transport = (usual: "tcp" | "udp") => Options.map(transportIfGiven(usual), (given) => given ?? usual)

/** `--allow-embed`, whose default depends on the command. */
export const allowEmbed = (description: string): Options.Options<ReadonlyArray<string>> =>
  OptionChecks.parsedOption(
    Options.repeated(Options.text("allow-embed")),
    (all) => all.every((one) => Embedding.ancestorOf(one) !== null) ? all : null,
    (all) => Embedding.problemOf("--allow-embed", all)!
  ).pipe(Options.withPseudoName("SITE"), Options.withDescription(description))

export const all = {
  name: OptionChecks.optional(
    OptionChecks.name("name"),
    "NAME",
    "this node's name (default: this machine's name)"
  ),
  cluster,
  ...Invitations.options,
  ip,
  discoveryPort,
  httpPort: OptionChecks.optional(
    OptionChecks.integer("http-port", 0, portMax),
    "PORT",
    "the port for the page; 0 picks any free port (default: the first free port from 8080)"
  ),
  peer: OptionChecks.places("peer").pipe(
    Options.withPseudoName("HOST:PORT"),
    Options.withDescription(
      "the address and link port of a node that broadcasts do not reach; repeatable (or GAME_PEERS, comma-separated)"
    )
  ),
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "stores this node's id and rooms here, so that it restarts as the same node, matches survive a shutdown of every machine, and replays are kept"
  ),
  ...JournalOptions.all,
  undoVersion: OptionChecks.optional(
    OptionChecks.integer("undo-version", 2, Number.MAX_SAFE_INTEGER),
    "N",
    "undoes the update to this newer version of the game once no reachable node runs it, even if some nodes are missing"
  ),
  share: Options.boolean("share").pipe(
    Options.withDescription("lets other machines and phones open this node's page, and shows a QR code of its address")
  ),
  origin: ProxyOptions.origin,
  ...ProxyOptions.trust,
  operatorToken: OperatorToken.ofNode,
  backendToken: BackendToken.ofNode,
  perAddress: perAddressOption,
  screensMax: OptionChecks.optional(
    OptionChecks.integer("max-screens", 1, 65_536),
    "N",
    `the maximum number of clients from other machines (default: ${ofPlayer.screens}, or ${ofServer.screens} on a server)`
  ),
  roomsMax: OptionChecks.optional(
    OptionChecks.integer("max-rooms", 1, shardedRoomsMax),
    "N",
    `the maximum number of rooms (default: ${ofPlayer.rooms}, or ${ofServer.rooms} on a server); up to ${shardedRoomsMax} on a storage, and among peers ${roomsMax}`
  ),
  noPreempt: Options.boolean("no-preempt").pipe(
    Options.withDescription("keeps the current host even if this node has a higher id")
  ),
  textbook: Options.boolean("textbook").pipe(
    Options.withDescription(
      "runs the bully election without its shortcut, and logs ELECTION, OK and COORDINATOR at --log-level info"
    )
  ),
  noTrace: Options.boolean("no-trace").pipe(
    Options.withDescription("does not record the trace of the last 30 s that the page and \"hostless trace\" show")
  ),
  quorum: Options.boolean("quorum").pipe(
    Options.withDescription(
      "requires a host to have a majority of the previous epoch's members; must be the same on all nodes"
    )
  ),
  election: OptionChecks.optional(
    Options.choice("election", ["bully", "raft"]),
    "NAME",
    "how the host is elected: bully, or raft, which needs a majority; must be the same on all nodes (default: bully, but raft where serve runs your own game)"
  ),
  wire: Options.choice("wire", ["msgpack", "json"]).pipe(
    Options.withDescription(
      "the encoding of the frames that this node sends; json is useful for debugging (default: msgpack)"
    ),
    Options.withDefault("msgpack" as const)
  ),
  scene: OptionChecks.optional(
    Options.text("scene"),
    "FILE",
    "the scene module for your own game; put its assets in a directory of the same name (scene/ for scene.js)"
  ),
  app: OptionChecks.optional(
    Options.text("app"),
    "DIR",
    "serves your own built app, such as Vite's dist, in place of the built-in page"
  ),
  allowOrigin: OptionChecks.parsedOption(
    Options.repeated(Options.text("allow-origin")),
    (all) => all.every((one) => originOf(one) !== null) ? all : null,
    (all) =>
      `--allow-origin takes an origin, such as https://game.example, not ${
        JSON.stringify(all.find((one) => originOf(one) === null)!.slice(0, 60))
      }.`
  ).pipe(
    Options.withPseudoName("ORIGIN"),
    Options.withDescription("lets an app that is served from this origin connect, if it has the key; repeatable")
  ),
  allowEmbed: allowEmbed("lets this site show the page in a frame; repeatable (default: no other site may)"),
  logFile: OptionChecks.optional(
    Options.text("log-file"),
    "FILE",
    "also logs to this file, as JSON lines; it is rotated at 8 MB and three old files are kept"
  )
}

export type Given = Command.Command.ParseConfig<typeof all>

/** The options that concern the players' page. */
export const pageOptions = (
  given: Pick<
    Given,
    | "allowEmbed"
    | "allowOrigin"
    | "app"
    | "origin"
    | "proxyHeader"
    | "proxyHops"
    | "proxyIp"
    | "scene"
    | "screensMax"
    | "trustProxy"
  >
) => ({
  origin: given.origin[0],
  originAliases: given.origin.slice(1),
  ...ProxyOptions.trusted(given),
  screensMax: Option.getOrUndefined(given.screensMax),
  scene: Option.getOrUndefined(given.scene),
  app: Option.getOrUndefined(given.app),
  allowOrigins: given.allowOrigin,
  allowEmbed: given.allowEmbed
})

/** The invitation of a node that elects its host. */
export const invitationOf = (given: Given, game: AnyGame) =>
  Invitations.choose(
    given,
    game.ordering === "committed"
      ? "raft"
      : Option.contains(given.election, "raft" as const)
      ? "election"
      : "sets-aside"
  )

/** Converts the parsed options to those of the node's layer. */
export const layerOptions = (
  given: Given,
  { address, game, privacy }: { readonly address: string; readonly game: AnyGame; readonly privacy: Invitations.Chosen }
): LanNode.Options => ({
  game,
  address,
  name: Option.getOrUndefined(given.name),
  cluster: given.cluster,
  invitation: privacy.invitation,
  guest: privacy.guest,
  httpPort: Option.getOrUndefined(given.httpPort),
  discoveryPort: given.discoveryPort,
  peers: given.peer,
  dataDir: Option.getOrUndefined(given.dataDir),
  journal: { sync: Option.getOrUndefined(given.journalSync), keep: Option.getOrUndefined(given.journalKeep) },
  undoVersion: Option.getOrUndefined(given.undoVersion),
  share: given.share,
  operatorToken: given.operatorToken,
  backendToken: given.backendToken,
  perAddress: given.perAddress,
  roomsMax: Option.getOrUndefined(given.roomsMax),
  preempt: !given.noPreempt,
  textbook: given.textbook,
  quorum: given.quorum,
  trace: !given.noTrace,
  election: Option.getOrUndefined(given.election),
  format: given.wire,
  ...pageOptions(given)
})
