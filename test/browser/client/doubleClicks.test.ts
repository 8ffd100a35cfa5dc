import { afterEach, expect, it, vi } from "vitest"
import { DoubleClicks } from "../../../src/browser/client/DoubleClicks.ts"

afterEach(() => void vi.unstubAllGlobals())

it.each([
  ["a double click", { pressMs: 100 }, 1],
  ["a slow second click", { pressMs: 500 }, 2],
  ["a script", {}, 2],
  ["a press that a script has dispatched", { pressMs: 100, isTrusted: false }, 2],
  ["a click with another argument", { pressMs: 100, arg: "b" }, 2]
])(
  "%s counts for the right turn",
  (_, { arg = "a", isTrusted = true, pressMs }: { arg?: string; isTrusted?: boolean; pressMs?: number }, turn) => {
    const listeners = new Set<(event: object) => void>()
    vi.stubGlobal("addEventListener", (_: string, listener: never) => listeners.add(listener))
    vi.stubGlobal("removeEventListener", (_: string, listener: never) => listeners.delete(listener))
    let nowMs = 0
    const clicks = new DoubleClicks(() => nowMs)
    clicks.seenBy({ move: "answer", arg: "a" }, 1 as never)
    nowMs = pressMs ?? 0
    if (pressMs !== undefined) { for (const listener of listeners) listener({ isTrusted }) }
    nowMs += 50
    expect(clicks.seenBy({ move: "answer", arg }, 2 as never)).toBe(turn)
    clicks.stop()
    expect(listeners.size).toBe(0)
  }
)
