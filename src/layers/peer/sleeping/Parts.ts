/** What the modules of this directory share, and the steps that a host and its peers both take. */
import { Effect, type Fiber } from "effect"
import { mayRun } from "../../../core/host/RulesId.ts"
import { markOf } from "../../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { load } from "../../../games/Load.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { Mark } from "../../../protocol/Sleeper.ts"
import type { RoomArchive } from "../../../services/storage/RoomArchive.ts"
import type { Host } from "../ticking/SleepHooks.ts"
import type { Calls, Failed } from "./Calls.ts"
import type { KnownPeers } from "./KnownPeers.ts"
import type { Options } from "./SleepDisk.ts"
import * as SleeperFile from "./SleeperFile.ts"
import type { SleepStore } from "./SleepStore.ts"

export interface Parts extends Host, Omit<Options, "disk"> {
  readonly stored: SleepStore
  readonly archive: RoomArchive
  readonly known: KnownPeers
  readonly calls: Calls
  /** Starts a task that ends with the node. */
  readonly run: (task: Effect.Effect<unknown>) => Fiber.RuntimeFiber<unknown>
}

/** Decodes a file from a peer, whatever rules have saved it. */
export const received = (game: AnyGame, bytes: Uint8Array): Effect.Effect<SleeperFile.SleeperFile, Failed> => {
  const file = SleeperFile.open(game, bytes)
  return typeof file === "string" ? Effect.fail({ detail: "a file is invalid" }) : Effect.succeed(file)
}

export const headOf = ({ reign, room, seed, seq, why }: Mark) => ({ room, reign, seq, seed, ...(why && { why }) })

/** Takes a room out of memory and out of the journal. */
export const evict = ({ context, stored }: Parts, room: RoomId): void => {
  stored.unexpired.delete(room)
  context.rooms.evict(room)
  context.journal.release(room)
  context.hosting?.followers.forget(room)
}

/** Call it with the lock held, after the file was stored. Drops the awake copy of its room, unless that is newer. */
export const dropAwakeCopy = (parts: Parts, { sleeper, state }: SleeperFile.SleeperFile, reign: ReignRef): void => {
  const { context: { game, rooms, rules, store }, stored: { index, outranks } } = parts
  const latest = index.get(sleeper.room)
  const awake = store.get(sleeper.room)?.state
  if (latest === undefined || awake === undefined) return
  const mark = markOf(game.version, awake)
  const isReplaced = outranks(latest, mark)
  // An end stays until clients have seen it.
  if (outranks(mark, latest) || (awake.ended && !isReplaced)) return
  if (latest.ended === true) return rooms.conclude(headOf(latest))
  const next = isReplaced && state !== null && !outranks(latest, sleeper) && state
  // This notifies the clients if it undoes play.
  if (next !== false && (!mayRun(rules, next) || load(game, next)._tag === "ready")) rooms.adopt(next, reign)
  evict(parts, sleeper.room)
}
