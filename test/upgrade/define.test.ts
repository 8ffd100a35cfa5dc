/** What becomes of rules from `define`, and of what they have stored. The frozen data is in `test/compat`. */
import { assert, describe, expect, it } from "vitest"
import { connect } from "../../src/browser/client/index.ts"
import * as Replay from "../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../src/core/diagnosis/replay/Verify.ts"
import { fileOf } from "../../src/core/host/recording/Finding.ts"
import { readFrom, toStore } from "../../src/core/host/recording/Stored.ts"
import { rulesOf } from "../../src/core/host/RulesId.ts"
import { ownState } from "../../src/core/room/context/OwnState.ts"
import * as Room from "../../src/core/room/Room.ts"
import { type AnyGame, game, Schema } from "../../src/entries/games.ts"
import { decide } from "../../src/games/Change.ts"
import { freshSecret } from "../../src/layers/hosting/Seeds.ts"
import { readPacked } from "../../src/protocol/Recording.ts"
import { CurrentGame } from "../../src/services/host/CurrentGame.ts"
import { BotMatch, Simulation } from "../../src/tools/simulation/index.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { define, setDeadline } from "../../src/upgrade/Define.ts"
import { readerOf } from "../../src/upgrade/DefinedRules.ts"
import { openRecordingFile } from "../../src/upgrade/Recording.ts"
import { upgradeRoom } from "../../src/upgrade/Room.ts"
import { reignOf } from "../core/logs.ts"

const State = Schema.Struct({ total: Schema.Int })
const old = define({
  name: "sums",
  State,
  Action: Schema.Int,
  initial: () => ({ total: 0 }),
  onAction: ({ total }, amount) => setDeadline({ total: total + amount }, 100),
  onDeadline: ({ total }) => ({ total: -total }),
  outcome: ({ total }) => ({ standings: [], winner: total === 21 ? 1 : null, over: total === 21 })
})
const ported = (more: object = {}): AnyGame =>
  game({
    name: "sums",
    State,
    setup: () => ({ total: 0 }),
    timers: { deadline: (state) => state.total *= -1 },
    ...more
  })

const reign = reignOf(1)
const tick = { _tag: "tick", inputs: [] } as const
const after = (rules: AnyGame, before: Room.RoomState | null, draft: object) => {
  const event = Room.numbered(draft as never, before)
  return { before: before!, event, state: Room.apply(rules, before, event, reign) as Room.RoomState }
}

/** A log as 0.6.0 has written it, in which Ada adds this amount. */
const logOf = (amount: number, ...more: ReadonlyArray<object>) => {
  const rules = readerOf(old)
  const profile = { name: "Ada", color: "#123456" }
  const seated = { _tag: "seated", seat: 1, tokenHash: "1".repeat(64), profile, node: reign.host }
  let { state } = after(rules, null, { _tag: "opened", room: "main", seed: 1, rules: rulesOf(rules) })
  return [seated, { _tag: "actions", by: 1, actions: [amount] }, ...more].map((draft) => {
    const entry = after(rules, state, draft)
    state = entry.state
    return entry
  })
}

const opened = (rules: AnyGame, amount: number) =>
  decide(rules, upgradeRoom(logOf(amount).at(-1)!.state, rules, null), {
    rules: rulesOf(rules),
    atMs: 0,
    mayUndo: () => false,
    newSecret: freshSecret
  })!

it("rules from define get one message, which points to the port", async () => {
  const message = /"sums" is written with define\(\).*docs\/define\.md/
  for (
    const use of [testRoom, BotMatch.record, CurrentGame.layer, (game: never) => Simulation.run({ game } as never)]
  ) {
    assert.throws(() => use(old as never), message)
  }
  await expect(connect({ game: old as never, url: "ws://127.0.0.1:1" })).rejects.toThrow(message)
})

describe("a stored room", () => {
  it("continues under the same version, with its deadline as a timer", () => {
    const rules = ported()
    const { _tag, state } = opened(rules, 7)
    const later = [tick, tick].reduce((now, draft) => after(rules, now, draft).state, state)
    assert.deepEqual([_tag, ownState(state.game), ownState(later.game)], ["updated", { total: 7 }, { total: -7 }])
  })

  it("stays closed if the port has no timer for its deadline", () => {
    const change = opened(ported({ timers: { turn: () => {} } }), 7)
    assert.match(change._tag === "stranded" ? change.problem : "", /its timer "deadline" is running/)
  })

  it.each(["suspended", "retried"] as const)("keeps a recording that shares its state, if it is %s", (stage) => {
    const { state } = logOf(7).at(-1)!
    const failure = { rule: "view", event: null, message: "Oops", stack: "", result: "suspended" } as const
    // The history is too long to be stored.
    const events = Array<number>(5_000).fill(1)
    const played = { game: "sums", version: 1, room: state.room, atMs: 0, from: state, events, failure }
    const recording = toStore(played, state, 2_000)!
    assert.property(readPacked(recording), "gameHash")
    const suspended = after(readerOf(old), state, { _tag: "suspended", rule: "view", atMs: 0, recording }).state
    const stored = stage === "suspended"
      ? suspended
      : after(readerOf(old), suspended, { _tag: "resumed", atMs: 0 }).state

    const rules = ported()
    const upgraded = upgradeRoom(stored, rules, null)
    const changed = decide(rules, upgraded, {
      rules: rulesOf(rules),
      atMs: 0,
      mayUndo: () => false,
      newSecret: freshSecret
    })!.state
    for (const room of [upgraded, changed]) {
      const found = fileOf(readFrom(room))
      const opened = typeof found === "string" ? found : openRecordingFile(rules, found.file)
      if (typeof opened === "string") assert.fail(opened)
      assert.deepEqual([ownState(opened.from!.game), opened.failure], [{ total: 7 }, failure])
    }
  })

  it.each([["outcome", "scores"], ["onDeadline", "timers"], ["view", "view"]])(
    "names a failure of %s as %s, in its suspension and its recording",
    (rule, today) => {
      const { state } = logOf(7).at(-1)!
      const failure = { rule, event: null, message: "Oops", stack: "", result: "suspended" } as const
      const played = { game: "sums", version: 1, room: state.room, atMs: 0, from: state, events: [], failure }
      const recording = toStore(played, state, 2_000)!
      const stored = after(readerOf(old), state, { _tag: "suspended", rule, atMs: 0, recording }).state

      const rules = ported()
      const upgraded = upgradeRoom(stored, rules, null)
      assert.equal(upgraded.suspended?.rule, today)
      assert.strictEqual(upgradeRoom(upgraded, rules, null), upgraded)
      const { file } = fileOf(readFrom(upgraded)) as { file: string }
      assert.nestedPropertyVal(openRecordingFile(rules, file), "failure.rule", today)
    }
  )

  it("keeps the result that the former rules see in it", () => {
    const rules = ported({ formerRules: [old] })
    assert.deepInclude(rules.outcome(opened(rules, 21).state.game), { winner: 1, over: true })
  })
})

describe("a replay", () => {
  const file = Replay.encode(readerOf(old), Replay.of(readerOf(old), logOf(7, tick, tick, tick)))

  it("verifies with the old rules, also as formerRules, and not with others", () => {
    assert.deepEqual([verify(old as never, file), verify(ported({ formerRules: [old] }), file)], [null, null])
    assert.equal(verify({ ...old, onDeadline: (state: unknown) => state } as never, file)?.kind, "rules")
  })

  it("names the rules that it needs", () => assert.match(verify(ported(), file)!.detail, /define\(\).*formerRules/))
})
