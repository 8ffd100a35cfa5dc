/** Serves a developer's built app in place of the built-in page. */
import { HttpServerResponse } from "@effect/platform"
import { Effect } from "effect"
import { readFile } from "node:fs/promises"
import { extname, join, sep } from "node:path"
import * as PageFiles from "./PageFiles.ts"

/** Inserts tags at the start of a page's head. */
export const withHeadTags = (html: string, tags: string): string =>
  html.replace(/^(?:[^]*?<head(?:\s[^>]*)?>|\s*<!doctype[^>]*>|)/i, (start) => start + tags)

/** Tells `hostless/client` where the node's routes are. The URL is relative, since a proxy may add a prefix. */
const withNode = (html: string, path: string): string => {
  const root = "../".repeat(path.split("/").length - 2) || "./"
  return withHeadTags(html, `<meta name="hostless-node" content="${root}">`)
}

/** A path without an extension gets the app's `index.html`, so that client-side routes survive a reload. */
export const make = (directory: string): PageFiles.PageFiles["client"] => {
  // Elsewhere, a name such as hero-portrait.png only looks hashed.
  const assets = join(directory, "assets", sep)
  const files = PageFiles.make(directory, null, (file) => file.startsWith(assets) && PageFiles.isHashed(file))
  return (path, gzip) => {
    const extension = extname(path)
    if (extension !== "" && extension !== ".html") return files.client(path, gzip)
    return Effect.promise(async () => {
      const candidates = [extension === "" ? join(path, "index.html") : path, ...(extension ? [] : ["index.html"])]
      for (const file of candidates.map((one) => PageFiles.within(directory, one))) {
        const html = file === null ? null : await readFile(file, "utf8").catch(() => null)
        if (html === null) continue
        const options = { contentType: "text/html; charset=utf-8", headers: { "cache-control": "no-cache" } }
        return HttpServerResponse.text(withNode(html, path), options)
      }
      return PageFiles.notFound
    })
  }
}
