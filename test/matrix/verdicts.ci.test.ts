/** The nodes of a committed game agree, although its rules fail on only some of them. */
import { assert, describe, it } from "vitest"
import type { AnyGame } from "../../src/entries/games.ts"
import { buggy, buggyPlay, empty, failures, found, statusIs } from "./bugs.ts"
import { inModes } from "./inModes.ts"
import { movesWith } from "./ledger/game.ts"
import { audited, type Stage } from "./ways.ts"

const servers = { Ada: "A", Bo: "B", Cy: "C" }

/** Seats each player on a node of their own, and returns those nodes. */
const seated = async (stage: Stage, game: AnyGame): Promise<ReadonlyArray<string>> => {
  await found(stage, game)
  for (const [player, through] of Object.entries(servers)) await stage.running.join(player, { through })
  await stage.running.settle()
  return stage.running.nodes
}

/** Kills all nodes, and starts them with these rules. */
const replayWith = async ({ running, world }: Stage, game: AnyGame): Promise<void> => {
  await world.sleep(1_000)
  const all = running.nodes
  running.kill(...all)
  running.release = { ...running.release, game }
  await running.start(...all)
}

inModes(describe)(["committed", "committed tabs"] as const)("%s", (way) => {
  it.each(Object.entries(failures))(
    "during a rolling fix, a move that %s on the other nodes is kept",
    (_, fail) =>
      audited(way, async (stage) => {
        const { ledger, mode, running } = stage
        const [first] = await seated(stage, buggy(mode, fail))
        await running.redeploy({ game: buggy(mode, null) }, [first!])
        await running.settle()
        await running.join("Ada")
        await stage.world.sleep(1_000)
        assert.isNull(await ledger.move("Ada", { note: "fail" }))
        await ledger.play()
        await stage.world.sleep(1_000)
        assert.equal(await ledger.move("Bo", { note: "fail" }), "refused")
        await ledger.during(async () => {
          for (const player of ["Ada", "Bo", "Ada"]) await ledger.move(player, { note: "fail" })
        })
        await replayWith(stage, buggy(mode, fail))
      }, empty)
  )

  it("one corrected node resumes a room, although that fails on the others", () =>
    audited(way, async (stage) => {
      const { ledger, mode, running } = stage
      const [first] = await seated(stage, buggy(mode, failures.throws))
      await ledger.move("Cy", { note: "leave" })
      await (await running.roomOf("Cy")).watch()
      await statusIs(stage, "Bo", "suspended")
      await running.redeploy({ game: buggy(mode, null) }, [first!])
      await statusIs(stage, "Bo", "connected")
      assert.isNull(await ledger.move("Bo", { note: "none" }))
      assert.lengthOf((await running.roomOf("Bo")).players, 2)
    }, empty))

  it("moves that fail because another came first stay refused under corrected rules", () =>
    audited(way, async (stage) => {
      const play = buggyPlay(stage.mode, null)
      const once = movesWith((state, move, ctx) =>
        move.note === state.armedBy ? failures.throws() : play(state, move, ctx)
      )
      await seated(stage, buggy(stage.mode, null, { moves: once }))
      const moves = Object.keys(servers).map((player) => stage.ledger.move(player, { note: "once" }))
      assert.sameMembers(await Promise.all(moves), [null, "refused", "refused"])
      await replayWith(stage, buggy(stage.mode, null))
    }, empty))
})

it("a room continues under rules that would fail at its earlier moves", () =>
  audited("committed", async (stage) => {
    const { ledger, mode, running } = stage
    await found(stage, buggy(mode, null))
    await running.join("Ada")
    await running.join("Bo", { room: "other" })
    assert.isNull(await ledger.move("Ada", { note: "fail" }))
    await ledger.play()
    running.close("Ada")
    await replayWith(stage, buggy(mode, failures.throws))
    await ledger.play(["Bo"])
    await running.join("Ada")
  }, empty))
