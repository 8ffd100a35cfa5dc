/** The command's handler for uncaught exceptions and unhandled rejections. The library never installs one. */
import { Console, Effect, FiberSet, type Scope } from "effect"
import { inspect } from "node:util"
import { describe } from "../../core/data/text/Thrown.ts"
import * as HookErrors from "../../layers/hosting/backend/HookErrors.ts"
import { isFromRules } from "../rules/RuleFiles.ts"
import * as HookOrigins from "./HookOrigins.ts"

/** Only the innermost scope's handler runs, because it has the node's logger and can hand over. */
const handlers: Array<(thrown: unknown, origin: HookOrigins.Origin | undefined) => void> = []

const dispatch = (thrown: unknown): void => {
  const origin = HookOrigins.current()
  HookOrigins.outside(() => handlers.at(-1)?.(thrown, origin))
}

/** A log that cannot be written, such as to a pipe whose reader has gone, is no reason to stop. Reporting it would fail again. */
const dropOutput = (): void => {}

const listen = (how: "on" | "off"): void => {
  for (const output of [process.stdout, process.stderr]) output[how]("error", dropOutput)
  process[how]("uncaughtException", dispatch)
  process[how]("unhandledRejection", dispatch)
}

/** Until the scope closes, logs the errors of the server file and the rules, and passes all others to `stop`. */
export const handle = Effect.fnUntraced(
  function*(stop: (thrown: unknown) => Effect.Effect<void>): Effect.fn.Return<void, never, Scope.Scope> {
    const run = yield* FiberSet.makeRuntime<never>()
    const report = yield* HookErrors.reporter("uncaught", Effect.logError("uncaught error in the server file"))
    const reportRules = yield* HookErrors.reporter(
      "uncaught",
      Effect.logError("uncaught error in the rules, which must not be async")
    )
    const handler: typeof handlers[number] = (thrown, origin) =>
      void run(
        origin !== undefined
          ? report(origin.hook, describe(thrown), origin.tokens())
          : isFromRules(thrown)
          ? reportRules("rules", describe(thrown))
          : stop(thrown)
      )
    yield* Effect.acquireRelease(
      Effect.sync(() => handlers.push(handler) === 1 && listen("on")),
      () =>
        Effect.sync(() => {
          handlers.splice(handlers.indexOf(handler), 1)
          if (handlers.length === 0) listen("off")
        })
    )
  }
)

/** Ends the process as Node would without a handler. It suits the time before a node runs, and after it. */
export const crash = (thrown: unknown): Effect.Effect<void> =>
  Effect.zipRight(Console.error(inspect(thrown)), Effect.sync(() => process.exit(1)))
