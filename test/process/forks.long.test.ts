/**
 * Three real voters, a newcomer, and the leader and another voter killed at any moment of its coming: nobody goes on from an
 * older state than the voter that is left holds. `test/cluster/forks.test.ts` has thousands of these in virtual time.
 */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { Chance } from "../../src/simulation/time/Chance.ts"
import { allVote, Lan, now, sleep, split, statusesOf, untilAll } from "./nodes.ts"

const tries = Number(process.env["TRIES"] ?? 2)
/** `SEED=…`: of the first try. What a real machine makes of it is another thing each time. */
const first = Number(process.env["SEED"] ?? Date.now() % 1_000_000)

const raft = { args: ["--election", "raft"] }

/** How it ended. */
const once = async (chance: Chance): Promise<string> => {
  const lan = new Lan()
  const nodes = await lan.startAll(3, raft)
  // Older than any game that begins later can be when it is looked at.
  const voters = await untilAll("three voters", nodes, (status, all) => allVote(status, all) && status.clock > 600)
  const { host, others } = split(nodes, voters)
  const [gone, left] = chance.shuffled(others)
  const newcomer = lan.launch(raft)
  // Its modules load first, which may take longer than all that follows.
  await newcomer.up()
  // Most often from when it holds the game: before that it has nothing to go on from.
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

describe("a newcomer, two of whose three voters are killed", () => {
  // A test each: its nodes end with it.
  for (let seed = first; seed < first + tries; seed++) {
    test(`goes on from no older state, SEED=${seed}`, { timeout: 120_000 }, async () => {
      console.log(await once(new Chance(BigInt(seed))))
    })
  }
})
