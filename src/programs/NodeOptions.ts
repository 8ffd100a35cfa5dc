/** What every node can be told, whatever it is for. */
import { Args, type Command, HelpDoc, Options } from "@effect/cli"
import { Config, Effect, Option } from "effect"
import { isIP } from "node:net"
import type { AnyGame } from "../games/Game.ts"
import { games } from "../games/index.ts"
import { parse as parseBroker } from "../layers/broker/BrokerUrl.ts"
import type * as LanNode from "../layers/node/LanNode.ts"
import { outsideOf } from "../layers/screens/Doorkeeper.ts"
import { roomsMax } from "../protocol/Event.ts"
import { ofPlayer, ofServer } from "../services/Capacity.ts"
import { meant } from "./Guess.ts"
import * as JournalOptions from "./JournalOptions.ts"
import * as OptionChecks from "./OptionChecks.ts"
import * as PerAddress from "./PerAddress.ts"

export const portMax = 65_535

/** A game that comes with the program, as the first argument. */
export const game = (command: string) =>
  Args.text({ name: "game" }).pipe(
    Args.withDescription(`what to play: ${Object.keys(games).join(", ")}, or the file of your own game, as ./game.js`),
    Args.optional,
    Args.mapEffect((name): Effect.Effect<AnyGame, HelpDoc.HelpDoc> => {
      const found = Option.isSome(name) && Object.hasOwn(games, name.value) ? games[name.value] : undefined
      if (found !== undefined) return Effect.succeed(found)
      if (Option.isSome(name) && /[./\\]/.test(name.value)) {
        return Effect.fail(
          HelpDoc.p(`The file of a game comes first: hostless ${command} ${name.value}, then options.`)
        )
      }
      const what = Option.isSome(name)
        ? `There is no game ${JSON.stringify(name.value.slice(0, 60))}.${meant(name.value, Object.keys(games))}`
        : "Play what?"
      return Effect.fail(HelpDoc.p(
        `${what} Say "hostless ${command}" and one of these: ${Object.keys(games).join(", ")}.`
      ))
    })
  )

export const cluster = OptionChecks.name("cluster").pipe(
  Options.withPseudoName("NAME"),
  Options.withDescription("nodes with the same cluster name and game play together; by default lan"),
  Options.withDefault("lan")
)

export const ip = Options.text("ip").pipe(
  Options.withPseudoName("IP"),
  Options.withDescription(
    "the only address that this node is reached at, or GAME_IP; by default each that this machine has; 127.x.y.z for play on "
      + "one machine"
  ),
  Options.withFallbackConfig(Config.string("GAME_IP")),
  Options.optional
)

export const discoveryPort = OptionChecks.integer("discovery-port", 1, portMax).pipe(
  Options.withPseudoName("PORT"),
  Options.withDescription("the UDP port that nodes call each other on, the same for all; by default 50000"),
  Options.withDefault(50_000)
)

/** What links run over, or a broker; what was given is not repeated, since it may hold a password. */
export const transport = (usual: "tcp" | "udp") =>
  OptionChecks.understood(
    Options.text("transport").pipe(
      Options.withPseudoName("NAME|URL"),
      Options.withDescription(
        "what links run over, the same for all nodes of a cluster: tcp, udp, or a broker as amqp://USER:PASSWORD@HOST or "
          + `nats://HOST; or GAME_TRANSPORT; by default ${usual}`
      ),
      Options.withFallbackConfig(Config.string("GAME_TRANSPORT")),
      Options.withDefault(usual as string)
    ),
    (text) => text === "tcp" || text === "udp" ? text : parseBroker(text),
    () => "--transport takes tcp, udp, amqp://USER:PASSWORD@HOST:PORT/VHOST or nats://USER:PASSWORD@HOST:PORT."
  )

