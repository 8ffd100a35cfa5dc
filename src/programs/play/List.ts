/**
 * `hostless list`: the games on the local network.
 *
 * It only listens, so no node answers it or mistakes it for a peer.
 */
import { Command, Options } from "@effect/cli"
import { Config, Console, Duration, Effect, Layer, Option } from "effect"
import { randomUUID } from "node:crypto"
import * as DiscoveryUdp from "../../layers/network/discovery/DiscoveryUdp.ts"
import * as NodeIdentityFresh from "../../layers/network/identity/NodeIdentityFresh.ts"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import * as OwnAddress from "../../layers/node/OwnAddress.ts"
import type { Invitation } from "../../protocol/Invitation.ts"
import { Discovery, type OtherGame } from "../../services/Discovery.ts"
import { Application } from "../../services/node/Application.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Ink from "../cli/Ink.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Table from "../cli/Table.ts"
import * as Invitations from "../node/Invitations.ts"

/** A game that is played on this network. */
export interface ListedGame extends OtherGame {
  /** True if it was heard only on loopback, so other machines cannot join it. */
  readonly thisMachineOnly: boolean
}

/** Long enough to hear every node: each announces itself at least every 2 s, ± 20 % (see DiscoveryCore). */
const listenMs = 2_500

/** The games announced on one address during `listenMs`. */
const hear = (address: string, port: number, invitation: Invitation | undefined) => {
  // Use a cluster and an application that no node has, so that every game counts as another game.
  const discovery = DiscoveryUdp.layer({ address, port }).pipe(
    Layer.provide(Layer.mergeAll(
      ClusterConfig.layer({ cluster: randomUUID(), invitation }),
      Application.layer({ name: "hostless-list", version: 1 }),
      NodeIdentityFresh.layer({ name: "list" })
    ))
  )
  return Discovery.pipe(
    Effect.tap(() => Effect.sleep(Duration.millis(listenMs))),
    Effect.flatMap(({ otherGames }) => otherGames),
    Effect.provide(discovery)
  )
}

/** The games on this machine and its network, or only those on the given address. */
const listen = Effect.fnUntraced(
  function*(asked: string | undefined, port: number, invitation: Invitation | undefined) {
    const address = yield* OwnAddress.find(asked)
    // Loopback and the network do not hear each other, so listen on both unless --ip is given.
    const isAlone = Networks.isLoopback(Networks.addressesOf(address)[0])
    const addresses = asked === undefined && !isAlone ? [address, "127.0.0.1"] : [address]
    const heard = yield* Effect.forEach(
      addresses,
      (one) =>
        Effect.map(
          hear(one, port, invitation),
          (games) =>
            games.map((game): ListedGame => ({ ...game, thisMachineOnly: isAlone || Networks.isLoopback(one) }))
        ),
      { concurrency: "unbounded" }
    )
    return heard.flat().sort((a, b) => compare(a.game, b.game) || compare(a.cluster, b.cluster))
  }
)

const compare = (a: string, b: string): number => a < b ? -1 : a > b ? 1 : 0

const options = {
  ip: Options.text("ip").pipe(
    Options.withPseudoName("IP"),
    Options.withDescription("listens on this address only (or GAME_IP; default: the network and loopback)"),
    Options.withFallbackConfig(Config.string("GAME_IP")),
    Options.optional
  ),
  discoveryPort: OptionChecks.integer("discovery-port", 1, 65_535).pipe(
    Options.withPseudoName("PORT"),
    Options.withDescription("the UDP port on which nodes find each other (default: 50000)"),
    Options.withDefault(50_000)
  ),
  join: Invitations.joinOption("lists the private games with this invitation instead of the open ones"),
  json: Options.boolean("json").pipe(Options.withDescription("prints a JSON array"))
}

export const command = Command.make("list", options, (given) =>
  Effect.gen(function*() {
    const games = yield* listen(Option.getOrUndefined(given.ip), given.discoveryPort, given.join?.invitation)
    yield* Console.log(
      given.json ? JSON.stringify(games, null, 2) : describe(games, given.join !== undefined, Ink.ofOutput())
    )
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Lists the games running on this network and on this machine.")
  )

/** Quotes text for a POSIX shell. */
export const quoted = (text: string): string =>
  /^[\p{L}\p{M}\p{N}_.:/-]+$/u.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`

const describe = (games: ReadonlyArray<ListedGame>, isPrivate: boolean, ink: Ink.Ink): string => {
  if (games.length === 0 && isPrivate) return "No game with this invitation found on this network."
  if (games.length === 0) return "No games found. Start one with \"hostless play gather\"."
  return Table.format<ListedGame>(
    [
      { title: "game", cell: (game) => game.game, ink: () => ink.bold },
      { title: "cluster", cell: (game) => game.cluster },
      { title: "nodes", cell: (game) => String(game.nodes), align: "right" },
      { title: "", cell: (game) => game.thisMachineOnly ? "this machine only" : "", ink: () => ink.quiet },
      {
        title: "to join",
        cell: ({ cluster, game, thisMachineOnly }) =>
          `hostless play ${game} --cluster ${quoted(cluster)}`
          + (isPrivate ? " --join INVITATION" : "") + (thisMachineOnly ? " --ip 127.0.0.1" : "")
      }
    ],
    games,
    ink
  ).join("\n")
}
