/**
 * `localStorage` with a backup. Chromium writes `localStorage` to the disk up to a minute late, so a killed browser loses
 * the latest entries, whereas a database transaction is on the disk when it completes. Each write therefore goes to both,
 * with a version, and `restore` keeps the newer one.
 */
import { type Clock, sleep } from "../../webrtc/Clock.ts"

export type WebStorage = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">

export interface Entry {
  readonly key: string
  /** Null records a removal. */
  readonly value: string | null
  /** The time of the write, raised if necessary to exceed the previous version. */
  readonly version: number
}

export interface Backup {
  readonly read: () => Promise<ReadonlyArray<Entry>>
  /** Deletes the `expired` keys and stores the entries, in one transaction. */
  readonly write: (entries: ReadonlyArray<Entry>, expired: ReadonlyArray<string>) => Promise<void>
}

const versionPrefix = "hostless:version:"
/** Some browsers never answer a database request. */
const answerMs = 5_000
const retryMs = 5_000
const removalKeptMs = 86_400_000

export class DurableStorage {
  /** False while the backup cannot be written. */
  isSaved = true
  /** The entries that `localStorage` has refused. */
  private readonly refused = new Map<string, Entry>()
  private readonly unsaved = new Map<string, Entry>()
  private readonly expired: Array<string> = []
  private isSaving = false
  private restored: Promise<void> | null = null

  /** `local` throws if the browser denies access. */
  constructor(
    private readonly local: () => WebStorage,
    private readonly backup: Backup,
    private readonly clock: Clock
  ) {}

  /** Wait for this before the first read. If the backup cannot be read, it stays as it is, and the next call tries again. */
  restore(): Promise<void> {
    this.restored ??= this.inTime(this.backup.read().then((entries) => this.merge(entries))).catch((error) => {
      console.warn(`hostless: cannot read the browser's database, so the latest matches may be missing. ${error}`)
      this.restored = null
    })
    return this.restored
  }

  keys(): ReadonlyArray<string> {
    const stored = this.attempt((local) => Array.from({ length: local.length }, (_, at) => local.key(at) ?? "")) ?? []
    return [...new Set([...stored, ...this.refused.keys()])]
  }

  get(key: string): string | null {
    return this.entryOf(key).value
  }

  /** Null removes the entry. Returns whether `localStorage` has accepted the change. */
  set(key: string, value: string | null): boolean {
    const entry = { key, value, version: Math.max(this.entryOf(key).version + 1, this.clock.dateMs()) }
    this.unsaved.set(key, entry)
    void this.save()
    return this.put(entry)
  }

  private entryOf(key: string): Entry {
    const [value = null, version] = [key, versionPrefix + key].map((one) => this.attempt((local) => local.getItem(one)))
    const stored = { key, value, version: Number(version) || 0 }
    const refused = this.refused.get(key)
    return refused !== undefined && refused.version > stored.version ? refused : stored
  }

  private put(entry: Entry): boolean {
    const { key, value, version } = entry
    this.refused.set(key, entry)
    return this.attempt((local) => {
      if (value === null) local.removeItem(key)
      else local.setItem(key, value)
      local.setItem(versionPrefix + key, String(version))
      return this.refused.delete(key)
    }) ?? false
  }

  private merge(entries: ReadonlyArray<Entry>): void {
    for (const entry of entries) {
      const { key, value, version } = entry
      const own = this.entryOf(key)
      if (version > own.version) this.put(entry)
      else if (version < own.version) this.unsaved.set(key, own)
      else if (value === null && this.clock.dateMs() - version > removalKeptMs) {
        this.expired.push(key)
        this.attempt((local) => local.removeItem(versionPrefix + key))
      }
    }
    void this.save()
  }

  private async save(): Promise<void> {
    if (this.isSaving) return
    this.isSaving = true
    // Changes that are made together share a transaction.
    await Promise.resolve()
    while (this.unsaved.size + this.expired.length > 0) {
      const entries = [...this.unsaved.values()]
      this.isSaved = await this.inTime(this.backup.write(entries, this.expired.splice(0))).then(() => true, () => false)
      if (!this.isSaved) await sleep(this.clock, retryMs)
      else for (const entry of entries) if (this.unsaved.get(entry.key) === entry) this.unsaved.delete(entry.key)
    }
    this.isSaving = false
  }

  private inTime(task: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const cancel = this.clock.after(answerMs, () => reject(new Error("It does not answer.")))
      void task.then(resolve, reject).then(cancel)
    })
  }

  private attempt<A>(use: (local: WebStorage) => A): A | null {
    try {
      return use(this.local())
    } catch {
      return null
    }
  }
}
