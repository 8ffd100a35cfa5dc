/**
 * The state that outlives a node's process: its id, start count, accepted reign and journal. As on a real disk, writes
 * take time, and unfinished writes are lost in a crash.
 */
import { Duration, Effect, Layer } from "effect"
import * as RaftGroupStorageMemory from "../../layers/consensus/group/RaftGroupStorageMemory.ts"
import { wholeName } from "../../layers/peer/journal/Disk.ts"
import * as JournalMemory from "../../layers/peer/journal/JournalMemory.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Reign } from "../../protocol/Reign.ts"
import type { RaftGroupStorage } from "../../services/consensus/RaftGroupStorage.ts"
import { RaftStorageError } from "../../services/consensus/RaftStorage.ts"
import { IdentityError, NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { JournalError } from "../../services/storage/Journal.ts"
import type { Chance } from "./time/Chance.ts"

/** The duration of a synced write, in milliseconds. */
const writeMsMin = 0.1
const writeMsMax = 5
const detail = "The disk is full."

export class SimulatedDisk {
  private incarnation = 0
  private reign: Reign | null = null
  /** Closed while the disk hangs. */
  private readonly writing = Effect.unsafeMakeLatch(true)
  /** How many active faults hang the disk, and how many fill it. */
  private hangs = 0
  private fills = 0

  private readonly written = Effect.suspend(() =>
    Effect.zipRight(Effect.sleep(Duration.millis(this.chance.between(writeMsMin, writeMsMax))), this.writing.await)
  )
  /** A synced write. Fails with `refused` if the disk is full. */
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
    // Most writes only reach the page cache.
    write: Effect.suspend(() => this.isHung || this.isFull || this.chance.happens(0.05) ? this.journaled : Effect.void),
    sync: this.journaled
  })

  /**
   * Reasons why the journal may lack data, since the oracles last checked: a write failed or was corrupted, a power cut
   * lost unsynced writes, or the disk hung.
   */
  wasHarmed = false
  lostUnsynced = false
  wasSlow = false
  /** Set once the data directory has been deleted. */
  isWiped = false
  private isCorrupt = false

  constructor(readonly peerId: PeerId, private readonly chance: Chance, readonly sync: "100ms" | "ack" | null) {}

  /** The journal layer for the next start. */
  journal() {
    return this.sync === null ? undefined : JournalMemory.layer({ disk: this.files, sync: this.sync })
  }

  /**
   * Corrupts a log write that has later writes after it. A lost final write would look the same as one that was never
   * made.
   */
  spoil(how: "flipped" | "lost"): void {
    const logs = [...this.files.files].filter(([name, { writes }]) => name.endsWith(".log") && writes.length > 2)
    if (logs.length === 0) return
    const [, { writes }] = this.chance.pick(logs)
    const at = this.chance.below(writes.length - 2)
    const bytes = writes[at] = how === "lost" ? new Uint8Array(0) : Uint8Array.from(writes[at]!)
    if (bytes.length > 0) bytes[this.chance.below(bytes.length)]! ^= 1 << this.chance.below(8)
    this.wasHarmed = this.isCorrupt = true
  }

  /** Whether the disk may lack synced data now. A journal that has resumed after a failed write lacks none. */
  get isDamaged(): boolean {
    return this.isWiped || this.isCorrupt || (this.wasHarmed && !this.files.files.has(wholeName))
  }

  /** Resets the flags once the oracles have checked the recovered journal. */
  looked(): void {
    this.wasSlow = this.isHung
    this.wasHarmed = this.isCorrupt = this.lostUnsynced = false
  }

  /** A disk image: another disk with the same contents, including the node's id. */
  copy(chance: Chance): SimulatedDisk {
    const copy = new SimulatedDisk(this.peerId, chance, this.sync)
    copy.incarnation = this.incarnation
    copy.reign = this.reign
    copy.group.copyFrom(this.group)
    for (const [name, file] of this.files.files) copy.files.files.set(name, { ...file, writes: [...file.writes] })
    return copy
  }

  get isFull(): boolean {
    return this.fills > 0
  }

  /** Rejects all writes until `empty` is called. */
  fill(): void {
    this.fills++
  }

  empty(): void {
    if (this.fills > 0) this.fills--
  }

  get isHung(): boolean {
    return this.hangs > 0
  }

  /** Blocks all writes until `release` is called. */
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

  /** The identity layer for the next start. */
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

  /** The Raft group storage for the next start. */
  groups(): Layer.Layer<RaftGroupStorage> {
    return RaftGroupStorageMemory.layerOf(this.group)
  }

  /** Simulates a crash: only a random prefix of the unsynced writes survives. */
  crash(power: boolean): void {
    if (power) this.files.cutPower((bytes) => this.chance.happens(0.5) ? 0 : this.chance.below(bytes + 1))
    if (power && this.sync === "100ms") this.lostUnsynced = true
    const { waiting } = this.group
    this.group.crash(waiting === 0 ? 0 : this.chance.below(waiting + 1))
  }
}
