/**
 * Serves the page's static files: the built browser client, and a game's own scene module with its asset directory
 * (`coins/` next to `coins.js`).
 */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { realpath } from "node:fs/promises"
import { basename, join, parse, posix, sep } from "node:path"
import { fileURLToPath } from "node:url"
import * as FileResponses from "./FileResponses.ts"
import { contentTypeOf } from "./MediaTypes.ts"
import * as PublicFiles from "./PublicFiles.ts"
import * as WithheldFiles from "./WithheldFiles.ts"

/** A scene's asset directory lies among the game's sources, so only modules, images and sounds are served from it. */
export const isSceneAsset = (path: string): boolean => /\.(?:m?js|svg|png|jpe?g|webp|mp3|ogg|wav)$/i.test(path)

/** The text of `/scene.js`, for the scene module of this name. */
export const sceneStub = (name: string): string => `export { default } from ${JSON.stringify(`./scene/${name}`)}\n`

/** In hostless's own pages, every name of this form has a hash. For an app, see `HashedNames`. */
const isHashed = (path: string): boolean => /-[\w-]{8}\.\w+$/.test(path)

/** Finds the scene module or a file in its asset directory. */
const ofScene = async (scene: string, path: string): Promise<PublicFiles.File | null> => {
  const own = await realpath(scene).catch(() => null)
  if (own === null) return null
  const { dir, name } = parse(own)
  const file = await PublicFiles.find(dir, path)
  if (file === null || file.path === own) return file
  return file.path.startsWith(join(dir, name, sep)) && isSceneAsset(file.path) ? file : null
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
const places = ["../web/", "../../../web/", "../../../../dist/web/"]

/** Finds the build directory that contains `page`. Returns null if the client is not built. */
export const built = (page: string): string | null =>
  places.map((place) => fileURLToPath(new URL(place, import.meta.url)))
    .find((directory) => existsSync(`${directory}${page}`)) ?? null

/** `isImmutable` is given the requested path. Browsers ask for all other files again on every use. */
export const make = (webRoot: string | null, scene: string | null, isImmutable = isHashed): PageFiles => {
  const send = FileResponses.make()
  const logWithheld = webRoot === null ? null : WithheldFiles.logger(webRoot)

  const respond = (path: string, find: () => Promise<PublicFiles.File | null>, request: Headers, mayKeep: boolean) =>
    Effect.promise(async () => {
      const file = await find()
      const response = file && await send(file, request, {
        contentType: contentTypeOf(path),
        mayCompress: true,
        isImmutable: mayKeep && isImmutable(posix.join(".", path))
      })
      return response ?? notFound
    })

  return {
    client: (path, request) =>
      webRoot === null
        ? Effect.succeed(missingClient)
        : Effect.tap(
          respond(path, () => PublicFiles.find(webRoot, path), request, true),
          (response) => response === notFound ? logWithheld?.(path) : undefined
        ),
    scene: Effect.promise(async () => {
      const file = scene === null ? null : await realpath(scene).catch(() => null)
      if (file === null) return notFound
      return HttpServerResponse.text(sceneStub(basename(file)), {
        contentType: contentTypeOf("scene.js"),
        headers: { "cache-control": "no-cache" }
      })
    }),
    besideScene: (path, request) =>
      scene === null || !isSceneAsset(path)
        ? Effect.succeed(notFound)
        : respond(path, () => ofScene(scene, path), request, false)
  }
}
