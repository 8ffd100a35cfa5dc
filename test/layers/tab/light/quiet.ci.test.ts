import { describe, expect, it } from "vitest"
import { type AnyGame, type Context, move, Schema } from "../../../../src/entries/games.ts"
import { slow } from "../../../setup/slow.ts"
import { census, type Rates } from "./Census.ts"
import {
  type Classroom,
  inClassroom,
  type Ledger,
  ledgerGame,
  ledgerWith,
  restless,
  type Setting
} from "./Classroom.ts"

const games = {
  "a step that changes nothing": ledgerGame,
  "no step": ledgerWith({ step: undefined, tickRate: 60 }),
  "a lobby": ledgerWith({ tickRate: 30, players: { min: 2, max: 8 } }),
  "a committed game": ledgerWith({ step: undefined, ordering: "committed" })
}
const advance = (ledger: { notes: Array<number> }) => void (ledger.notes = [(ledger.notes[0] ?? 0) + 1])
const moving = ledgerWith({ tickRate: 60, step: advance })

interface Party {
  readonly c: Classroom<AnyGame>
  readonly count: (seconds: number) => Promise<Rates>
  /** Every suspicion, election and interruption since the party has settled. */
  readonly alarms: ReadonlyArray<string>
}

const inParty = (tabs: number, setting: Setting<AnyGame>, story: (party: Party) => Promise<void>) => {
  const alarms: Array<string> = []
  const trace = (line: string) => void (/suspected|host changed|seat=|error/.test(line) && alarms.push(line))
  return inClassroom({ ...setting, trace }, async (c) => {
    const count = census(c)
    await c.join(tabs)
    await c.world.sleep(tabs > 3 ? 16_000 : 4_000)
    alarms.length = 0
    await story({ c, count, alarms })
  })
}

const failoverMs = async (c: Party["c"], how: "close" | "crash") => {
  const sinceMs = c.world.nowMs
  c.host!.close(how)
  await c.settle()
  return c.world.nowMs - sinceMs
}

for (const [name, game] of Object.entries<AnyGame>(games)) {
  const story = (title: string, play: () => Promise<void>) =>
    (game === ledgerGame ? it : slow(it))(`idle tabs with ${name} ${title}`, play)
  const isCommitted = game.ordering === "committed"

  story("send little, and rarely wake", () =>
    inParty(4, { game }, async ({ alarms, c, count }) => {
      const rate = await count(10)
      expect(alarms).toEqual([])
      expect(c.pupils.filter(({ room }) => room!.frame().waiting)).toEqual([])
      expect(rate(/>P\d (?!flow control)/)).toBeLessThan(isCommitted ? 45 : 37)
      expect(rate(/flow control/)).toBeLessThan(5)
      // Every tab of a committed game is a replica, whose Worker also checks that its page is not blocked.
      expect(rate(/port/)).toBeLessThan(isCommitted ? 126 : 110)
      expect(rate(/wake-up/)).toBeLessThan(100)
    }))

  story(
    "suspect nobody when they wake, and replace a silent host in about a second",
    () =>
      inParty(3, { game }, async ({ alarms, c }) => {
        for (const [turn, pupil] of [...c.pupils, ...c.pupils].entries()) {
          const note = pupil.act()
          await c.until("the action is answered", () => note.state !== "pending", 200)
          await c.world.sleep(2_000 + 370 * turn)
        }
        expect(alarms).toEqual([])
        expect(await failoverMs(c, "crash")).toBeLessThan(isCommitted ? 2_000 : 1_400)
        await c.check()
      })
  )

  story(
    "replace a closed host at once",
    () => inParty(3, { game }, async ({ c }) => expect(await failoverMs(c, "close")).toBeLessThan(400))
  )
}

