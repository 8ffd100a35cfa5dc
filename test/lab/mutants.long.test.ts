/** Each chapter's probe fails without its mechanism, and the exercises of docs/tutorial/teachers.md end as their solutions say. */
import { spawnSync } from "node:child_process"
import { assert, test } from "vitest"
import { type Edit, mutant } from "../mutation/build.ts"
import { mutants } from "../simulation/mutants/mutants.ts"

const without = (what: string) => mutants.find(({ lacks }) => lacks.startsWith(what))!.edits
const anyMajority = [{ file: "core/raft/Quorum.ts", from: "Math.floor(voters / 2) + 1", to: "1" }]

test.each<[string, ReadonlyArray<Edit>, string?]>([
  ["1", [{ file: "layers/discovery/DiscoveryCore.ts", from: "carrier.broadcast(saying(kind, place))", to: "{}" }]],
  ["2", without("a time-out for OK")],
  ["3", [{ file: "core/health/State.ts", from: "now - heardAt >= patience.ms", to: "false" }, {
    file: "core/health/State.ts",
    from: "now - echoedAt >= patience.ms * deafFactor",
    to: "false"
  }]],
  ["4", without("adopting the newest log")],
  ["5", without("fencing"), "older epoch"],
  ["6", without("input de-duplication"), "exactly once"],
  ["7", anyMajority, "The minority plays"],
  ["8", anyMajority],
  ["9", [{
    file: "core/Prediction.ts",
    from: "if (this.base === null || this.current === null) return null",
    to: "return null"
  }]],
  ["10", without("telling screens what they lose"), "Broken"],
  ["10 --seeds 20", without("fencing"), "older epoch"]
])("lab:probe %s", async (args, edits, says = "") => {
  const script = await mutant({ name: "lab", script: "test/lab/probe.ts", source: "src", edits })
  const { stderr, stdout } = spawnSync(process.execPath, [script, ...args.split(" ")], {
    encoding: "utf8",
    timeout: 100_000
  })
  assert.match(stdout, new RegExp(`It does not hold.*${says}`), stderr)
})
