/** A replay shows each player what they saw live, to nobody else, and within its limits. */
import { Effect, Metric, MetricState } from "effect"
import assert from "node:assert/strict"
import { describe, it, vi } from "vitest"
import type { Endpoint, GameRoom, ReplayRoom } from "../../src/browser/client/index.ts"
import { listReplaysIn } from "../../src/browser/client/listReplays.ts"
// The client loads this on demand, which would take real time.
import "../../src/browser/client/replay/PlayedRoom.ts"
import type { AnyGame } from "../../src/entries/games.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { Thread, type World } from "../layers/tab/evenings/World.ts"
import { signIn, startMatch, until } from "./cells.ts"
import { failureOf } from "./guests.ts"
import type { Running } from "./harness/Running.ts"
import { dayMs, memoryDatabase, notes, rolling } from "./replayGames.ts"
import { story } from "./ways.ts"

type Page = GameRoom<ReturnType<typeof notes>>
type Database = ReturnType<typeof memoryDatabase>

const recorded = (
  rules: AnyGame,
  tell: (running: Running, world: World, database: Database, logs: ReadonlyArray<string>) => Promise<void>,
  { hooks = null as ServerHooks | null, nodes = ["server"] } = {}
) => {
  const database = memoryDatabase()
  return story("runners", rules, hooks, (running, world, logs) => tell(running, world, database, logs), {
    nodes,
    release: { services: database.services },
    limitMs: 120_000
  })
}

const deletedEarly = (cause: string): number =>
  Effect.runSync(Metric.snapshot).flatMap(({ metricKey: { name, tags }, metricState }) =>
    name === "hostless_replays_deleted_early_total" && tags.some(({ value }) => value === cause) &&
      MetricState.isCounterState(metricState)
      ? [Number(metricState.count)]
      : []
  ).reduce((sum, count) => sum + count, 0)

const cluster = ["A", "B", "gateway 1"]

const begin = async (running: Running, world: World) => {
  const pages = [await running.join("Ada"), await running.join("Bo")] as [Page, Page]
  await startMatch(world, ...pages)
  return pages
}

const finish = async (world: World, ...pages: ReadonlyArray<GameRoom>) => {
  await pages[0]!.moves["finish"]!()
  await until(world, () => pages.every(({ result }) => result?.replay !== undefined))
  return pages[0]!.result!.replay!
}

const played = async (running: Running, world: World, text = "a secret of Ada") => {
  const pages = await begin(running, world)
  await pages[0].moves.note(text)
  await pages[1].moves.note("a secret of Bo")
  return { id: await finish(world, ...pages), pages }
}

const watch = (running: Running, name: string, replay: string, more: object = {}) =>
  running.visit(name, { replay, ...more }) as Promise<ReplayRoom>

const list = (running: Running, world: World, token: string, more: object = {}) => {
  const transport = { endpoints: async () => running.servers.endpoints(token, {}) }
  return listReplaysIn({ game: running.release.game, token, transport, ...more }, new Thread(world).clock)
}

/** Every distinct pair of views, and every event, from now on. */
const observe = (room: GameRoom) => {
  const seen = { views: [] as Array<string>, events: [] as Array<unknown> }
  room.onView((view) => {
    const text = JSON.stringify([view, room.privateView])
    if (view !== null && text !== seen.views.at(-1)) seen.views.push(text)
  })
  room.onEvent((event) => seen.events.push(event))
  return seen
}

const toEnd = async (world: World, past: ReplayRoom) => {
  const seen = observe(past)
  past.setSpeed(16)
  await until(world, () => past.playback.isPaused)
  assert.equal(past.playback.positionMs, past.playback.durationMs)
  return seen
}

const atEnd = async (opening: Promise<ReplayRoom>) => {
  const past = await opening
  past.pause()
  await past.seek(past.playback.durationMs)
  return past
}

