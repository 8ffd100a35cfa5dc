/**
 * What of a node outlives its process: its id, how often it was started, the reign that it has accepted, and its journal. Written as
 * a disk does it: later, and what had not been written when the process died is gone.
 */
import { Duration, Effect, Layer } from "effect"
import * as RaftGroupStorageMemory from "../layers/group/RaftGroupStorageMemory.ts"
import * as JournalMemory from "../layers/journal/JournalMemory.ts"
import type { PeerId } from "../protocol/Ids.ts"
import type { Reign } from "../protocol/Reign.ts"
import { JournalError } from "../services/Journal.ts"
import { IdentityError, NodeIdentity } from "../services/NodeIdentity.ts"
import type { RaftGroupStorage } from "../services/RaftGroupStorage.ts"
import { RaftStorageError } from "../services/RaftStorage.ts"
import type { Chance } from "./time/Chance.ts"

/** How long a synced write takes, in milliseconds. */
const writeMsMin = 0.1
const writeMsMax = 5
const detail = "The disk is full."

export class SimulatedDisk {
  private incarnation = 0
  private reign: Reign | null = null
  /** Open while writes come to an end. */
  private readonly writing = Effect.unsafeMakeLatch(true)
  /** How many faults hold it up now, and how many fill it. */
  private hangs = 0
  private fills = 0

  private readonly written = Effect.suspend(() =>
    Effect.zipRight(Effect.sleep(Duration.millis(this.chance.between(writeMsMin, writeMsMax))), this.writing.await)
  )
  /** A write, synced, or what became of it. */
  private readonly synced = <E>(refused: E): Effect.Effect<void, E> =>
    Effect.flatMap(this.written, () => this.isFull ? Effect.fail(refused) : Effect.void)

  private readonly group = new RaftGroupStorageMemory.GroupDisk({
    sync: this.synced(new RaftStorageError({ reason: "io", detail }))
  })

  private readonly refusal = new JournalError({ reason: "disk", detail: "the disk is full" })
  private readonly journaled = Effect.tapError(
    this.synced(this.refusal),
    () => Effect.sync(() => this.wasHarmed = true)
  )
  private readonly files = new JournalMemory.MemoryDisk({
    // Most writes only go to the kernel's memory.
    write: Effect.suspend(() =>
      this.hangs > 0 || this.isFull || this.chance.happens(0.05) ? this.journaled : Effect.void
    ),
    sync: this.journaled
  })

  /** What excuses the journal, since the oracles last looked: it was refused or changed; a power cut took what was not synced; it hung. */
  wasHarmed = false
  lostUnsynced = false
  wasSlow = false

  constructor(readonly peerId: PeerId, private readonly chance: Chance, readonly sync: "100ms" | "ack" | null) {}

  /** For the next start. */
  journal() {
    return this.sync === null ? undefined : JournalMemory.layer({ disk: this.files, sync: this.sync })
  }

  /** Of a write to the log that others have followed: a lost last one nobody could tell from one that was never made. */
  spoil(how: "flipped" | "lost"): void {
    const logs = [...this.files.files].filter(([name, { writes }]) => name.endsWith(".log") && writes.length > 2)
    if (logs.length === 0) return
    const [, { writes }] = this.chance.pick(logs)
    const at = this.chance.below(writes.length - 2)
    const bytes = writes[at] = how === "lost" ? new Uint8Array(0) : Uint8Array.from(writes[at]!)
    if (bytes.length > 0) bytes[this.chance.below(bytes.length)]! ^= 1 << this.chance.below(8)
    this.wasHarmed = true
  }

  /** The oracles have seen what came of it. */
  looked(): void {
    this.wasSlow = this.hangs > 0
    this.wasHarmed = this.lostUnsynced = false
  }

  get isFull(): boolean {
    return this.fills > 0
  }

  /** Refuses all writes until `empty`. */
  fill(): void {
    this.fills++
  }

  empty(): void {
    if (this.fills > 0) this.fills--
  }

  /** No write ends until `release`. */
  hang(): void {
    this.hangs++
    this.wasSlow = true
    this.writing.unsafeClose()
  }

  release(): void {
    if (this.hangs > 0 && --this.hangs === 0) this.writing.unsafeOpen()
  }

  mend(): void {
    this.fills = 0
    this.hangs = 0
    this.writing.unsafeOpen()
  }

  /** For the next start. */
  identity(name: string): Layer.Layer<NodeIdentity> {
    return Layer.sync(NodeIdentity, () => ({
      peerId: this.peerId,
      name,
      incarnation: ++this.incarnation,
      acceptedBefore: this.reign,
      accept: (reign) =>
        Effect.zipRight(
          this.synced(new IdentityError({ reason: "unwritable", detail })),
          Effect.sync(() => {
            this.reign = reign
          })
        )
    }))
  }

  /** The node's Raft group, for the next start. */
  groups(): Layer.Layer<RaftGroupStorage> {
    return RaftGroupStorageMemory.layerOf(this.group)
  }

  /** The process dies: of the writes that it had not synced, some first ones are there. */
  crash(power: boolean): void {
    if (power) this.files.cutPower((bytes) => this.chance.happens(0.5) ? 0 : this.chance.below(bytes + 1))
    if (power && this.sync === "100ms") this.lostUnsynced = true
    const { waiting } = this.group
    this.group.crash(waiting === 0 ? 0 : this.chance.below(waiting + 1))
  }
}
