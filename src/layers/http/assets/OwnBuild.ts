/** Copies this server's build of the page into the `PageArchive`, and keeps it from expiring there. */
import { Deferred, Effect, Either, type Scope } from "effect"
import { createHash, webcrypto } from "node:crypto"
import { readdir, readFile } from "node:fs/promises"
import { basename, sep } from "node:path"
import { backoffMs } from "../../../core/data/Backoff.ts"
import { type ArchivedFile, attempt, type PageArchiveService } from "../../../services/http/PageArchive.ts"
import { background } from "../../../services/node/Supervisor.ts"
import * as FileContents from "./FileContents.ts"
import * as HashedNames from "./HashedNames.ts"
import * as PrivateFiles from "./PrivateFiles.ts"
import * as PublicFiles from "./PublicFiles.ts"

const bytesMax = { file: 16 * 2 ** 20, build: 256 * 2 ** 20 } as const
const concurrency = 4
const renewEveryMs = 3_600_000
/** It doubles with each failure, up to ten minutes. */
const retry = { firstMs: 1_000, maxMs: 600_000 }
/** A slow archive delays the server's start by no more than this. */
const waitMs = 15_000

const isCode = (path: string): boolean => /\.(?:m?js|css|wasm)$/.test(path)

/**
 * Whether a file may belong to one build: code, or an asset that a bundler seems to have named by its hash. Any other file
 * is gone as soon as its author removes it. Paths have no leading slash.
 */
export const mayBeBuildFile = (path: string): boolean =>
  !/\.html?$/i.test(path) && (
    isCode(path) || HashedNames.isInNodeFolder(path) || /^assets\/.*-[\w-]{8}\.\w+$/.test(path) ||
    /(?:^|[.-])(?:[\da-f]{8,}|[\dA-Z]{8})\./.test(basename(path))
  )

const isPublic = async (file: PublicFiles.File): Promise<boolean> => {
  const start = await FileContents.firstChunk(file)
  return !PrivateFiles.isSecret(file.path, start) && !PrivateFiles.isSourceMap(file.path, start)
}

export const nameOf = (path: string): string => createHash("sha256").update(path).digest("hex")

type Source = readonly [path: string, file: PublicFiles.File]

interface Build {
  /** Code comes first, because a page cannot start without it. */
  readonly sources: Array<Source>
  readonly tooLarge: Array<string>
}

const buildIn = async (directory: string): Promise<Build> => {
  const listed = HashedNames.read(directory)
  const isBuildFile = (path: string): boolean =>
    mayBeBuildFile(path) && (listed === null || listed.has(path) || isCode(path) || HashedNames.isInNodeFolder(path))
  const paths = (await readdir(directory, { recursive: true })).map((path) => path.replaceAll(sep, "/"))
    .filter(isBuildFile).sort((a, b) => Number(isCode(b)) - Number(isCode(a)))
  const found = await Promise.all(paths.map((path) => PublicFiles.find(directory, path)))
  const build: Build = { sources: [], tooLarge: [] }
  let bytes = 0
  for (const [at, file] of found.entries()) {
    if (file === null || !await isPublic(file)) continue
    if (file.size > bytesMax.file || bytes + file.size > bytesMax.build) {
      build.tooLarge.push(file.path)
    } else {
      bytes += file.size
      build.sources.push([paths[at]!, file])
    }
  }
  return build
}

const hashed = async ([path, file]: Source): Promise<ArchivedFile & { readonly source: string }> => {
  // Unlike `createHash`, this runs in the thread pool.
  const digest = await webcrypto.subtle.digest("SHA-256", await readFile(file.path))
  return { name: nameOf(path), digest: new Uint8Array(digest).toHex(), source: file.path }
}

/** Returns the files that were left out. */
const storeBuild = Effect.fnUntraced(function*(archive: PageArchiveService, directory: string) {
  const { sources, tooLarge } = yield* attempt(() => buildIn(directory))
  const files = yield* Effect.forEach(sources, (source) => attempt(() => hashed(source)), { concurrency })
  const stored = new Set(yield* archive.renew(files))
  yield* Effect.forEach(
    files.filter(({ name }) => !stored.has(name)),
    (file) => Effect.flatMap(attempt(() => readFile(file.source)), (bytes) => archive.store(file, bytes)),
    { concurrency }
  )
  return tooLarge
})

const warning = "Cannot store the page's files, so a page that loads during a deploy may not get them."

const sizeProblem = (paths: ReadonlyArray<string>): string | null =>
  paths.length === 0 ? null : `The limit is ${bytesMax.file / 2 ** 20} MB for a file and ` +
    `${bytesMax.build / 2 ** 20} MB in total. Left out: ${paths.slice(0, 5).join(", ")}${paths.length > 5 ? ", …" : ""}`

/** Waits for the files to be stored, so that other servers have them before any page asks for them. */
export const publish = Effect.fnUntraced(
  function*(archive: PageArchiveService, directory: string): Effect.fn.Return<void, never, Scope.Scope> {
    const attempted = yield* Deferred.make<void>()
    // A reason can name a temporary file, so each kind of failure is logged once.
    const warned = new Set<string>()
    let failures = 0
    const round = Effect.gen(function*() {
      const result = yield* Effect.either(storeBuild(archive, directory))
      const reason = Either.match(result, { onLeft: ({ detail }) => detail, onRight: sizeProblem })
      const kind = Either.isRight(result) ? "size" : result.left.isTransient ? "transient" : "lasting"
      if (reason !== null && !warned.has(kind)) yield* Effect.annotateLogs(Effect.logWarning(warning), { reason })
      if (reason === null && warned.size > 0) yield* Effect.logInfo("page files stored")
      if (reason === null) warned.clear()
      else warned.add(kind)
      if (kind !== "transient") yield* Deferred.succeed(attempted, undefined)
      failures = Either.isLeft(result) ? failures + 1 : 0
      yield* Effect.sleep(failures === 0 ? renewEveryMs : backoffMs(retry, failures - 1))
    })
    yield* background("the page's archive", Effect.forever(round))
    yield* Effect.timeoutOption(Deferred.await(attempted), waitMs)
  }
)
