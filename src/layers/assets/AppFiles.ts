/** Serves a developer's built app in place of the built-in page. */
import { Effect } from "effect"
import { extname, join } from "node:path"
import * as FileContents from "./FileContents.ts"
import * as FileResponses from "./FileResponses.ts"
import * as PageFiles from "./PageFiles.ts"
import * as PublicFiles from "./PublicFiles.ts"

/** A page has a different tag at each depth of route, so this bounds the number of its compressed copies. */
const compressedDepthMax = 4

/** Returns a function that finds the byte at which a page's head starts. It parses each version of a page once. */
const headFinder = (): (file: PublicFiles.File) => Promise<number> => {
  const starts = new Map<string, { readonly version: string; readonly at: number }>()
  // A node without an app never loads the parser.
  const parser = import("./Html.ts")
  return async (file) => {
    const known = starts.get(file.path)
    if (known?.version === file.version) return known.at
    // In Latin-1, an offset in characters is an offset in bytes.
    const at = (await parser).headOf((await FileContents.firstChunk(file)).toString("latin1")).start
    starts.set(file.path, { version: file.version, at })
    return at
  }
}

/** Tells `hostless/client` where the node's routes are. The URL is relative, since a proxy may add a prefix. */
const nodeTag = (depth: number): string => `<meta name="hostless-node" content="${"../".repeat(depth) || "./"}">`

/** A path without an extension gets the app's `index.html`, so that client-side routes survive a reload. */
export const make = (directory: string): PageFiles.PageFiles["client"] => {
  const files = PageFiles.make(directory, null, PageFiles.isImmutableInApp)
  const [send, findHead] = [FileResponses.make(), headFinder()]
  return (path, request) => {
    const extension = extname(path)
    if (extension !== "" && extension !== ".html") return files.client(path, request)
    return Effect.promise(async () => {
      const candidates = [extension === "" ? join(path, "index.html") : path, ...(extension ? [] : ["index.html"])]
      for (const candidate of candidates) {
        const file = await PublicFiles.find(directory, candidate)
        if (file === null) continue
        const depth = path.split("/").length - 2
        return send({ ...file, insertion: { at: await findHead(file), text: nodeTag(depth) } }, request, {
          contentType: "text/html; charset=utf-8",
          isCompressible: depth <= compressedDepthMax,
          isImmutable: false
        })
      }
      return PageFiles.notFound
    })
  }
}
