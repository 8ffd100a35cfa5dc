import { randomBytes } from "node:crypto"
import { assert, test } from "vitest"
import { divergedTicks } from "../../../src/core/client/session/Views.ts"
import { withSource } from "../../../src/core/host/faults/Revision.ts"
import { mayRun, rulesOf } from "../../../src/core/host/RulesId.ts"
import { withUndoPoint } from "../../../src/core/replication/updates/UndoPoints.ts"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { decide, entryOf } from "../../../src/games/Change.ts"
import { Changes } from "../../../src/games/Changes.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { freshSecret } from "../../../src/layers/hosting/Seeds.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import type { Envelope } from "../../../src/protocol/RuleEnvelope.ts"
import { tallyAt, tallyOf } from "../../layers/node/mesh/tally.ts"

const [v1, v2, v3, faulty] = [tallyOf(), tallyAt(2), tallyAt(3), tallyAt(2, () => ({}))]
const reignOf = (epoch: number) => ({ epoch, host: peerIdOf(1) }) as Room.RoomState["reign"]
const after = (game: AnyGame, from: Room.RoomState | null, ...drafts: Array<object>) =>
  drafts.reduce<Room.RoomState>(
    (state, draft) => Room.apply(game, state, Room.numbered(draft as never, state), reignOf(1)) as never,
    from!
  )
const tick = { _tag: "tick", inputs: [] }
const seated = {
  _tag: "seated",
  seat: 1,
  tokenHash: "a".repeat(64),
  profile: { name: "Ada", color: "#ff0000" },
  node: peerIdOf(1)
}
const empty = (game: AnyGame) =>
  after(game, null, { _tag: "opened", room: "table", seed: 1, secret: "0".repeat(32), rules: rulesOf(game) })
const played = (game: AnyGame) => after(game, empty(game), seated, tick)

/** Deploys the game, expects this kind of change, and returns its entry. */
const deploy = (game: AnyGame, old: Room.RoomState, expected: string, { atMs = 0, mayUndo = true } = {}) => {
  const change = decide(game, old, { rules: rulesOf(game), atMs, mayUndo: () => mayUndo, newSecret: freshSecret })!
  assert.equal(change._tag, expected)
  const entry = entryOf(change, { reign: reignOf(old.reign.epoch + 1), cause: "start" })
  assert.equal(entry.seq, old.seq + 1)
  assert.equal(mayRun(rulesOf(game), entry), ["updated", "undone"].includes(expected))
  return entry
}

test("a migration continues the log, and its undo is a rollback", () => {
  const first = played(v1)
  const second = after(v2, deploy(v2, first, "updated"), tick, tick)
  const back = deploy(v1, second, "undone")
  assert.deepEqual(back.game, first.game)
  assert.deepEqual(
    [divergedTicks(first, second), divergedTicks(first, back), divergedTicks(second, back)],
    [null, null, 2]
  )
  assert.deepInclude(ownState(deploy(v3, after(v1, back, tick), "updated").game), { ticks: 2, upgrades: 2 })
})

test("an undo may cross several versions, or stop at one that the room has skipped", () => {
  const first = played(v1)
  assert.deepEqual(deploy(v1, deploy(v3, deploy(v2, first, "updated"), "updated"), "undone").game, first.game)
  assert.deepInclude(ownState(deploy(v2, after(v3, deploy(v3, first, "updated"), tick), "undone").game), {
    ticks: 1,
    upgrades: 1
  })
})

test("earlier code of the same version continues from the latest state", () => {
  const [a, b] = ["a", "b"].map((fingerprint) => withSource(v1, () => ({ digest: "", fingerprint })))
  const latest = after(b!, deploy(b!, played(a!), "updated"), tick)
  assert.deepEqual(deploy(a!, latest, "updated").game, latest.game)
})

test("a room of an undone version goes aside, but only on request", () => {
  deploy(v1, played(v2), "stranded", { mayUndo: false })
  assert.deepInclude(deploy(v1, played(v2), "aside"), { ended: true, why: "undone" })
})

test("a room that does not fit keeps its state and its time, unless it is unused", () => {
  const timers = { turn: () => {} }
  const [timed, faultyTimed] = [tallyAt(2, undefined, { timers }), tallyAt(2, () => ({}), { timers })]
  const old = played(tallyOf({ timers, join: (_state, ctx) => ctx.after(500, "turn") }))
  const stranded = deploy(faultyTimed, old, "stranded", {
    atMs: 1_000
  })
  const again = deploy(faultyTimed, stranded, "stranded", { atMs: 2_000 })
  assert.equal(deploy(timed, again, "updated", { atMs: 9_000 }).time!.deadlineMs, 8_500)
  assert.deepEqual(deploy(tallyOf({ timers }), again, "updated").game, old.game)
  assert.include(deploy(v1, again, "stranded").stranded, { atMs: 1_000 }, "its running timer would be lost")
  deploy(tallyAt(1), old, "stranded")
  deploy(faulty, empty(v1), "aside")
})

test("a room whose earlier state was too large to keep is not given up by an undo", () => {
  const huge = { ...played(v1), game: new Uint8Array(randomBytes(2_200_000)) }
  deploy(v1, withUndoPoint(played(v2), huge, 1), "stranded")
})

test("a process runs a failing migration again only if the room has changed", () => {
  let calls = 0
  const game = tallyAt(2, () => ({ calls: calls++ }))
  const [changes, old] = [new Changes(game, rulesOf(game), freshSecret), played(v1)]
  const counts = [old, old, deploy(faulty, old, "stranded"), after(v1, old, tick)].map((state) => {
    assert.equal(changes.of(state, 0, () => false)!._tag, "stranded")
    return calls
  })
  assert.deepEqual(counts, [1, 1, 1, 2])
})

test.each([["an edit", v1], ["a migration", v2]])(
  "after %s, a room without a secret gets the host's new one",
  (_, game) => {
    const { secret: _secret, ...old } = played(v1)
    const [one, other] = [deploy(game, old, "updated"), deploy(game, old, "updated")]
    assert.match(one.secret!, /^[\da-f]{32}$/)
    assert.notEqual(one.secret, other.secret)
    assert.notDeepEqual((one.game as Envelope).random, (other.game as Envelope).random)
    assert.isNull(decide(game, one, { rules: rulesOf(game), atMs: 0, mayUndo: () => false, newSecret: freshSecret }))
  }
)