describe.each([["one server", ["server"]], ["a cluster", cluster]])("%s", (_, nodes) => {
  it("a replay has every view and event across a kill and a restart, and no secret of another seat", () =>
    recorded(notes(), async (running, world) => {
      const [ada, bo] = await begin(running, world)
      const live = [observe(ada), observe(bo)]
      for (let round = 0; round < 9; round++) {
        await ada.moves.note(`secret of Ada ${round}`)
        await world.sleep(50)
        const during = bo.moves.note(`secret of Bo ${round}`)
        if (round % 3 === 1) {
          await world.sleep(round)
          const host = await running.host()
          await (round === 4 ? running.stop(host) : running.kill(host))
          await running.start(host)
          await running.settle()
        }
        await during
        await world.sleep(50)
      }
      const id = await finish(world, ada, bo)
      for (const [at, name] of ["Ada", "Bo"].entries()) {
        let bytes = ""
        const tap = (endpoint: Endpoint): Endpoint => ({
          ...endpoint,
          open: (events) =>
            endpoint.open({
              ...events,
              message: (body) => {
                bytes += Buffer.from(body).toString("latin1")
                events.message(body)
              }
            })
        })
        const past = await watch(running, name, id, { tap })
        assert.equal(live[at]!.views.length, 19)
        assert.deepEqual(await toEnd(world, past), live[at])
        assert.deepEqual([past.seat, past.result!.winner, past.match!.stage], [at + 1, 1, "over"])
        assert.deepEqual(new Set(bytes.match(/secret of \w+? /g)), new Set([`secret of ${name} `]))
      }
    }, { nodes }))

  it("real-time frames are those that were shown, across a kill", () =>
    recorded(rolling({ perSecond: 10 }), async (running, world) => {
      const ada = await running.join("Ada") as GameRoom
      const live = new Map<number, string>()
      ada.onView((view) => live.set(view.x, JSON.stringify(view)))
      await world.sleep(2_000)
      const host = await running.killHost()
      await running.start(host)
      await running.settle()
      await world.sleep(2_000)
      const past = await watch(running, "Ada", await finish(world, ada))
      const ticks: Array<number> = []
      for (past.pause(); past.result === null; await past.step()) {
        if (live.has(past.view.x)) assert.equal(JSON.stringify(past.view), live.get(past.view.x))
        ticks.push(past.view.x)
      }
      assert.ok(ticks.filter((tick) => live.has(tick)).length >= 35)
      const gaps = ticks.slice(1).map((tick, at) => tick - ticks[at]!)
      assert.ok(Math.min(...gaps) >= 0 && Math.max(...gaps) <= 12, `${gaps}`)
    }, { nodes }))
})

