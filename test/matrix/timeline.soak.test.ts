/** Seeded histories that mix the inspector's controls with moves, arrivals, departures and crashes. */
import assert from "node:assert/strict"
import { it } from "vitest"
import { source } from "../../src/core/data/Random.ts"
import { unpinned } from "../../src/core/diagnosis/timeline/Travel.ts"
import { Cursor } from "../../src/core/host/recording/Cursor.ts"
import { ownState } from "../../src/core/room/context/OwnState.ts"
import type { Recording } from "../../src/protocol/Recording.ts"
import { readRecording } from "../../src/protocol/RecordingFile.ts"
import { freshSeeds } from "../setup/soak.ts"
import { devStory } from "./timeline/devServer.ts"
import { counting, notesWith, sent } from "./timeline/stories.ts"

for (const seed of freshSeeds(12)) {
  const game = notesWith({ ordering: seed % 3 === 0 ? "committed" : "tick", players: { max: 32 } })
  it(`seed ${seed}: all pages show the position that the timeline leads to`, () =>
    devStory(game, counting(), async ({ control, inspect, running, world }) => {
      const random = source(seed)
      const pick = <A>(all: ReadonlyArray<A>): A => all[Math.floor(random() * all.length)]!
      const anyPage = () => running.roomOf(pick(running.players))
      await running.join("Ada")
      const files = [await control("save")]
      const steps = {
        move: async () =>
          (await anyPage()).moves.note!(pick(["a", "$", "no"])).catch(({ reason }) => assert.equal(reason, "refused")),
        input: async () => (await anyPage()).setInput("i"),
        act: async () => control("act", { seat: (await anyPage()).seat!, action: sent("$") }),
        join: () => running.join(pick(["Ada", "Bo", "Cy", "Di"])),
        leave: async () => {
          if (running.players.length === 1) return
          const player = pick(running.players)
          if (random() < 0.7) (await running.roomOf(player)).leave()
          running.close(player)
        },
        seek: async () => {
          const { first, last } = await inspect()
          await control("seek", { at: first + Math.floor(Math.sqrt(random()) * (last - first)) })
        },
        play: () => control("play"),
        save: async () => files.push(await control("save")),
        load: () => control("load", pick(files)),
        crash: async () => {
          if (game.ordering === "committed") return
          await running.start(await running.killHost())
          await running.settle()
        }
      }
      for (let count = 0; count < 30; count++) {
        const name = pick([...Object.keys(steps), "move", "play", "join"]) as keyof typeof steps
        world.log(`story: ${name}`)
        await steps[name]()
        await world.sleep(300)
      }
      await control("play")
      const pages = await Promise.all(running.players.map((player) => running.roomOf(player)))
      for (const page of pages) await page.moves.note!("z")
      await control("pause")
      const { position: { seats, state } } = await inspect()
      for (const { privateView, seat, view } of pages) assert.deepEqual([view, privateView], [state, `${seat}`])
      assert.deepEqual((state as { seats: unknown }).seats, seats.map(({ seat }) => seat))
      const [recording] = unpinned(readRecording((await control("save")).file) as Recording)
      assert.equal(recording.from, null, "the timeline has lost its start")
      assert.deepEqual(ownState(new Cursor(game, recording).at(Infinity).state!.game), state)
    }, seed))
}
