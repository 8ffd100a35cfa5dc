/** The sidebars. A page goes into the first group that matches it, and the last group matches everything. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { filesBelow } from "../../scripts/filesBelow.js"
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
      "write-your-own-game",
      "coming-from",
      "boardgame-io",
      "features",
      "glossary"
    ),
    "Between tabs, for friends": guide("play-in-tabs", "inviting-players", "internet"),
    "On servers, for a product": guide("servers", "ship-a-game", "server-file", "backend", "attach"),
    "Write the rules": guide(
      "reference",
      "actions",
      "hidden-information",
      "rules",
      "define",
      "absent-players",
      "long-matches",
      "updates"
    ),
    "Write the app": guide("browser-client", "finding-rooms", "events", "prediction", "large-worlds"),
    "Other languages": guide("python", "json-session"),
    "Debug and test": guide("debugging", "inspector", "rule-failures", "load-testing", "compiling"),
    "Know the limits": guide("guarantees", "performance", "latency", "formats"),
    "Operate servers": guide("operations", "quotas", "journal", "private-clusters", "members", "containers"),
    "Scale out": guide("run-a-cluster", "postgresql", "monitoring"),
    "Other ways to run": guide("brokers", "event-relay", "one-file"),
    "Use the Effect layers": guide(
      "from-scratch",
      "test-your-program",
      "simulate-your-own-program",
      "write-your-own-transport",
      "raft-log"
    ),
    "Learn the theory": guide("lab", "who-computes"),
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
