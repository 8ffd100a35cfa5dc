/** Every view that a client shows is the game's view of that step, whatever the edits and faults. */
import { Schema } from "effect"
import { isDeepStrictEqual } from "node:util"
import { assert, it } from "vitest"
import { type AnyGame, game, withoutDraft } from "../../src/entries/games.ts"
import { rollOf, world as collections } from "../core/codec/worlds.ts"
import { testSeed } from "../setup/chance.ts"
import { inModes } from "./inModes.ts"
import { story } from "./ways.ts"

const history = [collections.make(rollOf(testSeed))]
const contentsAt = (step: number): unknown =>
  history[step] ??= collections.change(contentsAt(step - 1), rollOf(testSeed + step))

const State = Schema.Struct({ step: Schema.Int, contents: collections.Entry })
const seenBy = ({ contents, step }, seat: number) => ({
  step,
  contents: { ...contents, things: contents.things.slice(seat) }
})

const members = {
  shared: {},
  untyped: { view: (state: unknown) => state },
  predicted: { prediction: true },
  private: { View: Schema.Null, view: () => null, PrivateView: State, privateView: seenBy }
}

/** The edits depend on which objects two steps share, so `step` returns each state as it was made. */
const gameOf = (kind: keyof typeof members, changes: object = {}): AnyGame =>
  game({
    name: "edits",
    tickRate: 10,
    players: { max: 4 },
    State,
    setup: () => ({ step: 0, contents: contentsAt(0) }),
    step: withoutDraft(({ step }: { step: number }) => ({ step: step + 1, contents: contentsAt(step + 1) })),
    ...members[kind],
    ...changes
  } as never)

inModes(it)(
  [
    ["peers", "shared"],
    ["peers", "predicted"],
    ["runners", "private"],
    ["tabs", "untyped"]
  ] as const
)(
  "edits decode to the same views through a cut and a failover (%s, %s)",
  (way, kind) =>
    story(way, gameOf(kind), null, async (running, world) => {
      // With another schema, a client of servers gets MessagePack patches.
      const other = way === "tabs" || kind === "predicted"
        ? {}
        : { game: gameOf(kind, { ...members.untyped, ...members[kind], View: Schema.Unknown }) }
      const rooms = [await running.join("Ada"), await running.join("Bo"), await running.join("Cy", other)]
      const steps = rooms.map(() => new Set<number>())
      const watch = async (ms: number) => {
        for (let left = ms; left > 0; left -= 100) {
          await world.sleep(100)
          for (const [at, room] of rooms.entries()) {
            const view = (kind === "private" ? room.privateView : room.view) as typeof State.Type
            const state = { step: view.step, contents: contentsAt(view.step) }
            assert.isTrue(
              isDeepStrictEqual(view, kind === "private" ? seenBy(state, room.seat!) : state),
              `step ${view.step}`
            )
            steps[at]!.add(view.step)
          }
        }
      }
      // A client that cannot decode deltas gets at most every second view, in full.
      const assertFluent = async () => {
        for (const seen of steps) seen.clear()
        await watch(1_000)
        for (const seen of steps) assert.isAtLeast(seen.size, 9)
      }
      await assertFluent()
      running.cut("Bo")
      await watch(600)
      running.heal()
      await watch(1_000)
      await running.killHost()
      await watch(3_000)
      await assertFluent()
    }, { limitMs: 60_000, seed: testSeed })
)
