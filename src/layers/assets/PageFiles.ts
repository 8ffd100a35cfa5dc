/**
 * Serves the page's static files: the built browser client, and a game's own scene module with its asset directory
 * (`coins/` next to `coins.js`).
 */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { realpath } from "node:fs/promises"
import { basename, extname, join, parse, posix, sep } from "node:path"
import { fileURLToPath } from "node:url"
import * as FileResponses from "./FileResponses.ts"
import * as PublicFiles from "./PublicFiles.ts"

const types: { readonly [extension: string]: string } = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".webp": "image/webp",
  ".ico": "image/x-icon",
  ".json": "application/json",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
  ".mp3": "audio/mpeg",
  ".ogg": "audio/ogg",
  ".wav": "audio/wav",
  ".avif": "image/avif",
  ".gif": "image/gif",
  ".jpeg": "image/jpeg",
  ".woff": "font/woff",
  ".ttf": "font/ttf",
  ".otf": "font/otf",
  ".m4a": "audio/mp4",
  ".mp4": "video/mp4",
  ".webm": "video/webm",
  ".wasm": "application/wasm",
  ".gltf": "model/gltf+json",
  ".glb": "model/gltf-binary",
  ".ktx2": "image/ktx2",
  ".bin": "application/octet-stream",
  ".hdr": "application/octet-stream",
  ".txt": "text/plain; charset=utf-8",
  ".xml": "application/xml"
}

/** Undefined for a type of file that is never served. */
export const contentTypeOf = (path: string): string | undefined => types[extname(path)]

/** The only file types served from a scene's asset directory. */
export const sceneExtensions: ReadonlySet<string> = new Set([
  ".js",
  ".mjs",
  ".svg",
  ".png",
  ".jpg",
  ".webp",
  ".mp3",
  ".ogg",
  ".wav"
])

/** The text of `/scene.js`, for the scene module of this name. */
export const sceneStub = (name: string): string => `export { default } from ${JSON.stringify(`./scene/${name}`)}\n`

const compressible = new Set([".html", ".js", ".mjs", ".css", ".svg", ".json", ".webmanifest", ".wasm"])

/** Vite puts a content hash in the names of immutable files. */
const isHashed = (path: string): boolean => /-[\w-]{8}\.\w+$/.test(path)

/** Whether a file of a built app or site never changes. Elsewhere, a name such as hero-portrait.png only looks hashed. */
export const isImmutableInApp = (path: string): boolean =>
  /^hostless-[0-9a-f]{12}\//.test(path) || (path.startsWith("assets/") && isHashed(path))

/** Finds the scene module or a file in its asset directory. */
const ofScene = async (scene: string, path: string): Promise<PublicFiles.File | null> => {
  const own = await realpath(scene).catch(() => null)
  if (own === null) return null
  const { dir, name } = parse(own)
  const file = await PublicFiles.find(dir, path)
  if (file === null || file.path === own) return file
  return file.path.startsWith(join(dir, name, sep)) && sceneExtensions.has(extname(file.path)) ? file : null
}

/** The limit on the size of a scene module. */
export const megabytesMax = 256

/** A CDN must not cache this, because the next deploy may add the file. */
export const notFound = HttpServerResponse.text("Not found.\n", {
  status: 404,
  headers: { "cache-control": "no-store" }
})

/** A request's path without its percent-encoding, or null if that is malformed. */
export const decodedPath = (path: string): string | null => {
  try {
    return decodeURIComponent(path)
  } catch {
    return null
  }
}

export interface PageFiles {
  /** A file of the browser client. */
  readonly client: (path: string, request: Headers) => Effect.Effect<HttpServerResponse.HttpServerResponse>
  /** `/scene.js`, which re-exports the scene module from under `/scene/`, so that its relative imports resolve. */
  readonly scene: Effect.Effect<HttpServerResponse.HttpServerResponse>
  /** The scene module or one of its assets. */
  readonly besideScene: (path: string, request: Headers) => Effect.Effect<HttpServerResponse.HttpServerResponse>
}

const missingClient = HttpServerResponse.text(
  "The browser client is not built. Run \"npm run build\" in the hostless folder, then reload this page.\n",
  { status: 503 }
)

/** Where the browser client is, relative to the bundled program, the compiled layers and the sources. */
const places = ["../web/", "../../web/", "../../../dist/web/"]

/** Finds the build directory that contains `page`. Returns null if the client is not built. */
export const built = (page: string): string | null =>
  places.map((place) => fileURLToPath(new URL(place, import.meta.url)))
    .find((directory) => existsSync(`${directory}${page}`)) ?? null

/** `isImmutable` is given the requested path. Browsers ask for all other files again on every use. */
export const make = (webRoot: string | null, scene: string | null, isImmutable = isHashed): PageFiles => {
  const send = FileResponses.make()

  const respond = (path: string, find: () => Promise<PublicFiles.File | null>, request: Headers) =>
    Effect.promise(async () => {
      const contentType = contentTypeOf(path)
      const file = contentType === undefined ? null : await find()
      return contentType === undefined || file === null ? notFound : send(file, request, {
        contentType,
        isCompressible: compressible.has(extname(path)),
        isImmutable: isImmutable(posix.join(".", path))
      })
    })

  return {
    client: (path, request) =>
      webRoot === null ? Effect.succeed(missingClient) : respond(path, () => PublicFiles.find(webRoot, path), request),
    scene: Effect.promise(async () => {
      const file = scene === null ? null : await realpath(scene).catch(() => null)
      if (file === null) return notFound
      return HttpServerResponse.text(sceneStub(basename(file)), {
        contentType: types[".js"],
        headers: { "cache-control": "no-cache" }
      })
    }),
    besideScene: (path, request) =>
      scene === null || !sceneExtensions.has(extname(path))
        ? Effect.succeed(notFound)
        : respond(path, () => ofScene(scene, path), request)
  }
}
