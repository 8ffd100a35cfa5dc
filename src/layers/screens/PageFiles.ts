/**
 * Serves the page's static files: the built browser client, and a game's own scene module with its asset directory
 * (`coins/` next to `coins.js`).
 */
import { HttpServerResponse } from "@effect/platform"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { readFile, realpath, stat } from "node:fs/promises"
import { basename, extname, join, normalize, parse, relative, sep } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { gzip } from "node:zlib"

const compress = promisify(gzip)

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
export const isHashed = (path: string): boolean => /-[\w-]{8}\.\w+$/.test(path)

/** Resolves a path inside a directory. Returns null if it escapes the directory or names a hidden file. */
export const within = (directory: string, path: string): string | null => {
  const wanted = normalize(path)
  if (wanted.includes("\0") || wanted.split(sep).some((part) => part.startsWith("."))) return null
  return join(directory, wanted)
}

/**
 * Resolves a path to the scene module or to a file in its asset directory, and otherwise returns null. It checks real
 * paths, so symbolic links cannot lead anywhere else.
 */
const ofScene = async (scene: string, path: string): Promise<string | null> => {
  try {
    const own = await realpath(scene)
    const { dir, name } = parse(own)
    const wanted = within(dir, path)
    if (wanted === null) return null
    const file = await realpath(wanted)
    if (file === own) return file
    const assets = join(dir, name)
    const allowed = file.startsWith(assets + sep) && within(assets, relative(assets, file)) !== null
    // Regular files only: reading a named pipe would block.
    return allowed && sceneExtensions.has(extname(file)) && (await stat(file)).isFile() ? file : null
  } catch {
    return null
  }
}

/** A file is held in memory while it is served. */
export const megabytesMax = 256

export const notFound = HttpServerResponse.text("Not found.\n", { status: 404 })

interface Kept {
  readonly plain: Uint8Array
  readonly packed: Uint8Array
}

export interface PageFiles {
  /** A file of the browser client. */
  readonly client: (path: string, gzip: boolean) => Effect.Effect<HttpServerResponse.HttpServerResponse>
  /** `/scene.js`, which re-exports the scene module from under `/scene/`, so that its relative imports resolve. */
  readonly scene: Effect.Effect<HttpServerResponse.HttpServerResponse>
  /** The scene module or one of its assets. */
  readonly besideScene: (path: string) => Effect.Effect<HttpServerResponse.HttpServerResponse>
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

/** Files with hashed names are cached in memory. All others are read on every request. */
export const make = (webRoot: string | null, scene: string | null, isImmutable = isHashed): PageFiles => {
  const kept = new Map<string, Kept>()

  const read = async (file: string): Promise<Kept | "too large" | null> => {
    const known = kept.get(file)
    if (known !== undefined) return known
    const { size = 0 } = await stat(file).catch(() => null) ?? {}
    if (size > megabytesMax * 2 ** 20) return "too large"
    const plain = await readFile(file).catch(() => null)
    if (plain === null) return null
    const packed = compressible.has(extname(file)) ? await compress(plain) : plain
    const content = { plain, packed }
    if (isImmutable(file)) kept.set(file, content)
    return content
  }

  const respond = (wanted: string | null | Promise<string | null>, gzip: boolean) =>
    Effect.promise(async () => {
      const file = await wanted
      const type = file === null ? undefined : types[extname(file)]
      if (file === null || type === undefined) return notFound
      const content = await read(file)
      if (content === null) return notFound
      if (content === "too large") {
        return HttpServerResponse.text(`This file is larger than ${megabytesMax} MB, the limit for a page's files.\n`, {
          status: 500
        })
      }
      const pack = gzip && compressible.has(extname(file))
      return HttpServerResponse.uint8Array(pack ? content.packed : content.plain, {
        contentType: type,
        headers: {
          "cache-control": isImmutable(file) ? "public, max-age=31536000, immutable" : "no-cache",
          vary: "accept-encoding",
          ...(pack && { "content-encoding": "gzip" })
        }
      })
    })

  return {
    client: (path, gzip) => webRoot === null ? Effect.succeed(missingClient) : respond(within(webRoot, path), gzip),
    scene: Effect.promise(async () => {
      const file = scene === null ? null : await realpath(scene).catch(() => null)
      if (file === null) return notFound
      return HttpServerResponse.text(sceneStub(basename(file)), {
        contentType: types[".js"],
        headers: { "cache-control": "no-cache" }
      })
    }),
    besideScene: (path) =>
      scene === null || !sceneExtensions.has(extname(path))
        ? Effect.succeed(notFound)
        : respond(ofScene(scene, path), false)
  }
}
