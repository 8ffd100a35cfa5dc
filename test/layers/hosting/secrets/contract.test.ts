import { Effect, Random } from "effect"
import { assert, describe, it } from "vitest"
import { Playback } from "../../../../src/core/diagnosis/replay/Playback.ts"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../../src/core/diagnosis/replay/Verify.ts"
import { LiveRoom } from "../../../../src/core/host/LiveRoom.ts"
import { Substitutes } from "../../../../src/core/host/sequencer/Substitutes.ts"
import { ownState, withOwnState } from "../../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import * as Secrets from "../../../../src/core/room/Secrets.ts"
import { type AnyGame, SecretRandom } from "../../../../src/entries/games.ts"
import { contentCheck } from "../../../../src/games/StateProblems.ts"
import { tokenFor } from "../../../../src/layers/clients/Tokens.ts"
import { freshSeeds } from "../../../../src/layers/hosting/Seeds.ts"
import type { RoomId, SeatId } from "../../../../src/protocol/Ids.ts"
import * as BotMatch from "../../../../src/tools/simulation/BotMatch.ts"
import { testRoom } from "../../../../src/tools/testkit/index.ts"
import { showdown, type State, viewOf } from "./showdown.ts"

const game: AnyGame = showdown("tick")
const players = { min: 2, max: 2 }
const ofMatches: AnyGame = showdown("tick", { players })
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

  it("names a bad bound", () => {
    assert.throws(() => SecretRandom.nextInt(SecretRandom.forTest(1), 0), /from 1 to 2\^32/)
  })
})

describe("a game with secrets", () => {
  it("is refused if its private view has no shared view beside it", () => {
    assert.throws(() => showdown("tick", { view: undefined }), /privateView requires view/)
  })

  it("sends no view with a field that its schema lacks", () => {
    const state = statesOf(game).at(-1)!
    const view = (now: State) => ({ ...viewOf(now), hands: now.hands })
    const privateView = (now: State) => ({ ...now.hands[1], others: now.hands })
    assert.throws(() => Room.view(showdown("tick", { view }), state), /View schema: hands\.1: Expected [^{]*$/)
    assert.match(String(Room.faultOf(showdown("tick", { privateView }), state)?.thrown), /PrivateView schema: others/)
  })

  it("takes neither its secret nor its tokens from Effect's 32-bit generator", () => {
    const draw = () => Effect.runSync(Effect.withRandom(Effect.all([freshSeeds(game), tokenFor(game)]), Random.make(1)))
    const [[seeds, token], [otherSeeds, otherToken]] = [draw(), draw()]
    assert.strictEqual(seeds.seed, otherSeeds.seed)
    assert.notStrictEqual(seeds.secret, otherSeeds.secret)
    assert.notStrictEqual(token, otherToken)
  })

  it("names an invalid state by field, without its value", () => {
    const { game: valid } = statesOf(game)[0]!
    const invalid = withOwnState(valid, { ...ownState(valid) as State, deck: [77] })
    assert.match(contentCheck(game)(invalid)!, /deck\.0: Expected [^7]*$/)
  })

  it("gives each match a fresh generator", () => {
    const ending = showdown("tick", { players, moves: { reveal: (_state, ctx) => ctx.end() } })
    const room = testRoom(ending, { players: ["Ada", "Bo"] })
    const decks = [1, 2, 3].map(() => {
      const deck = room.state.deck.join()
      room.moves(1).reveal()
      room.start()
      return deck
    })
    assert.strictEqual(new Set(decks).size, 3)
  })

  it("gives a private view only to the players of a match", () => {
    for (const state of statesOf(ofMatches)) {
      const hasBegun = state.match!.round > 0
      assert.strictEqual(Secrets.privateView(ofMatches, state, first) !== null, hasBegun)
      assert.isNull(Secrets.privateView(ofMatches, state, 3 as SeatId))
    }
  })

  it("gives a substitute bot the hand of the seat that it plays", () => {
    const state = statesOf(ofMatches).at(-1)!
    const seen: Array<unknown> = []
    new Substitutes(showdown("tick", { players, bot: ({ privateView }) => void seen.push(privateView) }))
      .tick(new LiveRoom({ ...state, match: { ...state.match!, substituted: [first] } }), [])
    assert.deepStrictEqual(seen, [(ownState(state.game) as State).hands[1]])
  })

  it("has replays that verify, but that nobody can continue as a player", () => {
    const replay = Replay.of(game, BotMatch.history(game, 2, 40))
    assert.isNull(verify(game, replay))
    const playback = new Playback(game, replay, "replay--1" as RoomId)
    playback.steer({ to: 20, playAs: first })
    assert.isNull(playback.showing.playedAs)
  })
})
