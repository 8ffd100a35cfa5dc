/** One suite for the sequencer's three drivers: a host, a committed log and a runner. */
import { Effect, Fiber, type Scope } from "effect"
import { assert, describe, it } from "vitest"
import * as InputLedger from "../../../../src/core/room/InputLedger.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import * as BotsPlaying from "../../../../src/layers/clients/BotsPlaying.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import type { NumberedInput } from "../../../../src/protocol/Input.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { type Cluster, eventually, inCluster } from "../../../matrix/effects.ts"
import { notebook, scribbling, writing } from "./notebook.ts"
import { openTab, playerOf, type Tab } from "./tab.ts"

const numbered = (...inputs: ReadonlyArray<unknown>) =>
  inputs.map((input, at) => [at + 1, input]) as unknown as ReadonlyArray<NumberedInput>

const until = (what: string, holds: () => boolean) => eventually(what, Effect.sync(holds))

const clientOf = ({ entrances, running }: Cluster, entrance = 0) => running.service(entrances()[entrance]!, GameClient)

const botOn = (cluster: Cluster, options: Parameters<typeof BotsPlaying.play>[0]) =>
  BotsPlaying.play(options).pipe(
    Effect.provideService(GameClient, clientOf(cluster)),
    Effect.provideService(CurrentGame, cluster.running.release.game)
  )

const take = (cluster: Cluster, number: number) => clientOf(cluster).take(mainRoom, playerOf(number))

const sendAll = (tab: Tab, { pending }: InputLedger.Ledger) =>
  tab.send({ _tag: "inputs", epoch: tab.session.views.shown!.epoch, inputs: pending as never })

const drivers = [["LAN", "tick"], ["committed", "committed"], ["runners", "tick"], ["runners", "committed"]] as const

