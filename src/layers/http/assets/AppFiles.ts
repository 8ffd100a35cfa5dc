/** Serves a developer's built app in place of the built-in page. */
import type { Headers } from "@effect/platform/Headers"
import { Effect } from "effect"
import { extname, join } from "node:path"
import * as FileContents from "./FileContents.ts"
import * as FileResponses from "./FileResponses.ts"
import * as HashedNames from "./HashedNames.ts"
import * as PageFiles from "./PageFiles.ts"
import * as PublicFiles from "./PublicFiles.ts"
import * as WithheldFiles from "./WithheldFiles.ts"

/** A page has a different tag at each depth of route, so this bounds the number of its compressed copies. */
const compressedDepthMax = 4

/** How nearly every page begins. Only other pages need the HTML parser, which takes megabytes. */
const usualStart = /^[\t\n\r ]*<!doctype html>[\t\n\r ]*<html(?: [a-z-]+="[^"]*")*>[\t\n\r ]*<head>/i

/** The offset at which the content of a page's head starts. */
export const headStartOf = async (html: string): Promise<number> =>
  usualStart.exec(html)?.[0].length ?? (await import("./Html.ts")).headOf(html).start

/** Returns a function that finds the byte at which a page's head starts. It reads each version of a page once. */
const headFinder = (): (file: PublicFiles.File) => Promise<number> => {
  const starts = new Map<string, { readonly version: string; readonly at: number }>()
  return async (file) => {
    const known = starts.get(file.path)
    if (known?.version === file.version) return known.at
    // In Latin-1, an offset in characters is an offset in bytes.
    const at = await headStartOf((await FileContents.firstChunk(file)).toString("latin1"))
    starts.set(file.path, { version: file.version, at })
    return at
  }
}

/** Tells `hostless/client` where the node's routes are. The URL is relative, since a proxy may add a prefix. */
const nodeTag = (depth: number): string => `<meta name="hostless-node" content="${"../".repeat(depth) || "./"}">`

/** A path that has no extension and names no file gets the app's `index.html`, so that client-side routes survive a reload. */
export const make = (directory: string): PageFiles.PageFiles["client"] => {
  const files = PageFiles.make(directory, null, HashedNames.watch(directory))
  const send = FileResponses.make()
  const findHead = headFinder()
  const page = (path: string, request: Headers) =>
    Effect.promise(async () => {
      for (const candidate of extname(path) === "" ? [join(path, "index.html"), "index.html"] : [path]) {
        const file = await PublicFiles.find(directory, candidate)
        if (file === null) continue
        const depth = path.split("/").length - 2
        const response = await send(
          { ...file, insertion: { at: await findHead(file), text: nodeTag(depth) } },
          request,
          {
            contentType: "text/html; charset=utf-8",
            mayCompress: depth <= compressedDepthMax,
            isImmutable: false
          }
        )
        return response ?? PageFiles.notFound
      }
      return PageFiles.notFound
    })
  const logWithheld = WithheldFiles.logger(directory)
  return (path, request) =>
    /\.html?$/i.test(path)
      ? Effect.tap(page(path, request), ({ status }) => status === 404 ? logWithheld(path) : undefined)
      : Effect.filterOrElse(
        files.client(path, request),
        ({ status }) => status !== 404 || extname(path) !== "",
        () => page(path, request)
      )
}
