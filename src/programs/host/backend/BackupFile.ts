/**
 * A backup is JSON Lines: a header, the file of each exported room, a line for each player, and a trailer with the number of rooms and the SHA-256 of all
 * earlier lines. It is written and read one page at a time.
 */
import { Effect, Option, Schema, type Scope, Stream } from "effect"
import { createHash, randomBytes } from "node:crypto"
import { type FileHandle, open, rename, rm } from "node:fs/promises"
import { dirname } from "node:path"
import { decoderFor } from "../../../core/data/text/TextFile.ts"
import { syncDirectory } from "../../../layers/network/identity/WholeFile.ts"
import { Count, Name } from "../../../protocol/Ids.ts"
import { formatOfJson, tooNew } from "../../../protocol/StoredFormat.ts"

/** Raise it with every change that an older release would misread. */
const format = 2
/** Twice that of the largest room. */
const lineLengthMax = 12 * 2 ** 20

const Header = Schema.Struct({
  hostlessBackup: Schema.Literal(1, format),
  game: Name,
  version: Count,
  atMs: Count
})
export type Header = typeof Header.Type
const Trailer = Schema.Struct({ rooms: Count, sha256: Schema.String })

const parseHeader = Schema.decodeOption(Schema.parseJson(Header))
const parseTrailer = Schema.decodeOption(Schema.parseJson(Trailer))

export const startsLikeBackup = (start: Buffer): boolean =>
  decoderFor(start).decode(start).startsWith("{\"hostlessBackup\"")

const isRoom = (line: string): boolean => line.startsWith("{\"hostlessRoom\"")
const isPlayer = (line: string): boolean => line.startsWith("{\"hostlessPlayer\"")

const attemptAt = (verb: string, path: string) => <A>(run: () => Promise<A>): Effect.Effect<A, string> =>
  Effect.tryPromise({ try: run, catch: (error) => `Cannot ${verb} ${path} (${(error as Error).message}).` })

export interface Writer {
  readonly begin: (header: Omit<Header, "hostlessBackup">) => Effect.Effect<void, string>
  readonly add: (rooms: ReadonlyArray<string>) => Effect.Effect<void, string>
  /** Gives the file its name, in the same directory. Until then, that path keeps what it had, which then moves to `keptAs`. */
  readonly finish: (path: string, keptAs: string | null) => Effect.Effect<void, string>
}

export const create = Effect.fnUntraced(function*(path: string): Effect.fn.Return<Writer, string, Scope.Scope> {
  const attempt = attemptAt("write", path)
  const partial = `${path}.${randomBytes(4).toString("hex")}.partial`
  const file = yield* Effect.acquireRelease(
    attempt(() => open(partial, "ax", 0o600)),
    (handle) => Effect.ignore(attempt(() => handle.close().finally(() => rm(partial, { force: true }))))
  )
  const hash = createHash("sha256")
  let count = 0
  const append = (lines: ReadonlyArray<string>): Effect.Effect<void, string> =>
    attempt(() => {
      const text = lines.map((line) => `${line}\n`).join("")
      hash.update(text)
      return file.appendFile(text)
    })
  return {
    begin: (header) => append([JSON.stringify({ hostlessBackup: format, ...header })]),
    add: (rooms) => Effect.map(append(rooms), () => void (count += rooms.filter(isRoom).length)),
    finish: (target, keptAs) =>
      attempt(async () => {
        await file.appendFile(`${JSON.stringify({ rooms: count, sha256: hash.digest("hex") })}\n`)
        await file.sync()
        if (keptAs !== null) await rename(target, keptAs)
        await rename(partial, target)
        await syncDirectory(dirname(path))
      })
  }
})

export interface Backup extends Header {
  readonly rooms: number
  readonly lines: Stream.Stream<string, string>
  readonly players: Stream.Stream<string, string>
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
    const lines = (rest + decoder.decode(chunk.subarray(0, bytesRead), { stream: true })).split(/\r?\n/)
    rest = lines.pop()!
    if (rest.length > lineLengthMax) throw new Error("it is damaged: a line is too long")
    yield* lines
  }
}

/** Returns a sentence about the file if it is not a whole backup. */
const verify = async (file: FileHandle): Promise<Omit<Backup, "lines" | "players"> | string> => {
  const { buffer } = await file.read(Buffer.alloc(64), 0, 64, 0)
  if (!startsLikeBackup(buffer)) return "is not a backup of hostless."
  const hash = createHash("sha256")
  let header: Header | null = null
  let trailer: typeof Trailer.Type | null = null
  let rooms = 0
  for await (const line of linesOf(file)) {
    if (header === null) {
      header = Option.getOrNull(parseHeader(line))
      if (header === null) return tooNew("", formatOfJson(line, "hostlessBackup"), format)?.trim() ?? "is damaged."
    } else if (trailer !== null) {
      if (line !== "") return "is damaged: something follows its end."
      continue
    } else if (isRoom(line)) {
      rooms++
    } else if (!isPlayer(line)) {
      trailer = Option.getOrNull(parseTrailer(line))
      if (trailer !== null) continue
    }
    hash.update(`${line}\n`)
  }
  if (header === null || trailer === null) return "is incomplete: its end is missing."
  const isIntact = trailer.sha256 === hash.digest("hex") && trailer.rooms === rooms
  return isIntact ? { ...header, rooms } : "is damaged: its checksum does not match."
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
  const lines = Stream.suspend(() =>
    Stream.fromAsyncIterable(linesOf(file), (error) => `Cannot read ${path} (${(error as Error).message}).`)
  )
  return { ...found, lines: Stream.filter(lines, isRoom), players: Stream.filter(lines, isPlayer) }
})
