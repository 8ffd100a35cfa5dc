/** Every failure is a file, which fails under the rules that recorded it and passes under the corrected ones. */
import { assert, it } from "vitest"
import { getRecording, listRecordings } from "../../src/browser/client/recordings.ts"
import type { AnyGame } from "../../src/entries/games.ts"
import type { Recording } from "../../src/protocol/Recording.ts"
import { readRecording } from "../../src/protocol/RecordingFile.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { buggy, day, deploy, empty, failures, found, statusIs, until } from "./bugs.ts"
import { type Move, movesWith, rulesFor } from "./ledger/game.ts"
import { modes, type Way } from "./modes.ts"
import { audited, type Stage, story } from "./ways.ts"

/** As an operator, or as the app in Ada's tab. */
const callsOf = ({ mode, running }: Stage) =>
  mode.engine === "tabs"
    ? {
      list: async () => listRecordings(await running.roomOf("Ada")),
      file: async (key?: string) => getRecording(await running.roomOf("Ada"), { key })
    }
    : {
      list: async () => (await running.backend().recordings()).recordings,
      file: (key?: string) => running.backend().recording("table", { key })
    }

const movesIn = (file: string): ReadonlyArray<string> =>
  (readRecording(file) as Recording).events.flatMap((event) =>
    event._tag === "actions" ? event.actions.flatMap((action) => (action as { arg?: Move }).arg?.move ?? []) : []
  )

const reasonOf = (call: Promise<unknown>) => call.then(() => null, ({ reason }) => reason)

const isRegressionTest = (recording: string, broken: AnyGame, fixed: AnyGame, moves: ReadonlyArray<string>): void => {
  assert.throws(() => testRoom(broken, { recording }), /Ada holds the ace/)
  assert.deepEqual(testRoom(fixed, { recording }).state.moves, moves)
}

export const recordingStories = (chosen: ReadonlyArray<Way>): void => {
  it.each(chosen)("failures are files that outlive their host: %s", (way) =>
    audited(way, async (stage) => {
      const { ledger, mode, running, world } = stage
      const sleeps = mode.engine !== "tabs" && mode.ordering === undefined && mode.storage !== "none"
      const changes = sleeps ? { lifetime: { roomMs: 90 * day } } : {}
      const [broken, fixed] = [buggy(mode, failures.throws, changes), buggy(mode, null, changes)]
      const { file, list } = callsOf(stage)
      await found(stage, broken)
      if (mode.engine === "tabs") await running.join("Founder", { spectate: true })
      for (const player of ["Ada", "Bo"]) await running.join(player)
      await running.settle()
      for (const player of ["Ada", "Bo"]) await ledger.move(player)
      await world.sleep(500)
      const { moves } = ledger.view("Ada")
      assert.deepEqual([await list(), movesIn(await file())], [[], moves])
      if (mode.engine !== "tabs") assert.equal(await reasonOf(getRecording(await running.roomOf("Ada"))), "refused")

      const bo = await running.roomOf("Bo")
      for (const move of ["x", "y"]) assert.equal(await reasonOf(bo.moves.play!({ move, note: "fail" })), "refused")
      const host = await running.killHost()
      await running.settle()
      const [refusal, ...others] = await list()
      assert.deepInclude(refusal, {
        id: "table",
        rule: "moves.play",
        message: "Error: Ada holds the ace",
        result: "refused"
      })
      assert.isEmpty(others)
      assert.deepEqual(movesIn(await file(refusal!.key)), moves)
      isRegressionTest(await file(refusal!.key), broken, fixed, [...moves, "x"])
      assert.equal(await reasonOf(file("other")), mode.engine === "tabs" ? "invalid" : "not-found")

      await ledger.move("Ada", { note: "step" })
      if (mode.ordering === "committed") (await running.roomOf("Ada")).setInput(null)
      await statusIs(stage, "Ada", "suspended")
      const all = ledger.view("Ada").moves
      const isSaved = async (): Promise<void> => {
        await world.sleep(500)
        const { key } = (await list()).find(({ result }) => result === "suspended")!
        assert.deepEqual([movesIn(await file()), movesIn(await file(key))], [all, all])
        isRegressionTest(await file(), broken, fixed, all)
      }
      await isSaved()
      // A committed game steps only for an input, so a retry resumes it.
      if (mode.ordering === undefined) {
        await running.start(host)
        await running.settle()
        await deploy(stage, broken)
        await statusIs(stage, "Ada", "suspended")
        await isSaved()
      }
      if (sleeps) {
        running.close(...running.players)
        await until(stage, "it sleeps", async () => !await running.isAwake())
        await isSaved()
      }
      await deploy(stage, fixed)
      if (mode.storage === "none" || mode.ordering === "committed") return
      await until(stage, "the fixed room still has its file", async () => (await list()).length > 0)
      isRegressionTest(await file((await list())[0]!.key), broken, fixed, all)
    }, empty))

  const deleting = chosen.filter((way) => modes[way].engine !== "tabs" && way !== "committed")
  it.each(deleting)("delete and erase cover recordings: %s", (way) => {
    const game = rulesFor(modes[way], {
      moves: movesWith((_, { move }) => assert.fail(move)),
      join: (_, { name }) => name === "Cy" && assert.fail(name)
    })
    return story(way, game, { onEffect: () => {}, onAuth: ({ token }) => ({ id: token! }) }, async (running) => {
      const rooms = running.backend()
      const listed = async () => (await rooms.recordings()).recordings.map(({ id, rule }) => `${id} ${rule}`).sort()
      for (const name of ["ada", "bo", "di"]) {
        const room = await running.join(name, { room: name, token: name })
        room.onError(() => {})
        await reasonOf(room.moves.play!({ move: name }))
      }
      await reasonOf(running.join("Cy", { room: "di", token: "cy" }))
      await rooms.erase("cy", { dryRun: true })
      assert.deepEqual(await listed(), ["ada moves.play", "bo moves.play", "di join", "di moves.play"])
      await rooms.erase("cy")
      await rooms.erase("ada")
      assert.deepEqual(await listed(), ["bo moves.play", "di moves.play"])

      // A node that misses the deletion drops its recording when it returns.
      const host = await running.host("bo")
      const absent = running.nodes.find((node) => node !== host)!
      running.cut(absent)
      await running.backend(host).delete("bo")
      running.heal()
      await running.settle()
      assert.deepEqual(await listed(), ["di moves.play"])
    }, { limitMs: 120_000, nodes: ["A", "B", "C", ...modes[way].engine === "runners" ? ["gateway 1"] : []] })
  })
}
