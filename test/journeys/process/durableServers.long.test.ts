import { assert, describe, test } from "vitest"
import { poison, threeServers } from "./durableServers.ts"
import { eventually, sleep } from "./nodes.ts"

describe.each(["Raft", "quorum", "committed"] as const)("%s", (kind) => {
  test("after a clean stop of all three servers, any two continue the match", async () => {
    const { allVote, enter, start, stop } = threeServers(kind)
    await start("ABC").then(allVote)
    const move = await enter()
    for (const [before, pair] of [["ABC", "AB"], ["AB", "BC"], ["BC", "CA"]]) {
      await move()
      await stop(before!)
      await start(pair!)
    }
    await move()
  })

  test("after all three are killed during play, version 2 has every move, and each effect has one key", async () => {
    const { allVote, install, keysOf, nodes, open, start } = threeServers(kind)
    await start("ABC").then(allVote)
    const [before, acknowledged] = [await open(), [] as Array<number>]
    const play = async () => {
      for (let move = 0;; move++) await before.moves.play(move).then(() => acknowledged.push(move))
    }
    const playing = play().catch(() => {})
    await eventually("the effect of the fortieth move", async () => keysOf(39) > 0 || null)
    await Promise.all(Object.values(nodes).map((node) => node.kill()))
    const { seat } = before
    before.close()
    await playing
    assert.isAbove(acknowledged.length, 30)
    install(2)
    await start("ABC")
    const after = await open()
    await after.moves.play(1_000_000)
    const moves = after.view as Array<number>
    assert.deepEqual([after.seat, moves.slice(0, acknowledged.length)], [seat, acknowledged])
    await eventually("all effects", async () => moves.every((move) => keysOf(move) > 0) || null)
    await sleep(1_000)
    assert.isEmpty([-1, ...moves].filter((move) => keysOf(move) !== 1))
  })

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
