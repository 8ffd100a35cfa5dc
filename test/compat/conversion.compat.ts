/** A node that is killed at any write while it converts a release's journal loses nothing. */
import { Effect, Logger, LogLevel } from "effect"
import { unzipSync } from "fflate"
import { readFileSync } from "node:fs"
import { assert, describe, test } from "vitest"
import * as LogReader from "../../src/core/storage/journal/LogReader.ts"
import { Gather } from "../../src/entries/games.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as NodeIdentityFixed from "../../src/layers/network/identity/NodeIdentityFixed.ts"
import type { Disk } from "../../src/layers/peer/journal/Disk.ts"
import { MemoryDisk } from "../../src/layers/peer/journal/JournalMemory.ts"
import * as JournalOver from "../../src/layers/peer/journal/JournalOver.ts"
import * as Owner from "../../src/layers/peer/journal/Owner.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"
import { logFormatVersion } from "../../src/protocol/Journal.ts"
import { CurrentGame } from "../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { copyOf } from "../layers/peer/journal/disks.ts"
import { letters } from "./programs/letters/rules.js"
import { frozen, frozenIn, releases } from "./releases.ts"

const journals: ReadonlyArray<readonly [folder: string, file: string, directory: string, game: AnyGame]> = [
  ["data", "journal-bully.zip", "journal/gather/", Gather],
  ["stories", "server-crashed.zip", "one/journal/letters/", letters(1, "tick")],
  ["stories", "server-partly-migrated.zip", "one/journal/letters/", letters(2, "tick")],
  ["stories", "servers-undoing.zip", "two/journal/letters/", letters(1, "tick")]
]

const diskOf = (zip: string, directory: string): MemoryDisk => {
  const disk = new MemoryDisk()
  for (const [path, bytes] of Object.entries(unzipSync(readFileSync(zip)))) {
    if (!path.startsWith(directory) || path.endsWith("/")) continue
    disk.files.set(path.slice(directory.length), { writes: [bytes], synced: 1, atMs: 0 })
  }
  return disk
}

/** Adds to `remains` what a kill and a power cut would leave in the middle of each write, and after it. */
const watched = (disk: MemoryDisk, remains: Array<MemoryDisk>): Disk => {
  const note = Effect.sync(() => {
    const afterPowerCut = copyOf(disk)
    afterPowerCut.cutPower()
    remains.push(copyOf(disk), afterPowerCut)
  })
  const append = (name: string, bytes: Uint8Array) => Effect.zipRight(disk.append(name, bytes), note)
  return {
    ...disk,
    append: (name, bytes) => {
      const half = bytes.length >> 1
      return Effect.zipRight(append(name, bytes.subarray(0, half)), append(name, bytes.subarray(half)))
    },
    sync: (name) => Effect.zipRight(disk.sync(name), note),
    remove: (name) => Effect.zipRight(disk.remove(name), note)
  }
}

const open = (disk: Disk, game: AnyGame, owner: Owner.Owner | null) =>
  JournalOver.make(disk, {}).pipe(
    Effect.map(({ found: { blocked, rooms } }) => (
      { blocked, rooms: rooms.toSorted((a, b) => a.room.localeCompare(b.room)) }
    )),
    Effect.scoped,
    Effect.provide([
      ClusterConfig.layer({ cluster: owner?.cluster ?? "golden" }),
      CurrentGame.layer(game),
      NodeIdentityFixed.layer({ peerId: (owner?.peerId ?? "00000001-0000-4000-8000-000000000000") as PeerId }),
      Logger.minimumLogLevel(LogLevel.None)
    ]),
    Effect.runPromise
  )

describe("a journal", () => {
  const stored = releases().flatMap((release) =>
    journals.filter(([folder, file]) => frozenIn(release, folder).includes(file)).map((one) =>
      [release, ...one] as const
    )
  )
  for (const [release, folder, file, directory, game] of stored) {
    test(`${file} of ${release} survives a kill at every write`, async () => {
      const disk = diskOf(frozen(release, folder, file), directory)
      const owner = Effect.runSync(Owner.read(disk))
      const remains: Array<MemoryDisk> = []
      const whole = await open(watched(disk, remains), game, owner)
      assert.isNotEmpty(whole.rooms)
      assert.isNotEmpty(remains)
      const logs = [...disk.files].filter(([name]) => name.endsWith(".log"))
      assert.deepEqual(logs.map(([, { writes }]) => LogReader.open(Buffer.concat(writes)).header?.format), [
        logFormatVersion
      ])
      for (const [at, left] of remains.entries()) {
        const names = [...left.files.keys()].join(" ")
        assert.deepEqual(await open(left, game, owner), whole, `crash ${at}, which left ${names}`)
      }
    })
  }
})
