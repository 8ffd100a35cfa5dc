/** The sidebars. A page goes into the first group that matches it, and the last group matches everything. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { filesBelow } from "../../bin/sources.js"
import { staged } from "../documents.js"

/** @param {Array<string>} names */
const guide = (...names) => names.map((name) => `guide/${name}.md`)

/** Each group lists path prefixes, in reading order. */
const sidebars = {
  "/tutorial/": { "Tutorial": ["tutorial/index.md", "tutorial/"] },
  "/api/": { "API": ["api/index.md"], "Advanced": ["api/"] },
  "/": {
    "Start": guide(
      "overview",
      "getting-started",
      "play-in-tabs",
      "inviting-players",
      "internet",
      "lab",
      "guarantees",
      "performance"
    ),
    "Build": guide(
      "write-your-own-game",
      "browser-client",
      "actions",
      "prediction",
      "events",
      "hidden-information",
      "finding-rooms",
      "server-file",
      "long-matches",
      "updates",
      "ship-a-game",
      "rules",
      "from-scratch",
      "coming-from",
      "test-your-program",
      "simulate-your-own-program",
      "write-your-own-transport",
      "raft-log",
      "event-relay"
    ),
    "Run": guide(
      "operations",
      "latency",
      "private-clusters",
      "members",
      "run-a-cluster",
      "monitoring",
      "postgresql",
      "brokers",
      "journal",
      "containers",
      "one-file"
    ),
    "Internals": [
      "guide/architecture/index.md",
      "guide/architecture/",
      ...guide("wire", "formats", "who-computes", "how-it-is-tested")
    ],
    "Project": ["project/contributing.md", "project/", ...guide("release")],
    "More": [""]
  }
}

/** @param {string} page */
const itemOf = (page) => ({
  text: /^# (.+)/m.exec(readFileSync(join(staged, page), "utf8"))?.[1].replaceAll("`", "") ?? page,
  link: `/${page.replace(/(?:(?<=\/)index)?\.md$/, "")}`
})

export const sidebar = () => {
  const left = new Set(
    filesBelow(staged, ".").filter((path) => path.endsWith(".md") && !["index.md", "play-now.md"].includes(path))
  )
  const take = (/** @type {string} */ start) => [...left].filter((page) => page.startsWith(start) && left.delete(page))
  return Object.fromEntries(
    Object.entries(sidebars).map(([path, groups]) => [
      path,
      Object.entries(groups).map(([text, starts]) => ({ text, items: starts.flatMap(take).map(itemOf) }))
        .filter(({ items }) => items.length > 0)
    ])
  )
}