describe("who may watch", () => {
  it("by default only the players, each from their own seat, and only after the end", () =>
    recorded(notes(), async (running, world, { database }) => {
      const [ada, bo] = await begin(running, world)
      const eve = await running.visit("Eve", { spectate: true }) as Page
      await ada.moves.note("a secret")
      const early = database.prepare("SELECT id FROM hostless_replays").get()!["id"] as string
      assert.match(await failureOf(watch(running, "Ada", early)), /^locked: This match has not ended/)
      const id = await finish(world, ada, bo)
      await world.sleep(100)
      assert.deepEqual(eve.result?.winners, [1])
      assert.match(await failureOf(watch(running, "Eve", id)), /^locked: Only the players/)
      assert.match(await failureOf(watch(running, "Bo", id, { seat: 1 })), /^locked: You may not watch from seat 1/)
      assert.match(await failureOf(watch(running, "Bo", "0".repeat(32))), /^no-room: There is no such replay/)
      assert.match(await failureOf(watch(running, "Bo", "table")), /^invalid: replay must be the id/)
      const shared = await atEnd(watch(running, "Ada", id, { seat: null }))
      assert.deepEqual([shared.view, shared.privateView, shared.seat], [{ count: 1 }, null, null])
      assert.match(await failureOf(shared.moves["finish"]!()), /^invalid: This is a replay/)
    }))

  it("a game can open the other seats to its players, and the shared view to anybody with the id", () =>
    recorded(notes({ anySeat: true, shareable: true }), async (running, world) => {
      const { id } = await played(running, world)
      const other = await atEnd(watch(running, "Bo", id, { seat: 1 }))
      assert.deepEqual([other.privateView, other.playback.seats], [["a secret of Ada"], [1, 2]])
      const stranger = await watch(running, "Eve", id)
      assert.deepEqual((await toEnd(world, stranger)).events, ["Ada wrote", "Bo wrote"])
      assert.deepEqual([stranger.view, stranger.privateView], [{ count: 2 }, null])
      assert.match(await failureOf(watch(running, "Eve", id, { seat: 1 })), /^locked/)
    }))

  it("an account finds its matches on any device, and erase removes them", () => {
    const results: Array<string | undefined> = []
    const hooks: ServerHooks = { ...signIn, onMatchEnd: ({ replay }) => results.push(replay) }
    return recorded(notes(), async (running, world, { count }) => {
      const first = await played(running, world)
      const second = await played(running, world, "another")
      await world.sleep(1_000)
      assert.deepEqual(results, [first.id, second.id])
      const matches = await list(running, world, "Bo")
      assert.deepEqual(matches.map(({ id, result, seat }) => [id, seat, result!.winner]), [
        [second.id, 2, 1],
        [first.id, 2, 1]
      ])
      assert.deepEqual(matches[0]!.players, [{ seat: 1, name: "Ada" }, { seat: 2, name: "Bo" }])
      assert.deepEqual(await list(running, world, "Bo", { after: matches[0] }), matches.slice(1))
      assert.deepEqual(await list(running, world, "Eve"), [])
      const elsewhere = await atEnd(watch(running, "Bo's phone", first.id, { token: "Bo" }))
      assert.deepEqual(elsewhere.privateView, ["a secret of Bo"])
      // The browser is Bo's, but the account is not.
      assert.match(await failureOf(watch(running, "Bo", first.id, { token: "Eve" })), /^locked/)

      await running.backend().erase("Bo", { force: true, dryRun: true })
      assert.equal((await list(running, world, "Ada")).length, 2)
      await running.backend().erase("Bo", { force: true })
      await world.sleep(1_000)
      assert.match(await failureOf(watch(running, "Ada", first.id)), /^no-room/)
      assert.deepEqual([count("replay_pieces"), count("replay_players")], [0, 0])
    }, { hooks, nodes: cluster })
  })

  it("a match that continues without an erased account is not recorded again", () =>
    recorded(rolling({}, { onErase: () => {} }), async (running, world, { count }) => {
      const ada = await running.join("Ada") as GameRoom
      await running.join("Bo")
      await world.sleep(500)
      await running.backend().erase("Bo")
      await world.sleep(15_000)
      assert.match(await failureOf(watch(running, "Ada", await finish(world, ada))), /^no-room/)
      assert.equal(count("replay_pieces"), 0)
    }, { hooks: signIn }))

  it("a peer cluster gives no id, and says why it has no replay", () =>
    story("peers", notes(), null, async (running, world) => {
      const [ada] = await begin(running, world)
      await ada.moves.finish()
      await world.sleep(200)
      assert.deepEqual(ada.result?.winners, [1])
      assert.match(
        await failureOf(watch(running, "Ada", "0".repeat(32))),
        /^invalid: Replays need a server with a storage/
      )
    }, { nodes: ["A"] }))
})

it("pause, seek, step and speed move through many chunks, and points are smoothed", () =>
  recorded(rolling({ perSecond: 10 }), async (running, world, { database }) => {
    const ada = await running.join("Ada") as GameRoom
    await world.sleep(30_000)
    const track = ({ x }: { x: number }) => ({ ball: [x] })
    const past = await watch(running, "Ada", await finish(world, ada), { track })
    assert.ok(database.prepare("SELECT 1 FROM hostless_replay_pieces WHERE base IS NULL").all().length > 3)
    const start = past.view.x
    const assertAt = (ms: number) => {
      const drawn = past.frame().points["ball"]![0]! - start
      assert.ok(Math.abs(drawn - ms * 0.06) < 0.1 && Math.abs(past.playback.positionMs - ms) < 150, `${drawn} at ${ms}`)
    }
    past.pause()
    for (const ms of [25_025, 1_010, 12_345, 0]) {
      await past.seek(ms)
      await world.sleep(300)
      assertAt(ms)
    }
    await Promise.all([29_000, 3_000, 20_000, 9_000].map((ms) => past.seek(ms)))
    assertAt(9_000)
    past.setSpeed(4)
    past.play()
    await world.sleep(4_000)
    assertAt(25_000)
    const { x } = past.view
    for (let count = 0; count < 150; count++) await past.step(-1)
    assert.equal(past.view.x, x - 150 * 6)
    await past.seek(past.playback.durationMs)
    past.play()
    await world.sleep(500)
    assert.ok(past.playback.positionMs < 2_500, "it begins again")
    assert.throws(() => past.setSpeed(0), /speed must be above 0/)
    assert.throws(() => past.setSpeed("2" as never), /but is the string "2"/)
    await assert.rejects(past.seek("1500" as never), /but got the string "1500"/)
  }))

