/** `hostless replay record` and `watch`. Each runs its own node. */
import { Command, Options } from "@effect/cli"
import * as FileSystem from "@effect/platform/FileSystem"
import { Console, Effect, Layer, Option, Stream, Struct } from "effect"
import { randomUUID } from "node:crypto"
import * as LanNode from "../../../layers/node/LanNode.ts"
import { idOf } from "../../../layers/peer/journal/Disk.ts"
import { mainRoom } from "../../../protocol/Ids.ts"
import { Replays } from "../../../services/clients/Replays.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import * as NodeOptions from "../../node/NodeOptions.ts"
import * as NodeProgram from "../../node/NodeProgram.ts"
import * as ServerOption from "../../node/ServerOption.ts"
import * as Files from "./Files.ts"

const recordOptions = {
  game: Options.text("game").pipe(
    Options.withPseudoName("NAME|FILE"),
    Options.withDescription("the game that the cluster plays (default: gather)"),
    Options.withDefault("gather")
  ),
  room: OptionChecks.optional(
    OptionChecks.room,
    "NAME",
    "the room to record (default: main)"
  ),
  seconds: OptionChecks.optional(
    OptionChecks.integer("seconds", 1, 86_400),
    "N",
    "how long to record (default: until the room ends or you press Ctrl-C)"
  ),
  out: Files.out,
  force: Files.force,
  transport: NodeOptions.transport("tcp"),
  server: ServerOption.server,
  ...Struct.pick(NodeOptions.all, "cluster", "join", "ip", "discoveryPort", "peer", "quorum", "election")
}

const unanswered = "No node has been found yet. Give the same --cluster, --transport and --server as the nodes have. "
  + "This command records only peers. For a server with a storage, use \"hostless replay export\"."

export const record = Command.make("record", recordOptions, (given) =>
  Effect.gen(function*() {
    const game = yield* Files.gameOf(given.game)
    if (game.ordering !== "tick") {
      return yield* new Files.ReplayError({ detail: `${game.name} has no ticks, so it has no replays.` })
    }
    // Tabs have a cluster name of their own, which only their nodes on this network share.
    if (given.join?.link !== undefined && given.cluster === ClusterConfig.defaults.cluster) {
      return yield* new Files.ReplayError({
        detail:
          `Tabs record no replays. Join them with "hostless play --join LINK --data-dir DIR", and then export the match.`
      })
    }
    // The recorder is a full node, which may have to host.
    const hooks = yield* ServerOption.layerOf(given.server, game)
    yield* Files.checkTarget(given, { exceptReplays: true })
    const room = Option.getOrElse(given.room, () => mainRoom)
    const recording = Effect.gen(function*() {
      const replica = yield* Replica
      const journal = yield* Journal
      yield* Console.error(`Looking for room ${room} of ${game.name}…`)
      const advise = Effect.zipRight(Effect.delay(Console.error(unanswered), "5 seconds"), Effect.never)
      yield* Effect.raceFirst(Stream.runHead((yield* PeerLinks).changes), advise)
      let { state: last } = yield* Effect.orDie(Effect.flatten(Stream.runHead(replica.shown(room))))
      yield* Console.error("Recording. Press Ctrl-C to stop and save the file.")
      yield* Effect.addFinalizer(() =>
        journal.read(idOf(last)).pipe(
          Effect.flatMap((segments) => Files.write(idOf(last), [{ game, segments }], given)),
          Effect.catchAll(ExitCode.complain)
        )
      )
      yield* Stream.runForEachWhile(replica.shown(room), ({ state }) => Effect.sync(() => !(last = state).ended)).pipe(
        Effect.timeoutOption(Option.getOrElse(given.seconds, () => Infinity) * 1_000)
      )
    })
    yield* Effect.provide(
      Effect.scoped(recording),
      LanNode.headlessLayer({
        ...Struct.pick(given, "cluster", "discoveryPort", "quorum", "transport"),
        game,
        name: "recorder",
        invitation: given.join?.invitation,
        guest: given.join !== undefined,
        address: yield* NodeProgram.ownAddress(given),
        peers: given.peer,
        election: Option.getOrUndefined(given.election),
        preempt: false,
        dataDir: yield* Effect.orDie(
          (yield* FileSystem.FileSystem).makeTempDirectoryScoped({ prefix: "hostless-record-" })
        ),
        journal: { sync: "off", keep: { bytes: Infinity } }
      }).pipe(Layer.provide(hooks))
    )
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Joins a cluster as a node without players and records a room's replay.")
  )

const watchOptions = {
  file: Files.file,
  game: Files.game,
  headless: Options.boolean("headless").pipe(
    Options.withDescription("prints the page's address without opening a browser")
  ),
  ...Struct.pick(NodeOptions.all, "scene", "httpPort", "share", "ip")
}

export const watch = Command.make("watch", watchOptions, (given) =>
  Effect.gen(function*() {
    const { game, replay } = yield* Files.readAnyway(given.file, given.game)
    const showing = Effect.gen(function*() {
      yield* (yield* Replays).open(replay, "featured")
      yield* NodeProgram.showPage
      if (!given.headless) yield* NodeProgram.openBrowser(yield* NodeProgram.pageToOpen)
    })
    yield* Effect.provide(
      NodeProgram.untilInterrupted(showing),
      LanNode.layer({
        game,
        // A random cluster name keeps this node from joining others.
        cluster: randomUUID(),
        address: given.share ? yield* NodeProgram.ownAddress(given) : "127.0.0.1",
        linkPort: 0,
        share: given.share,
        httpPort: Option.getOrUndefined(given.httpPort),
        scene: Option.getOrUndefined(given.scene)
      })
    )
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Plays a replay in the browser, with a timeline.")
  )
