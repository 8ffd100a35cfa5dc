import { assert, it } from "vitest"
import { gameWith } from "./game.ts"
import { story } from "./ways.ts"

const hooks = { onAuth: ({ token }: { readonly token: string | null }) => ({ id: token! }) }

for (const way of ["Raft", "runners"] as const) {
  it(`at one tick a second, joins and actions do not wait for a tick: ${way}`, () =>
    story(way, gameWith(["sleeping"], { tickRate: 1 }), hooks, async (running, world) => {
      const times: Array<readonly [what: string, ms: number]> = []
      const timed = async <A>(what: string, task: () => Promise<A>): Promise<A> => {
        await world.sleep(130)
        const sinceMs = world.nowMs
        const result = await task()
        times.push([what, Math.round(world.nowMs - sinceMs)])
        return result
      }
      await world.sleep(3_000)
      for (const first of ["open", "wake"]) {
        for (const player of ["Ada", "Bo", "Cy"]) {
          const room = await timed(player === "Ada" ? first : "join", () => running.join(player, { token: player }))
          for (const note of [1, 2]) await timed("action", () => room.moves.note!(note))
        }
        for (const player of ["Ada", "Bo", "Cy"]) running.close(player)
        if (first === "open") await world.sleep(12_000)
      }
      assert.ok(times.every(([, ms]) => ms < 100), times.join(" "))
    }, { limitMs: 90_000 }))
}