describe.each(drivers)("%s (%s)", (way, ordering) => {
  const test = (
    title: string,
    body: (cluster: Cluster) => Effect.Effect<unknown, unknown, Scope.Scope>,
    game: AnyGame = notebook(ordering)
  ) => it(title, () => inCluster(way, game, body))

  test(
    "a full room refuses a seat, and an away player's seat expires",
    Effect.fnUntraced(function*(cluster) {
      const tab = yield* openTab(cluster, 1)
      const [held] = [yield* take(cluster, 2), yield* take(cluster, 3)]
      assert.propertyVal(yield* Effect.flip(take(cluster, 4)), "reason", "full")
      yield* held.present(false)
      yield* Effect.sleep(ClusterConfig.defaults.seatKeptMs - 500)
      assert.propertyVal(yield* Effect.flip(take(cluster, 5)), "reason", "full")
      assert.isTrue(tab.view!.seats[held.seat]!.away)
      yield* Effect.sleep(1_500)
      assert.isUndefined(tab.view!.seats[held.seat])
    })
  )

  test(
    "an invalid input is counted and costs only itself",
    Effect.fnUntraced(function*(cluster) {
      const [tab, held] = [yield* openTab(cluster, 1), yield* take(cluster, 2)]
      const rejected = Effect.map(
        Effect.forEach(
          new Set([cluster.entrances()[0]!, yield* cluster.host]),
          (node) => Effect.promise(() => cluster.running.status(node))
        ),
        (all) => all.reduce((sum, { counters }) => sum + counters.framesRejected, 0)
      )
      const before = yield* rejected
      yield* held.input(numbered({ note: 1 }, { note: "two" }))
      yield* until("the valid input is applied", () => tab.notes["inputs"]?.length === 1)
      assert.strictEqual(yield* rejected, before + 1)

      const inputs = [{ note: 2 }, { note: "three" }, { note: 4 }]
      const ledger = inputs.reduce((now, input) => InputLedger.push(now, input)[0], InputLedger.make(64))
      sendAll(tab, ledger)
      const refusal = yield* eventually(
        "the node refuses the input",
        Effect.sync(() =>
          tab.outputs.flatMap((output) => output._tag === "passed" ? [output.message] : [])
            .find((message) => message._tag === "input-refused")
        )
      )
      assert.include(refusal.detail, "note: Expected number, actual \"three\"")
      const repaired = InputLedger.withoutRefused(ledger, refusal)
      assert.strictEqual(InputLedger.withoutRefused(repaired, refusal), repaired)
      sendAll(tab, repaired)
      yield* until("the later input is applied", () => tab.notes["inputs"]!.length === 3)
      assert.deepStrictEqual(tab.notes["inputs"], [1, 2, 4])
      assert.strictEqual(InputLedger.acknowledge(repaired, tab.view!.acks[tab.seat!]!)[1], "ok")
    })
  )

  test(
    "only the sender learns why an action was refused, and an away player's actions wait",
    Effect.fnUntraced(function*(cluster) {
      const [tab, held] = [yield* openTab(cluster, 1), yield* take(cluster, 2)]
      assert.include(yield* Effect.flip(held.action!(writing(7))), { reason: "refused", detail: "7 is unlucky." })
      assert.match((yield* Effect.flip(held.action!(writing(0.5)))).detail, /note: Expected an integer, actual 0.5/)
      assert.propertyVal(
        yield* tab.act({ move: "write", arg: { note: 1, extra: true } }),
        "detail",
        "The move \"write\" does not match its schema: arg.extra: is unexpected, expected: \"note\""
      )
      yield* clientOf(cluster, 1).spectatorAction!(mainRoom, "Sam", writing(2))
      yield* held.present(false)
      yield* until("the player is away", () => tab.view!.seats[held.seat]!.away)
      const waiting = yield* Effect.fork(held.action!(writing(3)))
      yield* Effect.sleep(1_000)
      assert.deepStrictEqual(tab.notes, { Sam: [2] })
      yield* held.present(true)
      yield* Fiber.join(waiting)
      yield* until("the action shows", () => tab.notes[held.seat]?.[0] === 3)
      assert.isFalse(tab.received.some((body) => Buffer.from(body).includes("unlucky")))
      yield* held.leave
      assert.propertyVal(yield* Effect.flip(held.action!(writing(4))), "reason", "cancelled")
    })
  )

  test(
    "a bot acts once per view of its turn, and fails on an invalid action",
    Effect.fnUntraced(function*(cluster) {
      const tab = yield* openTab(cluster, 1)
      const bot = botOn(cluster, { room: mainRoom, profile: playerOf(2).profile, level: "medium" })
      const failure = yield* Effect.flip(
        bot
      )
      assert.include(failure.message, "note: Expected number")
      yield* Effect.sleep(200)
      assert.deepStrictEqual(tab.notes, { 2: [1, 2, 3, 4] })
    }),
    notebook(ordering, {
      bot: ({ seat, view }) => {
        const count = view[seat]?.length ?? 0
        return { move: "write", arg: { note: count < 4 ? count + 1 : "five" } }
      }
    })
  )

  test(
    "a bot that always has an action sends at most one per tick",
    Effect.fnUntraced(function*(cluster) {
      const tab = yield* openTab(cluster, 1)
      const bot = botOn(cluster, { room: mainRoom, profile: playerOf(2).profile })
      yield* Effect.forkScoped(bot)
      yield* Effect.sleep(2_000)
      assert.isAtMost(tab.notes[2]!.at(-1)!, 2 * notebook(ordering).tickRate + 1)
    }),
    scribbling(ordering)
  )

  if (ordering === "committed") return
  test(
    "a match that does not pause continues without a stalled player, whose action then arrives",
    Effect.fnUntraced(function*(cluster) {
      const tabs = [yield* openTab(cluster, 1), yield* openTab(cluster, 2)] as const
      assert.propertyVal(yield* tabs[0].act(writing(1)), "detail", "The match has not started yet.")
      for (const act of ["ready", "vote"] as const) {
        for (const tab of tabs) tab.send({ _tag: "act", act, ballot: tab.view!.match!.ballot })
        yield* Effect.sleep(300)
      }
      assert.strictEqual(tabs[0].view!.match!.stage, "countdown")
      assert.isNull(yield* tabs[0].act(writing(2)))
      tabs[1].stall(2_500)
      const late = yield* Effect.fork(tabs[1].act(writing(4)))
      yield* until("the stalled player is away", () => tabs[0].view!.seats[2]!.away)
      assert.isNull(yield* tabs[0].act(writing(3)))
      assert.deepInclude(tabs[0].view!.match, { stage: "playing", awaited: [2] } as never)
      assert.isNull(yield* Fiber.join(late))
      assert.deepStrictEqual(tabs[1].notes, { 1: [2, 3], 2: [4] })
      tabs[1].stall(600_000)
      tabs[1].disconnect()
      yield* until("a bot ends the match for the absent player", () => tabs[0].view!.match!.stage === "over")
      assert.deepStrictEqual(tabs[0].notes[2], [4, 99])
    }),
    notebook(ordering, {
      players: { min: 2, max: 2 },
      pauseWhenAway: false,
      bot: () => ({ input: { note: "invalid" }, ...writing(99) }),
      step: (notes, _inputs, ctx) => notes[2]?.includes(99) && ctx.end()
    })
  )
})
