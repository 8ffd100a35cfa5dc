/** Replays can be verified, compared and played in any order. */
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { assert, describe, it } from "vitest"
import { diff, type Parting } from "../../../src/core/diagnosis/replay/Diff.ts"
import { marksOf } from "../../../src/core/diagnosis/replay/Marks.ts"
import { Playback } from "../../../src/core/diagnosis/replay/Playback.ts"
import * as Replay from "../../../src/core/diagnosis/replay/Replay.ts"
import { ReplayCursor } from "../../../src/core/diagnosis/replay/ReplayCursor.ts"
import { verify } from "../../../src/core/diagnosis/replay/Verify.ts"
import { hashOf } from "../../../src/core/room/Recorded.ts"
import { FrameWriter, readFrames } from "../../../src/core/storage/journal/Frames.ts"
import { games, Gather, withoutDraft } from "../../../src/entries/games.ts"
import { type InputNumber, mainRoom, SeatId } from "../../../src/protocol/Ids.ts"
import { history } from "../../../src/tools/simulation/BotMatch.ts"
import { slippingTally, tallyOf, tallyStep } from "../../layers/node/mesh/tally.ts"
import { fc } from "../../setup/chance.ts"

const tally = tallyOf()
const played = [...history(tally, 1, 2_500)]
const replay = Replay.of(tally, played)
const file = Replay.encode(tally, replay)

describe("frames", () => {
  const frames = [[1, 2, 3], [], [0, 0], [9]].map((body) => ({ kind: 1, body: Uint8Array.from(body) }))
  const writer = new FrameWriter()
  const each = frames.map((frame) => writer.write([frame]))
  const bytes = Uint8Array.from(Buffer.concat(each))

  it("truncated at any byte yield the frames before it, even when followed by zeros", () => {
    for (let length = 0; length < bytes.length; length++) {
      const whole = each.filter((_, at) => Buffer.concat(each.slice(0, at + 1)).length <= length).length
      assert.notEqual(readFrames(bytes.slice(0, length)).ending, "damaged")
      for (const torn of [bytes.slice(0, length), bytes.slice().fill(0, length)]) {
        assert.deepEqual(readFrames(torn).frames, frames.slice(0, whole))
      }
    }
  })

  it("are reported as damaged by any flipped bit or missing frame", () => {
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      assert.equal(readFrames(bytes.with(bit >> 3, bytes[bit >> 3]! ^ 1 << bit % 8)).ending, "damaged")
    }
    assert.equal(readFrames(Buffer.concat(each.toSpliced(1, 1))).ending, "damaged")
  })
})

describe("verify", () => {
  it("accepts a real recording, which contains no secrets", () => {
    assert.isNull(verify(tally, file, { twice: true }))
    assert.notInclude(
      JSON.stringify([replay.segments.map(({ from }) => from), [...Replay.applied(tally, replay.segments)][0]]),
      "1111"
    )
  })

  it("reports the first tick that a flipped bit has corrupted", async () => {
    await fc.assert(
      fc.property(fc.nat(file.length - 1), fc.nat(7), (at, bit) => {
        const sound = Replay.decode(tally, file.subarray(0, at))
        const expected = sound instanceof Replay.NoReplay
          ? ["unreadable", 0]
          : ["damaged", sound.segments.at(-1)!.clock + 1]
        const { kind, tick } = verify(tally, file.with(at, file[at]! ^ 1 << bit))!
        assert.deepEqual([kind, tick], expected)
      }),
      { numRuns: 20 }
    )
  })

  it("reports the exact tick at which a changed rule first matters", () => {
    for (const tick of [1, 1_234, 2_500]) assert.include(verify(slippingTally(tick), file), { kind: "rules", tick })
    assert.include(verify(tallyOf({ setup: () => ({ mark: 1, ticks: 0, seats: {} }) }), file), {
      kind: "rules",
      tick: 0
    })
    assert.match(verify({ ...tally, version: 2 }, file)!.detail, /version 1 of tally, but this is version 2/)
  })

  it("detects a forged outcome or snapshot despite valid checksums", () => {
    const trailer = { ...replay.trailer!, outcome: { ...replay.trailer!.outcome, winner: SeatId.make(1) } }
    assert.include(verify(tally, Replay.encode(tally, { ...replay, trailer })), { kind: "outcome", tick: 2_500 })
    const other = Replay.of(tally, history(slippingTally(5), 1, 2_500))
    const spliced = Replay.encode(tally, { ...other, segments: other.segments.with(0, replay.segments[0]!) })
    assert.include(verify(tally, spliced), { kind: "gap", tick: 1_200 })
    assert.isNull(verify(tally, spliced, { allowGaps: true }))
  })

  it("detects, on repeated runs, rules that depend on state outside the snapshot", () => {
    const made = new WeakSet<object>()
    const game = tallyOf({
      step: withoutDraft((state, inputs) => {
        const next = structuredClone(state.ticks === 0 || made.has(state) ? state : { ...state, mark: 0 })
        tallyStep(next, inputs)
        made.add(next)
        return next
      })
    })
    assert.isNull(verify(game, file))
    assert.include(verify(game, file, { twice: true }), { kind: "saving", tick: 1_200 })
  })

  it("never throws, whatever the frames contain", async () => {
    const { frames } = readFrames(Replay.encode(tally, Replay.of(tally, played.slice(0, 70))))
    await fc.assert(fc.property(fc.nat(frames.length - 1), fc.nat(), fc.nat(255), (which, at, byte) => {
      const { body, kind } = frames[which]!
      verify(tally, new FrameWriter().write(frames.with(which, { kind, body: body.with(at % body.length, byte) })))
    }))
  })
})

