/** A node's storage for sleeping rooms. It is opened before the node links to any other. */
import { Context, Effect, Layer } from "effect"
import type { Keep } from "../../../core/storage/Keep.ts"
import { outranksIn } from "../../../core/storage/sleep/Marks.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import type { Disk } from "../journal/Disk.ts"
import * as SleepStore from "./SleepStore.ts"

export interface Options {
  readonly disk: Disk
  /** Whether the files survive the process. If not, the node only holds copies of other nodes' sleeping rooms. */
  readonly isStored: boolean
  /** Set if no further room may fall asleep. Those that sleep already still wake. */
  readonly staysAwake?: boolean
  /** How much to keep of the files that were set aside. */
  readonly keep?: Keep | undefined
}

/** Null keeps all rooms awake. */
export class SleepDisk extends Context.Reference<SleepDisk>()("hostless/SleepDisk", {
  defaultValue: (): Options & { readonly stored: SleepStore.SleepStore } | null => null
}) {}

/** Fails if the disk cannot be read, or holds a file in a newer format. */
export const open = Effect.fnUntraced(function*(options: Options) {
  const [game, { quorum }, { found }] = yield* Effect.all([CurrentGame, ClusterConfig, Journal])
  const stored = yield* SleepStore.open(options.disk, game, outranksIn(game.tickRate, quorum), found, options.keep)
  return { ...options, disk: stored.rest, stored }
})

export const layer = (options: Options) => Layer.effect(SleepDisk, open(options))

export const none = Layer.succeed(SleepDisk, null)
