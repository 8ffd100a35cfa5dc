/** A bug in the rules costs one move, or suspends one room until a fix is deployed. */
import { assert, describe, it } from "vitest"
import { buggy, day, deploy, empty, failures, found, statusIs, unlistedNotes, until } from "./bugs.ts"
import { firstState, movesWith, playIn } from "./ledger/game.ts"
import { entriesOf } from "./ledger/History.ts"
import { modes, type Way, ways } from "./modes.ts"
import { audited, type Stage } from "./ways.ts"

const lifetime = { roomMs: 90 * day }
const onServers = ways.filter((way) => modes[way].engine !== "tabs")
const withSleep = onServers.filter((way) => modes[way].storage !== "none" && modes[way].ordering === undefined)

/** The name under which a failure of the rule that this note arms is reported. */
const ruleOf = (note: string): string => note === "deadline" ? "timers.deadline" : note

/** Kills the room's host, and brings it back. */
const failOver = async ({ running }: Stage, room: string): Promise<void> => {
  await running.start(await running.killHost(room))
  await running.settle()
}

/** CI runs one mode of each engine, and the long suite the others. */
export const inCi: ReadonlyArray<Way> = ["Raft", "committed", "runners", "tabs"]

const among = (chosen: ReadonlyArray<Way>, possible: ReadonlyArray<Way>) =>
  possible.filter((way) => chosen.includes(way))

