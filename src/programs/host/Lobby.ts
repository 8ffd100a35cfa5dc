/**
 * `hostless lobby`: assigns ids, rooms, sides and starting coordinates to players who connect through a broker, and
 * sends the whole list to everyone. With `--as NAME` it joins such a lobby instead and prints what it receives.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option, Stream } from "effect"
import * as BrokerTransport from "../../layers/network/broker/BrokerTransport.ts"
import * as Lobby from "../../layers/network/broker/Lobby.ts"
import type { LobbyMember } from "../../protocol/Lobby.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Ink from "../cli/Ink.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Table from "../cli/Table.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"

const options = {
  cluster: NodeOptions.cluster,
  transport: NodeOptions.transport("tcp"),
  seats: OptionChecks.count("seats", 1, 16, 4, "players per room"),
  as: OptionChecks.optional(OptionChecks.name("as"), "NAME", "joins the lobby under this name instead of running it"),
  json: Options.boolean("json").pipe(Options.withDescription("prints each list as a line of JSON (implied by --as)"))
}

const describe = (members: ReadonlyArray<LobbyMember>, ink: Ink.Ink): string =>
  members.length === 0
    ? "The lobby is empty."
    : Table.format<LobbyMember>(
      [
        { title: "id", cell: ({ place }) => `${place.id}`, align: "right" },
        { title: "name", cell: ({ name }) => name, ink: () => ink.bold },
        { title: "room", cell: ({ place }) => place.room },
        { title: "side", cell: ({ place }) => place.side },
        { title: "starts at", cell: ({ place }) => `${place.x.toFixed(2)}, ${place.y.toFixed(2)}` }
      ],
      members,
      ink
    ).join("\n")

export const command = Command.make("lobby", options, (given) =>
  Effect.gen(function*() {
    const { as, cluster, json, seats, transport } = given
    if (typeof transport !== "object") {
      return yield* new NodeProgram.StartError({
        detail: "A lobby needs a broker. Give its URL with --transport or GAME_TRANSPORT. "
          + "Without a broker, nodes find each other and need no lobby."
      })
    }
    const written = (value: unknown) => Console.log(JSON.stringify(value))
    const running = Option.isSome(as)
      ? Effect.flatMap(Lobby.join({ cluster, name: as.value }), (lists) => Stream.runForEach(lists, written))
      : Effect.flatMap(
        Lobby.run({ cluster, seats }),
        (lists) =>
          Stream.runForEach(lists, (list) => json ? written(list) : Console.log(describe(list, Ink.ofOutput())))
      )
    yield* Effect.scoped(running).pipe(Effect.provide(BrokerTransport.layer(transport)))
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription(
      "Assigns rooms and sides to players who connect through a broker, and sends them the player list."
    )
  )
