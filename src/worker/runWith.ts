/** Connects a tab's node to the Worker in which it runs. */
import { Effect, Logger, LogLevel, Mailbox } from "effect"
import type { FromWorker, Question, ToWorker } from "../browser/client/tab/Messages.ts"
import { systemClock } from "../browser/webrtc/Clock.ts"
import { install } from "../core/host/faults/TimeLimit.ts"
import * as LoopTimer from "../core/tab/LoopTimer.ts"
import type { GameIdentity } from "../games/GameIdentity.ts"
import * as NodeLocks from "../layers/tab/NodeLocks.ts"
import * as StoreIndexedDb from "../layers/tab/StoreIndexedDb.ts"
import type { EngineLoader } from "../layers/tab/TabNode.ts"
import { listen } from "../protocol/PagePorts.ts"
import { serve } from "./Serving.ts"

const post = (message: FromWorker): void => postMessage(message, {})

const ask = (question: Question): Effect.Effect<unknown> =>
  Effect.async((resume) => {
    const { port1, port2: port } = new MessageChannel()
    listen(port1, (reply) => {
      port1.close()
      resume(Effect.succeed(reply))
    })
    postMessage({ ...question, port } satisfies FromWorker, { transfer: [port] })
  })

const limitRules = (limitMs: number): void => {
  const timer = LoopTimer.make(limitMs, systemClock.nowMs)
  Reflect.set(globalThis, LoopTimer.loopHook, timer.onIteration)
  install(timer)
}

export const runWith = (load: EngineLoader, game: GameIdentity | Promise<GameIdentity>): void => {
  const inbox = Effect.runSync(Mailbox.make<ToWorker>())
  addEventListener("message", ({ data }: MessageEvent<ToWorker>) => inbox.unsafeOffer(data))
  const identity = Effect.promise(async () => game)
  const locks = "locks" in navigator ? NodeLocks.over(navigator.locks) : undefined
  const program = serve(load, identity, { inbox, post, ask, limitRules, locks, openDatabase: StoreIndexedDb.open })
  Effect.runFork(Logger.withMinimumLogLevel(program, LogLevel.Warning))
}
