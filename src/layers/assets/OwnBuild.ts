/** Copies this server's build of the page into the `PageArchive`, and keeps it from expiring there. */
import { Deferred, Effect, Either, type Scope } from "effect"
import { createHash, webcrypto } from "node:crypto"
import { readdir, readFile } from "node:fs/promises"
import { basename, extname, join, sep } from "node:path"
import { errand } from "../../services/Organs.ts"
import { type ArchivedFile, attempt, type PageArchiveService } from "../../services/PageArchive.ts"
import * as PageFiles from "./PageFiles.ts"
import * as PublicFiles from "./PublicFiles.ts"

const bytesMax = { file: 16 * 2 ** 20, build: 256 * 2 ** 20 } as const
const renewEveryMs = 3_600_000
/** It doubles with each failure, up to ten minutes. */
const retryAfterMs = 1_000
/** A slow archive delays the server's start by no more than this. */
const waitMs = 15_000

const isCode = (path: string): boolean => /\.(?:m?js|css|wasm)$/.test(path)

/**
 * Whether a file belongs to one build: code, or an asset that a bundler has named by its hash. Any other file is gone as
 * soon as its author removes it. Paths have no leading slash.
 */
export const isBuildFile = (path: string): boolean =>
  PageFiles.contentTypeOf(path) !== undefined && extname(path) !== ".html" &&
  (isCode(path) || PageFiles.isImmutableInApp(path) || /(?:^|[.-])(?:[\da-f]{8,}|[\dA-Z]{8})\./.test(basename(path)))

export const nameOf = (path: string): string => createHash("sha256").update(path).digest("hex")

interface Build {
  /** Code comes first, because a page cannot start without it. */
  readonly files: ReadonlyArray<ArchivedFile & { readonly source: string }>
  readonly tooLarge: ReadonlyArray<string>
}

const buildIn = async (directory: string): Promise<Build> => {
  const paths = (await readdir(directory, { recursive: true })).map((path) => path.replaceAll(sep, "/"))
  const [files, tooLarge]: [Array<Build["files"][number]>, Array<string>] = [[], []]
  let bytes = 0
  for (const path of paths.filter(isBuildFile).sort((a, b) => Number(isCode(b)) - Number(isCode(a)))) {
    const file = await PublicFiles.find(directory, path)
    if (file === null) continue
    if (file.size > bytesMax.file || bytes + file.size > bytesMax.build) {
      tooLarge.push(join(directory, path))
      continue
    }
    bytes += file.size
    // Unlike `createHash`, this runs in the thread pool.
    const digest = Buffer.from(await webcrypto.subtle.digest("SHA-256", await readFile(file.path))).toString("hex")
    files.push({ name: nameOf(path), digest, source: file.path })
  }
  return { files, tooLarge }
}

/** Returns the files that were left out. */
const storeBuild = Effect.fnUntraced(function*(archive: PageArchiveService, directory: string) {
  const { files, tooLarge } = yield* attempt(() => buildIn(directory))
  const stored = new Set(yield* archive.renew(files))
  for (const file of files) {
    if (!stored.has(file.name)) yield* archive.store(file, yield* attempt(() => readFile(file.source)))
  }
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
      yield* Effect.sleep(failures === 0 ? renewEveryMs : retryAfterMs * Math.min(2 ** (failures - 1), 600))
    })
    yield* errand("the page's archive", Effect.forever(round))
    yield* Effect.timeoutOption(Deferred.await(attempted), waitMs)
  }
)
