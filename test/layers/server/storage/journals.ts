/** Opens cluster storages without a runner, and makes their rows. */
import { Context, Effect, Exit, Layer, Logger, LogLevel, Scope } from "effect"
import { onTestFinished } from "vitest"
import { locksOf } from "../../../../src/core/cluster/Registry.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { type Epoch, RoomId, SeatId, Seq } from "../../../../src/protocol/Ids.ts"
import type { Listing } from "../../../../src/protocol/Listing.ts"
import type { Applicant, JournalRow } from "../../../../src/protocol/Registry.ts"
import { ClusterStorage, type ClusterStorageService } from "../../../../src/services/cluster/ClusterStorage.ts"

export const group = "v1-1"
export const run = Effect.runPromise

export type Opened = ClusterStorageService & { readonly close: () => Promise<void> }

/** The storage closes with the test, at the latest. */
export const open = async (layer: Layer.Layer<ClusterStorage, unknown>): Promise<Opened> => {
  const scope = Effect.runSync(Scope.make())
  const close = (): Promise<void> => run(Scope.close(scope, Exit.void))
  onTestFinished(close)
  const services = await run(Logger.withMinimumLogLevel(Layer.buildWithScope(layer, scope), LogLevel.Error))
  return { ...Context.get(services, ClusterStorage), close }
}

/** Makes a new runner the owner of the group's shard 0, and returns its epoch. */
export const takeOver = async ({ commit, registry }: ClusterStorageService, of = group): Promise<Epoch> => {
  const place = { name: of, address: "127.0.0.1", port: 1, group: of }
  const applicant = { ...place, peerId: peerIdOf(parseInt(of.slice(1))), process: "0".repeat(32) } as Applicant
  const { joined } = await run(commit({ _tag: "join", applicant, joined: (await run(registry)).joined, atMs: 1 }))
  return locksOf(await run(commit({ _tag: "acquire", by: joined, shards: [0] })), of)[0]!.epoch
}

export const rowOf = (
  room: string,
  epoch: Epoch,
  seq: number,
  isSnapshot: boolean,
  content: string | Uint8Array = `${room} ${seq}`
): JournalRow => ({
  room: RoomId.make(room),
  shard: 0,
  epoch,
  seq: Seq.make(seq),
  isSnapshot,
  bytes: new Uint8Array(Buffer.from(content))
})

export const listingOf = (wakeAtMs: number | null, ...accounts: ReadonlyArray<string>): Listing => ({
  wakeAtMs,
  deadlineAtMs: null,
  stage: null,
  players: accounts.map((id, at) => ({ seat: SeatId.make(at + 1), name: "Ada", id }))
})

/** A room's rows, with their bytes in a plain array. */
export const journalOf = async (storage: ClusterStorageService, room: string, of = group) =>
  (await run(storage.journal(of, RoomId.make(room)))).map((row) => ({ ...row, bytes: new Uint8Array(row.bytes) }))

/** Returns a function that draws a repeatable integer below its argument. */
export const dice = (seed: number) => (below: number): number => {
  seed = Math.imul(seed, 1_664_525) + 1_013_904_223 >>> 0
  return Math.floor(seed / 2 ** 32 * below)
}
