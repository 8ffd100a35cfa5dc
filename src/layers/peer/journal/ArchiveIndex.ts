/**
 * Knows which files of the archive may name an account, so that erasing one need not read them all. It holds only short hashes.
 *
 * Its file is a cache, with one line for each change. A line counts only while the archive's file has the size that it states,
 * so a crash, an older release or a restored backup only makes the next search slower.
 */
import { Effect, Option, Schema } from "effect"
import { hash } from "../../../core/data/StateHash.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import type { Disk, FileInfo } from "./Disk.ts"

const fileName = "accounts.index"
/** The file is rewritten once it has this many lines more than twice the archive's files. */
const spareLines = 1_024

/** The hash of a file's name, its size, and the marks of its accounts. */
const Line = Schema.Tuple(Schema.Int, Schema.Int, Schema.Array(Schema.Int))
type Line = typeof Line.Type
const readLine = Schema.decodeUnknownOption(Schema.parseJson(Line))

/** Too short to identify anybody. */
const markOf = (account: string): number => hash(account) & 0xfffff

interface Entry {
  readonly bytes: number
  readonly marks: ReadonlySet<number>
}

export class ArchiveIndex {
  private readonly entries = new Map<string, Entry>()
  private readonly unsaved = new Set<string>()
  /** Null until the file has been read. */
  private lines: number | null = null
  /** Nothing is stored for a game without accounts. */
  private hasAccounts = false
  private readonly inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)

  /** `files` are the archive's, by name. */
  constructor(private readonly disk: Disk, private readonly files: ReadonlyMap<string, FileInfo>) {}

  /** The file has grown to this size, by bytes that name these accounts. */
  add(name: string, bytes: number, accounts: ReadonlyArray<string>): void {
    this.entries.set(name, { bytes, marks: new Set([...this.entries.get(name)?.marks ?? [], ...accounts.map(markOf)]) })
    this.unsaved.add(name)
    this.hasAccounts ||= accounts.length > 0
  }

  delete(name: string): void {
    this.entries.delete(name)
    this.unsaved.delete(name)
  }

  /** Includes every file that names the account, and few others. It reads the files that it does not know with `accountsIn`. */
  search(
    account: string,
    accountsIn: (file: Uint8Array) => ReadonlyArray<string>
  ): Effect.Effect<ReadonlyArray<string>, JournalError> {
    return Effect.gen(this, function*() {
      yield* this.inTurn(this.load())
      const unknown = [...this.files.values()].filter(({ name }) => name.endsWith(".room") && !this.entries.has(name))
      yield* Effect.forEach(
        unknown,
        ({ name }) => Effect.map(this.disk.read(name), (file) => this.add(name, file.length, accountsIn(file))),
        { concurrency: 4, discard: true }
      )
      yield* this.save()
      const mark = markOf(account)
      const found: Array<string> = []
      for (const [name, { marks }] of this.entries) if (marks.has(mark)) found.push(name)
      return found
    })
  }

  save(): Effect.Effect<void> {
    return Effect.ignore(this.inTurn(Effect.gen(this, function*() {
      if (!this.hasAccounts || this.unsaved.size === 0) return
      const before = yield* this.load()
      const isRewritten = before > 2 * this.files.size + spareLines
      const due = [...isRewritten ? this.entries.keys() : this.unsaved].flatMap((name) => {
        const entry = this.entries.get(name)
        return entry === undefined ? [] : JSON.stringify([hash(name), entry.bytes, [...entry.marks]] satisfies Line)
      })
      this.unsaved.clear()
      this.lines = (isRewritten ? 0 : before) + due.length
      if (isRewritten) yield* this.disk.remove(fileName)
      // The first line break ends a line that a crash has cut off.
      const appended = this.disk.append(fileName, new TextEncoder().encode(`\n${due.join("\n")}`))
      yield* Effect.ensuring(appended, Effect.ignore(this.disk.close(fileName)))
    })))
  }

  /** Returns the number of lines. */
  private load(): Effect.Effect<number, JournalError> {
    return Effect.gen(this, function*() {
      if (this.lines !== null) return this.lines
      const texts = new TextDecoder().decode(yield* this.disk.read(fileName)).split("\n")
      const stored = new Map(texts.flatMap((text) => Option.toArray(readLine(text))).map((line) => [line[0], line]))
      for (const { bytes, name } of this.files.values()) {
        const line = this.entries.has(name) ? undefined : stored.get(hash(name))
        if (line?.[1] === bytes) this.entries.set(name, { bytes, marks: new Set(line[2]) })
      }
      this.lines = texts.length
      return this.lines
    })
  }
}
