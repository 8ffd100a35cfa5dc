import { assert, it } from "vitest"
import { RecentEvents } from "../../src/core/replication/RecentEvents.ts"
import type { Event } from "../../src/protocol/Event.ts"
import type { Seq } from "../../src/protocol/Ids.ts"
import { fc } from "../setup/chance.ts"
import { reignOf } from "./logs.ts"

const kinds = fc.array(fc.constantFrom("empty", "empty", "input", "away", "reigned"), { maxLength: 150, size: "max" })

it("returns the events after every position among the latest, and none after any other", () =>
  fc.assert(fc.property(kinds, fc.integer({ min: 1, max: 50 }), (all, max) => {
    const recent = new RecentEvents(max)
    const ends = [{ seq: 7 as Seq, reign: reignOf(1) }]
    recent.reset(ends[0]!)
    const events = all.map((kind, at) => {
      const seq = 8 + at as Seq
      const reign = reignOf(ends[at]!.reign.epoch + Number(kind === "reigned"))
      const inputs = kind === "input" ? [[1, at, { at }]] : []
      const event =
        (kind === "empty" || kind === "input" ? { _tag: "tick", inputs, seq } : { _tag: kind, seq }) as Event
      recent.push(event, reign)
      ends.push({ seq, reign })
      return event
    })
    for (const [at, end] of ends.entries()) {
      assert.deepStrictEqual(recent.after(end), events.length - at > max ? null : events.slice(at))
      assert.isNull(recent.after({ ...end, reign: reignOf(end.reign.epoch + 1) }))
    }
    assert.isNull(recent.after({ ...ends.at(-1)!, seq: 8 + events.length as Seq }))
  })))
