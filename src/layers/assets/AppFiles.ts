/** Serves a developer's built app in place of the built-in page. */
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect } from "effect"
import { extname, join } from "node:path"
import * as FileContents from "./FileContents.ts"
import * as PageFiles from "./PageFiles.ts"
import * as PublicFiles from "./PublicFiles.ts"

/** Inserts tags at the start of a page's head. */
export const withHeadTags = (html: string, tags: string): string =>
  html.replace(/^(?:[^]*?<head(?:\s[^>]*)?>|(?:\xef\xbb\xbf)?\s*<!doctype[^>]*>|)/i, (start) => start + tags)

/** Tells `hostless/client` where the node's routes are. The URL is relative, since a proxy may add a prefix. */
const nodeTag = (path: string): string =>
  `<meta name="hostless-node" content="${"../".repeat(path.split("/").length - 2) || "./"}">`

/** A path without an extension gets the app's `index.html`, so that client-side routes survive a reload. */
export const make = (directory: string): PageFiles.PageFiles["client"] => {
  const files = PageFiles.make(directory, null, PageFiles.isImmutableInApp)
  return (path, gzip) => {
    const extension = extname(path)
    if (extension !== "" && extension !== ".html") return files.client(path, gzip)
    return Effect.promise(async () => {
      const candidates = [extension === "" ? join(path, "index.html") : path, ...(extension ? [] : ["index.html"])]
      for (const candidate of candidates) {
        const file = await PublicFiles.find(directory, candidate)
        if (file === null) continue
        const tag = nodeTag(path)
        // Latin-1 keeps every byte, also of a character that the end of the chunk cuts in two.
        const withTag = (start: Buffer): Buffer => Buffer.from(withHeadTags(start.toString("latin1"), tag), "latin1")
        return HttpServerResponse.raw(FileContents.stream(file, withTag), {
          contentType: "text/html; charset=utf-8",
          contentLength: file.size + tag.length,
          headers: { "cache-control": "no-cache" }
        })
      }
      return PageFiles.notFound
    })
  }
}
