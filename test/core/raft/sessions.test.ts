import { assert, describe, it } from "vitest"
import { type Numbered, Sessions } from "../../../src/core/raft/Sessions.ts"
import { fc } from "../../setup/chance.ts"

const one = (number: number, acknowledged = 0, session = "s"): Numbered => ({ session, number, acknowledged })

describe("sessions (dissertation, 6.3)", () => {
  it("a command is applied once, and its result is cached until it is acknowledged", () => {
    const sessions = new Sessions<string>()
    sessions.open("s")
    assert.deepEqual(sessions.admit(one(1)), { _tag: "new" })
    sessions.settle(one(1), "hit")
    assert.deepEqual(sessions.admit(one(1)), { _tag: "repeated", result: "hit" })
    assert.deepEqual(sessions.admit(one(2, 1)), { _tag: "new" })
    sessions.settle(one(2), "missed")
    assert.deepEqual(sessions.admit(one(1)), { _tag: "acknowledged" })
    assert.deepEqual(sessions.admit(one(2)), { _tag: "repeated", result: "missed" })
  })

  it("commands from an unknown or expired session are not applied", () => {
    const sessions = new Sessions<string>([], { sessionsMax: 2, resultsMax: 4 })
    assert.strictEqual(sessions.admit(one(1))._tag, "unknown-session")
    for (const id of ["s", "t"]) sessions.open(id)
    sessions.admit(one(1))
    sessions.open("u")
    assert.strictEqual(sessions.admit(one(1, 0, "t"))._tag, "unknown-session", "the one not used for longest")
    assert.strictEqual(sessions.admit(one(1))._tag, "new")
    sessions.close("s")
    assert.strictEqual(sessions.admit(one(1))._tag, "unknown-session")
  })

  it("the number of cached results is limited", () => {
    const sessions = new Sessions<number>([], { sessionsMax: 2, resultsMax: 4 })
    sessions.open("s")
    for (let number = 1; number <= 4; number++) {
      assert.strictEqual(sessions.admit(one(number))._tag, "new")
      sessions.settle(one(number), number)
    }
    assert.strictEqual(sessions.admit(one(5))._tag, "too-far-ahead")
    assert.strictEqual(sessions.admit(one(5, 1))._tag, "new")
  })

  it("a node restored from a snapshot evicts the same session as nodes that applied the whole log", () => {
    const bounds = { sessionsMax: 2, resultsMax: 4 }
    for (const used of ["s", "t"]) {
      const folded = new Sessions<string>([], bounds)
      for (const id of ["t", "s", used]) folded.open(id)
      const restored = new Sessions<string>(structuredClone(folded.plain()), bounds)
      for (const sessions of [folded, restored]) sessions.open("u")
      assert.deepEqual(restored.plain(), folded.plain())
      const kept = folded.plain().map(([id]) => id)
      assert.deepEqual(kept, [used, "u"])
      // Using it again with no other activity in between still makes it the most recent.
      for (const sessions of [folded, restored]) {
        sessions.admit(one(1, 0, used))
        sessions.close("u")
        sessions.open("v")
        sessions.open("w")
      }
      assert.deepEqual(restored.plain().map(([id]) => id), ["v", "w"])
      assert.deepEqual(restored.plain(), folded.plain())
    }
  })

  it("retried commands are applied once, however late or reordered, even across snapshots", async () => {
    const command = fc.record({ session: fc.constantFrom("s", "t"), number: fc.integer({ min: 1, max: 12 }) })
    await fc.assert(fc.property(fc.array(fc.tuple(command, fc.boolean()), { maxLength: 200 }), (log) => {
      let sessions = new Sessions<string>()
      const applied = new Map<string, number>()
      const heard = new Map([["s", new Set<number>()], ["t", new Set<number>()]])
      for (const id of heard.keys()) sessions.open(id)
      for (const [{ number, session }, snapshot] of log) {
        let acknowledged = 0
        while (heard.get(session)!.has(acknowledged + 1)) acknowledged++
        const numbered = { session, number, acknowledged }
        const key = `${session}${number}`
        const admission = sessions.admit(numbered)
        if (admission._tag === "new") {
          assert.isFalse(applied.has(key), key)
          applied.set(key, number)
          sessions.settle(numbered, key)
        } else {
          assert.isTrue(applied.has(key), key)
          if (admission._tag === "repeated") assert.strictEqual(admission.result, key)
        }
        // The proposer receives every second result.
        if (snapshot) heard.get(session)!.add(number)
        else sessions = new Sessions(structuredClone(sessions.plain()))
      }
    }))
  })
})
