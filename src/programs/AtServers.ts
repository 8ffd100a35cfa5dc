/** Shared by the commands that connect to a cluster's servers as a thin client: their options, and the client. */
import { type Command, Options } from "@effect/cli"
import { Effect, Layer } from "effect"
import { games } from "../games/index.ts"
import * as GameClientRemote from "../layers/clients/GameClientRemote.ts"
import * as ServerListUdp from "../layers/discovery/ServerListUdp.ts"
import * as NodeOptions from "./NodeOptions.ts"
import * as NodeProgram from "./NodeProgram.ts"
import * as OptionChecks from "./OptionChecks.ts"

export const options = {
  cluster: NodeOptions.cluster,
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

/** The client and the game that the servers run. The layer finishes building once a server has answered. */
export const client = (given: Given) =>
  Layer.unwrapEffect(
    Effect.map(NodeProgram.ownAddress(given), (address) =>
      GameClientRemote.layer({ address, games }).pipe(
        Layer.provide(ServerListUdp.layer({
          address,
          cluster: given.cluster,
          port: given.discoveryPort,
          servers: given.peer
        }))
      ))
  )

/** What to suggest when no server answers. */
export const advice = "Start one with \"hostless serve\". If broadcasts do not reach it, give its address with --peer."
