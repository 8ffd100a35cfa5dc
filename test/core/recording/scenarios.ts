/** The recorder's promises. Each scenario throws if its promise is broken. */
import { strict as assert } from "node:assert"
import { weightOf } from "../../../src/core/data/codec/Weight.ts"
import { RuleTimeout } from "../../../src/core/host/faults/TimeLimit.ts"
import { fileOf, savedWith, suspensionOf, whyUnreadable } from "../../../src/core/host/recording/Finding.ts"
import { withOwnState } from "../../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { bodyBytesMax, encodeBody } from "../../../src/protocol/Frame.ts"
import type { PackedRecording } from "../../../src/protocol/Recording.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { fail, gameWith, Host, type Notes, seated } from "../faults/supervised.ts"

export const textOf = (found: Parameters<typeof fileOf>[0]): string => (fileOf(found) as { file: string }).file

export const act = (notes: Notes, text: string) => notes.push(text)
const step = (notes: Notes) => notes.includes("arm") && fail()

export const scenarios = {
  "a recording is bounded, and ends at the room's state": () => {
    const rules = { act: (notes: Notes) => notes[0] = Number(notes[0]) + 1 || 1 }
    const host = seated(rules)
    const { recorder } = host.ruleRunner
    for (let move = 0; move < 300; move++) host.tick().act("move")
    const { events } = recorder.tapes.historyOf(host.state)
    assert.ok(events.length > 80 && weightOf(events) < 52 * 1024)
    assert.deepEqual(testRoom(gameWith(rules), { recording: textOf(recorder.recent(host.state)) }).state, [300])
  },

  "a state that no event has produced begins a new recording": () => {
    const host = seated({ act })
    host.state = { ...host.state, game: withOwnState(host.state.game, ["migrated"]) }
    host.act("move")
    const recording = textOf(host.ruleRunner.recorder.recent(host.state))
    assert.deepEqual(testRoom(gameWith({ act }), { recording }).state, ["migrated", "move"])
  },

  "a retry keeps the moves that have led to the failure": () => {
    const host = seated({ act, step })
    host.act("arm")
    const next = new Host(gameWith({ act, step }), host.tick(3)).tick(3)
    assert.equal(next.failures.length, 1)
    assert.equal((savedWith(next.state) as PackedRecording).from, null)
  },

  "the largest room still fits into a message with its failure": () => {
    const rules = { setup: () => ["x".repeat(4_100_000)], act, step }
    const host = new Host(gameWith(rules), seated(rules))
    host.act("arm")
    const recording = textOf(savedWith(host.tick().state))
    assert.ok(encodeBody(host.state, "msgpack").length < bodyBytesMax)
    assert.throws(() => testRoom(gameWith(rules), { recording }), /a typo/)
    assert.match(savedWith({ ...host.state, game: [] }) as string, /migration/)
  },

  "a recording that cannot be read is listed with the reason": () => {
    const host = seated({ act, step })
    host.act("arm")
    const { state } = host.tick()
    const damaged = { ...state, suspended: { ...state.suspended!, recording: Uint8Array.of(1, 2, 3) } }
    assert.equal(whyUnreadable(state), null)
    assert.match(whyUnreadable(damaged)!, /cannot be decoded/)
    assert.deepEqual(suspensionOf(damaged).map(({ message, rule }) => [rule, message]), [[
      "step",
      whyUnreadable(damaged)
    ]])
  },

  "rooms that fail in the same tick do not overflow its message": () => {
    const { state: first, ruleRunner } = seated({ setup: () => ["x".repeat(100_000)], step: fail })
    let states = Array.from(
      { length: 50 },
      (_, at) => ({ ...first, room: `r${at}`, lineage: [...first.lineage] }) as never as RoomState
    )
    for (let tick = 0; tick < 20; tick++) {
      const drafts = [{ _tag: "tick", inputs: [] }] as const
      const verdicts = ruleRunner.judge(
        states.map((state) => ({ room: state.room, state, drafts, reign: state.reign }))
      )
      assert.ok(weightOf(verdicts.map(({ events }) => events)) < bodyBytesMax / 4)
      states = verdicts.map(({ state }) => state!)
    }
    assert.ok(states.every(({ suspended }) => suspended?.recording !== undefined))
  },

  "a player's errors neither fill the memory nor displace others": () => {
    const host = seated({
      act: (_: Notes, action: string) => {
        throw Object.assign(new Error(action), { stack: `    at ${action.split(" ")[0]}` })
      }
    })
    const kept = () => host.ruleRunner.recorder.failures.find({})
    host.act("rare", "rare")
    for (let move = 0; move < 70; move++) host.act(`illegal ${move}`)
    assert.deepEqual([kept().length, kept()[0]!.message, kept()[0]!.count], [9, "Error: rare", 2])
    for (let move = 0; move < 70; move++) host.act(`line${move}`)
    assert.equal(kept().length, 64)
    host.ruleRunner.recorder.failures.deleteMatch(host.state)
    assert.deepEqual(kept(), [])
  },

  "the next host saves the move at which a rule has looped": () => {
    const rules = {
      act: () => {
        throw new RuleTimeout()
      }
    }
    const host = seated(rules)
    const next = new Host(gameWith(rules), host)
    host.act("loop")
    next.request({ _tag: "halt", ...host.loops[0] })
    assert.throws(() => testRoom(gameWith(rules), { recording: textOf(savedWith(next.state)) }), RuleTimeout)
  }
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (scenario) => {
  try {
    scenarios[scenario]()
    return null
  } catch {
    return `broken: ${scenario}`
  }
}
