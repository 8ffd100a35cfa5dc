import { assert, test } from "vitest"
import { patiently, threeServers } from "./durableServers.ts"
import { eventually } from "./nodes.ts"

test("three servers stop, and the first to return has a new disk", async () => {
  const { allVote, enter, nodes, start, stop, voters, wipe } = threeServers("Raft")
  await start("ABC").then(allVote)
  const move = await enter()
  await move()
  await stop("ABC")
  wipe("C")
  await start("C")
  const peers = `Waiting for 1 of the peers ${nodes["A"]!.address}, ${nodes["B"]!.address},`
  await eventually("its explanation", async () => nodes["C"]!.stderr.includes(peers) || null, patiently)
  await start("AB").then(allVote)
  await move()
  assert.match((await voters("C", "remove", "A")).stdout, /^A .* learner +up, removed$[^]*survives 0 more failures/m)
  await move()
})
