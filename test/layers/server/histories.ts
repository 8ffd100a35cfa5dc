/** Stories in which a name must keep one history through changes of its rules. The mutants run them too. */
import { Effect, Schema, type Scope } from "effect"
import assert from "node:assert/strict"
import type { Store } from "../../../src/core/cluster/Store.ts"
import { withSource } from "../../../src/core/host/faults/Revision.ts"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { decodeState, encodeState } from "../../../src/core/room/StateRecords.ts"
import { type AnyGame, move } from "../../../src/entries/games.ts"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { RoomPlacement } from "../../../src/services/cluster/RoomPlacement.ts"
import type { Definition } from "../../setup/definition.ts"
import { until } from "./fleet.ts"
import { lettersOf, Play, playIn, playing, sleeping, stateOf, stay, viewOf, visit } from "./letters.ts"
import { withPools } from "./pools.ts"

const [v1, v2] = [lettersOf(1), lettersOf(2)]
const north = RoomId.make("north")
const close = Effect.flatMap(RoomPlacement, (placement) => placement.close(north))

/** Ada adds points, and expects this total. */
const adds = (points: number, total: number, room = "north") =>
  Effect.map(
    Effect.timeout(visit(room, "Ada", { points }), 10_000),
    (view) => assert.deepEqual(view.points, { 1: total })
  )

const isRefused = (reason: string) =>
  Effect.map(Effect.flip(visit("north", "Ada", { points: 0 })), (error) => assert.equal(error.reason, reason))

const edition = (fingerprint: string, more: Definition): AnyGame =>
  withSource(lettersOf(1, more), () => ({ digest: fingerprint, fingerprint }))

const times = (factor: number): AnyGame =>
  edition(`times ${factor}`, {
    moves: { play: move(Play, (state, { points }) => void (state.points1[1] += factor * points)) },
    step: (state) => void (state.missed = factor)
  })

/** Removes the fields that release 0.4.0 does not store. */
const makeLegacy = ({ journals }: Store): void => {
  for (const [key, rows] of journals) {
    if (key.includes("Ø")) continue
    const { rules: _r, undo: _u, ...state } = decodeState(rows[0].bytes)!
    rows[0] = { ...rows[0], bytes: encodeState(state) }
  }
}

const keptAside = ({ journals }: Store): ReadonlyArray<RoomState["game"]> =>
  [...journals].flatMap(([key, [{ bytes }]]) => key.includes("Øun-") ? [ownState(decodeState(bytes)!.game)] : [])

const story = (
  tell: (given: Parameters<Parameters<typeof withPools>[0]>[0]) => Effect.fn.Return<void, unknown, Scope.Scope>
) => withPools(Effect.fnUntraced(tell))

