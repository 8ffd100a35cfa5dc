/**
 * A newcomer joins three real voters, and the leader and another voter are killed at an arbitrary moment. No node
 * continues from a state older than the remaining voter's. `test/layers/node/mesh/forks.long.test.ts` runs thousands of these in
 * virtual time.
 */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { Chance } from "../../../src/tools/simulation/time/Chance.ts"
import { testSeed } from "../../setup/chance.ts"
import { allVote, Lan, now, sleep, split, statusesOf, untilAll } from "./nodes.ts"

const raft = { args: ["--election", "raft"] }

/** Runs one attempt and returns its outcome. */
const once = async (chance: Chance): Promise<string> => {
  const lan = new Lan()
  const nodes = await lan.startAll(3, raft)
  // Play longer than any later game can have run by the time it is checked.
  const voters = await untilAll("three voters", nodes, (status, all) => allVote(status, all) && status.clock > 600)
  const { host, others } = split(nodes, voters)
  const [gone, left] = chance.shuffled(others)
  const newcomer = lan.launch(raft)
  // Wait for its modules to load, which may take longer than the rest of the test.
  await newcomer.up()
  // Usually wait until it holds the game, since it has nothing to continue from before that.
  if (chance.happens(0.8)) await untilAll("the newcomer to hold the game", [newcomer], ({ clock }) => clock > 600)
  const began = now()
  const spanMs = chance.pick([20, 100, 1_000])
  const deaths = [host, gone!].map((node) => ({ node, atMs: chance.float() * spanMs }))
  for (const { atMs, node } of deaths.sort((a, b) => a.atMs - b.atMs)) {
    await sleep(Math.max(0, atMs - (now() - began)))
    node.signal("SIGKILL")
  }
  const both = [left!, newcomer]
  const settledMs = 4_000
  await sleep(settledMs)
  const [old, young] = await untilAll("both to answer", both, () => true)
  await sleep(500)
  const later = await statusesOf(both)
  const plays = [old!, young!].map(({ clock }, i) => later[i] !== null && later[i]!.clock > clock)
  const said = JSON.stringify({ deaths: deaths.map(({ atMs }) => Math.round(atMs)), old, young, later })
  if (young!.clock < 600) return plays[1] ? "a game of its own" : "nothing yet"
  assert.equal(plays[1], plays[0], `whoever has the voters' game plays on with all who are left, or waits: ${said}`)
  if (!plays[0]) return "both wait"
  assert.equal(young!.host, old!.host, said)
  return "both play on"
}

describe("a newcomer to a group in which two of three voters are killed", () => {
  // One test per attempt, so that its nodes are cleaned up. Real timing differs between runs of one seed.
  test.each([1, 2, 3, 4])("never continues from an older state, attempt %i", { timeout: 120_000 }, async (attempt) => {
    console.log(await once(new Chance(BigInt(testSeed + attempt))))
  })
})
