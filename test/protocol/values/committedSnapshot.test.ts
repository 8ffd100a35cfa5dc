/** A room whose players led it to an invalid state does not spoil a committed game's snapshot. */
import { Effect, Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert, it } from "vitest"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import { type AnyGame, game as gameOf, type SeatInput } from "../../../src/entries/games.ts"
import { encodeCommand } from "../../../src/layers/peer/committed/Commands.ts"
import * as Rooms from "../../../src/layers/peer/committed/Rooms.ts"
import { CurrentGame } from "../../../src/services/host/CurrentGame.ts"
import { reignOf } from "../../core/logs.ts"
import { nested } from "./values.ts"

const Votes = Schema.Record({ key: Schema.String, value: Schema.Int })

/** Counts the votes for any word, in the entries of a release that did not check states. Three words make the rules go wrong. */
const votesWith = (State: Schema.Schema.AnyNoContext, first: object): AnyGame => {
  const shared = { name: "votes", ordering: "committed", State, Input: Schema.String, view: () => null } as const
  const step = (state: object, [vote]: ReadonlyArray<SeatInput<string>>) =>
    vote === undefined
      ? state
      : { ...state, [vote.input]: vote.input === "deep" ? nested(80) : vote.input === "half" ? 0.5 : 1 }
  const former = { ...shared, initial: () => first, step }
  return gameOf({ ...shared, setup: () => first, step: () => {}, formerRules: [former] })
}
const votes = votesWith(Votes, {})

const start = (game: AnyGame) => {
  const rooms = Effect.runSync(Rooms.Rooms.pipe(Effect.provide(Rooms.layer), Effect.provideService(CurrentGame, game)))
  return { rooms, machine: rooms.machine() }
}

const played = (word: string) => {
  const node = start(votes)
  const vote = (room: string, input: string) => [
    { _tag: "open", room, seed: 1 },
    { _tag: "take", room, tokenHash: "1".repeat(64), profile: { name: "Ada", color: "#123456" } },
    { _tag: "inputs", room, inputs: [[1, 1, input]] }
  ]
  const wishes = [{ _tag: "reigns", reign: reignOf(1), cause: "start" }, ...vote("a", word), ...vote("b", "yes")]
  node.machine.apply(encodeCommand({ format: 2, node: reignOf(1).host, wishes } as never))
  return node
}

it.each(["__proto__", "deep", "half"])("after a vote for %s, every room is restored as it was", (word) => {
  const [first, second] = [played(word), start(votes)]
  second.machine.restore(first.machine.snapshot())
  assert.deepEqual(
    [...second.rooms.log()!.all.rooms.values()].map(({ game }) => Object.keys(ownState(game) as object)),
    [[
      word
    ], [
      "yes"
    ]]
  )
  deepStrictEqual(second.rooms.log()!.all.rooms, first.rooms.log()!.all.rooms)
})

it("a snapshot in which no room fits the game is refused", () =>
  assert.throws(
    () =>
      start(votesWith(Schema.Array(Schema.String), [])).machine.restore(
        played("no").machine.snapshot()
      ),
    /does not contain valid rooms of votes/
  ))
