import { Effect } from "effect"
import { assert, it } from "vitest"
import { appendSynced } from "../../../../src/layers/peer/journal/Disk.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as RetiredFiles from "../../../../src/layers/peer/sleeping/RetiredFiles.ts"

it("retention removes the oldest copies that were set aside, and no room", async () => {
  const disk = new MemoryDisk()
  for (const name of ["a.v1.1.room", "b.v1.2.room.undone", "c.v1.3.room.damaged", "d.v1.4.room.undone"]) {
    await Effect.runPromise(appendSynced(disk, name, new Uint8Array(10)))
  }
  await Effect.runPromise(RetiredFiles.trim(disk, { bytes: 15 }))
  assert.deepEqual([...disk.files.keys()], ["a.v1.1.room", "d.v1.4.room.undone"])
})
