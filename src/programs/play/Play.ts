/**
 * `hostless play`: one node of a cluster, its page and its bots.
 */
import { Args, Command, Options } from "@effect/cli"
import { Console, Effect, Layer, Option, Schedule, Stream } from "effect"
import { createHash } from "node:crypto"
import { closeSync, openSync, writeSync } from "node:fs"
import { basename } from "node:path"
import * as BotProfiles from "../../core/host/BotProfiles.ts"
import * as BotsPlaying from "../../layers/clients/BotsPlaying.ts"
import { afterMatch } from "../../layers/clients/LateJoin.ts"
import * as FrameAccounts from "../../layers/hosting/backend/FrameAccounts.ts"
import * as ProcessMetrics from "../../layers/hosting/process/ProcessMetrics.ts"
import { retry } from "../../layers/network/queues/Retry.ts"
import * as LanNode from "../../layers/node/LanNode.ts"
import { devVariable } from "../../protocol/DevChannel.ts"
import { mainRoom, type Profile, type SeatToken } from "../../protocol/Ids.ts"
import { awaitsRepair } from "../../protocol/Subscription.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import { Replica } from "../../services/host/Replica.ts"
import { JoinCommand } from "../../services/http/JoinCommand.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ProgramTimes } from "../../services/node/ProgramTimes.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as LogFile from "../cli/LogFile.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Commentary from "../node/Commentary.ts"
import * as Desyncs from "../node/Desyncs.ts"
import * as Introduction from "../node/Introduction.ts"
import * as Invitations from "../node/Invitations.ts"
import * as ModeratorKey from "../node/ModeratorKey.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as ServerOption from "../node/ServerOption.ts"
import * as Timeouts from "../node/Timeouts.ts"
import * as WebRtcOptions from "../node/WebRtcOptions.ts"
import type { Chosen } from "../rules/OwnGame.ts"
import type { DevNode } from "./dev/DevNode.ts"

const botsMax = 128

const options = {
  ...NodeOptions.all,
  ...WebRtcOptions.all,
  server: ServerOption.server,
  linkPort: OptionChecks.optional(
    OptionChecks.integer("link-port", 0, NodeOptions.portMax),
    "PORT",
    "the port for links from other nodes; 0 picks any free port (default: 43234, or 50010 with UDP; any free port if that is taken)"
  ),
  beatPort: OptionChecks.optional(
    OptionChecks.integer("beat-port", 0, NodeOptions.portMax),
    "PORT",
    "the UDP port for heartbeats, in case a firewall needs a fixed one (default: any free port)"
  ),
  transport: NodeOptions.transport("tcp"),
  bots: OptionChecks.integer("bots", 0, botsMax).pipe(
    Options.withPseudoName("N"),
    Options.withDescription(`the number of bots that play on this node, up to ${botsMax} (default: 0)`),
    Options.withDefault(0)
  ),
  headless: Options.boolean("headless").pipe(
    Options.withDescription("does not open a browser; you can still open the page yourself")
  ),
  quiet: Commentary.quiet,
  botLog: OptionChecks.optional(
    Options.text("bot-log"),
    "FILE",
    "appends the bots' inputs and acknowledgements to this file, as JSON lines"
  )
}

interface Played extends Chosen {
  readonly dev?: DevNode
}

const play = (asked: Command.Command.ParseConfig<typeof options> & { readonly game: Played | null }) =>
  Effect.gen(function*() {
    const loadMs = performance.now()
    const dev = asked.game?.dev
    const site = yield* WebRtcOptions.siteOf(asked)
    const chosen = yield* WebRtcOptions.gameOf(site, asked.game)
    if (chosen === null) {
      return yield* new NodeProgram.StartError({ detail: `No game given. ${NodeOptions.chooseGame("play")}` })
    }
    const given = { ...asked, ...chosen, cluster: WebRtcOptions.clusterOf(site, asked.cluster) }
    if (given.bots > 0 && given.game.bot === undefined) {
      return yield* new NodeProgram.StartError({ detail: `${given.game.name} has no bots. Remove --bots.` })
    }
    yield* NodeProgram.check(given, given.game)
    const hooks = yield* ServerOption.layerOf(given.server, given.game, site === null ? "host" : "tabs")
    const address = yield* NodeProgram.ownAddress(given)
    const privacy = yield* NodeOptions.invitationOf(given, given.game)
    const node = LanNode.layer(
      yield* WebRtcOptions.applied(site, {
        rehearse: yield* Timeouts.warmsUp,
        timeouts: yield* Timeouts.fromEnvironment,
        ...NodeOptions.layerOptions(given, { address, game: given.game, privacy }),
        transport: given.transport,
        linkPort: Option.getOrUndefined(given.linkPort),
        beatPort: Option.getOrUndefined(given.beatPort)
      })
    )
    const setup = { ...given, command: "play", gameArgument: given.file ?? given.game.name, address, privacy } as const
    // Other players see this command, so it leaves out where the game's file is on this machine.
    const gameArgument = given.file === undefined ? given.game.name : `./${basename(given.file)}`
    yield* run(setup, dev).pipe(
      // The bots leave and their log is closed before the node ends.
      Effect.scoped,
      Effect.provide(Layer.merge(node, ProcessMetrics.layer)),
      Effect.provide(dev?.layer ?? Layer.empty),
      Effect.provide(
        dev && given.backendToken ? FrameAccounts.layer(given.backendToken, given.game.AccountData) : Layer.empty
      ),
      Effect.provide(hooks),
      Effect.provideService(JoinCommand, Introduction.joinCommand({ ...setup, gameArgument })),
      Effect.provideService(ProgramTimes, { loadMs }),
      Effect.provideService(Moderator, yield* ModeratorKey.own),
      Effect.provide(Desyncs.layer(given.dataDir)),
      RunningNodes.known,
      Effect.provide(yield* LogFile.layerOf(given.logFile))
    )
  }).pipe(Effect.catchAll(ExitCode.complain))

