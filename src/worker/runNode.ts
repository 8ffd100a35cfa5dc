/** Runs a `TabNode` for the page that started this Worker. */
import { Cause, Effect, Exit, Logger, LogLevel, Mailbox, Predicate, Redacted, Schema, Stream } from "effect"
import type { FromWorker, Order, Start, ToWorker } from "../client/tab/Messages.ts"
import { majority } from "../core/raft/Quorum.ts"
import type { Facts } from "../core/tab/Joining.ts"
import type { AnyGame } from "../games/Game.ts"
import { prepare } from "../games/Prepare.ts"
import * as Store from "../layers/tab/Store.ts"
import * as StoreIndexedDb from "../layers/tab/StoreIndexedDb.ts"
import * as TabNode from "../layers/tab/TabNode.ts"
import * as WebRtcWorker from "../layers/webrtc/WebRtcWorker.ts"
import { RoomId } from "../protocol/Ids.ts"
import { Measure } from "../protocol/Moderation.ts"
import { Election } from "../services/Election.ts"
import { type ClusterView, GameClient } from "../services/GameClient.ts"
import { errand, Organs } from "../services/Organs.ts"
import { Screens } from "../services/Screens.ts"
import { TabPresence } from "../services/TabPresence.ts"
import * as PortClients from "./PortClients.ts"

/** Gives the client's last message, such as giving up its seat, time to reach the host. */
const lingerMs = 200

const post = (message: FromWorker): void => postMessage(message, {})

const readModeration = Schema.decode(Schema.parseJson(Schema.Struct({ room: RoomId, measure: Measure })))

const carryOut = Effect.fnUntraced(function*({ body, what }: Order) {
  if (what === "recover") return (yield* (yield* Election).recover) ? null : "This node is not waiting for anyone."
  if (what !== "moderate") return "A node in a tab cannot do that."
  const { measure, room } = yield* Effect.mapError(readModeration(body), () => ({ detail: "Invalid request." }))
  return yield* Effect.as((yield* GameClient).moderate(room, measure), null)
}, Effect.catchAll(({ detail }) => Effect.succeed(detail)))

const factsOf = ({ host, missing, nodes, voters = 0 }: ClusterView): Partial<Facts> => ({
  hasHost: host !== null,
  linked: nodes.length - 1,
  majority: missing === undefined ? null : { open: voters - missing.length, needed: majority(voters), of: voters }
})

const run = Effect.fnUntraced(function*(game: AnyGame, start: Start, inbox: Mailbox.Mailbox<ToWorker>) {
  yield* Effect.promise(() => prepare(game))
  const saved = yield* Effect.orElseSucceed(StoreIndexedDb.open(start.database), () => null)
  let { tab } = start
  let facts: Facts = { relays: [], heard: 0, failed: 0, linked: 0, hasHost: false, isRefused: false, majority: null }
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
        yield* errand("order", Effect.map(carryOut(next), (problem) => port.postMessage(problem, [])))
      }
    }
    yield* Effect.sleep(lingerMs)
  })

  const node = TabNode.layer({
    ...start,
    game,
    invitation: Redacted.make(start.invitation),
    store: saved ?? Store.inMemory(),
    transport: WebRtcWorker.layer({ port: start.bridge, onProgress: learn })
  })
  yield* Effect.raceFirst(Effect.scoped(serve), Effect.flatMap(Organs, ({ failure }) => failure)).pipe(
    Effect.provide(node),
    Effect.provideService(TabPresence, () => tab)
  )
}, Effect.scoped)

const describe = (cause: Cause.Cause<unknown>): string => {
  const error = Cause.squash(cause)
  return String(Predicate.hasProperty(error, "detail") ? error.detail : error)
}

/** Call it once, at the top level of a Worker's module and before any `await`, so that it gets the first message. */
export const runNode = (game: AnyGame | Promise<AnyGame>): void => {
  const inbox = Effect.runSync(Mailbox.make<ToWorker>())
  addEventListener("message", ({ data }: MessageEvent<ToWorker>) => inbox.unsafeOffer(data))
  const program = Effect.gen(function*() {
    const rules = yield* Effect.promise(async () => game)
    yield* run(rules, (yield* inbox.take) as Start, inbox)
  })
  Effect.runFork(Logger.withMinimumLogLevel(program, LogLevel.Warning)).addObserver((exit) =>
    post({ _tag: "stopped", failure: Exit.isSuccess(exit) ? null : describe(exit.cause) })
  )
}