export const failureStories = (failure: keyof typeof failures, chosen: ReadonlyArray<Way>) =>
  describe(`a rule that ${failure}`, () => {
    const fail = failures[failure]
    it.each(chosen)("costs only its move or its join: %s", (way) =>
      audited(way, async (stage) => {
        const { ledger, mode, running } = stage
        const reported = await found(stage, buggy(mode, fail))
        const ada = await running.join("Ada")
        await running.join("Bo", { room: "other" })
        await running.join("Cy", { spectate: true })
        await running.settle()
        // The last three share a batch.
        const moves = [{}, {}, { note: "fail" }, {}].map((details) => ledger.move("Ada", details))
        assert.deepEqual(await Promise.all(moves), [null, null, "refused", null])
        assert.equal(await ledger.move("Cy", { note: "fail" }), "refused")
        assert.notInclude(await ada.moves.play!({ move: "x", note: "fail" }).catch(String), "ace")
        await ledger.during(() => failOver(stage, "table"))

        assert.isNull(await ledger.move("Ada", { note: "join" }))
        assert.equal(
          await (await running.roomOf("Cy")).join({ room: "table" }).catch(({ reason }) => reason),
          "refused"
        )
        assert.lengthOf((await running.roomOf("Ada")).players, 1)
        assert.isNull(await ledger.move("Ada", { note: "none" }))
        if (mode.engine !== "tabs") {
          assert.sameMembers(
            [...new Set(reported.map(({ result, room, rule }) => `${room} ${rule} ${result}`))],
            ["table moves.play refused", "table join refused"]
          )
          assert.deepInclude(reported[0]!.event, {
            by: 1,
            actions: [{ move: "play", arg: { note: "fail", move: "Ada-3" }, parsed: true }]
          })
        }
        // Corrected rules must not apply a refused move when they replay the log.
        if (mode.storage === "none") return
        await stage.world.sleep(1_000)
        const all = running.nodes
        running.kill(...all)
        running.release = { ...running.release, game: buggy(mode, null) }
        await running.start(...all)
      }, empty))

    it.each(chosen)("suspends only its room, until a fix is deployed: %s", (way) =>
      audited(way, async (stage) => {
        const { ledger, mode, running, world } = stage
        const changes = mode.ordering === undefined ? { lifetime } : {}
        const reported = await found(stage, buggy(mode, fail, changes))
        const rules = ["step", "away", "back", "leave"]
        if (mode.engine !== "tabs") rules.push("onAnswer")
        if (mode.ordering === undefined) rules.push("deadline")
        await running.join("Bo")
        for (const rule of rules) await running.join(rule, { room: rule.toLowerCase() })
        await running.join("Cy", { room: "away" })
        await running.settle()
        await ledger.play()

        for (const rule of rules) {
          await ledger.move(rule, { note: rule, ...rule === "deadline" && { deadlineMs: 500 } })
          if (rule === "leave") await (await running.roomOf(rule)).watch().then(() => world.sleep(500))
          if (["away", "back", "leave"].includes(rule)) {
            running.close(rule)
            await world.sleep(3_000)
            if (rule !== "away") await running.join(rule)
          }
          // A reloaded tab retries the room, which succeeds if its player is already back. So another player checks first.
          const player = rule === "away" ? "Cy" : rule
          await statusIs(stage, player, "suspended")
          assert.equal(await ledger.move(player), rule === "leave" ? "cancelled" : "refused")
          if (rule === "away") await running.join(rule)
          await ledger.play(["Bo"])
          if (rule === "step") await running.start("D").then(() => running.settle())
          if (rule === "step" || rule === rules.at(-1)) await failOver(stage, rule.toLowerCase())
        }
        if (mode.engine !== "tabs") {
          const suspended = reported.filter(({ result }) => result === "suspended")
          assert.sameMembers([...new Set(suspended.map(({ rule }) => rule))], rules.map(ruleOf))
        }
        assert.isEmpty(entriesOf(ledger.history, "error"))

        await deploy(stage, buggy(mode, null, { ...changes, version: mode.storage === "none" ? 1 : 2 }))
        for (const rule of rules) await statusIs(stage, rule, "connected")
        if (rules.includes("deadline")) {
          await until(stage, "it fires", () => ledger.view("deadline").deadlines.length)
        }
      }, empty))

    it.each(among(chosen, withSleep))(
      "suspends sleeping matches, whose deadlines fire once after the fix: %s",
      (way) =>
        audited(way, async (stage) => {
          const { ledger, mode, running, world } = stage
          const reported = await found(stage, buggy(mode, fail, { lifetime }))
          const players = { Ada: "deadline", Bo: "deadline", Cy: "deadline", Di: "onWake" }
          const rooms = Object.keys(players).map((player) => player.toLowerCase())
          const areAsleep = async () => !(await Promise.all(rooms.map((room) => running.isAwake(room)))).includes(true)
          for (const [player, note] of Object.entries(players)) {
            await running.join(player, { room: player.toLowerCase() })
            await ledger.move(player, { note, deadlineMs: 20_000 })
            running.close(player)
          }
          await until(stage, "they sleep", areAsleep)
          assert.isEmpty(reported)
          await until(stage, "they fail", () => reported.length >= 4)
          await until(stage, "they sleep again", areAsleep)
          await world.sleep(3_000)
          assert.sameMembers(reported.map(({ rule }) => rule), Object.values(players).map(ruleOf))
          assert.isTrue(await areAsleep())

          await deploy(stage, buggy(mode, null, { lifetime, version: fail === failures.throws ? 2 : 1 }))
          const fired = () => entriesOf(ledger.history, "effect").filter(({ effect }) => effect.startsWith("deadline"))
          await until(stage, "they fire without a visitor", () => fired().length >= 4)
          for (const player of Object.keys(players)) {
            await running.join(player)
            assert.lengthOf(ledger.view(player).deadlines, 1)
          }
        }, empty)
    )

    it.each(among(chosen, ["peers", "committed", "runners", "tabs"]))(
      "opens no room if it is setup: %s",
      (way) =>
        audited(way, async (stage) => {
          const { mode, running } = stage
          let isBroken = false
          const setup = () => {
            const state = firstState()
            if (isBroken) fail(state)
            return state
          }
          await found(stage, buggy(mode, null, { setup }))
          const ada = await running.join("Ada")
          isBroken = true
          assert.equal(await ada.join({ room: "new" }).catch(({ reason }) => reason), "refused")
          isBroken = false
          await running.join("Ada")
        }, empty)
    )
  })

