/**
 * A process that writes to a new storage: `storageChild.js DIRECTORY GROUPS`. It prints a line after each group, and notes
 * the synced ones among the calls that `recordedDisk.c` records.
 */
import { appendFileSync, writeSync } from "node:fs"
import { join } from "node:path"
import { serialize } from "node:v8"
import { open, type Outcome } from "../../../../src/layers/consensus/storage/RaftOperations.ts"
import { someHistory } from "./storageModel.ts"

const [directory, groups] = process.argv.slice(2)
const { operations } = open(join(directory!, "raft.sqlite"))
const calls = process.env["RECORDED_CALLS"]

const print = (outcome: Outcome, group: number): void =>
  void writeSync(1, `${outcome._tag} ${outcome._tag === "refused" ? outcome.reason : group}\n`)

print(operations.load(), 0)
for (const [at, group] of someHistory(Number(groups)).entries()) {
  const outcome = operations.write(serialize(group))
  print(outcome, at + 1)
  if (outcome._tag !== "written") break
  if (calls !== undefined) appendFileSync(calls, `told\t\t${at + 1}\t\n`)
}
operations.close()
