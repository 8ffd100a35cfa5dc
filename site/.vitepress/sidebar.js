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
    "Play": guide("overview", "getting-started", "inviting-players"),
    "Build a game": guide(
      "write-your-own-game",
      "reference",
      "from-scratch",
      "coming-from",
      "features",
      "actions",
      "hidden-information",
      "rules",
      "debugging",
      "inspector",
      "rule-failures",
      "absent-players",
      "long-matches",
      "browser-client",
      "prediction",
      "large-worlds",
      "events",
      "finding-rooms",
      "play-in-tabs",
      "server-file",
      "backend",
      "attach",
      "compiling",
      "ship-a-game",
      "updates"
    ),
    "Use the library": guide(
      "test-your-program",
      "simulate-your-own-program",
      "write-your-own-transport",
      "raft-log",
      "event-relay"
    ),
    "Operate": guide(
      "guarantees",
      "performance",
      "load-testing",
      "latency",
      "internet",
      "operations",
      "quotas",
      "servers",
      "private-clusters",
      "members",
      "journal",
      "brokers",
      "run-a-cluster",
      "monitoring",
      "postgresql",
      "containers",
      "one-file",
      "formats"
    ),
    "Learn": guide("lab", "who-computes", "glossary"),
    "Contribute": [
      "project/contributing.md",
      ...guide(
        ...[
          "index",
          "modules",
          "walks",
          "rooms",
          "timelines",
          "updates",
          "tabs",
          "tunnels",
          "webrtc",
          "servers",
          "cluster"
        ].map((
          name
        ) => `architecture/${name}`)
      ),
      "guide/architecture/",
      ...guide("wire", "how-it-is-tested", "release"),
      "project/"
    ],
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
