/**
 * A backup is JSON Lines: a header, the lines of each store, and a trailer with the number of rooms and the SHA-256 of all
 * earlier lines. It is written and read one page at a time.
 */
import { Effect, Option, Schema, type Scope, Stream } from "effect"
import { createHash, randomBytes } from "node:crypto"
import { type FileHandle, open, rename, rm } from "node:fs/promises"
import { dirname } from "node:path"
import { decoderFor } from "../../../core/data/text/TextFile.ts"
import { syncDirectory } from "../../../layers/network/identity/WholeFile.ts"
import { withKeysApart } from "../../../layers/server/players/PlayerLines.ts"
import { Count, Name } from "../../../protocol/Ids.ts"
import { optional } from "../../../protocol/Optional.ts"
import { BackupCounts } from "../../../protocol/Registry.ts"
import { formatOfJson, tooNew } from "../../../protocol/StoredFormat.ts"
import { type ByStore, isEntry, SignIns, type StoreName, storeOf } from "../../../protocol/Stores.ts"

/** Raise it with every change that an older release would misread. */
const format = 3
/** In format 2, a player's line has 35 characters for each match or keyed update. */
const lineLengthMax = 2 ** 28

const Header = Schema.Struct({
  hostlessBackup: Schema.Literal(1, 2, format),
  game: Name,
  version: Count,
  atMs: Count,
  /** See `protocol/BackupCalls`. They are missing before format 3. */
  origins: optional(Schema.Array(Schema.String)),
  signIns: optional(SignIns),
  backups: optional(BackupCounts)
})
export type Header = typeof Header.Type
const Trailer = Schema.Struct({ rooms: Count, sha256: Schema.String })

const parseHeader = Schema.decodeOption(Schema.parseJson(Header))
const parseTrailer = Schema.decodeOption(Schema.parseJson(Trailer))

export const startsLikeBackup = (start: Buffer): boolean =>
  decoderFor(start).decode(start).startsWith("{\"hostlessBackup\"")

const noEntries = (): Record<StoreName, number> => ({ players: 0, replays: 0, rooms: 0 })

const countIn = (counts: Record<StoreName, number>, line: string): void => {
  const store = storeOf(line)
  if (store !== undefined && isEntry(store, line)) counts[store]++
}

export const attemptAt = (verb: string, path: string) => <A>(run: () => Promise<A>): Effect.Effect<A, string> =>
  Effect.tryPromise({ try: run, catch: (error) => `Cannot ${verb} ${path} (${(error as Error).message}).` })

export interface Writer {
  /** Discards whatever has been written, and returns the header. */
  readonly begin: (header: Omit<Header, "hostlessBackup">) => Effect.Effect<Header, string>
  readonly add: (lines: ReadonlyArray<string>) => Effect.Effect<void, string>
  /** The entries so far. */
  readonly counts: ByStore<number>
  /** Adds the trailer, and syncs the file. */
  readonly finish: Effect.Effect<void, string>
  /** Gives the file its name, in the same directory. Until then, that path keeps what it had. */
  readonly rename: (path: string) => Effect.Effect<void, string>
}

export const create = Effect.fnUntraced(function*(path: string): Effect.fn.Return<Writer, string, Scope.Scope> {
  const attempt = attemptAt("write", path)
  const partial = `${path}.${randomBytes(4).toString("hex")}.partial`
  const file = yield* Effect.acquireRelease(
    attempt(() => open(partial, "ax", 0o600)),
    (handle) => Effect.ignore(attempt(() => handle.close().finally(() => rm(partial, { force: true }))))
  )
  let hash = createHash("sha256")
  const counts = noEntries()
  const append = (lines: ReadonlyArray<string>): Promise<void> => {
    const text = lines.map((line) => `${line}\n`).join("")
    hash.update(text)
    for (const line of lines) countIn(counts, line)
    return file.appendFile(text)
  }
  return {
    begin: (given) =>
      attempt(async () => {
        const header = { hostlessBackup: format, ...given } as const
        hash = createHash("sha256")
        Object.assign(counts, noEntries())
        await file.truncate(0)
        await append([JSON.stringify(header)])
        return header
      }),
    add: (lines) => attempt(() => append(lines)),
    counts,
    finish: attempt(async () => {
      await file.appendFile(`${JSON.stringify({ rooms: counts.rooms, sha256: hash.digest("hex") })}\n`)
      await file.sync()
    }),
    rename: (target) =>
      attempt(async () => {
        await rename(partial, target)
        await syncDirectory(dirname(path))
      })
  }
})