describe("idle tabs", () => {
  it.each([["with", () => {}], ["without", undefined]])("keep a timer's time %s a step", (_name, step) => {
    const game = ledgerWith({
      step,
      tickRate: 20,
      moves: { note: move(Schema.Unknown, (_ledger, _note, ctx: Context) => ctx.after(7_130, "ring")) },
      timers: { ring: advance }
    })
    return inParty(1, { game }, async ({ c }) => {
      await c.world.sleep(330)
      c.host!.act()
      await c.world.sleep(7_050)
      expect(c.host!.room!.view).toEqual({ notes: [] })
      await c.world.sleep(150)
      expect(c.host!.room!.view).toEqual({ notes: [1] })
    })
  })

  it("resume every tick when an input sets the game in motion", () => {
    const step = (ledger: { notes: Array<number> }, { length }: ReadonlyArray<unknown>) =>
      length + ledger.notes.length > 0 && advance(ledger)
    return inParty(2, { game: ledgerWith({ tickRate: 60, Input: Schema.Struct({}), step }) }, async ({ c }) => {
      const room = c.pupils[1]!.room!
      room.setInput({})
      await c.world.sleep(1_000)
      expect((room.view as Ledger).notes[0]).toBeGreaterThan(55)
    })
  })

  it.each([
    ["ctx.tick", ({ tick }: Context) => tick],
    ["ctx.now", ({ now }: Context) => now],
    ["Date.now()", () => Date.now()]
  ])("run every tick of a step that waits for %s", (_name, clockOf) => {
    const seen = new Set<number>()
    const step = (_ledger: unknown, _inputs: unknown, ctx: Context) => seen.add(clockOf(ctx))
    return inParty(1, { game: ledgerWith({ step }) }, async ({ c }) => {
      seen.clear()
      await c.world.sleep(5_000)
      expect(seen.size).toBeGreaterThanOrEqual(49)
    })
  })

  slow(it)(
    "mark nobody as absent from a match when they wake",
    () =>
      inParty(4, { game: games["a lobby"] }, async ({ c, count }) => {
        for (const { room } of c.pupils) room!.setReady()
        const [room, stages] = [c.host!.room!, new Set<string>()]
        await c.until("the match begins", () => room.match!.stage === "playing")
        room.subscribe(() => stages.add(room.match!.stage))
        for (const pupil of c.pupils) {
          await c.world.sleep(2_700)
          expect((await count(1))(/heartbeat/)).toBe(12)
          await c.act([pupil])
        }
        expect([...stages]).toEqual(["playing"])
      })
  )

  it("hand over at once when the host's phone is locked", () =>
    inParty(2, {}, async ({ c }) => {
      c.host!.tab.show("suspending")
      await c.until("the guest hosts", () => c.pupils[1]!.isHost, 150)
    }))
})

describe.each([["idle", ledgerGame], ["playing", moving]])("%s tabs whose direct route fails", (_name, game) => {
  for (const isMeet of [true, false]) {
    ;(isMeet ? it : slow(it))(
      `keep their host through ${isMeet ? "hostless meet" : "a player"}`,
      () =>
        inParty(3, { game, isMeet }, async ({ alarms, c }) => {
          // A route through a player can take longer to open than the host's partner waits.
          c.cut([c.pupils[0]!], [c.pupils[isMeet ? 1 : 2]!])
          await c.world.sleep(3_000)
          expect(alarms.filter((line) => isMeet || line.includes("host changed"))).toEqual([])
          await c.act()
        })
    )
  }
})

slow(it)(
  "a pair whose direct route fails loses nothing if only a player can relay",
  () =>
    inParty(3, { game: ledgerWith(restless) }, async ({ c }) => {
      await c.act()
      c.cut([c.pupils[0]!], [c.pupils[1]!])
      await c.world.sleep(3_000)
      await c.act()
      await c.check()
    })
)

slow(it)(
  "in real-time play, traffic replaces most heartbeats and a silent host is replaced as fast as ever",
  () =>
    inParty(3, { game: moving }, async ({ c, count }) => {
      const rate = await count(2)
      expect(rate(/P1>P2 heartbeat/)).toBe(5)
      expect(rate(/P2>P1 (?!flow control)/)).toBeLessThan(68)
      expect(rate(/P2>P1 flow control/)).toBeLessThan(5)
      expect(await failoverMs(c, "crash")).toBeLessThan(600)
    })
)

slow(it)(
  "a light client gets about one message per view, and sends almost none",
  () =>
    inParty(4, { game: moving }, async ({ count }) => {
      const rate = await count(5)
      expect(rate(/>P4/)).toBeGreaterThan(59)
      expect(rate(/>P4 (?!flow control)/)).toBeLessThan(66)
      // These include the session's own reports of progress, which the census cannot tell from other encrypted messages.
      expect(rate(/P4>P\d (?!flow control)/)).toBeLessThan(5)
    })
)