export const otherStories = (chosen: ReadonlyArray<Way>): void => {
  it.each(chosen)("a view that fails changes nothing, and play continues: %s", (way) =>
    audited(way, async (stage) => {
      const { ledger, mode, running, world } = stage
      // The ledger would miss the two moves in the view that stands still, and would not know their effects.
      await found(stage, buggy(mode, failures.throws, unlistedNotes(mode)))
      const ada = await running.join("Ada")
      await ledger.play()
      await ada.moves.play!({ move: "", note: "view" })
      await world.sleep(3_000)
      assert.include(ada.connection.fault, { kind: "view" })
      await ada.moves.play!({ move: "", note: "none" })
      assert.isUndefined(ada.connection.fault)
    }, empty))

  it.each(among(chosen, ["LAN", "committed", "tabs", "committed tabs"]))(
    "players can start again: %s",
    (way) =>
      audited(way, async (stage) => {
        const { mode, running } = stage
        await found(stage, buggy(mode, failures.throws, unlistedNotes(mode)))
        const ada = await running.join("Ada")
        assert.equal(await ada.restart().catch(({ reason }) => reason), "invalid")
        await ada.moves.play!({ move: "", note: "leave" })
        const bo = await running.join("Bo")
        await bo.watch()
        for (const player of ["Ada", "Bo"]) await statusIs(stage, player, "suspended")
        assert.isFalse(bo.connection.fault!.canRestart)
        const cy = await running.join("Cy")
        assert.deepEqual([cy.seat, cy.connection.status], [null, "suspended"])
        await Promise.all([ada.restart(), cy.restart()])
        await until(stage, "Cy is seated", () => cy.seat !== null)
        assert.deepEqual(cy.players.map(({ name }) => name), ["Ada", "Cy"])
        assert.include(ada.view, { armedBy: "" })
      }, empty)
  )

  it.each(among(chosen, ["peers", "committed", "runners"]))(
    "a suspended main room stops neither quick match nor other rooms: %s",
    (way) =>
      audited(way, async (stage) => {
        const { ledger, mode, running } = stage
        running.release = { ...running.release, game: buggy(mode, failures.throws), roomsMax: 2 }
        await running.start("A", ...mode.engine === "runners" ? ["gateway 1"] : [])
        await running.settle()
        await running.join("Ada", { room: "main" })
        await ledger.move("Ada", { note: "step" })
        await statusIs(stage, "Ada", "suspended")
        await stage.world.sleep(2_000)
        await running.join("Bo", { room: "one" })
        const cy = await running.join("Cy", { room: undefined, quickMatch: true })
        assert.isNotNull(cy.seat)
        assert.equal(await running.join("Di", { room: "two" }).catch(({ reason }) => reason), "too-many-rooms")
        running.close("Bo", "Cy")
        running.release = { ...running.release, roomsMax: 9 }
        await deploy(stage, buggy(mode, null))
        await statusIs(stage, "Ada", "connected")
      }, empty)
  )

  it.each(among(chosen, ["peers", "Raft", "runners"]))(
    "a follower that alone fails takes a snapshot: %s",
    (way) =>
      audited(way, async (stage) => {
        const { ledger, logs, mode, running } = stage
        const seen = new Set<string>()
        // The host is the first to apply a move.
        const moves = movesWith((state, move, ctx) => {
          if (move.note !== undefined && seen.has(move.move)) throw new RangeError("Maximum call stack size exceeded")
          seen.add(move.move)
          playIn(mode)(state, move, ctx)
        })
        await found(stage, buggy(mode, null, { moves }))
        for (const player of ["Ada", "Bo"]) await running.join(player)
        assert.isNull(await ledger.move("Ada", { note: "deep" }))
        await ledger.play()
        // On runners, only the room's owner runs a move.
        assert.equal(logs.some((line) => line.includes("failed only on this node")), mode.engine !== "runners")
        await running.killHost()
      }, empty)
  )

  it.each(among(chosen, ["peers", "committed", "runners"]))(
    "a view that keeps failing costs nobody a seat: %s",
    (way) =>
      audited(way, async (stage) => {
        const { ledger, mode, running, world } = stage
        const withView = (fail: typeof failures.throws | null) => buggy(mode, fail, unlistedNotes(mode))
        running.release = { ...running.release, game: withView(failures.throws) }
        await running.start("A", ...mode.engine === "runners" ? ["gateway 1"] : [])
        await running.settle()
        const quick = { room: undefined, quickMatch: true }
        const [ada, bo] = [await running.join("Ada"), await running.join("Bo", quick)]
        await ledger.play()
        for (const room of [ada, bo]) await room.moves.play!({ move: "", note: "view" })
        running.close("Bo")
        await world.sleep(2_000)
        assert.notEqual((await running.join("Cy", quick)).id, bo.id)
        running.close("Cy")
        assert.equal(await running.join("Bo", { room: bo.id }).catch(({ reason }) => reason), "refused")
        await world.sleep(20_000)

        await running.restart(...running.nodes)
        await statusIs(stage, "Ada", "suspended")
        running.release = { ...running.release, game: withView(null) }
        await running.restart(...running.nodes)
        await ledger.play()
        assert.deepEqual([ada.seat, (await running.join("Bo")).seat], [1, 1])
      }, empty)
  )
}
