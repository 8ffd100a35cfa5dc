/** Generated moves find planted bugs in games without a bot, and shrink to the moves that matter. */
import { assert, it } from "vitest"
import { source } from "../../../src/core/data/Random.ts"
import { Cursor } from "../../../src/core/host/recording/Cursor.ts"
import { recordedFailure } from "../../../src/core/host/recording/Failures.ts"
import { type AnyGame, game as gameFrom, games, move, Schema } from "../../../src/entries/games.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import type { Recording } from "../../../src/protocol/Recording.ts"
import { readRecording, writeRecording } from "../../../src/protocol/RecordingFile.ts"
import { strictSchemasOf } from "../../../src/tools/simulation/moves/GeneratedBot.ts"
import { isIdle } from "../../../src/tools/simulation/moves/Move.ts"
import { Referee } from "../../../src/tools/simulation/moves/Referee.ts"
import { search } from "../../../src/tools/simulation/moves/Search.ts"
import { shrink } from "../../../src/tools/simulation/moves/Shrinking.ts"
import { Values } from "../../../src/tools/simulation/moves/Values.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import type { Definition } from "../../setup/definition.ts"
import { soaked } from "../../setup/soak.ts"

const planted = (): never => {
  throw new Error("planted")
}

const gameOf = (members: Definition): AnyGame =>
  gameFrom({ State: Schema.Any, setup: () => ({ count: 0 }), ...members as {} })

const found = (game: AnyGame, seed: number, movesMax = 200_000) => {
  const referee = new Referee(game, 1e12)
  const { finding } = search(referee, { seed, movesMax, room: null, hasTime: () => true })
  return finding && shrink(referee, finding, () => true)
}

const seeds = soaked([1], [1, 2, 3, 4, 5])
const code = [71, 5, 38]
const Digit = Schema.Int.pipe(Schema.between(0, 99))
/** A wrong number starts the combination again. */
const dial = (state: { count: number }, digit: number): void => {
  state.count = digit !== code[state.count] ? 0 : state.count === 2 ? planted() : state.count + 1
}
const byInputs: Definition = {
  Input: Digit,
  step: (state, inputs) => {
    for (const { input } of inputs) dial(state, input)
  }
}

const bugs: Record<string, readonly [rule: string, moves: number, game: Definition]> = {
  "one combination in a million": ["moves.dial", 3, { moves: { dial: move(Digit, dial) } }],
  "three inputs": ["step", 3, byInputs],
  "three inputs of a committed game": ["step", 3, { ...byInputs, ordering: "committed" }],
  "turns in a match": ["moves.dial", 3, {
    players: { min: 2, max: 4 },
    setup: () => ({ turn: 1, count: 0 }),
    moves: {
      dial: move(Digit, (state, digit, ctx) => {
        if (ctx.seat !== state.turn) return ctx.refuse("Wait.")
        state.turn = 3 - state.turn
        dial(state, digit)
      })
    }
  }],
  "the last three of many moves": ["moves.add", 3, {
    setup: () => [],
    moves: {
      add: move(Schema.Int.pipe(Schema.between(0, 11)), (all, number) => {
        all.push(number)
        if (all.slice(-3).join() === "7,3,9") planted()
      })
    }
  }],
  "ids that only the player's hand shows": ["privateView", 3, {
    setup: ({ random }) => [1, 2, 3].map((n) => `card-${random.die(1_000_000)}-${n}`),
    moves: {
      play: move(Schema.Struct({ card: Schema.String }), (hand, { card }, ctx) => {
        if (!hand.includes(card)) return ctx.refuse("No.")
        hand.splice(hand.indexOf(card), 1)
      })
    },
    View: Schema.Null,
    view: () => null,
    PrivateView: Schema.Array(Schema.String),
    privateView: (hand) => hand.length === 0 ? planted() : hand
  }],
  "constants in the rules": ["moves.buy", 1, {
    moves: {
      buy: move(Schema.Struct({ item: Schema.String, price: Schema.Number }), (_state, { item, price }) => {
        if (item === "sword" && price === 4711) planted()
      })
    }
  }],
  "a bidder who leaves before the timer": ["timers.sell", 3, {
    setup: () => ({ bidder: 0 }),
    moves: {
      bid: (state, ctx) => {
        state.bidder = ctx.seat
        ctx.after(86_400_000, "sell")
      }
    },
    leave: (state, { seat }) => {
      if (state.bidder === seat) state.bidder = -1
    },
    timers: { sell: (state) => void (state.bidder = state.bidder === -1 ? planted() : 0) }
  }],
  "an effect that fails": ["onAnswer", 2, {
    Effect: Schema.Null,
    moves: { ask: (_state, ctx) => ctx.emit(null) },
    onAnswer: (_state, _effect, { ok }) => ok || planted()
  }],
  "an input that is held for long": ["step", 1, {
    Input: Schema.Literal(-1, 0, 1),
    setup: () => ({ x: 0, speed: 0 }),
    step: (state, inputs) => {
      if (state.x > 100) planted()
      state.x += state.speed
      state.speed = inputs.at(-1)?.input ?? state.speed
    }
  }]
}