it("track gets no view before the first match, and one that throws stops nothing", () =>
  recorded(notes(), async (running, world) => {
    const logged = vi.spyOn(console, "error").mockImplementation(() => {})
    const track = ({ count }: { count: number }) => ({ notes: [count === 1 ? assert.fail("a bug in track") : count] })
    const pages = [await running.visit("Ada", { track }), await running.join("Bo")] as [Page, Page]
    assert.deepEqual(pages[0].frame().points, {})
    await startMatch(world, ...pages)
    assert.equal(logged.mock.calls.length, 0)
    for (const text of ["one", "two"]) await pages[0].moves.note(text)
    await world.sleep(1_000)
    assert.deepEqual([pages[0].view, logged.mock.calls.length], [{ count: 2 }, 1])
    logged.mockRestore()
  }))

it("a watcher continues through a restart of the server", () =>
  recorded(rolling(), async (running, world) => {
    const ada = await running.join("Ada") as GameRoom
    await world.sleep(10_000)
    const past = await watch(running, "Ada", await finish(world, ada))
    running.kill("server")
    const seeking = past.seek(9_000)
    await world.sleep(2_000)
    assert.equal(past.connection.status, "reconnecting")
    await running.start("server")
    await seeking
    await toEnd(world, past)
  }))

describe("versions", () => {
  const next = (replays: object = {}) =>
    notes(replays, {
      version: 2,
      migrations: { 1: (state: unknown) => state },
      view: ({ notes: all }: { notes: Record<string, Array<string>> }) => ({ total: Object.values(all).flat().length })
    })

  it("an edited view reveals nothing new", () =>
    recorded(notes(), async (running, world) => {
      const { id } = await played(running, world)
      await running.update(notes({}, { view: (state: unknown) => state }))
      assert.deepEqual((await atEnd(watch(running, "Bo", id))).view, { count: 2 })
    }))

  it("a match is whole across a migration, but only a game that converts its views shows it", () =>
    recorded(notes(), async (running, world) => {
      const [before] = await begin(running, world)
      await before.moves.note("old")
      await running.update(next())
      const pages = [await running.join("Ada"), await running.join("Bo")] as [Page, Page]
      await pages[0].moves.note("new")
      const id = await finish(world, ...pages)
      assert.match(
        await failureOf(watch(running, "Ada", id)),
        /^refused: .*recorded by version 1.*version 2 cannot show/
      )

      await running.update(next({ convert: { view: () => assert.fail("a bug") } }))
      assert.match(await failureOf(watch(running, "Ada", id)), /^refused: .*cannot be converted/)

      await running.update(next({ convert: { view: ({ count }: { count: number }) => ({ total: count }) } }))
      const { events, views } = await toEnd(world, await watch(running, "Ada", id))
      assert.deepEqual(views, [`[{"total":0},[]]`, `[{"total":1},["old"]]`, `[{"total":2},["old","new"]]`])
      assert.deepEqual(events, ["you wrote old", "Ada wrote", "you wrote new", "Ada wrote"])
    }))
})

