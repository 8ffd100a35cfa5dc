/** The other checks run on whichever frozen files they find, so a file that is missing would go unnoticed. */
import { expect, test } from "vitest"
import { filesIn } from "./project.ts"
import { frozen, releases } from "./releases.ts"

const withExpectation = (...paths: ReadonlyArray<string>): ReadonlyArray<string> =>
  paths.flatMap((path) => [path, path.replace(/\.\w+$/, ".json")])

/** The files that each release introduced. Every later release must have them too. */
const introduced: Readonly<Record<string, ReadonlyArray<string>>> = {
  "0.1.0": ["commit.txt", "api.d.ts.gz", "surface.txt", ...withExpectation("data/committed-log.zip")],
  "0.2.0": [
    "docs/examples/own-game.ts",
    "data/cluster.hostless-trace.gz",
    "data/gather.hostless-replay",
    "data/replay.json",
    ...withExpectation(
      "data/journal-bully.zip",
      "data/journal-raft.zip",
      "data/runner-committed.zip",
      "data/runner-postgres.sql",
      "data/runner-raft.zip"
    )
  ],
  "0.3.0": [
    "tabs/committed.json",
    "tabs/tick.json",
    ...["arena", "cards", "committed", "match", "tick"].flatMap((template) =>
      ["game.js", "game.test.js"].map((file) => `templates/${template}/${file}`)
    ),
    ...["committed", "match", "tick"].map((template) => `templates/${template}/version-1.hostless-replay`),
    ...withExpectation(
      "data/actions.hostless-replay",
      "groups/private-roster.zip",
      "groups/quorum.zip",
      "groups/voters.zip"
    )
  ],
  "0.4.0": [
    "tabs/pair.json",
    "tabs/parties.json.gz",
    ...["duel", "party"].flatMap((template) =>
      ["game.ts", "game.test.ts"].map((file) => `templates/${template}/${file}`)
    ),
    ...withExpectation(
      "data/migrated.hostless-replay",
      "stories/committed-crashed.zip",
      "stories/committed-majority-updated.zip",
      "stories/committed-minority-updated.zip",
      "stories/postgres-crashed.sql",
      "stories/postgres-partly-migrated.sql",
      "stories/runner-crashed.zip",
      "stories/runner-partly-migrated.zip",
      "stories/runner-undone.zip",
      "stories/server-crashed.zip",
      "stories/server-partly-migrated.zip",
      "stories/servers-undoing.zip",
      "stories/servers-updating.zip"
    )
  ],
  "0.5.0": [
    "data/asleep.room.json",
    "data/jammed.hostless-recording",
    "templates/blank/game.ts",
    "templates/swarm/game.ts",
    ...withExpectation(
      "stories/runner-deleting.zip",
      "stories/runner-expired.zip",
      "stories/server-blocked.zip",
      "stories/server-expired.zip",
      "stories/server-indexed.zip"
    )
  ]
}

const versions = [...new Set([...Object.keys(introduced), ...releases()])]

test.each(versions)("no frozen file of %s is missing", (release) => {
  // Some templates have changed from JavaScript to TypeScript.
  const present = new Set(
    filesIn(frozen(release)).flatMap((path) => [path, path.replace(/^(templates\/.*)\.ts$/, "$1.js")])
  )
  const required = versions.slice(0, versions.indexOf(release) + 1).flatMap((version) => introduced[version] ?? [])
  expect(required.filter((path) => !present.has(path))).toEqual([])
})