for (const [what, [rule, moves, members]] of Object.entries(bugs)) {
  it.each(seeds)(`finds a bug that needs ${what}, seed %i`, (seed) => {
    const game = gameOf(members)
    const finding = found(game, seed, 600_000) ?? assert.fail(`seed ${seed} found nothing`)
    assert.equal(finding.rule, rule)
    assert.isAtMost(
      finding.moves.slice(1).filter((one) => !isIdle(one)).length,
      moves,
      JSON.stringify(finding.moves)
    )
    const failure = recordedFailure({ ...finding, result: "refused" })
    const about = { game: game.name, version: 1, room: mainRoom, atMs: 0, from: null }
    const recording = readRecording(writeRecording({ ...about, events: finding.events, failure })) as Recording
    assert.equal(`${new Cursor(game, recording).retry().failure?.thrown}`, "Error: planted")
  })
}

it("finds a state that does not match its schema", () => {
  const game = gameOf({
    State: Schema.Struct({ count: Schema.NonNegativeInt }),
    moves: { pay: move(Schema.Int, (state, price) => void (state.count -= price)) }
  })
  assert.include(`${found(game, 1)?.thrown}`, "does not match the State schema")
})

it("reports no moves that fail only once", () => {
  let calls = 0
  assert.isNull(found(gameOf({ step: () => ++calls === 5 && planted() }), 1))
})

it("finds nothing in the built-in games", () => {
  for (const game of Object.values(games)) assert.isNull(found(game, 1, soaked(2_000, 20_000)))
})

it("draws valid values from every kind of schema", () => {
  const Tree: Schema.Schema.AnyNoContext = Schema.Struct({ children: Schema.Array(Schema.suspend(() => Tree)) })
  const schemas: ReadonlyArray<Schema.Schema.AnyNoContext> = [
    Tree,
    Schema.UUID,
    Schema.NonEmptyTrimmedString,
    Schema.Uint8ArrayFromSelf,
    Schema.Unknown,
    Schema.String.pipe(Schema.pattern(/^[a-h][1-8]$/), Schema.brand("square")),
    Schema.Number.pipe(Schema.greaterThan(0), Schema.lessThan(1)),
    Schema.TemplateLiteral("card-", Schema.Literal(1, 2)),
    Schema.Array(Schema.Boolean).pipe(Schema.itemsCount(20)),
    Schema.Record({ key: Schema.String, value: Schema.NullOr(Schema.Int) }),
    Schema.Struct({ at: Schema.optional(Schema.Tuple(Schema.Int, Schema.Enums({ a: 1 }))) })
  ]
  for (const Input of schemas) {
    const [values, random] = [new Values(gameOf({ Input, step: () => {} })), source(1)]
    const drawn = Array.from({ length: 20 }, () => values.input(random)).filter((value) => value !== undefined)
    assert.isTrue(drawn.length > 10 && drawn.every((value) => Schema.is(Input)(value)), `${Input}`)
  }
  assert.deepEqual(strictSchemasOf(gameOf({ Input: Schema.String.pipe(Schema.filter(() => false)), step: () => {} })), [
    "Input"
  ])
})

for (const ordering of ["tick", "committed"] as const) {
  it(`simulates a cluster that plays a ${ordering} game without a bot`, () => {
    const sums = new Set<number>()
    const game = gameOf({
      ordering,
      moves: { add: move(Digit, (state, digit) => void sums.add(state.count += digit)) }
    })
    assert.isNull(Simulation.run({ ...Simulation.defaults, seed: 1n, nodes: 3, durationMs: 6_000, game }).violation)
    assert.isAbove(sums.size, 3)
  })
}