export interface Backup extends Header {
  readonly counts: ByStore<number>
  /** The first half of its checksum. */
  readonly id: string
  /** One store's lines, in the present format. */
  readonly lines: (store: StoreName) => Stream.Stream<string, string>
}

/** Reads no further than it is asked to. */
async function* linesOf(file: FileHandle): AsyncGenerator<string> {
  // The checksum finds bytes that do not fit the encoding.
  const decoder = decoderFor((await file.read(Buffer.alloc(3), 0, 3, 0)).buffer)
  const chunk = Buffer.alloc(2 ** 20)
  let rest = ""
  for (let at = 0;;) {
    const { bytesRead } = await file.read(chunk, 0, chunk.length, at)
    if (bytesRead === 0) return yield rest
    at += bytesRead
    const lines = decoder.decode(chunk.subarray(0, bytesRead), { stream: true }).split("\n")
    lines[0] = rest + lines[0]
    rest = lines.pop()!
    if (rest.length > lineLengthMax) throw new Error("it is damaged: a line is too long")
    for (const line of lines) yield line.endsWith("\r") ? line.slice(0, -1) : line
  }
}

/** Returns a sentence about the file if it is not a whole backup. */
const verify = async (file: FileHandle): Promise<Omit<Backup, "lines"> | string> => {
  const { buffer } = await file.read(Buffer.alloc(64), 0, 64, 0)
  if (!startsLikeBackup(buffer)) return "is not a backup of hostless."
  const hash = createHash("sha256")
  let header: Header | null = null
  let trailer: typeof Trailer.Type | null = null
  const counts = noEntries()
  for await (const line of linesOf(file)) {
    if (header === null) {
      header = Option.getOrNull(parseHeader(line))
      if (header === null) return tooNew("", formatOfJson(line, "hostlessBackup"), format)?.trim() ?? "is damaged."
    } else if (trailer !== null) {
      if (line !== "") return "is damaged: something follows its end."
      continue
    } else if (storeOf(line) !== undefined) {
      countIn(counts, line)
    } else {
      trailer = Option.getOrNull(parseTrailer(line))
      if (trailer !== null) continue
    }
    hash.update(`${line}\n`)
  }
  if (header === null || trailer === null) return "is incomplete: its end is missing."
  const isIntact = trailer.sha256 === hash.digest("hex") && trailer.rooms === counts.rooms
  return isIntact ? { ...header, counts, id: trailer.sha256.slice(0, 32) } : "is damaged: its checksum does not match."
}

/** Null if the file's header is damaged, or is from a later release. */
export const headerOf = (path: string): Effect.Effect<Header | null, string> =>
  attemptAt("read", path)(async () => {
    const file = await open(path, "r")
    const first = await linesOf(file).next().finally(() => file.close())
    return Option.getOrNull(parseHeader(first.value))
  })

/** Checks the whole file first. It stays open, so that a new backup of the same name changes nothing. */
export const read = Effect.fnUntraced(function*(path: string): Effect.fn.Return<Backup, string, Scope.Scope> {
  const attempt = attemptAt("read", path)
  const file = yield* Effect.acquireRelease(
    attempt(() => open(path, "r")),
    (handle) => Effect.ignore(attempt(() => handle.close()))
  )
  const found = yield* attempt(() => verify(file))
  if (typeof found === "string") return yield* Effect.fail(`${path} ${found}`)
  async function* linesOfStore(store: StoreName, hasKeysInline: boolean): AsyncGenerator<string> {
    for await (const line of linesOf(file)) {
      if (storeOf(line) === store) yield* hasKeysInline ? withKeysApart(line) : [line]
    }
  }
  const lines: Backup["lines"] = (store) =>
    Stream.suspend(() =>
      Stream.fromAsyncIterable(
        linesOfStore(store, store === "players" && found.hostlessBackup === 2),
        (error) => `Cannot read ${path} (${(error as Error).message}).`
      )
    )
  return { ...found, lines }
})
