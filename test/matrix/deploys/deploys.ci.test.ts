/** Every kind of deploy and every mode, at least once. The long suite has all combinations. */
import { it } from "vitest"
import type { Way } from "../modes.ts"
import { deploys, type Kind } from "./deploys.ts"
import { run } from "./histories.ts"

const kinds: Readonly<Record<Way, Kind>> = {
  "LAN": "rolling",
  "servers": "failing",
  "broker": "stopped",
  "quorum": "relapse",
  "Raft": "undo",
  "committed": "canary",
  "runners": "killed",
  "Raft runners": "edited",
  "committed runners": "rolling",
  "tabs": "rolling",
  "committed tabs": "killed"
}

for (const [way, kind] of Object.entries(kinds)) {
  it(`${deploys[kind].title} (${way})`, () => run({ way: way as Way, kind }, 1))
}

it("a follower that doubts its host still gets a suspended room", () => run({ way: "Raft" }, 145))

it("a canary leaves the rooms of a stopped version to the one in force", () => run({ way: "committed runners" }, 229))

it("a page that is outdated just after a rollback reports it", () => run({ way: "servers" }, 276))

it("an outdated page confirms no move that it has not shown", () => run({ way: "servers" }, 329))

it("an undo completes although a runner restarts with the undone version", () => run({ way: "Raft runners" }, 422))

it("a room continues although both sides of a cut have set its predecessor aside", () => run({ way: "LAN" }, 71))

it("a version's last runner is killed just after the other has drained", () => run({ way: "runners" }, 124))

it("an owner is killed before it has replaced its standby", () => run({ way: "runners" }, 231))

it("the last runner is killed while the others are restarting", () => run({ way: "runners" }, 254))

it("the host loses power while the others are restarting", () => run({ way: "servers" }, 375))

it("both holders of a move lose power while the third node is restarting", () => run({ way: "servers" }, 138))
