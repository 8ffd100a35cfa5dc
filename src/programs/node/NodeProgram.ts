/** Steps shared by the commands that run a node: checking options, showing the page and shutting down cleanly. */
import * as FileSystem from "@effect/platform/FileSystem"
import { Cause, Console, Effect, Option } from "effect"
import { spawn } from "node:child_process"
import { existsSync } from "node:fs"
import { isIPv6 } from "node:net"
import { join, resolve, sep } from "node:path"
import type { AnyGame } from "../../games/Game.ts"
import * as PageFiles from "../../layers/http/assets/PageFiles.ts"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import { isRemoteOrigin } from "../../layers/network/sockets/RequestChecks.ts"
import * as OwnAddress from "../../layers/node/OwnAddress.ts"
import { StartError } from "../../layers/node/StartChecks.ts"
import { roomsMax } from "../../protocol/Event.ts"
import { GameServer } from "../../services/GameServer.ts"
import { PageServer } from "../../services/http/PageServer.ts"
import { WebGateway } from "../../services/http/WebGateway.ts"
import { ClusterMembers } from "../../services/network/ClusterMembers.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { Supervisor } from "../../services/node/Supervisor.ts"
import * as Logging from "../cli/Logging.ts"
import type { Given } from "./NodeOptions.ts"
import * as RunningNodes from "./RunningNodes.ts"
import * as Uncaught from "./Uncaught.ts"

export { StartError }

export const checkScene = Effect.fnUntraced(function*(scene: Given["scene"]) {
  if (Option.isSome(scene)) {
    const files = yield* FileSystem.FileSystem
    const info = yield* Effect.option(files.stat(scene.value))
    if (Option.isNone(info) || info.value.type !== "File") {
      return yield* new StartError({
        detail: `Cannot find the scene module ${scene.value}. Check the path given with --scene.`
      })
    }
    if (info.value.size > PageFiles.megabytesMax * 2 ** 20) {
      const detail = `${scene.value} is larger than ${PageFiles.megabytesMax} MB, the limit for a scene module.`
      return yield* new StartError({ detail })
    }
  }
})

/** Anyone who reaches the page can download the app's files, so it must not be a project or hold the node's data. */
export const checkApp = (app: Given["app"], dataDir: Given["dataDir"] = Option.none()) =>
  Effect.suspend(() => {
    if (Option.isNone(app)) return Effect.void
    const directory = app.value
    const detail = !existsSync(join(directory, "index.html"))
      ? `There is no index.html in ${directory}. Build your app, and give --app its output directory, such as dist.`
      : existsSync(join(directory, "package.json"))
      ? `${directory} is a project, and --app would publish its files. Give --app the built app, such as dist.`
      : Option.exists(dataDir, (data) => join(resolve(data), sep).startsWith(join(resolve(directory), sep)))
      ? `--app would publish the data directory, which is inside ${directory}. Choose another --data-dir.`
      : null
    return detail === null ? Effect.void : Effect.fail(new StartError({ detail }))
  })

/** Rejects conflicting options before anything starts. */
export const check = Effect.fnUntraced(function*(
  given: Given & { readonly storage?: Option.Option<unknown>; readonly transport: string | object },
  game: AnyGame
) {
  const { dataDir, election, journalKeep, journalSync, peer, storage = Option.none(), transport, undoVersion } = given
  yield* checkScene(given.scene)
  yield* checkApp(given.app, dataDir)
  if (Option.isNone(storage) && Option.exists(given.roomsMax, (count) => count > roomsMax)) {
    return yield* new StartError({
      detail:
        `--max-rooms above ${roomsMax} needs "hostless serve --storage". Among peers, every node holds every room.`
    })
  }
  if (game.ordering === "committed" && Option.contains(election, "bully" as const)) {
    return yield* new StartError({
      detail: `${game.name} always uses Raft, because every move needs a majority. `
        + "Remove --election."
    })
  }
  if (Option.isNone(dataDir) && Option.isNone(storage) && (Option.isSome(journalSync) || Option.isSome(journalKeep))) {
    return yield* new StartError({ detail: "A journal needs a directory. Add --data-dir." })
  }
  if (Option.exists(undoVersion, (undone) => undone <= game.version)) {
    return yield* new StartError({
      detail:
        `--undo-version takes a newer version than this game's, which is ${game.version}. Remove it after the undo.`
    })
  }
  if (typeof transport === "object" && peer.length > 0) {
    return yield* new StartError({ detail: "Nodes find each other through the broker. Remove --peer." })
  }
})

/** The address to listen on. Prints advice if other nodes cannot discover this one there. */
export const ownAddress = ({ ip }: Pick<Given, "ip">) =>
  Effect.tap(OwnAddress.find(Option.getOrUndefined(ip)), (listening) => {
    const [address] = Networks.addressesOf(listening)
    if (isIPv6(address)) {
      return Console.error(
        `Discovery needs IPv4, which is not available here. Start the other nodes with --peer ${address}.`
      )
    }
    return listening === Networks.everywhere && Networks.isLoopback(address)
      ? Console.error("No network found. Only this machine can play until it is connected to one.")
      : Effect.void
  })

