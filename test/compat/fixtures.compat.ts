/** The other checks run on whichever frozen files they find, so a file that is missing would go unnoticed. */
import { expect, test } from "vitest"
import { libraries, storageKinds } from "./club.ts"
import { inCi } from "./inCi.ts"
import { filesIn } from "./project.ts"
import { frozen, releases } from "./releases.ts"

const withExpectation = (...paths: ReadonlyArray<string>): ReadonlyArray<string> =>
  paths.flatMap((path) => [path, path.replace(/\.\w+$/, ".json")])

/** The files that each release introduced. Every later release must have them too, unless they are `optional`. */
const introduced: Readonly<Record<string, ReadonlyArray<string>>> = {
  "0.1.0": ["commit.txt", "fields.txt", ...withExpectation("data/committed-log.zip")],
  "0.2.0": [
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
    ...withExpectation(
      "stories/runner-deleting.zip",
      "stories/runner-expired.zip",
      "stories/server-blocked.zip",
      "stories/server-expired.zip",
      "stories/server-indexed.zip"
    )
  ],
  "0.6.0": [
    ...["committed", "predicted", "tick"].map((kind) => `dice/tab-${kind}.json`),
    ...[
      "exported.room",
      "jammed.hostless-recording",
      "migrated.hostless-replay",
      "predicted.hostless-replay",
      "rooms.backup"
    ]
      .flatMap((file) => [`dice/${file}`, `dice/${file}.json`]),
    ...withExpectation(
      "dice/committed-runner.zip",
      "dice/committed-servers.zip",
      "dice/postgres.sql",
      "dice/predicted-runner.zip",
      "dice/predicted-server.zip",
      "dice/quorum.zip",
      "dice/server.zip",
      "dice/voters.zip"
    )
  ],
  "0.7.0": libraries.flatMap((library) => [
    ...withExpectation(`club/${library}-sqlite.zip`, `club/${library}-postgres.sql`),
    ...storageKinds.map((kind) => `club/${library}-${kind}.backup`)
  ])
}

/** After 0.6.0, runners have no voters, and `dice/` and `club/` stand for the other games, so that CI's time stays bounded. */
const optional =
  /^(?:groups|stories|tabs)\/|^data\/(?!cluster\.|runner-(?:raft|committed)\.)|^dice\/(?:voters|quorum|tab-predicted)\./

/** Projects of these releases recorded a replay in their tests. */
const projectReplays = (release: string): ReadonlyArray<string> =>
  ["0.3.0", "0.4.0", "0.5.0"].includes(release)
    ? ["committed", "match", "tick"].flatMap((
      name
    ) => [`replays/${name}/game.js`, `replays/${name}/version-1.hostless-replay`])
    : []

const versions = [...new Set([...Object.keys(introduced), ...releases()])]

test.each(versions)("no frozen file of %s is missing", (release) => {
  const present = new Set(filesIn(frozen(release)))
  const required = versions.slice(0, versions.indexOf(release) + 1).flatMap((version) => introduced[version] ?? [])
    .filter((path) => !optional.test(path) || versions.indexOf(release) <= versions.indexOf("0.6.0"))
  expect([...required, ...projectReplays(release)].filter((path) => !present.has(path))).toEqual([])
})

test.each(Object.entries(inCi))("what CI opens of %s is frozen", (release, paths) => {
  const present = filesIn(frozen(release)).map((path) => path.split(".")[0])
  expect(present).toEqual(expect.arrayContaining([...paths]))
})
