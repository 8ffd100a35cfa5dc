/** Divides the frozen data between CI and the long suite. `npm run compat` opens all of it. */
import { rarely } from "../setup/slow.ts"

/**
 * What CI opens of each release: one store in each format that the release introduced. Its other stores hold rarer states in
 * the same formats. CI opens everything of a release that is not listed.
 */
export const inCi: Readonly<Record<string, ReadonlyArray<string>>> = {
  "0.2.0": ["data/journal-raft", "data/runner-postgres", "data/runner-raft"],
  "0.3.0": ["data/committed-log", "groups/private-roster", "groups/quorum"],
  "0.4.0": ["stories/committed-crashed", "stories/runner-crashed", "stories/server-crashed", "tabs/pair"],
  "0.5.0": ["stories/committed-crashed", "stories/postgres-crashed", "stories/server-crashed"],
  "0.6.0": ["dice/committed-runner", "dice/rooms", "dice/server", "dice/tab-tick"],
  "0.7.0": [
    "club/effect4-sqlite",
    "club/schema-sqlite",
    "club/zod-postgres",
    "dice/committed-servers",
    "dice/server",
    "dice/tab-committed"
  ]
}

/** Defines the checks of a release's frozen file, in the suite that opens it. `path` has no extension. */
export const inItsSuite = (release: string, path: string, define: () => void): void =>
  inCi[release]?.includes(path) === false ? rarely(define) : define()
