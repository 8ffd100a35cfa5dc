/** Bugs in the rules that only a game of matches has, and in `onWake`, while nodes are killed and added. */
import { assert, describe, it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { move, Schema } from "../../src/entries/games.ts"
import { failures } from "./bugs.ts"
import { definitionWith, gameWith, type State, type View } from "./game.ts"
import { story } from "./ways.ts"

type Notes = Pick<State, "notes">

const rooms = ["healthy", "scores", "setup", "wake"]

const spoil = (holder: Notes): void => void Object.assign(holder, { notes: "none" })

describe.each(Object.entries({ "throws": failures.throws, "makes the state invalid": spoil }))(
  "a rule that %s",
  (_, fail: typeof spoil) => {
    // The first note in a room's lobby is its index, which selects its bug.
    const game = gameWith(["matches", "sleeping"], {
      players: { min: 1, max: 2 },
      lobby: {
        State: Schema.Struct({ notes: Schema.Array(Schema.Int) }),
        setup: () => ({ notes: [] }),
        moves: { choose: move(Schema.Int, (lobby: Notes, note) => note === 9 ? fail(lobby) : lobby.notes.push(note)) }
      },
      setup: (ctx) => {
        const state: State = { ...definitionWith([]).setup!(ctx), notes: [...ctx.lobby.notes] }
        if (state.notes[0] === 2) fail(state)
        return state
      },
      scores: (state: State) => state.notes[0] === 1 ? failures.throws() : {},
      onWake: (state: State) => state.notes[0] === 3 && fail(state)
    })

    it.each(["peers", "Raft", "runners"] as const)(
      "affects only its own room: %s",
      (way) =>
        story(way, game, null, async (running, world) => {
          const players = await Promise.all(rooms.map((room) => running.join(room, { room })))
          for (const [note, player] of players.entries()) {
            await player.moves.choose!(note)
            assert.equal(await player.moves.choose!(9).catch(({ reason }) => reason), "refused")
            player.setReady()
          }
          await world.sleep(5_000)
          const all = running.nodes
          running.kill(...all)
          await world.sleep(3_000)
          await running.start(...all).then(() => running.settle())
          await running.start("D").then(() => running.settle())
          await running.killHost("setup")
          await world.sleep(8_000)
          await players[0]!.moves.note!(5)
          // A room whose `setup` has failed has no view.
          assert.deepEqual(players.map(({ view }) => (view as View | null)?.notes), [[0, 5], [1], undefined, [3]])
          assert.deepEqual(
            players.map((player) => (player as ConnectedRoom).lobby),
            rooms.map((_, note) => ({ notes: [note] }))
          )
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
