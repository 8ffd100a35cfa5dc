/** `hostless inspect`: serves the inspector on this machine, as the console of a live server. */
import { Args, Command } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { randomBytes } from "node:crypto"
import * as InspectorRoutes from "../../layers/http/assets/InspectorRoutes.ts"
import { refuse } from "../../layers/http/LimitedServer.ts"
import { listen } from "../../layers/network/links/LinkPlace.ts"
import * as Guarded from "../../layers/network/sockets/Guarded.ts"
import { closedWithScope, isSecret, outsideOf, urlOf } from "../../layers/network/sockets/RequestChecks.ts"
import { readable } from "../../protocol/Ids.ts"
import { plainUrl } from "../../protocol/Pasted.ts"
import { connectRooms } from "../../server/ConnectRooms.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Logging from "../cli/Logging.ts"
import { flag } from "../host/backend/Calling.ts"
import * as BackendToken from "../node/BackendToken.ts"
import { openBrowser, StartError } from "../node/NodeProgram.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as Demo from "./Demo.ts"

const options = {
  url: Args.text({ name: "url" }).pipe(
    Args.withDescription("the address of a server, gateway or runner (default: your newest node on this machine)"),
    Args.optional
  ),
  token: BackendToken.ofCaller,
  ...Demo.options,
  headless: flag("headless", "prints the inspector's address without opening a browser")
}

const problem = (detail: string): StartError => new StartError({ detail })

const serverOf = Effect.fnUntraced(function*(given: Option.Option<string>) {
  const text = Option.isSome(given) ? plainUrl(given.value) : (yield* RunningNodes.all)[0]
  if (text === undefined) return yield* problem("None of your nodes runs on this machine. Give a server's address.")
  return outsideOf(/^[a-z]+:\/\//i.test(text) ? text : `http://${text}`) ??
    (yield* problem("Give a server's address, such as https://game.example/, without a user or password."))
})

/** Returns the page's address. Its path is a secret, because an operator's machine may have other users. */
export const serve = Effect.fnUntraced(function*(target: URL, token: string, host: string, port: number) {
  const root = `/${randomBytes(16).toString("hex")}/`
  const backing: InspectorRoutes.Backing = {
    forward: (path, body) => InspectorRoutes.post(new URL(path, target), token, body),
    local: { about: async () => ({ mode: "live", server: target.href }) }
  }
  const server = Guarded.httpServer((request, response) => {
    const { pathname } = urlOf(request)
    if (!isSecret(pathname.slice(0, root.length), root)) {
      return refuse(response, 404, "Open the whole address that \"hostless inspect\" has printed or saved.")
    }
    // A call may wait for a failover, and has a time limit of its own.
    request.socket.setTimeout(0)
    InspectorRoutes.serve(backing, pathname.slice(root.length), request, response)
  })
  yield* closedWithScope(server)
  const bound = yield* Effect.mapError(
    listen(server, host, port),
    ({ message }) => problem(`Cannot serve the inspector on ${host}:${port}: ${message}.`)
  )
  return `http://${host}:${bound}${root}`
})

/** Anything but a terminal may end up in a log, so it gets the path of a file that only this user can read. */
const announcementOf = Effect.fnUntraced(function*(page: string) {
  if (Logging.mayPrintSecrets()) return page
  const file = yield* RunningNodes.saveInspector(page)
  if (file !== null) return `The inspector's address is in ${file}`
  return yield* problem(
    "The inspector's address is a secret, and cannot be saved in your state directory. Run this in a terminal, or set XDG_STATE_HOME."
  )
})

export const command = Command.make("inspect", options, ({ headless, httpPort, token, url }) =>
  Effect.gen(function*() {
    if (token === undefined) {
      return yield* problem(
        "This needs the servers' backend token. Give it with --backend-token-file or GAME_BACKEND_TOKEN."
      )
    }
    const target = yield* serverOf(url)
    yield* Effect.tryPromise({
      try: () => connectRooms({ url: target.href, token, retryForMs: 2_000 }).list({ limit: 1 }),
      catch: (error) => problem(readable((error as Error).message.replace(/\s+/g, " ")))
    })
    const page = yield* serve(target, token, yield* Demo.loopback, httpPort)
    yield* Console.log(yield* announcementOf(page))
    if (!headless) yield* openBrowser(page)
    return yield* Effect.never
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Opens the inspector on a live server's rooms. It needs the backend token.")
  )
