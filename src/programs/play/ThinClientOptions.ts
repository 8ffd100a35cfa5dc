/** Shared by the commands that connect to a cluster's servers as a thin client: their options, and the client. */
import { type Command, Options } from "@effect/cli"
import { Effect, Either, Layer } from "effect"
import * as GameClientRemote from "../../layers/clients/GameClientRemote.ts"
import * as ServerListUdp from "../../layers/network/discovery/ServerListUdp.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import { games } from "../../showcase/games/BuiltIn.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as SecretOption from "../cli/SecretOption.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"

const playerKey = SecretOption.make({
  name: "player-key",
  variable: "GAME_PLAYER_KEY",
  placeholder: "KEY",
  noun: "player key",
  description: "the key that the servers of a private cluster print (p1-…)",
  parse: (text, source) => Either.mapLeft(Invitation.parsePlayerKey(text), (problem) => `${source}: ${problem}`)
})

export const options = {
  cluster: NodeOptions.cluster,
  playerKey,
  ip: NodeOptions.ip,
  discoveryPort: NodeOptions.discoveryPort,
  peer: OptionChecks.places("peer").pipe(
    Options.withPseudoName("HOST:PORT"),
    Options.withDescription(
      "the address and client port of a server that broadcasts do not reach; repeatable (or GAME_PEERS, comma-separated)"
    )
  )
}

export type Given = Command.Command.ParseConfig<typeof options>

export const serverList = ({ cluster, discoveryPort, peer, playerKey }: Given, address: string) =>
  ServerListUdp.layer({ address, cluster, playerKey, port: discoveryPort, servers: peer })

/** The client and the game that the servers run. The layer finishes building once a server has answered. */
export const client = (given: Given) =>
  Layer.unwrapEffect(
    Effect.map(
      NodeProgram.ownAddress(given),
      (address) =>
        GameClientRemote.layer({ address, games, playerKey: given.playerKey }).pipe(
          Layer.provide(serverList(given, address))
        )
    )
  )

/** What to suggest when no server answers. */
export const advice = ({ playerKey }: Given): string =>
  "Start one with \"hostless serve\". If broadcasts do not reach it, give its address with --peer. "
  + (playerKey === undefined
    ? "A private cluster answers only with --player-key."
    : "With a player key, only the servers of that private cluster answer.")
