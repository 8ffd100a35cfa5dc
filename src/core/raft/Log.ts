/**
 * A node's in-memory log: a snapshot and the entries after it. Some earlier entries may be kept for followers that are
 * slightly behind (Raft paper, 5.3 and section 7). It also tracks the configurations in the log.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { type Configuration, isVoter } from "./Configuration.ts"
import { type Entry, sizeOf, type Snapshot, type Stored } from "./Entry.ts"

interface ConfigurationAt {
  readonly index: number
  readonly configuration: Configuration
}

export class Log {
  snapshot: Snapshot
  /** The index just before the first entry. */
  private base: number
  private baseTerm: number
  private entries: Array<Entry>
  /** The snapshot's configuration and all later ones, oldest first. */
  private configurations: Array<ConfigurationAt>

  constructor({ entries, snapshot }: Pick<Stored, "snapshot" | "entries">) {
    this.snapshot = snapshot
    this.base = snapshot.index
    this.baseTerm = snapshot.term
    this.entries = []
    this.configurations = [{ index: snapshot.index, configuration: snapshot.configuration }]
    this.append(entries.filter((entry) => entry.index > snapshot.index))
  }

  /** The index of the first kept entry, or of the next entry if none is kept. */
  get firstIndex(): number {
    return this.base + 1
  }

  get lastIndex(): number {
    return this.base + this.entries.length
  }

  get lastTerm(): number {
    return this.entries.length === 0 ? this.baseTerm : this.entries[this.entries.length - 1]!.term
  }

  /** The latest configuration, which is in force whether or not it is committed. */
  get configuration(): Configuration {
    return this.configurations[this.configurations.length - 1]!.configuration
  }

  get configurationIndex(): number {
    return this.configurations[this.configurations.length - 1]!.index
  }

  /**
   * Whether a node may campaign: it must be a voter in the latest configuration, or in the previous one while the
   * latest is not known to be committed. The new voters may need its log to make progress (dissertation, 4.2.2), but
   * its own vote then does not count.
   */
  mayCampaign(node: PeerId, commit: number): boolean {
    if (isVoter(this.configuration, node)) return true
    const before = this.configurations[this.configurations.length - 2]
    return this.configurationIndex > commit && before !== undefined && isVoter(before.configuration, node)
  }

  entry(index: number): Entry | undefined {
    return this.entries[index - this.base - 1]
  }

  /** Undefined if the entry does not exist yet or has been compacted. */
  term(index: number): number | undefined {
    return index === this.base ? this.baseTerm : this.entries[index - this.base - 1]?.term
  }

  matches(index: number, term: number): boolean {
    return this.term(index) === term
  }

  /** Whether a log with this last index and term is at least as up to date as this one (Raft paper, 5.4.1). */
  isNotAheadOf(lastIndex: number, lastTerm: number): boolean {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex)
  }

  /** The entries from `from` to at most `to`, within both limits, but always at least one if there is any. */
  slice(from: number, entriesMax: number, bytesMax: number, to = this.lastIndex): ReadonlyArray<Entry> {
    const start = from - this.base - 1
    const limit = Math.min(start + entriesMax, to - this.base)
    let end = start
    for (let bytes = 0; end < limit; end++) {
      bytes += sizeOf(this.entries[end]!)
      if (bytes > bytesMax && end > start) break
    }
    return this.entries.slice(start, end)
  }

  /** All entries after the snapshot. */
  get sinceSnapshot(): ReadonlyArray<Entry> {
    return this.entries.slice(this.snapshot.index - this.base)
  }

  /** The entries must directly follow the last one. */
  append(entries: ReadonlyArray<Entry>): void {
    for (const entry of entries) {
      if (entry.index !== this.lastIndex + 1) throw new Error(`entry ${entry.index} follows ${this.lastIndex}`)
      this.entries.push(entry)
      if (entry._tag === "configuration") {
        this.configurations.push({ index: entry.index, configuration: entry.configuration })
      }
    }
  }

  /** Drops all entries after `index`, and their configurations. */
  truncate(index: number): void {
    this.entries.length = index - this.base
    while (this.configurationIndex > index) this.configurations.pop()
  }

  /**
   * The highest index up to `index` at which this log can match another that has `term` at `index`, given that terms
   * never decrease. The search stops at the start of the kept entries.
   */
  agreement(index: number, term: number): number {
    let at = Math.min(index, this.lastIndex)
    while (at > this.base && this.term(at)! > term) at--
    return at
  }

  /** The configuration in force at `index`, which must not be before the snapshot. */
  configurationAt(index: number): Configuration {
    return this.configured(index).configuration
  }

  /** Replaces the entries up to `index` with a snapshot, but keeps the last `keep` of them for followers. */
  compact(index: number, data: Uint8Array, keep: number): Snapshot {
    const configuration = this.configurationAt(index)
    const snapshot: Snapshot = { index, term: this.term(index)!, configuration, data }
    const later = this.configurations.filter((one) => one.index > index)
    this.configurations = [{ index: this.configured(index).index, configuration }, ...later]
    const base = Math.max(this.base, index - keep)
    const baseTerm = this.term(base)!
    this.entries.splice(0, base - this.base)
    this.base = base
    this.baseTerm = baseTerm
    this.snapshot = snapshot
    return snapshot
  }

  /** Replaces the whole log with a leader's snapshot. */
  restore(snapshot: Snapshot): void {
    this.snapshot = snapshot
    this.base = snapshot.index
    this.baseTerm = snapshot.term
    this.entries = []
    this.configurations = [{ index: snapshot.index, configuration: snapshot.configuration }]
  }

  /** The configuration in force at `index` and the index of its entry, or null if the snapshot is later. */
  configurationUpTo(index: number): ConfigurationAt | null {
    return this.configurations.findLast((one) => one.index <= index) ?? null
  }

  private configured(index: number): ConfigurationAt {
    return this.configurationUpTo(index)!
  }
}
