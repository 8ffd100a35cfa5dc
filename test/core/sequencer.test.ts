/** The sequencer's decisions and the receipts of actions, without a cluster. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import * as ActionQueue from "../../src/core/client/session/ActionQueue.ts"
import { invariants as inputInvariants } from "../../src/core/host/InputBuffer.ts"
import { LiveRoom } from "../../src/core/host/LiveRoom.ts"
import { Sequencer } from "../../src/core/host/sequencer/Sequencer.ts"
import * as Actions from "../../src/core/room/Actions.ts"
import { checksOf } from "../../src/core/room/Actions.ts"
import { ownState } from "../../src/core/room/context/OwnState.ts"
import { invariants } from "../../src/core/room/Invariants.ts"
import * as Room from "../../src/core/room/Room.ts"
import { type AnyGame, type Context, game as gameOf, move } from "../../src/entries/games.ts"
import { receiptsMax } from "../../src/protocol/Action.ts"
import { RoomSnapshot } from "../../src/protocol/Event.ts"
import { mainRoom, type Seq, type TokenHash } from "../../src/protocol/Ids.ts"
import { schemaProblem } from "../../src/protocol/SchemaProblem.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { CommittedRooms } from "../../src/upgrade/committed/CommittedRooms.ts"
import { Note, notebook, writing } from "../layers/hosting/actions/notebook.ts"
import { logOf, type Node, nodeOf } from "../layers/peer/committed/machines.ts"
import { supervisorOf } from "./faults/supervised.ts"
import { reignOf } from "./logs.ts"

const reign = reignOf(1)
const node = reign.host
const hashOf = (number: number) => `${number}`.padStart(64, "0") as TokenHash
const taker = { tokenHash: hashOf(1), profile: { name: "Ada", color: "#123456" }, node }
const moderator = hashOf(2)

const hosted = (game: AnyGame, settings = ClusterConfig.defaults) => {
  const sequencer = new Sequencer(game, settings, () => 0, supervisorOf(game))
  const opened = Room.numbered({ _tag: "opened", room: mainRoom, seed: 1, moderator }, null)
  const room = Object.assign(new LiveRoom(Room.apply(game, null, opened, reign) as Room.RoomState), {
    sequencer,
    append: (drafts: ReadonlyArray<Room.Draft>) => {
      for (const draft of drafts) {
        room.state = Room.apply(game, room.state, Room.numbered(draft, room.state), reign) as never
        assert.isEmpty([...invariants(room.state), ...inputInvariants(room.inputs)])
      }
    },
    request: (request: object, from = node) => room.append(sequencer.request(room, from, request as never) as never)
  })
  room.request({ _tag: "take-seat", ...taker })
  return room
}

const batchOf = (sender: number, number: number, since: number, by: number | string = 1, notes = [number]) => ({
  _tag: "actions",
  sender: hashOf(sender),
  number,
  since: since as Seq,
  by,
  actions: notes.map(writing)
})

it("a committed game holds back an away seat's input, on a runner as in a Raft log", () => {
  const game = notebook("committed")
  const runner = hosted(game)
  runner.request({ _tag: "quit-seat", seat: 1, for: "away" })
  runner.sequencer.offer(runner, node, { seat: 1, inputs: [[1, { note: 1 }]] } as never)
  assert.deepStrictEqual(runner.sequencer.tick(runner, 0), [])

  const log = new CommittedRooms(game, () => true, { applied: () => {}, reigned: () => {}, ended: () => {} })
  log.restore({ reign, rooms: [runner.state] })
  const wish = { _tag: "inputs", room: mainRoom, inputs: [[1, 1, { note: 1 }]] }
  assert.deepStrictEqual(log.apply({ node, wishes: [wish] as never }), ["nothing"])
})

it.each([[[1], true], [[2], false], [[2, 1], false]])(
  "after stored requests of formats %j, a token's hash is enough to move its seat: %s",
  (formats, moves) => {
    const [game, other] = [notebook("committed"), "another"]
    const log = new CommittedRooms(game, () => true, { applied: () => {}, reigned: () => {}, ended: () => {} })
    log.restore({ reign, rooms: [hosted(game).state] })
    const wishes = [{ ...taker, _tag: "take", room: mainRoom, node: other }]
    for (const format of formats) log.apply({ format, node: other, wishes } as never)
    assert.strictEqual(log.rooms.get(mainRoom)!.seats[0]!.node, moves ? other : node)
  }
)

describe("a newcomer to a full room", () => {
  const players = { max: 1 }
  const newcomer = { _tag: "take-seat", ...taker, tokenHash: hashOf(3) } as const
  const away = { _tag: "quit-seat", seat: 1, for: "away" }

  it.each<[string, AnyGame]>([
    ["ticking", notebook("tick", { players })],
    ["idle", gameOf({ players, State: Schema.Struct({}), setup: () => ({}) })],
    ["committed", notebook("committed", { players })]
  ])("gives an absent player 10 s to reconnect: %s", (_, game) => {
    const room = hosted(game, { ...ClusterConfig.defaults, seatKeptMs: 600_000 })
    room.request(away)
    for (let nowMs = 0; nowMs < 10_200; nowMs += 1_000 / game.tickRate) {
      if (nowMs < 9_900) assert.strictEqual(room.sequencer.request(room, node, newcomer), "full")
      room.append(room.sequencer.tick(room, nowMs))
    }
    room.request(newcomer)
    assert.deepStrictEqual(room.state.seats.map(({ tokenHash }) => tokenHash), [newcomer.tokenHash])
  })

  it("waits as long in a Raft log, and a later replay reaches the same seats", () => {
    const [leader, follower, late] = [1, 2, 3].map((n) => nodeOf(n, undefined, { players })) as [Node, Node, Node]
    const { commit, replayedBy } = logOf([leader, follower])
    const take = (n: number) => ({ _tag: "take", room: "a", tokenHash: hashOf(n), profile: taker.profile })
    const seatsAt = ({ state }: Node) => state()!.seats.map(({ tokenHash }) => tokenHash)
    commit(leader.propose(take(1)))
    commit(leader.propose({ ...away, _tag: "quit", room: "a" }))
    for (const [nowMs, asking, seated] of [[9_999, 2, 1], [10_000, 3, 3]] as const) {
      follower.time.nowMs = nowMs
      commit(follower.propose(take(asking)))
      assert.deepStrictEqual(seatsAt(leader), [hashOf(seated)])
    }
    assert.deepStrictEqual(seatsAt(replayedBy(late)), [hashOf(3)])
  })

  it("takes the seat at once when the requests of an earlier release are replayed", () => {
    const game = notebook("committed", { players })
    const room = hosted(game)
    room.request(away)
    const log = new CommittedRooms(game, () => true, { applied: () => {}, reigned: () => {}, ended: () => {} })
    log.restore({ reign, rooms: [room.state] })
    assert.deepStrictEqual(log.apply({ node, wishes: [{ ...newcomer, _tag: "take", room: mainRoom }] }), ["done"])
  })
})

describe("a batch of actions", () => {
  it("is ignored if it is a repeat, is older than the last, or comes from another node", () => {
    const room = hosted(notebook("tick"))
    for (const number of [1, 1, 3, 2, 3]) room.request(batchOf(1, number, 2))
    room.request(batchOf(1, 4, 2), "another" as never)
    assert.deepStrictEqual(ownState(room.state.game), { 1: [1, 3] })
  })

  it.each<[string, number, number, Array<number>]>([
    ["other actions", 2, 2, [7]],
    ["more actions", 2, 2, [2, 2]],
    ["the same actions, sent later", 2, 9, [2]],
    ["an earlier number, sent later", 1, 9, [1]]
  ])("is refused if it reuses a number: %s", (_, number, since, notes) => {
    const room = hosted(notebook("tick"))
    for (const used of [1, 2]) room.request(batchOf(1, used, 2))
    const other = batchOf(1, number, since, 1, notes)
    room.request(other)
    const { refusals } = Actions.resultOf(room.state, other.sender, other)!
    assert.deepEqual(refusals!.map(([, reason]) => /already used.*unchanged\.$/.test(reason)), notes.map(() => true))
    assert.deepEqual(Actions.resultOf(room.state, other.sender, batchOf(1, 2, 2))!.refusals, [])
    assert.deepStrictEqual(ownState(room.state.game), { 1: [1, 2] })
  })

  it("gets its own result again although the host has parsed its argument", () => {
    const write = move(Schema.NumberFromString, () => {})
    const room = hosted(notebook("tick", { moves: { write } }))
    const batch = { ...batchOf(1, 1, 2), actions: [{ move: "write", arg: "7" }] }
    room.request(batch)
    assert.deepEqual(Actions.resultOf(room.state, batch.sender, batch)!.refusals, [])
  })

  it("is reported as applied by a receipt of 0.6.0 only if it may be a repeat", () => {
    const room = hosted(notebook("tick"))
    const { actions, number, sender } = batchOf(1, 1, 2)
    room.append([{ _tag: "actions", by: 1 as never, actions, batch: { sender, number } }])
    assert.deepEqual(Actions.resultOf(room.state, sender, batchOf(1, 1, 2))!.refusals, [])
    assert.isNull(Actions.resultOf(room.state, sender, batchOf(1, 1, room.state.seq))!.refusals)
  })

  it("is not applied again after its receipt was dropped", () => {
    const room = hosted(notebook("tick"))
    const first = batchOf(0, 1, room.state.seq)
    room.request(first)
    for (let sender = 1; sender <= receiptsMax; sender++) room.request(batchOf(sender, 1, room.state.seq, "Sam"))
    room.request(first)
    assert.isNull(Actions.resultOf(room.state, first.sender, first)!.refusals)
    room.request(batchOf(0, 2, room.state.seq))
    assert.deepNestedInclude(ownState(room.state.game), { 1: [1, 2] })
    assert.lengthOf(room.state.receipts!.kept, receiptsMax)
  })

  it("leaves a valid, small snapshot however long the reasons are", () => {
    const write = move(Note, (_notes, _note, ctx: Context) => ctx.refuse(`x${"😀".repeat(500)}`))
    const room = hosted(notebook("tick", { moves: { write } }))
    for (let sender = 0; sender < 100; sender++) room.request(batchOf(sender, 1, room.state.seq, 1, Array(16).fill(1)))
    assert.isTrue(Schema.is(RoomSnapshot)(room.state))
    assert.strictEqual(room.state.receipts!.kept[0]!.refusals[0]![1], `x${"😀".repeat(79)}`)
    assert.isBelow(JSON.stringify(room.state).length, 200_000)
  })

  it.each([
    [{ _tag: "mute", seat: 1, on: true }, 1, "The moderator has muted you."],
    [{ _tag: "lock", on: true }, "Sam", "The moderator has locked this room."]
  ])("is refused after %j", (measure, by, reason) => {
    const room = hosted(notebook("tick"))
    room.request({ _tag: "moderate", moderator, measure })
    const batch = batchOf(1, 1, 2, by)
    room.request(batch)
    assert.deepStrictEqual(Actions.resultOf(room.state, batch.sender, batch)!.refusals, [[0, reason]])
  })

  it("never enters the log of a game without actions", () => {
    const { sequencer, state } = hosted(notebook("tick", { moves: {} }))
    assert.deepStrictEqual(sequencer.request(new LiveRoom(state), node, batchOf(1, 1, 2) as never), [])
    assert.notProperty(state, "receipts")
  })
})

describe("the action queue", () => {
  const push = (
    queue: ActionQueue.ActionQueue,
    id: number,
    action: unknown = id,
    schema?: Schema.Schema.AnyNoContext
  ) => ActionQueue.push(queue, { id, action, spectator: null }, checksOf({ Action: schema }))

  it.each([
    ["x".repeat(2_000), undefined, /the limit is 1024/],
    [{ at: new Date(0) }, undefined, /not plain data/],
    [{ cards: [undefined] }, undefined, /not plain data: cards.0 is undefined/],
    [{ card: 1, cheat: 1 }, Schema.Struct({ card: Schema.Int }), /cheat: is unexpected/]
  ])("reports an action that cannot be sent (%#)", (action, schema, detail) => {
    const [queue, [settled]] = push(ActionQueue.empty, 1, action, schema)
    assert.strictEqual(queue, ActionQueue.empty)
    assert.match(settled!.error!.detail, detail)
  })

  it("is bounded, and distinguishes sent from unsent actions when it is abandoned", () => {
    let queue = ActionQueue.due(push(ActionQueue.empty, 0)[0], 1 as Seq, true, 0)[0]
    for (let id = 1; id <= ActionQueue.waitingMax; id++) queue = push(queue, id)[0]
    assert.strictEqual(push(queue, -1)[1][0]!.error!.reason, "overflow")
    const [, [sent, unsent]] = ActionQueue.abandon(queue, "all", "the room ended")
    assert.deepStrictEqual([sent!.error!.reason, unsent!.error!.reason], ["unknown", "cancelled"])
  })
})

it("a schema problem names the field and all of its alternatives", () => {
  const Move = Schema.Struct({ move: Schema.Literal(-1, 0, 1) })
  assert.strictEqual(schemaProblem(Move, { move: 5 }), "move: Expected -1 | 0 | 1, actual 5")
  assert.isNull(schemaProblem(Move, { move: 1 }))
})
