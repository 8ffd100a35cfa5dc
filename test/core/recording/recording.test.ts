import { Schema } from "effect"
import { assert, it } from "vitest"
import { Cursor } from "../../../src/core/host/recording/Cursor.ts"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import { move } from "../../../src/entries/games.ts"
import type { Recording } from "../../../src/protocol/Recording.ts"
import { readRecording, writeRecording } from "../../../src/protocol/RecordingFile.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { acting, fail, gameWith, Host, type Notes, seated } from "../faults/supervised.ts"
import { act, scenarios, textOf } from "./scenarios.ts"

for (const [promise, scenario] of Object.entries(scenarios)) it(promise, scenario)

const failureAt = ({ ruleRunner: { recorder: { failures } } }: Pick<Host, "ruleRunner">): string =>
  textOf(failures.find({ key: failures.find({})[0]!.key })[0]!.recording)

it("the cursor gives the state after any event, in any order, and stops where other rules fail", () => {
  const rules = { step: (notes: Notes) => notes.push(0) }
  const host = seated(rules).tick(100)
  const recording = readRecording(textOf(host.ruleRunner.recorder.recent(host.state))) as Recording
  const cursor = new Cursor(gameWith(rules), recording)
  for (const count of [70, 3, 102, 33, 34, 1]) {
    assert.lengthOf(ownState(cursor.at(count).state!.game) as Notes, count - 1)
  }
  const other = new Cursor(gameWith({ step: (notes: Notes) => notes.length < 40 ? notes.push(0) : fail() }), recording)
  assert.deepEqual([99, 41, 42].map((count) => other.at(count)).map(({ count, failure }) => [count, failure?.rule]), [
    [41, "step"],
    [41, undefined],
    [41, "step"]
  ])
})

it("a recording has the log's ticks, with and without inputs", () => {
  const host = seated({}, 2)
  const ticks = [[], [[1, 1, null], [2, 1, null]], [], [], [[1, 2, null]], [[2, 2, null]], []]
  const logged = ticks.flatMap((inputs) => host.order({ _tag: "tick", inputs }).events)
  const { events } = readRecording(textOf(host.ruleRunner.recorder.recent(host.state))) as Recording
  assert.deepEqual(events.slice(-ticks.length), logged)
})

it("an action fails again after the earlier ones of its batch, in a follower's file too", () => {
  const rules = {
    act: (notes: Notes, action: string) => action === "b" && notes.includes("a") ? fail() : notes.push(action)
  }
  const host = seated(rules)
  const follower = new Host(gameWith(rules), host)
  const [event] = host.order({ _tag: "actions", by: 1, actions: ["a", "b", "c"].map(acting) }).events
  follower.ruleRunner.applier.apply(follower.state, event!, host.state.reign)
  for (const recording of [host, follower].map(failureAt)) {
    assert.throws(() => testRoom(gameWith(rules), { recording }), "a typo")
    const room = testRoom(gameWith({ act }), { recording: Buffer.from(recording) })
    room.moves(1)["act"]!("d")
    assert.deepEqual([room.join("Bo"), room.state], [2, ["join 1", "a", "b", "d", "join 2"]])
  }
})

it.each(["join", "view"])("a failing %s is a file", (rule) => {
  const host = seated({ [rule]: fail })
  host.ruleRunner.views.shared(host.state)
  assert.throws(() => testRoom(gameWith({ [rule]: fail }), { recording: failureAt(host) }), "a typo")
  assert.deepEqual(testRoom(gameWith(), { recording: failureAt(host) }).seats, [1])
})

it("testRoom migrates a recording, and says why it cannot use a file", () => {
  const host = new Host(gameWith({ act: fail }), seated())
  host.act("move")
  const file = failureAt(host)
  const load = (recording: string, changes = {}) => () => testRoom(gameWith(changes), { recording })
  assert.deepEqual(load(file, { version: 2, migrations: { 1: () => ["new"] } })().state, ["new", "move"])
  assert.throws(load(file, { name: "chess" }), "of notes, not of chess")
  assert.throws(load(file, { State: Schema.Array(Schema.Int) }), "does not match the State schema")
  assert.throws(load(file, { moves: { act: move(Schema.Int, act) } }), "no longer matches the Action schema")
  assert.throws(load("bug.hostless-recording"), "not its path")
  assert.throws(load(file.slice(0, -20)), "incomplete")
  assert.throws(load(file.replace(/(?<="recording": ".{8}).{4}/, "AAAA")), "checksum")
  assert.throws(load(file.replace("Recording\": 1", "Recording\": 2")), "Upgrade hostless")
  assert.throws(load(writeRecording({ ...readRecording(file) as Recording, from: null })), "damaged")
})