describe("limits", () => {
  it("a replay expires, and a later visit to its room does not bring it back", () =>
    recorded(notes({ keepMs: 5_000 }, { lifetime: { roomMs: dayMs } }), async (running, world, { count }) => {
      const { id } = await played(running, world)
      await watch(running, "Ada", id)
      await world.sleep(5_000)
      assert.match(await failureOf(watch(running, "Ada", id)), /^no-room/)
      await running.restart("server")
      await running.settle()
      await world.sleep(3_000)
      assert.deepEqual([count("replays"), count("replay_pieces"), count("replay_players")], [0, 0, 0])
    }))

  it("a replay ends at its size limit, and says so", () =>
    recorded(rolling({ megabytes: 0.025 }), async (running, world) => {
      const ada = await running.join("Ada") as GameRoom
      await world.sleep(30_000)
      const past = await watch(running, "Ada", await finish(world, ada))
      const { durationMs, isCut } = past.playback
      assert.ok(isCut && durationMs > 3_000 && durationMs < 20_000, `${durationMs}`)
      await toEnd(world, past)
    }))

  it("the oldest replays make way for new ones, and all for the rooms", () =>
    recorded(notes({ totalMegabytes: 0.015 }), async (running, world, { count, faults }) => {
      const ids: Array<string> = []
      for (let match = 0; match < 3; match++) ids.push((await played(running, world, "x".repeat(5_000))).id)
      await world.sleep(2_000)
      assert.match(await failureOf(watch(running, "Ada", ids[0]!)), /^no-room/)
      await watch(running, "Ada", ids[2]!)
      faults.spareBytes = -1e9
      await running.restart("server")
      await played(running, world)
      assert.equal(count("replay_pieces"), 0)
    }))

  it("without a limit of the game's, replays have that of their database", () =>
    recorded(notes(), async (running, world, { faults }, logs) => {
      const before = deletedEarly("limit")
      faults.bytesMaxByDefault = 15_000
      await running.restart("server")
      for (let match = 0; match < 5; match++) await played(running, world, "x".repeat(5_000))
      await world.sleep(2_000)
      assert.ok(deletedEarly("limit") - before >= 2)
      assert.equal(logs.filter((line) => line.includes("replays deleted early")).length, 1)
    }))

  it("replays stay until the disk runs short, and then make way even if none is being recorded", () =>
    recorded(notes(), async (running, world, { count, faults }, logs) => {
      const before = deletedEarly("disk")
      faults.spareBytes = 1e12
      await running.restart("server")
      const ids: Array<string> = []
      for (let match = 0; match < 3; match++) ids.push((await played(running, world, "x".repeat(5_000))).id)
      await world.sleep(30_000)
      assert.ok(!logs.some((line) => line.includes("replays deleted early")))
      const pieces = count("replay_pieces")
      faults.spareBytes = -1
      assert.ok(await world.until(() => count("replay_pieces") < pieces, 11_000))
      faults.spareBytes = 1
      await world.sleep(30_000)
      assert.equal(deletedEarly("disk") - before, 1)
      assert.ok(logs.some((line) => line.includes("replays deleted early")))
      assert.match(await failureOf(watch(running, "Ada", ids[0]!)), /^no-room/)
      await watch(running, "Ada", ids[1]!)
    }))

  it.each(["isDown", "isStuck"] as const)(
    "play does not wait for a database that %s, and the replay is whole",
    (fault) =>
      recorded(notes(), async (running, world, { faults }, logs) => {
        const [ada, bo] = await begin(running, world)
        const live = observe(ada)
        faults[fault] = true
        const sinceMs = world.nowMs
        for (let count = 0; count < 20; count++) await ada.moves.note(`${count}`)
        assert.ok(world.nowMs - sinceMs < 300, `${world.nowMs - sinceMs} ms`)
        const id = await finish(world, ada, bo)
        faults[fault] = false
        await world.sleep(35_000)
        assert.deepEqual(await toEnd(world, await watch(running, "Ada", id)), live)
        assert.equal(logs.filter((line) => line.includes("replay storage problem")).length, 1)
      })
  )
})

it.each<[object, object, RegExp]>([
  [{ keepMs: undefined }, {}, /replays\.keepMs is undefined/],
  [{ keep: 1 }, {}, /replays has no member "keep"/],
  [{ anySeat: "yes" }, {}, /replays\.anySeat must be true or false/],
  [{ perSecond: 0 }, {}, /replays\.perSecond is 0/],
  [{ convert: () => 1 }, {}, /replays\.convert must be an object/],
  [{}, { ordering: "committed", step: undefined }, /replays cannot be used with ordering/]
])("game refuses replays with %o %o", (replays, members, message) => {
  assert.throws(() => rolling(replays, members), message)
})
