import { assert, describe, test } from "vitest"
import { poison, threeServers } from "./durableServers.ts"

describe.each(["Raft", "committed"] as const)("%s", (kind) => {
  test("a migration that loops suspends only its room", async () => {
    const { allVote, enter, install, open, start, stop } = threeServers(kind)
    await start("ABC").then(allVote)
    await (await open("den")).moves.play(poison)
    await stop("ABC")
    install(2)
    await start("ABC").then(allVote)
    assert.equal(await open("den").catch(({ reason }) => reason), "migration")
    await enter().then((move) => move())
  })
})

test("an operator founds a cluster without its peers, which join later", async () => {
  const { allVote, enter, start, voters } = threeServers("committed")
  await start("A")
  assert.include((await voters("A", "list")).stderr, "hostless voters found")
  assert.match((await voters("A", "found")).stdout, /^A .* leader +up$/m)
  const move = await enter()
  await move()
  await start("BC").then(allVote)
  await move()
})
