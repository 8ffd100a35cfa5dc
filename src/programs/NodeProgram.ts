/** What every program that runs a node does: looks at what it was given, shows its page, and ends well. */
import { FileSystem } from "@effect/platform"
import { Cause, Console, Effect, FiberSet, Option } from "effect"
import { spawn } from "node:child_process"
import { isIPv6 } from "node:net"
import type { AnyGame } from "../games/Game.ts"
import * as Networks from "../layers/sockets/Networks.ts"
import { GameServer } from "../services/GameServer.ts"
import { NodeIdentity } from "../services/NodeIdentity.ts"
import { Organs } from "../services/Organs.ts"
import { PageServer } from "../services/PageServer.ts"
import { Told } from "../services/Told.ts"
import { WebGateway } from "../services/WebGateway.ts"
import type { Given } from "./NodeOptions.ts"
import * as OwnAddress from "./OwnAddress.ts"
import * as RunningNodes from "./RunningNodes.ts"

/** What was asked for cannot be had. `detail` says why, and what to do. */
export class StartError extends Told<StartError>()("StartError", {}) {}

export const checkScene = Effect.fnUntraced(function*(scene: Given["scene"]) {
  if (Option.isSome(scene)) {
    const files = yield* FileSystem.FileSystem
    const info = yield* Effect.option(files.stat(scene.value))
    if (Option.isNone(info) || info.value.type !== "File") {
      return yield* new StartError({ detail: `There is no scene module ${scene.value}: name its file with --scene.` })
    }
  }
})

/** Whether what was asked for can be had, before anything is started. */
export const check = Effect.fnUntraced(function*(
  { dataDir, election, journalKeep, journalSync, peer, scene, transport }: Given & {
    readonly transport: string | object
  },
  game: AnyGame
) {
  yield* checkScene(scene)
  if (game.ordering === "committed" && Option.contains(election, "bully" as const)) {
    return yield* new StartError({
      detail: `${game.name} is played by Raft alone: nothing happens in it before a majority has it. `
        + "Leave --election out."
    })
  }
  if (Option.isNone(dataDir) && (Option.isSome(journalSync) || Option.isSome(journalKeep))) {
    return yield* new StartError({ detail: "A journal needs a directory: name one with --data-dir." })
  }
  // With a broker nobody is dialled at an address.
  if (typeof transport === "object" && peer.length > 0) {
    return yield* new StartError({ detail: "Through a broker nodes find each other by themselves: leave --peer out." })
  }
})

/** Where the node listens. Says so where nobody can be heard there, and what to do. */
export const ownAddress = ({ ip }: Pick<Given, "ip">) =>
  Effect.tap(OwnAddress.find(Option.getOrUndefined(ip)), (listening) => {
    const [address] = Networks.addressesOf(listening)
    if (isIPv6(address)) {
      return Console.error(
        `There is no IPv4 here, by which nodes find each other: start the others with --peer ${address}.`
      )
    }
    return listening === Networks.everywhere && Networks.isLoopback(address)
      ? Console.error("There is no network: this node plays on this machine alone until there is one.")
      : Effect.void
  })

/** Prints a code that phones can scan; and where the page is for who is in another of this machine's networks. */
const printCode = ([page, ...others]: readonly [string, ...ReadonlyArray<string>]) =>
  Effect.gen(function*() {
    const { default: qrcode } = yield* Effect.promise(() => import("qrcode"))
    yield* Console.log(yield* Effect.promise(() => qrcode.toString(page, { type: "terminal", small: true })))
    yield* Console.log(`Phones and other machines: ${page}`)
    for (const other of others) yield* Console.log(`In another network of this machine: ${other}`)
  })

/** Prints the page's address, as the first line of output, and a code where others may open it. */
export const showPage = Effect.gen(function*() {
  const { page, sharedPages: [first, ...others] } = yield* WebGateway
  const [{ peerId }, { key }] = [yield* NodeIdentity, yield* PageServer]
  yield* RunningNodes.tell({ page, peerId, playersPage: new URL(`#key=${key}`, page).href })
  yield* Console.log(page)
  if (first !== undefined) yield* printCode([first, ...others])
})

/**
 * The page's address with a ticket in place of its key: everybody at a machine sees what its programs were started with, and browsers
 * keep what they were.
 */
export const pageToOpen = Effect.gen(function*() {
  const { keep, ownKey, page } = yield* PageServer
  return new URL(`#ticket=${yield* keep({ key: ownKey, seat: null })}`, page).href
})

/** For who waits at a terminal. */
const sayHandover = Effect.gen(function*() {
  const server = yield* Effect.serviceOption(GameServer)
  if (process.stderr.isTTY && Option.isSome(server) && (yield* server.value.followers).length > 0) {
    yield* Console.error("\nHanding the game over. Ctrl-C again leaves at once.")
  }
})

/** What nobody has caught ends the node as any of its organs would: it hands over first. */
const uncaught = Effect.gen(function*() {
  const organs = yield* Organs
  const run = yield* FiberSet.makeRuntime<never>()
  const end = (error: unknown): void => void run(organs.ended("the program", Cause.die(error)))
  yield* Effect.acquireRelease(
    Effect.sync(() => process.on("uncaughtException", end).on("unhandledRejection", end)),
    () => Effect.sync(() => process.off("uncaughtException", end).off("unhandledRejection", end))
  )
})

/**
 * Runs on and on when this is done, until an organ of the node ends: OrganError. Tells who interrupts it what happens
 * then.
 */
export const untilInterrupted = <E, R>(begin: Effect.Effect<void, E, R>) =>
  Effect.gen(function*() {
    const { failure } = yield* Organs
    yield* uncaught
    yield* Effect.raceFirst(Effect.zipRight(begin, Effect.never), failure)
  }).pipe(
    Effect.scoped,
    Effect.onInterrupt(() => sayHandover)
  )

/** Opens the page where there is a browser to open it with; where there is none, its address was printed. */
export const openBrowser = (page: string) =>
  Effect.sync(() => {
    const [command, ...args] = process.platform === "darwin"
      ? ["open", page]
      : process.platform === "win32"
      ? ["cmd", "/c", "start", "", page]
      : ["xdg-open", page]
    const child = spawn(command!, args, { stdio: "ignore", detached: true })
    child.on("error", () => {})
    child.unref()
  })