const isDevNode = (): boolean => process.connected === true && process.env[devVariable] !== undefined

const devArgument: Args.Args<Played | null> = Args.mapEffect(
  Args.text({ name: "file" }),
  (file) =>
    Effect.promise(() => import("./dev/DevNode.ts")).pipe(
      Effect.flatMap(({ open }) => open(file)),
      Effect.map((dev) => ({ file, game: dev.game, dev }))
    )
)

/** Builds the command around the argument that supplies its game. */
export const commandOf = (game: Args.Args<Chosen | null>) =>
  Command.make("play", { ...options, game: isDevNode() ? devArgument : game }, play).pipe(
    Command.withDescription("Plays a game with everyone else who starts it on this network.")
  )

export const command = commandOf(Args.map(NodeOptions.gameIfAny("play"), (game) => game && { game }))

const run = Effect.fnUntraced(
  function*(
    given: Pick<Command.Command.ParseConfig<typeof options>, "bots" | "headless" | "botLog"> & Commentary.Setup,
    dev: DevNode | undefined
  ) {
    const record = Option.isSome(given.botLog) ? yield* openBotLog(given.botLog.value) : undefined
    // A dev node reports its address over its channel.
    if (dev !== undefined) {
      return yield* NodeProgram.untilInterrupted(Effect.zipRight(dev.serve, startBots(given.bots, record, "dev")))
    }
    yield* NodeProgram.showPage
    yield* Invitations.show(given.privacy, false)
    yield* Commentary.start(given)
    yield* Effect.forkScoped(adviseIfSuspended)
    if (!given.headless) yield* NodeProgram.openBrowser(yield* NodeProgram.pageToOpen)
    yield* NodeProgram.untilInterrupted(startBots(given.bots, record))
  }
)

/** The log says how to save the match. A developer who has just edited `State` usually wants a new one. */
const adviseIfSuspended = Effect.gen(function*() {
  const { reason } = yield* (yield* GameClient).barred(mainRoom)
  if (!awaitsRepair(reason)) return
  yield* Console.error(
    "hostless: These rules cannot continue the match in the main room. To start a new one, stop all nodes and start "
      + "them without this --data-dir, or raise the game's version and remove its migrations."
  )
})

/** Logs the bots' inputs and acknowledgements as JSON lines. Writes are synchronous, so they survive a kill. */
const openBotLog = (file: string) =>
  Effect.acquireRelease(
    Effect.try({
      try: () => openSync(file, "a"),
      catch: (error) => new NodeProgram.StartError({ detail: ExitCode.unwritable(file, error, "--bot-log") })
    }),
    (handle) => Effect.sync(() => closeSync(handle))
  ).pipe(
    Effect.map((handle) => (entry: BotsPlaying.BotRecord) => void writeSync(handle, `${JSON.stringify(entry)}\n`))
  )

/** Seats the bots one at a time, so that each can choose a name that is not taken. Nodes with the same `owner` have the same bots. */
const startBots = Effect.fnUntraced(function*(many: number, record: BotsPlaying.BotOptions["record"], owner?: string) {
  const replica = yield* Replica
  const { peerId } = yield* NodeIdentity
  const botProfiles: Array<Profile> = []
  for (let i = 0; i < many; i++) {
    // The room exists once there is a host.
    yield* Stream.runHead(replica.shown(mainRoom))
    const seats = (yield* replica.state(mainRoom))?.seats ?? []
    const profile = BotProfiles.choose(peerId, [...seats.map((seat) => seat.profile), ...botProfiles])
    botProfiles.push(profile)
    // Derived from the node's id so that a restarted node reclaims its bots' seats, and from a secret so that clients
    // cannot guess it.
    const token = createHash("sha256").update(`${yield* Moderator} ${owner ?? peerId} ${i}`).digest("hex").slice(
      0,
      32
    ) as SeatToken
    // Any replica can work out that token from the log, so it only names the seat.
    const renewal = { next: yield* ModeratorKey.tokenFor(`bot ${owner ?? peerId} ${i}`), earlier: [] }
    const bot = retry(
      afterMatch(
        mainRoom,
        BotsPlaying.play({ room: mainRoom, profile, token, renewal, ...(record === undefined ? {} : { record }) }),
        Effect.void
      ),
      // A room that has ended is soon replaced.
      {
        while: (error) => error._tag === "SeatError" && (error.reason === "ended" || error.reason === "expired"),
        schedule: Schedule.spaced(1_000)
      }
    )
    yield* Effect.forkScoped(
      Effect.catchAll(bot, (error) => Console.error(`hostless: bot ${profile.name} cannot play: ${error.detail}`))
    )
  }
})
