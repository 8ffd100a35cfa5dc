/** A user's own implementation of a released service must work unchanged once its defaults are filled in. */
import { Effect } from "effect"
import { describe, expect, it } from "vitest"
import type { RoomId } from "../../src/protocol/Ids.ts"
import * as Complete from "../../src/services/node/Complete.ts"
import { noJournal } from "../../src/services/storage/Journal.ts"

describe("a completed service", () => {
  it("is the service itself if that lacks nothing", () => {
    const journal = Complete.ofJournal(noJournal)
    expect(Complete.ofJournal(journal)).toBe(journal)
  })

  it("keeps the members that the service has, and leaves the service as it is", () => {
    const own = Object.freeze({ ...noJournal, isSaving: () => false })
    const journal = Complete.ofJournal(own)
    expect(journal.isSaving()).toBe(false)
    expect(journal.keepUndone("main" as RoomId, 1)).toBe(null)
    expect("keepUndone" in own).toBe(false)
  })

  it("calls the methods of a class on its instance", () => {
    class Counter {
      #count = 0
      apply = (): Uint8Array => Uint8Array.of(++this.#count)
      snapshot(): Uint8Array {
        return Uint8Array.of(this.#count)
      }
      restore(snapshot: Uint8Array): void {
        this.#count = snapshot[0]!
      }
    }
    const machine = { ...Complete.ofStateMachine(new Counter()) }
    machine.restore(Uint8Array.of(4))
    machine.apply(new Uint8Array())
    expect(machine.snapshot()).toEqual(Uint8Array.of(5))
    expect(machine.wantsSnapshot()).toBe(false)
  })

  it("calls a method that the service has replaced since", () => {
    const own = { ...noJournal, isSaving: () => true }
    const journal = Complete.ofJournal(own)
    own.isSaving = () => false
    expect(journal.isSaving()).toBe(false)
  })

  it("reads a getter every time", () => {
    let isWhole = false
    const journal = Complete.ofJournal({
      ...noJournal,
      get found() {
        return { ...noJournal.found, isWhole }
      }
    })
    isWhole = true
    expect(journal.found.isWhole).toBe(true)
  })

  it("builds a default on the service's own members", () => {
    const calls: Array<string> = []
    const onceKept = (effect: Effect.Effect<unknown>) => Effect.zipRight(Effect.sync(() => calls.push("kept")), effect)
    const journal = Complete.ofJournal({ ...noJournal, onceKept })
    Effect.runSync(journal.acknowledge([], () => Effect.sync(() => calls.push("sent"))))
    expect(calls).toEqual(["kept", "sent"])
  })
})