const printQrCode = Effect.fnUntraced(function*(page: string) {
  const { default: qrcode } = yield* Effect.promise(() => import("qrcode"))
  yield* Console.log(yield* Effect.promise(() => qrcode.toString(page, { type: "terminal", small: true })))
})

/** Prints a QR code for phones, and the page's address on each of this machine's other networks. */
const printCode = ([page, ...others]: readonly [string, ...ReadonlyArray<string>]) =>
  Effect.gen(function*() {
    yield* printQrCode(page)
    yield* Console.log(`Phones and other machines: ${page}`)
    for (const other of others) yield* Console.log(`On another network of this machine: ${other}`)
  })

/** The page's addresses that another machine can open. A page that is shared on loopback has none. */
export const pagesForOthers = Effect.map(
  WebGateway,
  ({ sharedPages }) => sharedPages.filter((page) => isRemoteOrigin(new URL(page).origin))
)

/** Lets other commands find this node. */
const register = Effect.gen(function*() {
  const { page, playersPage, sharedPages } = yield* WebGateway
  const { peerId } = yield* NodeIdentity
  yield* RunningNodes.register({ page, peerId, playersPage, sharedPages })
})

/**
 * Prints the page's address as the first line of output, then a QR code if the page is shared. The address has the owner's
 * key in a terminal, and the players' key elsewhere.
 */
export const showPage = Effect.gen(function*() {
  const { page, playersPage } = yield* WebGateway
  const [first, ...others] = yield* pagesForOthers
  yield* register
  yield* Console.log(Logging.mayPrintSecrets() ? page : playersPage)
  if (first !== undefined) yield* printCode([first, ...others])
  else if (Logging.mayPrintSecrets()) yield* Console.log(`Players on this machine: ${playersPage}`)
})

/** Prints the owner's link and the players' for a person at a terminal, then a QR code if the page is shared. */
export const showLinks = Effect.gen(function*() {
  const { page, playersPage, sharedPages: [local = playersPage] } = yield* WebGateway
  const [shared, ...others] = yield* pagesForOthers
  yield* register
  yield* Console.log(`For you:      ${page}  (keep it private)`)
  yield* Console.log(`For players:  ${shared ?? `${local}  (on this machine only)`}`)
  for (const other of others) yield* Console.log(`              ${other}  (on another network)`)
  if (shared !== undefined) yield* printQrCode(shared)
})

/**
 * The page's address with a one-time ticket instead of the key, because other users can see a process's arguments and
 * browsers keep a history.
 */
export const pageToOpen = Effect.gen(function*() {
  const { keep, ownKey, page } = yield* PageServer
  return new URL(`#ticket=${yield* keep({ key: ownKey, seat: null })}`, page).href
})

/** Explains the delay after Ctrl-C, if standard error is a terminal. */
const announceHandover = Effect.gen(function*() {
  const server = yield* Effect.serviceOption(GameServer)
  if (process.stderr.isTTY && Option.isSome(server) && (yield* server.value.followers).length > 0) {
    yield* Console.error("\nHanding over to another node. Press Ctrl-C again to quit immediately.")
  }
})

/**
 * Runs `begin`, then waits until it is interrupted, a supervised fiber of the node ends (SupervisorError) or the node is shut
 * out of its cluster (MembersError).
 */
export const untilInterrupted = <E, R>(begin: Effect.Effect<void, E, R>) =>
  Effect.gen(function*() {
    const { ended, failure } = yield* Supervisor
    // An uncaught error counts as a failed supervised fiber, so that the node hands over before it stops.
    yield* Uncaught.handle((thrown) => ended("the program", Cause.die(thrown)))
    const excluded = Option.getOrNull(yield* Effect.serviceOption(ClusterMembers))?.excluded ?? Effect.never
    yield* Effect.raceFirst(Effect.zipRight(begin, Effect.never), Effect.raceFirst(failure, excluded))
  }).pipe(
    Effect.scoped,
    Effect.onInterrupt(() => announceHandover)
  )

/** Opens the page in the default browser. If that fails, asks the user to open the address that was printed. */
export const openBrowser = (page: string) => {
  const [command, ...args] = process.platform === "darwin"
    ? ["open", page]
    : process.platform === "win32"
    ? ["cmd", "/c", "start", "", page]
    : ["xdg-open", page]
  const failure = Effect.async<string>((resume) => {
    spawn(command!, args, { stdio: "ignore", detached: true })
      .once("error", () => resume(Effect.succeed(`cannot run ${command}`)))
      .once("exit", (code) => {
        if (code !== 0 && code !== null) resume(Effect.succeed(`${command} exited with code ${code}`))
      })
      .unref()
  })
  return Effect.forkScoped(Effect.flatMap(
    failure,
    (why) => Console.error(`Could not open a browser (${why}). Open the address on the first line yourself.`)
  ))
}
