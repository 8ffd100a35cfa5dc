/** The policy of `Rooms` and its routes, over a port that only records what it is asked. */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import { Effect, Logger } from "effect"
import assert from "node:assert/strict"
import { rulesOf } from "../../../../../src/core/host/RulesId.ts"
import { listingOf } from "../../../../../src/core/host/sequencer/Sleep.ts"
import { ownState } from "../../../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../../../src/core/room/Room.ts"
import { Gather } from "../../../../../src/entries/games.ts"
import type { AnyGame } from "../../../../../src/games/Game.ts"
import * as BackendRoutes from "../../../../../src/layers/http/rooms/BackendRoutes.ts"
import * as RoomsOverPort from "../../../../../src/layers/http/rooms/RoomsOverPort.ts"
import { noNode } from "../../../../../src/protocol/BackendRecord.ts"
import type { RoomChange } from "../../../../../src/protocol/RoomChange.ts"
import { stateKey } from "../../../../../src/protocol/StateKey.ts"
import { RoomPort, type RoomPortService } from "../../../../../src/services/clients/RoomPort.ts"
import { RoomsError } from "../../../../../src/services/clients/RoomsError.ts"
import { CurrentGame } from "../../../../../src/services/host/CurrentGame.ts"
import type { Play } from "../../../../mutation/Mutant.ts"
import { varied } from "../../../../setup/definition.ts"

const roomWith = (room: string, ...accounts: ReadonlyArray<string>): Room.RoomState =>
  [
    { _tag: "opened", room, seed: 1, secret: "0".repeat(32) },
    ...accounts.map((id, at) => ({
      _tag: "seated",
      seat: at + 1,
      tokenHash: String(at).repeat(64),
      profile: { name: "Player", color: "#112233" },
      node: noNode,
      account: { id, data: null }
    }))
  ].reduce<Room.RoomState>(
    (state, draft) =>
      Room.apply(Gather, state, Room.numbered(draft as never, state), { epoch: 1, host: noNode } as never) as never,
    null as never
  )

const over = (states: ReadonlyArray<Room.RoomState>, own: Partial<RoomPortService> = {}, game: AnyGame = Gather) => {
  const [purged, changes] = [[] as Array<string>, [] as Array<RoomChange>]
  const port: RoomPortService = {
    change: (_, change) => Effect.as(Effect.sync(() => changes.push(change)), { _tag: "applied", isRepeat: false }),
    read: (room) =>
      Effect.succeed({ state: states.find((one) => one.room === room)!, version: Gather.version, isAwake: false }),
    // Each page has one room, whatever the query.
    list: ({ after }) => {
      const state = states.find(({ room }) => room > (after ?? ""))
      const rooms = state ? [{ room: state.room, listing: listingOf(Gather, state), isAwake: false }] : []
      return Effect.succeed({ rooms, next: state?.room ?? null })
    },
    purge: (room) => Effect.as(Effect.sync(() => purged.push(room)), { existed: true }),
    recent: () => Effect.succeed(null),
    operate: () => Effect.succeed({ _tag: "replays", answer: { _tag: "deleted", rooms: [] } } as never),
    failures: () => Effect.succeed([]),
    purgeHistory: (_, isDryRun) => Effect.as(Effect.sync(() => isDryRun || purged.push("history")), []),
    storage: null,
    erasure: { goneWithinMs: 5_000, outOfReach: [] },
    ...own
  }
  const rooms = RoomsOverPort.make.pipe(
    Effect.provideService(RoomPort, port),
    Effect.provideService(CurrentGame, game),
    Effect.runSync
  )
  return { rooms, purged, changes }
}

const errorOf = (call: Effect.Effect<unknown, RoomsError>) =>
  Effect.match(call, {
    onSuccess: () => "none",
    onFailure: ({ detail, field, reason }) => `${reason} ${field} ${detail}`
  })

