/** A room's log survives bit-packing unchanged. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { BitWriter, readAll, Unreadable } from "../../../src/core/data/codec/Bits.ts"
import { compileEvents } from "../../../src/core/data/codec/Events.ts"
import { writeBody } from "../../../src/core/data/codec/Foreign.ts"
import { logsCodec, packHeld, unpackHeld } from "../../../src/core/data/codec/Logs.ts"
import { readCount, writeCount } from "../../../src/core/data/codec/Numbers.ts"
import type { Event } from "../../../src/protocol/Event.ts"
import { lengthBytes } from "../../../src/protocol/Frame.ts"
import { countMax, type Epoch, mainRoom, type RoomId, type Seq } from "../../../src/protocol/Ids.ts"
import { encodeMessage } from "../../../src/protocol/LinkBody.ts"
import * as Wire from "../../../src/protocol/Wire.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import { history } from "../../../src/tools/simulation/BotMatch.ts"
import { fc } from "../../setup/chance.ts"
import { logs, rules } from "../logs.ts"

const out = new BitWriter()
const codec = compileEvents(rules.Input)
const first = 1 as Seq

const written = ({ write }: typeof codec, events: ReadonlyArray<Event>): Uint8Array => {
  out.clear()
  write(out, events)
  return out.taken()
}
const read = (bytes: Uint8Array, by = codec, seq = first) => readAll(bytes, (from) => by.read(from, seq))
const tickWith = (input: unknown) => ({ _tag: "tick", seq: 1, inputs: [[3, 1, input]] }) as unknown as Event

it("counters round-trip up to their maximum", async () => {
  await fc.assert(fc.property(fc.nat(48), fc.integer({ min: -2, max: 1_000 }), (power, off) => {
    const count = Math.min(Math.max(0, 2 ** power + off), countMax)
    out.clear()
    writeCount(out, count)
    assert.strictEqual(readAll(out.taken(), (from) => readCount(from, countMax)), count)
  }))
})

describe("events", () => {
  it("round-trip from any starting event", async () => {
    await fc.assert(fc.property(logs, fc.nat(), (log, at) => {
      const events = log.slice(at % log.length)
      assert.deepStrictEqual(read(written(codec, events), codec, events[0]!.seq), events)
    }))
  })

  it("decode without context only if they are self-contained", async () => {
    await fc.assert(fc.property(logs, fc.uint8Array({ maxLength: 80 }), (log, noise) => {
      assert.instanceOf(read(written(codec, log).subarray(0, -1)), Unreadable)
      const made = read(noise)
      assert.isTrue(made instanceof Unreadable || made.every(({ seq }, at) => seq === at + 1))
    }))
  })

  it("carry exactly the input that the host applied, even with an extra field or an unquantised value", () => {
    const stepped = compileEvents(
      Schema.Struct({ x: Schema.Number.annotations(Wire.fixed({ min: 0, max: 9, step: 1 })) })
    )
    for (const input of [{ x: 2 }, { x: 2.5 }, { x: 2, more: true }]) {
      assert.deepStrictEqual(read(written(stepped, [tickWith(input)]), stepped), [tickWith(input)])
    }
  })

  it("carry only inputs that the game accepts", () => {
    const forged = tickWith({ add: "everything" })
    assert.instanceOf(read(written(codec, [forged])), Unreadable)
    out.clear()
    // One non-tick event with no idle ticks before it. It must not be able to bypass the game's schema.
    out.bits(0b111, 3)
    writeBody(out, forged)
    assert.deepEqual(read(out.taken()), new Unreadable("invalid or out-of-order event"))
  })
})

describe("a replication message", () => {
  it("round-trips for many rooms at once", async () => {
    const { pack, unpack } = logsCodec(rules.Input)
    await fc.assert(fc.property(fc.array(logs, { minLength: 1, maxLength: 3 }), fc.nat(), (all, number) => {
      const said = {
        epoch: number as Epoch,
        logs: all.map((events, at) => ({
          room: at === 0 ? mainRoom : `room-${at}` as RoomId,
          after: null,
          events,
          shown: number % (events.length + 1) as Seq,
          digest: at === 1 ? null : { seq: events.at(-1)!.seq, hash: 2 * number }
        }))
      }
      assert.deepStrictEqual(unpack(pack(said)), said)
      const cuts = said.logs.map(({ room, shown }) => ({ room, seq: shown }))
      assert.deepStrictEqual(unpackHeld(packHeld(said.epoch, cuts)), { epoch: number, logs: cuts })
    }))
  })

  it("takes at most 8 bytes per tick with four bots", () => {
    const sizes = Array.from(history(Gather, 4, 3_600), ({ event }) => {
      const { seq } = event
      const log = {
        room: mainRoom,
        after: null,
        events: [event],
        shown: seq,
        digest: seq % 60 ? null : { seq, hash: 0 }
      }
      const bits = logsCodec(Gather.Input).pack({ epoch: 3 as Epoch, logs: [log] })
      return encodeMessage("replication", { _tag: "packed", asks: true, bits }, "msgpack").length - lengthBytes
    })
    assert.isAtMost(sizes.reduce((sum, size) => sum + size) / sizes.length, 8)
  })
})
