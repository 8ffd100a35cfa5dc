/** Sends arbitrary values through real sessions, and compares the nodes' states and their reopened journals. */
import { Arbitrary, Effect, Option, Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert } from "vitest"
import { PieceReader } from "../../../src/core/client/session/PieceReader.ts"
import * as Replay from "../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../src/core/diagnosis/replay/Verify.ts"
import * as Boundary from "../../../src/core/host/sequencer/Boundary.ts"
import * as InputLedger from "../../../src/core/room/InputLedger.ts"
import * as Match from "../../../src/core/room/Match.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { Restoring } from "../../../src/core/storage/journal/Restoring.ts"
import { continues } from "../../../src/core/storage/journal/Segment.ts"
import { type AnyGame, game as gameOf, moveForEveryone } from "../../../src/entries/games.ts"
import { idOf, numbered } from "../../../src/layers/peer/journal/Disk.ts"
import type { MemoryDisk } from "../../../src/layers/peer/journal/JournalMemory.ts"
import * as Reading from "../../../src/layers/peer/journal/Reading.ts"
import { readLog } from "../../../src/layers/peer/journal/StoredLog.ts"
import { protocolVersion } from "../../../src/protocol/Discovery.ts"
import { decodeBody, encodeBody, type Format } from "../../../src/protocol/Frame.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import { exactGuard } from "../../../src/protocol/Validation.ts"
import { readFromNode } from "../../../src/protocol/ViewBits.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { Replica } from "../../../src/services/host/Replica.ts"
import { openTab, type Tab, tokenOf } from "../../layers/hosting/actions/tab.ts"
import { type Cluster, eventually, inCluster } from "../../matrix/effects.ts"
import { isGateway } from "../../matrix/harness/Driver.ts"
import { modes, type Way } from "../../matrix/modes.ts"
import { FastCheck as fc, testSeed } from "../../setup/chance.ts"
import { anything, around, text } from "./values.ts"

/** A game that keeps whatever it is given. */
export const echo = (ordering: "tick" | "committed"): AnyGame => {
  const keep = (kept: Array<unknown>, ...values: Array<unknown>): void => {
    kept.push(...values)
    kept.splice(0, kept.length - 12)
  }
  return gameOf({
    name: "echo",
    ordering,
    State: Schema.Array(Schema.Unknown),
    Input: Schema.Unknown,
    setup: () => [],
    join: (kept, { name, player, seat }) => keep(kept, player(seat), { [name]: 0 }),
    step: (kept, inputs) => keep(kept, ...inputs.map(({ input }) => input)),
    rateLimit: false,
    moves: {
      keep: moveForEveryone(
        Schema.Unknown,
        (kept, value, { name, seat }) => keep(kept, seat === null ? { [name]: value } : value)
      )
    }
  })
}

const encoded = (message: object, format: Format): Uint8Array =>
  Option.getOrElse(Option.liftThrowable(encodeBody)(message, format), () => encodeBody(message, "json"))

/** Sends one input as a hand-written client would. Returns whether it was applied. */
const sendInput = Effect.fnUntraced(function*(tab: Tab, input: unknown, format: Format) {
  const before = () => tab.view!.acks[tab.seat!]!
  const [number, hash] = before()
  const body = encoded({ _tag: "inputs", epoch: tab.session.views.shown!.epoch, inputs: [[number + 1, input]] }, format)
  const from = tab.outputs.length
  const isRefused = () =>
    tab.outputs.slice(from).some((output) => output._tag === "passed" && output.message._tag === "input-refused")
  const arrived = Option.liftThrowable(() => (decodeBody(body) as { inputs: [[number, unknown]] }).inputs[0][1])()
  if (Option.isNone(arrived)) return false
  tab.sendBody(body)
  yield* eventually("the input is applied or refused", Effect.sync(() => isRefused() || before()[0] > number))
  if (!isRefused()) {
    assert.equal(before()[1], InputLedger.chainInput(hash, number + 1, arrived.value), "applied as sent")
  }
  return !isRefused()
})

/** A connection that sends these messages, stays for a moment and is gone. */
const visit = Effect.fnUntraced(function*({ dial }: Cluster, round: number, messages: Array<object>, format: Format) {
  const pieces = new PieceReader()
  const socket = dial(round, (piece) => {
    const body = pieces.take(piece, 0, (read) => socket.send(encodeBody(read, "msgpack")))
    if (body !== null) assert.isNotNull(readFromNode(body))
  })
  for (const message of messages) yield* Effect.delay(Effect.sync(() => socket.send(encoded(message, format))), 60)
  socket.close()
})

/** Takes the match through its lobby, if the game has one. */
const begin = (tabs: ReadonlyArray<Tab>) =>
  eventually(
    "the match is being played",
    Effect.delay(
      Effect.sync(() =>
        tabs.filter((tab) => {
          const { match } = tab.view!
          const due = match && Match.due(match, tab.seat as never, true)
          if (due !== null) tab.send({ _tag: "act", ...due })
          return match !== null && match.stage !== "playing"
        }).length === 0
      ),
      100
    )
  )

