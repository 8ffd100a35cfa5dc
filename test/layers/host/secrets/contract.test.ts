import { Effect, Random, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { Playback } from "../../../../src/core/diagnosis/replay/Playback.ts"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../../src/core/diagnosis/replay/Verify.ts"
import { LiveRoom } from "../../../../src/core/host/LiveRoom.ts"
import { Substitutes } from "../../../../src/core/host/sequencer/Substitutes.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import * as Secrets from "../../../../src/core/room/Secrets.ts"
import { type AnyGame, define, SecretRandom } from "../../../../src/entries/games.ts"
import { contentCheck } from "../../../../src/games/StateProblems.ts"
import { tokenFor } from "../../../../src/layers/clients/Tokens.ts"
import { freshSeeds } from "../../../../src/layers/host/ticking/Seeds.ts"
import type { RoomId, SeatId } from "../../../../src/protocol/Ids.ts"
import * as BotMatch from "../../../../src/tools/simulation/BotMatch.ts"
import { showdown, type State } from "./showdown.ts"

const game: AnyGame = showdown("tick")
const ofMatches: AnyGame = {
  ...game,
  match: { Options: Schema.Struct({}), defaults: {}, players: () => ({ min: 2, max: 2 }), absence: () => "bot" }
}
const statesOf = (rules: AnyGame) => Array.from(BotMatch.history(rules, 2, 40), ({ state }) => state)
const first = 1 as SeatId

describe("SecretRandom", () => {
  it("draws the ChaCha20 keystream of its key", () => {
    // The keystream of the all-zero 128-bit key starts with the bytes 89 67 09 52.
    assert.strictEqual(SecretRandom.nextInt({ key: "0".repeat(32), drawn: 0 }, 2 ** 32)[0], 0x52096789)
  })

  it("shuffles into every order equally often", () => {
    const counts = new Map<string, number>()
    let random = SecretRandom.forTest(1)
    for (let round = 0; round < 3_000; round++) {
      const [order, next] = SecretRandom.shuffle(random, [1, 2, 3])
      counts.set(`${order}`, (counts.get(`${order}`) ?? 0) + 1)
      random = next
    }
    assert.strictEqual(counts.size, 6)
    for (const count of counts.values()) assert.closeTo(count, 500, 80)
  })

  it("names a missing generator and a bad bound", () => {
    assert.throws(() => game.initial(1), /third argument/)
    assert.throws(() => SecretRandom.nextInt(SecretRandom.forTest(1), 0), /from 1 to 2\^32/)
  })
})

describe("a game with secrets", () => {
  it("is refused without its schemas, or if its view shows the generator", () => {
    const [{ View: _, ...noView }, { PrivateView: __, ...noSchema }] = [game, game]
    assert.throws(() => define(noView), /needs a View schema/)
    assert.throws(() => define(noSchema), /given together/)
    assert.throws(() => define({ ...game, View: game.State, view: (state) => state }), /secret generator/)
  })

  it("sends no view with a field that its schema lacks", () => {
    const state = statesOf(game).at(-1)!
    const view = (now: State) => ({ ...game.view(now), hands: now.hands })
    const privateView = (now: State) => ({ ...now.hands[1], others: now.hands })
    assert.throws(() => Room.view({ ...game, view }, state), /View schema: hands\.1: Expected [^{]*$/)
    assert.match(String(Room.faultOf({ ...game, privateView }, state)?.thrown), /PrivateView schema: others/)
  })

  it("takes neither its secret nor its tokens from Effect's 32-bit generator", () => {
    const draw = () => Effect.runSync(Effect.withRandom(Effect.all([freshSeeds(game), tokenFor(game)]), Random.make(1)))
    const [[seeds, token], [otherSeeds, otherToken]] = [draw(), draw()]
    assert.strictEqual(seeds.seed, otherSeeds.seed)
    assert.notStrictEqual(seeds.secret, otherSeeds.secret)
    assert.notStrictEqual(token, otherToken)
  })

  it("names an invalid state by field, without its value", () => {
    const state = game.initial(1, undefined, SecretRandom.forTest(1))
    assert.match(contentCheck(game)({ ...state, deck: [77] })!, /deck\.0: Expected [^7]*$/)
  })

  it("gives each match a fresh generator, and a private view only to its players", () => {
    const states = statesOf(ofMatches)
    const keys = [0, 1, 2].map((round) => (Room.initialGame(ofMatches, states[0]!, {}, round) as State).random.key)
    assert.strictEqual(new Set([...keys, states[0]!.secret]).size, 4)
    for (const state of states) {
      const hasBegun = state.match!.round > 0
      assert.strictEqual((state.game as State).random.key, keys[state.match!.round])
      assert.strictEqual(Secrets.privateView(ofMatches, state, first) !== null, hasBegun)
      assert.isNull(Secrets.privateView(ofMatches, state, 3 as SeatId))
    }
  })

  it("gives a substitute bot the hand of the seat that it plays", () => {
    const state = statesOf(ofMatches).at(-1)!
    const seen: Array<unknown> = []
    const think = (...given: Array<unknown>) => ({ input: null, memory: seen.push(given[4]) })
    new Substitutes({ ...ofMatches, bot: { start: null, think } })
      .tick(new LiveRoom({ ...state, match: { ...state.match!, substituted: [first] } }), [])
    assert.deepStrictEqual(seen, [(state.game as State).hands[1]])
  })

  it("has replays that verify, but that nobody can continue as a player", () => {
    const replay = Replay.of(game, BotMatch.history(game, 2, 40))
    assert.isNull(verify(game, replay))
    const playback = new Playback(game, replay, "replay--1" as RoomId)
    playback.steer({ to: 20, playAs: first })
    assert.isNull(playback.showing.playedAs)
  })
})
