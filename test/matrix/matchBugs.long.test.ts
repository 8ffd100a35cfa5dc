/** Bugs in the rules that only a game of matches has, and in `onWake`, while nodes are killed and added. */
import { assert, describe, it } from "vitest"
import type { AnyGame } from "../../src/entries/games.ts"
import { failures } from "./bugs.ts"
import { gameWith, type View } from "./game.ts"
import { story } from "./ways.ts"

const base = gameWith(["matches", "sleeping"])
const rooms = ["healthy", "outcome", "initial", "wake"]

describe.each(Object.entries({ "throws": failures.throws, "returns an invalid state": () => ({ notes: "none" }) }))(
  "a rule that %s",
  (_, fail) => {
    // A room's first note is its index, which selects its bug.
    const game: AnyGame = {
      ...base,
      match: { ...base.match!, players: () => ({ min: 1, max: 2 }) },
      initial: (seed, _options, _secret, lobby) => lobby?.notes[0] === 2 ? fail() : lobby ?? base.initial(seed),
      onLobbyAction: (state, action, seat) => action.note === 9 ? fail() : base.onAction!(state, action, seat),
      outcome: (state) => state.notes[0] === 1 ? failures.throws() : base.outcome(state),
      onWake: (state) => state.notes[0] === 3 ? fail() : state
    }

    it.each(["servers", "Raft", "runners"] as const)(
      "affects only its own room: %s",
      (way) =>
        story(way, game, null, async (running, world) => {
          const players = await Promise.all(rooms.map((room) => running.join(room, { room })))
          for (const [note, player] of players.entries()) {
            await player.send({ note })
            assert.equal(await player.send({ note: 9 }).catch(({ reason }) => reason), "refused")
            player.setReady()
          }
          await world.sleep(5_000)
          const all = running.nodes
          running.kill(...all)
          await world.sleep(3_000)
          await running.start(...all).then(() => running.settle())
          await running.start("D").then(() => running.settle())
          await running.killHost("initial")
          await world.sleep(8_000)
          await players[0]!.send({ note: 5 })
          assert.deepEqual(players.map(({ view }) => (view as View).notes), [[0, 5], [1], [2], [3]])
          assert.deepEqual(players.map(({ connection }) => connection.status), [
            "connected",
            "suspended",
            "suspended",
            "suspended"
          ])
        })
    )
  }
)