/** Compares what the machines hold at each event, down to the order of keys and the sign of zero. */
const comparing = ({ running }: Cluster) => {
  const seen = new Map<string, unknown>()
  const found = { compared: 0, differences: [] as Array<unknown> }
  const compare = (key: string, value: unknown): void => {
    if (!seen.has(key)) return void seen.set(key, value)
    found.compared++
    try {
      deepStrictEqual(value, seen.get(key))
      deepStrictEqual(encodeBody(value, "msgpack"), encodeBody(seen.get(key), "msgpack"))
    } catch (difference) {
      found.differences.push(difference)
    }
  }
  const compareState = ({ game, match, options, room, seats, seed, seq }: RoomState): void =>
    compare(`${room} ${seed} ${seq}`, [game, match?.held ?? null, options, seats.map(({ profile }) => profile)])
  const watch = (node: string) =>
    isGateway(node)
      ? running.service(node, GameClient).follow(mainRoom, ({ view }) => compare(`${view.seq}`, view.game))
      : running.service(node, Replica).follow(mainRoom, ({ state }) => compareState(state))
  return { found, compareState, watch }
}

const reopen = Effect.fnUntraced(function*(game: AnyGame, journal: MemoryDisk, isRestarted: boolean) {
  const logs = numbered(yield* journal.list).filter(({ kind }) => kind === "log")
  const { cut, damaged, log } = new Restoring(game, yield* Effect.forEach(logs, (one) => readLog(journal, one)))
  assert.isEmpty([...damaged, ...cut])
  const main = log.newestOf(mainRoom)!
  const segments = yield* Reading.read(journal, game, idOf(main))
  // A host that died with events which nobody else had returns by a snapshot. No other gap is allowed.
  const beforeGaps = segments.slice(0, -1).filter((segment, at) => !continues(segment, segments[at + 1]!))
  assert.isAtMost(beforeGaps.length, isRestarted ? 1 : 0)
  for (const { last } of beforeGaps) assert.isAtLeast(last, main.lineage[1]!.seq, "the next host replaced its events")
  assert.isNull(verify(game, Replay.encode(game, Replay.seal(game, segments)), { allowGaps: beforeGaps.length > 0 }))
  return log.held.rooms
})

const roundsOf = (game: AnyGame, count: number) =>
  fc.sample(
    fc.record({
      format: fc.constantFrom<Format>("msgpack", "json"),
      input: around(game.Input),
      actions: fc.array(around(game.Action ?? Schema.Null), { minLength: 1, maxLength: 2 }),
      options: around(game.match?.Options ?? Schema.Null),
      name: fc.oneof(text, fc.constant("Eve")),
      room: fc.oneof(text, fc.constant("other")),
      extra: anything
    }),
    { seed: testSeed, numRuns: count }
  )

/** Throws if a client's values cost anybody else anything. */
export const play = (way: Way, game: AnyGame, rounds: number): Promise<void> =>
  inCluster(
    way,
    game,
    Effect.fnUntraced(function*(cluster) {
      const { compareState, found, watch } = comparing(cluster)
      const [ada, eve] = [yield* openTab(cluster, 1), yield* openTab(cluster, 2)]
      yield* Effect.forEach(cluster.entrances(), watch)
      yield* begin([ada, eve])
      const valid = fc.sample(Arbitrary.make(game.Input), { seed: 1, numRuns: 50 })
        .find((input) => typeof Boundary.unchangedInput(game.Input, input) !== "string")
      let applied = 0
      for (const [round, { actions, extra, format, input, name, options, room }] of roundsOf(game, rounds).entries()) {
        if (yield* sendInput(eve, round % 6 === 5 ? valid : input, format)) applied++
        const join = { _tag: "join", version: protocolVersion, subscription: 1, room: mainRoom, seat: null }
        const seat = {
          token: tokenOf(100 + round),
          sender: tokenOf(100 + round),
          profile: { name, color: "#123456", extra }
        }
        const batch = { _tag: "actions", room: mainRoom, sender: seat.token, number: 1, since: ada.view!.seq, actions }
        const messages = round % 4 === 0
          ? [{ _tag: "open", room, options }, { ...join, room, seat }, { _tag: "ping", at: 0 }, { _tag: "leave" }]
          : [join, { ...batch, spectator: name }]
        yield* visit(cluster, round, messages, format)
      }
      assert.isAbove(applied, rounds / 10, "enough inputs were valid")

      // The replacement starts from its disk or from a snapshot.
      const restarted = yield* cluster.failover
      if (cluster.entrances().includes(restarted)) yield* watch(restarted)
      yield* Effect.sleep(1_000)
      assert.isTrue(yield* sendInput(ada, valid, "msgpack"), "the other player can still play")
      yield* Effect.sleep(500)

      const isState = exactGuard(game.State)
      const hasJournal = modes[way].storage === "disks" && game.ordering === "tick"
      for (const node of cluster.entrances().filter((one) => !isGateway(one))) {
        const rooms = yield* cluster.running.service(node, Replica).rooms
        const stored = hasJournal ? yield* reopen(game, cluster.running.disks(node)[0]!, node === restarted) : []
        for (const state of [...rooms, ...stored]) {
          assert.isTrue(isState(state.game), "the state has no foreign fields")
          compareState(state)
        }
        if (hasJournal) assert.sameMembers(stored.map(idOf), rooms.map(idOf))
      }
      assert.deepEqual(found.differences.slice(0, 1), [])
      assert.isAbove(found.compared, applied)
    })
  )