export const stories = {
  "erase deletes nothing without force, and then only the account's rooms": Effect.gen(function*() {
    const pending = [{ _tag: "effect", key: "k", seq: 1, round: 0, effect: 1 }]
    const waiting = { ...roomWith("c", "ada"), outbox: { salt: "", count: 1, pending, leavers: [] } } as never
    const { purged, rooms } = over([roomWith("a", "ada"), roomWith("b", "ada", "bo"), waiting, roomWith("d", "bo")])
    const dry = yield* rooms.erase("ada", { dryRun: true, force: true })
    assert.deepEqual([purged, dry.goneAtMs], [[], null], "dry run: rooms were deleted")
    const found = dry.rooms.map(({ id, needsForce }) => `${id} ${needsForce}`)
    assert.deepEqual(found, ["a ", "b other-players", "c waiting-effects"], `selection: ${found}`)
    assert.match(yield* errorOf(rooms.erase("ada")), /^conflict force .* b \(other-players\)/, "force: not required")
    for (const options of [{ dryrun: true, force: true }, true]) {
      assert.match(yield* errorOf(rooms.erase("ada", options as never)), /^invalid/, "validation: a typo has passed")
    }
    assert.deepEqual(purged, [])
    const startMs = Date.now()
    assert.ok((yield* rooms.erase("ada", { force: true })).goneAtMs! >= startMs + 5_000)
    assert.deepEqual(purged, ["a", "b", "c", "history"])
  }),

  "an unreadable room is not treated as absent": Effect.gen(function*() {
    const read = () => Effect.fail(new RoomsError({ reason: "unreadable", detail: "damaged" }))
    const { rooms } = over([roomWith("a", "ada")], { read })
    assert.match(yield* errorOf(rooms.read("a")), /^unreadable/)
    assert.match(yield* errorOf(rooms.erase("ada")), /^conflict .* a \(unreadable\)/)
  }),

  "every retry is the same change": Effect.gen(function*() {
    const attempts: Array<string> = []
    const { rooms } = over([], {
      change: (...call) =>
        [
          Effect.succeed({ _tag: "applied", isRepeat: true } as const),
          Effect.fail(new RoomsError({ reason: "unavailable", detail: "" })),
          Effect.succeed({ _tag: "rejected", reason: "busy", detail: "" } as const)
        ][attempts.push(JSON.stringify(call)) % 3]!
    })
    yield* rooms.end((yield* rooms.create({ seats: [] })).id)
    assert.deepEqual([attempts.length, new Set(attempts).size], [6, 2])
  }),

  "a list fills its pages, and a result is a copy": Effect.gen(function*() {
    const states = ["a", "b", "c"].map((room) => roomWith(room, "ada"))
    const { rooms } = over(states)
    const first = yield* rooms.list({ limit: 2 })
    const second = yield* rooms.list({ limit: 2, after: first.next! })
    assert.deepEqual([first, second].map((page) => page.rooms.map(({ id }) => id)), [["a", "b"], ["c"]])
    assert.equal(second.next, null)
    const { state } = yield* rooms.read("a")
    assert.deepEqual(state, ownState(states[0]!.game))
    assert.notEqual(state, ownState(states[0]!.game))
  }),

  "a file is imported exactly, migrated or refused": Effect.gen(function*() {
    const room = roomWith("a", "ada")
    const game = { ...Object(room.game), [stateKey]: [Infinity, new Uint8Array([7])] }
    const snapshot = { ...room, rules: rulesOf(Gather), game }
    const { changes, rooms } = over([snapshot, roomWith("b", "ada")])
    const file = yield* rooms.export("a")
    const edits = [
      [{ sha256: "0" }, /damaged/],
      [{ hostlessRoom: 2 }, /Upgrade hostless/],
      [{ game: "pong" }, /room of pong/],
      [{ version: 99 }, /version 99/],
      [{ id: "b" }, /edited/]
    ] as const
    for (const [edit, problem] of edits) {
      const error = yield* errorOf(rooms.import(JSON.stringify({ ...JSON.parse(file), ...edit })))
      assert.match(error, problem, `file: ${problem} gave ${error}`)
    }
    yield* rooms.import(`\ufeff${file.replaceAll("\n", "\r\n")}`)
    assert.deepEqual(changes, [{ _tag: "import", snapshot }])
    const next = over(
      [],
      {},
      varied(Gather, { version: Gather.version + 1, migrations: { [Gather.version]: (old) => old } })
    )
    yield* next.rooms.import(yield* rooms.export("b"))
    assert.equal(Object(next.changes[0]).snapshot.migrated.from, Gather.version)
  }),

  "the audit log names no account": Effect.gen(function*() {
    const [{ rooms }, lines] = [over([roomWith("a", "lovelace")]), [] as Array<string>]
    yield* Effect.provide(
      Effect.all([
        rooms.send("a", "lovelace", { key: "lovelace-1" }),
        rooms.remove("a", "lovelace"),
        rooms.erase("lovelace")
      ]),
      Logger.add(Logger.map(Logger.logfmtLogger, (line) => lines.push(line)))
    )
    assert.deepEqual(lines.map((line) => /call=(\w+)/.exec(line)?.[1]), ["send", "remove", "delete", "erase"])
    assert.doesNotMatch(lines.join(), /lovelace/, "audit: it has an account's id")
  }),

  "only the backend token opens a route": Effect.gen(function*() {
    const statusOf = (backendToken: string | undefined, sent: string) =>
      BackendRoutes.make({ backendToken, visitor: () => ({ name: "" }) } as never, over([]).rooms).pipe(
        Effect.map(({ status }) => status),
        Effect.provideService(
          HttpServerRequest.HttpServerRequest,
          HttpServerRequest.fromWeb(
            new Request("http://localhost/api/backend/list", {
              method: "POST",
              headers: { authorization: `Bearer ${sent}` }
            })
          )
        )
      )
    const statuses = yield* Effect.all([statusOf("a", "a"), statusOf("a", "b"), statusOf(undefined, "undefined")])
    assert.deepEqual(statuses, [200, 401, 404], `access: ${statuses}`)
  })
}

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = (name) =>
  Effect.runPromise(Effect.provide(stories[name] as Effect.Effect<void, unknown>, Logger.remove(Logger.defaultLogger)))
    .then(() => null, (error: Error) => error.message)
