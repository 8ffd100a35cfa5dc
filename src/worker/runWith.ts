/** Runs a `TabNode` for the page that started this Worker. */
import { Cause, Effect, Exit, Logger, LogLevel, Mailbox, Predicate, Redacted, Stream } from "effect"
import { type FromWorker, listen, type Start, type ToWorker } from "../client/tab/Messages.ts"
import { majority } from "../core/raft/Quorum.ts"
import { expectsPeers, type Facts } from "../core/tab/Joining.ts"
import type { AnyGame } from "../games/Game.ts"
import { prepare } from "../games/Prepare.ts"
import * as Store from "../layers/tab/Store.ts"
import * as StoreIndexedDb from "../layers/tab/StoreIndexedDb.ts"
import type { TabEngine } from "../layers/tab/TabEngines.ts"
import * as TabNode from "../layers/tab/TabNode.ts"
import * as WebRtcWorker from "../layers/webrtc/WebRtcWorker.ts"
import type { NetworkReport } from "../protocol/NetworkReport.ts"
import { ClusterMembers, MembersError } from "../services/ClusterMembers.ts"
import { type ClusterView, GameClient } from "../services/GameClient.ts"
import { errand, Organs } from "../services/Organs.ts"
import { Screens } from "../services/Screens.ts"
import { TabPresence } from "../services/TabPresence.ts"
import { carryOut } from "./Orders.ts"
import * as PortClients from "./PortClients.ts"

/** Gives the client's last message, such as giving up its seat, time to reach the host. */
const lingerMs = 200

const post = (message: FromWorker): void => postMessage(message, {})

/** Only the page can make peer connections. */
const probe = Effect.async<NetworkReport>((resume) => {
  const { port1, port2: port } = new MessageChannel()
  listen<NetworkReport>(port1, (report) => {
    port1.close()
    resume(Effect.succeed(report))
  })
  postMessage({ _tag: "probe", port } satisfies FromWorker, { transfer: [port] })
})

const factsOf = ({ diagnoses = [], host, missing, nodes, voters = 0 }: ClusterView): Partial<Facts> => ({
  diagnoses,
  hasHost: host !== null,
  linked: nodes.length - 1,
  majority: missing === undefined ? null : { open: voters - missing.length, needed: majority(voters), of: voters }
})

const run = Effect.fnUntraced(
  function*(engine: TabEngine, game: AnyGame, start: Start, inbox: Mailbox.Mailbox<ToWorker>) {
    yield* Effect.promise(() => prepare(game))
    const saved = yield* Effect.orElseSucceed(StoreIndexedDb.open(start.database), () => null)
    let { tab } = start
    let facts: Facts = {
      relays: [],
      heard: 0,
      failed: 0,
      linked: 0,
      hasHost: false,
      majority: null,
      diagnoses: [],
      routes: null
    }
    let isRunning = false
    const learn = (news: Partial<Facts>): void => {
      facts = { ...facts, ...news }
      if (isRunning) post({ _tag: "facts", facts, isSaved: saved !== null })
    }

    const serve = Effect.gen(function*() {
      const screens = yield* Screens
      const { cluster } = yield* GameClient
      isRunning = true
      yield* errand("progress reports", Stream.runForEach(cluster, (view) => Effect.sync(() => learn(factsOf(view)))))
      for (let next = yield* inbox.take; next._tag !== "stop"; next = yield* inbox.take) {
        if (next._tag === "tab") tab = next.tab
        else if (next._tag === "client") PortClients.attach(screens, next.port)
        else if (next._tag === "order") {
          const { port } = next
          yield* errand("order", Effect.map(carryOut(next), (answer) => port.postMessage(answer, [])))
        }
      }
      yield* Effect.sleep(lingerMs)
    })

    const node = TabNode.layer({
      ...start,
      engine,
      game,
      invitation: Redacted.make(start.invitation),
      isConnecting: () => expectsPeers(facts),
      store: saved ?? Store.inMemory(),
      transport: WebRtcWorker.layer({ port: start.bridge, onProgress: learn, probe })
    })
    yield* Effect.scoped(serve).pipe(
      Effect.raceFirst(Effect.flatMap(Organs, ({ failure }) => failure)),
      Effect.raceFirst(Effect.flatMap(ClusterMembers, ({ excluded }) => excluded)),
      Effect.provide(node),
      Effect.provideService(TabPresence, () => tab)
    )
  },
  Effect.scoped
)

const endOf = (exit: Exit.Exit<void, unknown>): FromWorker => {
  if (Exit.isSuccess(exit)) return { _tag: "stopped", failure: null, isRefused: false }
  const error = Cause.squash(exit.cause)
  const isRefused = error instanceof MembersError
  const detail = String(Predicate.hasProperty(error, "detail") ? error.detail : error)
  return {
    _tag: "stopped",
    isRefused,
    failure: isRefused ? "The moderator has locked this game or removed this tab." : detail
  }
}

export const runWith = (engine: TabEngine, game: AnyGame | Promise<AnyGame>): void => {
  const inbox = Effect.runSync(Mailbox.make<ToWorker>())
  addEventListener("message", ({ data }: MessageEvent<ToWorker>) => inbox.unsafeOffer(data))
  const program = Effect.gen(function*() {
    const rules = yield* Effect.promise(async () => game)
    yield* run(engine, rules, (yield* inbox.take) as Start, inbox)
  })
  Effect.runFork(Logger.withMinimumLogLevel(program, LogLevel.Warning)).addObserver((exit) => post(endOf(exit)))
}