export const histories = {
  "the next version continues after a crash of all runners": story(function*({ effects, pool }) {
    const emitting = (version: number): AnyGame =>
      lettersOf(version, {
        Effect: Schema.Int,
        moves: {
          play: move(Play, (state, played, ctx) => {
            playIn(version)(state, played, ctx)
            ctx.emit(played.points)
          })
        }
      })
    const old = yield* pool(emitting(1), 1, { journalSync: "actions" })
    const { held } = yield* old.run(stay("north", "Ada", 1))
    yield* held.action!(playing({ points: 2 }))
    yield* old.kill
    yield* (yield* pool(emitting(2))).run(adds(4, 7))
    yield* until(Effect.succeed(effects), (all) => new Set(all.map(({ effect }) => effect)).size === 3)
    assert.equal(new Set(effects.map(({ key }) => key)).size, 3)
  }),

  "edited rules drop the last second of ticks rather than apply them": story(function*({ pool }) {
    const old = yield* pool(edition("a", { step: (state) => void state.missed++ }))
    yield* old.run(stay("north", "Ada", 1))
    yield* Effect.sleep(2_700)
    const { missed } = yield* old.run(viewOf("north"))
    yield* old.kill
    const next = yield* pool(edition("b", { step: (state) => void state.sleptMs++ }))
    const view = yield* next.run(viewOf("north"))
    assert.ok(view.missed >= missed - v1.tickRate && view.sleptMs <= 1, JSON.stringify([missed, view]))
  }),

  "two pools that are asked for a new name at once open one room": story(function*({ pool }) {
    const seeds = new Map<string, string>()
    const released = ({ room, seed }: RoomState): void => void seeds.set(`${room} ${seed}`, room)
    const pools = [yield* pool(v1, 1, { released }), yield* pool(v2, 1, { released })]
    const rooms = Array.from({ length: 13 }, (_, at) => RoomId.make(`room-${at}`))
    for (const [at, room] of rooms.entries()) {
      const open = Effect.flatMap(RoomPlacement, (placement) => Effect.retry(placement.open(room, null), { times: 2 }))
      const delaysMs = [at, 6]
      yield* Effect.forEach(pools, ({ run }, side) => Effect.delay(Effect.ignore(run(open)), delaysMs[side]), {
        concurrency: 2
      })
    }
    assert.deepEqual([...seeds.values()], rooms)
  }),

  "standbys and gateways with edited rules follow, and take over in both directions": story(
    function*({ machines, pool }) {
      const old = yield* pool(times(1))
      const edited = yield* pool(times(100))
      const rooms = ["north", "south", "east", "west", "up", "down"]
      const totals = new Map<string, number>()
      for (const room of rooms) {
        yield* old.run(Effect.timeout(stay(room, "Ada", 1), 5_000))
        totals.set(room, (yield* old.rooms).includes(room) ? 1 : 100)
        for (const { run } of [old, edited]) {
          assert.deepEqual((yield* run(viewOf(room))).points, { 1: totals.get(room) })
        }
      }
      assert.equal(new Set(totals.values()).size, 2)
      for (const { run } of [old, edited]) {
        for (const room of rooms) {
          yield* run(viewOf(room))
          yield* Effect.sleep(500)
          assert.equal((yield* run(viewOf(room))).missed, totals.get(room), "the owner's step has run")
        }
      }
      yield* old.runners[0].kill
      for (const room of rooms) yield* edited.run(adds(1, totals.get(room)! + 100, room))
      const back = yield* machines.runner(times(1))
      yield* until(back.status, ({ sharding }) => sharding!.isReady)
      yield* edited.runners[0].end
      for (const room of rooms) yield* edited.run(adds(1, totals.get(room)! + 101, room))
    }
  ),

  "a room that edited rules reject at a takeover keeps its latest move": story(function*({ pool }) {
    const upTo = (most: number) =>
      edition(`${most}`, { State: stateOf(1).pipe(Schema.filter(({ points1 }) => !(points1[1] > most))) })
    const [lax, strict] = [yield* pool(upTo(99), 1, { journalSync: 9_999 }), yield* pool(upTo(9))]
    for (const room of ["a", "b", "c", "d", "e", "f"]) yield* lax.run(stay(room, "Ada", 0))
    const [[bad], [good]] = [yield* lax.rooms, yield* strict.rooms]
    yield* lax.run(adds(50, 50, bad))
    yield* lax.kill
    assert.equal((yield* Effect.flip(strict.run(visit(bad, "Ada", { points: 0 })))).reason, "unloadable")
    yield* strict.run(adds(1, 1, good))
    yield* strict.end
    yield* (yield* pool(upTo(99))).run(adds(1, 51, bad))
  }),

  "a room follows other schemas of its version, and returns when they are withdrawn": story(function*({ pool }) {
    const old = yield* pool(v1)
    yield* old.run(adds(1, 1))
    const wider = yield* pool(lettersOf(1, { Input: Schema.NullOr(Schema.Int) }))
    yield* wider.run(adds(2, 3))
    yield* old.run(isRefused("outdated"))
    yield* wider.end
    yield* Effect.sleep(1_000)
    yield* old.run(adds(4, 7))
  }),

  "no time passes while a migration fails, and the old version needs no undo": story(function*({ effects, pool }) {
    const old = yield* pool(lettersOf(1, sleeping))
    yield* old.run(visit("north", "Ada", { points: 7, afterMs: 15_000 }))
    yield* old.end
    const bad = yield* pool(lettersOf(2, { ...sleeping, migrations: { 1: () => ({}) } }))
    yield* bad.run(isRefused("migration"))
    yield* bad.end
    yield* Effect.sleep("1 hour")
    const back = yield* pool(lettersOf(1, sleeping))
    yield* Effect.sleep(4_000)
    assert.equal(effects.length, 0)
    yield* until(Effect.succeed(effects), (all) => all.length === 1)
    yield* back.run(adds(1, 8))
  }),

  "a withdrawn canary keeps its rooms": story(function*({ lines, pool }) {
    const [old, canary] = [yield* pool(v1), yield* pool(v2)]
    yield* canary.run(adds(1, 1))
    yield* canary.end
    yield* until(Effect.succeed(lines), (all) => all.some((line) => /--undo-version.*rooms=1/.test(line)))
    yield* old.run(isRefused("outdated"))
    yield* (yield* pool(v2)).run(adds(2, 3))
  }),

  "an undo covers ended, sleeping and later rooms, and the same version can follow it": story(
    function*({ database, pool }) {
      const old = yield* pool(v1)
      for (const room of ["north", "south"]) yield* old.run(adds(1, 1, room))
      yield* old.end
      const bad = yield* pool(v2)
      yield* bad.run(Effect.all([adds(10, 11), adds(10, 11, "south"), adds(10, 10, "late"), close]))
      yield* bad.end
      const undoing = yield* pool(v1, 1, { undoVersion: 2 })
      yield* undoing.run(adds(2, 3))
      const fixed = yield* pool(v2)
      yield* fixed.run(Effect.all([adds(4, 7), adds(4, 5, "south"), adds(4, 4, "late")]))
      assert.equal(keptAside(database.store).length, 3)
      yield* fixed.end
      yield* Effect.sleep(4_000)
      yield* undoing.run(isRefused("outdated"))
    }
  ),

  "a name is free in the old version once its room has ended in the new one": story(function*({ pool }) {
    const [old, next] = [yield* pool(v1), yield* pool(v2)]
    yield* old.run(adds(1, 1))
    yield* next.run(Effect.zipRight(adds(2, 3), close))
    yield* next.end
    yield* Effect.sleep(4_000)
    yield* old.run(adds(4, 4))
    yield* old.end
    yield* (yield* pool(v2)).run(adds(1, 5))
  }),

  "of two rooms that an earlier release has stored under one name, the loser is kept": story(
    function*({ database: { store }, pool }) {
      for (const [game, points] of [[lettersOf(2, { migrations: {} }), 10], [v1, 1]] as const) {
        const own = yield* pool(game)
        yield* own.run(adds(points, points))
        yield* own.end
      }
      makeLegacy(store)
      yield* (yield* pool(lettersOf(3))).run(adds(2, 3))
      assert.deepEqual(keptAside(store), [{ points2: { 1: 10 }, missed: 0, sleptMs: 0 }])
    }
  ),

  "a match that an earlier release has hidden behind an empty room returns with a migration": story(
    function*({ database: { store }, pool }) {
      const old = yield* pool(v1)
      yield* old.run(adds(1, 1))
      yield* old.end
      const hidden = [...store.journals]
      store.journals.clear()
      const forgotten = { ...v2, version: 1, migrations: {} }
      for (const restored of [hidden, []]) {
        const own = yield* pool(forgotten)
        yield* own.run(Effect.flatMap(RoomPlacement, (placement) => placement.open(north, null)))
        yield* Effect.delay(own.end, 500)
        for (const [key, rows] of restored) store.journals.set(key, rows)
        makeLegacy(store)
      }
      yield* (yield* pool(v2)).run(adds(2, 3))
    }
  ),

  "an earlier release's events wait for their rules, and its migration can be undone": story(
    function*({ database: { store }, pool }) {
      const old = yield* pool(v1)
      yield* old.run(stay("north", "Ada", 1))
      yield* Effect.sleep(600)
      yield* old.kill
      makeLegacy(store)
      const early = yield* pool(v2)
      yield* early.run(isRefused("unloadable"))
      yield* early.end
      yield* (yield* pool(v1)).end
      const next = yield* pool(v2)
      yield* next.run(adds(10, 11))
      yield* next.end
      makeLegacy(store)
      yield* (yield* pool(v1, 1, { undoVersion: 2 })).run(adds(2, 3))
    }
  )
}