describe("diff", () => {
  it("finds no difference for a node that joined later", () => {
    assert.equal(diff(tally, replay, Replay.of(tally, played.slice(777))), "same")
  })

  it("reports the tick and field at which a machine diverged", () => {
    const { fields, tick } = diff(tally, replay, Replay.of(tally, history(slippingTally(1_500), 1, 2_500))) as Parting
    assert.deepEqual([tick, fields.map(({ path }) => path)], [1_500, ["/game/mark"]])
  })
})

describe("playback", () => {
  it("reaches the same state at a tick by any sequence of jumps, with or without snapshots", async () => {
    const bare = replay.segments.map((segment, at) => at === 0 ? segment : { ...segment, from: null })
    await fc.assert(
      fc.property(fc.array(fc.nat(2_600), { maxLength: 4 }), fc.boolean(), (ticks, isBare) => {
        const cursor = new ReplayCursor(tally, isBare ? { segments: bare } : replay)
        for (const tick of ticks) {
          assert.equal(hashOf(cursor.seek(tick)), hashOf(played.findLast(({ state }) => state.clock <= tick)!.state))
        }
      }),
      { numRuns: 20 }
    )
  })

  const gathered = Replay.of(Gather, history(Gather, 2, 600))

  it("has marks at joins, points and host changes", () => {
    assert.sameMembers(
      [...new Set([...marksOf(Gather, gathered)].flatMap((mark) => mark?.kind ?? []))],
      ["joined", "point", "crash"]
    )
  })

  it("runs at the set speed, stops at the end, and lets a person continue against bots", () => {
    const playback = new Playback(Gather, gathered, mainRoom)
    playback.steer({ to: 100, speed: 4 })
    playback.pass(1_000)
    assert.equal(playback.state.clock, 340)
    playback.pass(5_000)
    assert.isFalse(playback.showing.isPlaying)
    const [own, other] = playback.state.seats.map(({ lastInput }) => lastInput)
    playback.steer({ playAs: SeatId.make(1) })
    playback.sequel!.offer([[own! + 1 as InputNumber, { dx: 1, dy: 0 }]])
    playback.pass(3_000)
    assert.deepEqual([playback.state.clock, playback.state.seats[0]!.lastInput], [780, own! + 1])
    assert.isAbove(playback.state.seats[1]!.lastInput, other!)
    playback.steer({ by: 0 })
    assert.equal(playback.state.clock, 600)
  })
})

describe("the corpus", () => {
  for (const game of Object.values(games).filter(({ ordering }) => ordering === "tick")) {
    it(`of ${game.name} matches its rules; changed rules need a new version`, () => {
      const path = new URL(`corpus/${game.name}-${game.version}${Replay.extension}`, import.meta.url)
      if (!existsSync(path)) {
        writeFileSync(path, Replay.encode(game, Replay.of(game, history(game, 4, 12_000))))
        assert.fail("There was no replay of this version. Now there is: commit it.")
      }
      assert.isNull(verify(game, readFileSync(path)))
    })
  }
})