export const all = {
  name: OptionChecks.optional(
    OptionChecks.name("name"),
    "NAME",
    "what others call this node; by default the machine's name"
  ),
  cluster,
  ip,
  discoveryPort,
  httpPort: OptionChecks.optional(
    OptionChecks.integer("http-port", 0, portMax),
    "PORT",
    "the page's port; by default the first free one from 8080; 0 takes any"
  ),
  peer: OptionChecks.places("peer").pipe(
    Options.withPseudoName("HOST:PORT"),
    Options.withDescription(
      "a node that broadcast does not reach, and its link port; may be repeated; or GAME_PEERS, with commas"
    )
  ),
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "keeps this node's id and its rooms here: it returns as the same node, a match outlives all its machines, and there are replays"
  ),
  ...JournalOptions.all,
  share: Options.boolean("share").pipe(
    Options.withDescription("lets other machines and phones open this node's page, and shows a QR code of its address")
  ),
  origin: OptionChecks.optional(
    OptionChecks.parsed(
      "origin",
      "the address of a page, such as https://game.example/pong/",
      (text) => outsideOf(text)?.href ?? null
    ),
    "URL",
    "the address that players open, where a proxy stands before this node's page; it may bring TLS and a path"
  ),
  trustProxy: Options.boolean("trust-proxy").pipe(
    Options.withDescription(
      "takes clients' addresses from the proxy at this machine that stands before the page (X-Forwarded-For or Forwarded); then nobody who comes "
        + "from this machine has more rights than others"
    )
  ),
  proxyIp: OptionChecks.understood(
    Options.repeated(Options.text("proxy-ip")),
    (all) => all.every((one) => isIP(one) !== 0) ? all : null,
    (all) =>
      `--proxy-ip takes an address, such as 10.0.0.2, not ${
        JSON.stringify(all.find((one) => isIP(one) === 0)!.slice(0, 60))
      }.`
  ).pipe(
    Options.withPseudoName("IP"),
    Options.withDescription("as --trust-proxy, and this address is such a proxy too; may be repeated")
  ),
  perAddress: PerAddress.option,
  screensMax: OptionChecks.optional(
    OptionChecks.integer("max-screens", 1, 65_536),
    "N",
    `the most screens of other machines, one more is turned away; by default ${ofPlayer.screens}, of a server ${ofServer.screens}`
  ),
  roomsMax: OptionChecks.optional(
    OptionChecks.integer("max-rooms", 1, roomsMax),
    "N",
    `the most rooms, who wants another is told to play in one of them; by default ${ofPlayer.rooms}, of a server ${ofServer.rooms}`
  ),
  noPreempt: Options.boolean("no-preempt").pipe(
    Options.withDescription("leaves a host in place although this node has a higher id")
  ),
  noTrace: Options.boolean("no-trace").pipe(
    Options.withDescription("keeps no trace of the last 30 s, which pages and \"hostless trace\" show")
  ),
  quorum: Options.boolean("quorum").pipe(
    Options.withDescription("a host needs a majority of the last reign's members; the same for all nodes of a cluster")
  ),
  election: OptionChecks.optional(
    Options.choice("election", ["bully", "raft"]),
    "NAME",
    "who hosts, the same for all nodes of a cluster: bully (by default), or raft, the leader of a majority"
  ),
  wire: Options.choice("wire", ["msgpack", "json"]).pipe(
    Options.withDescription("how this node writes frames, msgpack by default; json is readable for who debugs"),
    Options.withDefault("msgpack" as const)
  ),
  scene: OptionChecks.optional(
    Options.text("scene"),
    "FILE",
    "a scene module, for a game of your own; what it needs lies in a directory of its name: scene/ for scene.js"
  ),
  logFile: OptionChecks.optional(
    Options.text("log-file"),
    "FILE",
    "what happens is written here, a JSON line each; at 8 MB a new file is begun, and the last three are kept"
  )
}

export type Given = Command.Command.ParseConfig<typeof all>

/** What a page for players takes of it. */
export const pageOptions = (given: Pick<Given, "origin" | "proxyIp" | "scene" | "screensMax" | "trustProxy">) => ({
  origin: Option.getOrUndefined(given.origin),
  proxies: given.trustProxy || given.proxyIp.length > 0 ? given.proxyIp : undefined,
  screensMax: Option.getOrUndefined(given.screensMax),
  scene: Option.getOrUndefined(given.scene)
})

/** What the node's layer takes of it. */
export const layerOptions = (
  given: Given,
  { address, game }: { readonly address: string; readonly game: AnyGame }
): LanNode.Options => ({
  game,
  address,
  name: Option.getOrUndefined(given.name),
  cluster: given.cluster,
  httpPort: Option.getOrUndefined(given.httpPort),
  discoveryPort: given.discoveryPort,
  peers: given.peer,
  dataDir: Option.getOrUndefined(given.dataDir),
  journal: { sync: Option.getOrUndefined(given.journalSync), keep: Option.getOrUndefined(given.journalKeep) },
  share: given.share,
  perAddress: given.perAddress,
  roomsMax: Option.getOrUndefined(given.roomsMax),
  preempt: !given.noPreempt,
  quorum: given.quorum,
  trace: !given.noTrace,
  election: Option.getOrUndefined(given.election),
  format: given.wire,
  ...pageOptions(given)
})
