/** A word game with one move a day, in versions whose states differ. Each player's points are counted by name. */
// oxlint-disable typescript/no-explicit-any -- each version of the game has another state
import { Effect, Fiber, Schema, Stream } from "effect"
import { type AnyGame, define, emit, refuse, setDeadline } from "../../../src/entries/games.ts"
import { RoomId, SeatToken } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"

export const dayMs = 24 * 60 * 60 * 1_000

/** Version `n` keeps its points in the field `points<n>`. A move sets the deadline that it names. */
export const lettersOf = (version: number, more: Partial<AnyGame> = {}): AnyGame => {
  const field = `points${version}`
  const game = define<any, any, any, any>({
    name: "letters",
    version,
    tickRate: 5,
    ordering: "tick",
    seats: { min: 1, max: 4 },
    State: Schema.Struct({
      [field]: Schema.Record({ key: Schema.String, value: Schema.Int }),
      missed: Schema.Int,
      sleptMs: Schema.Int
    }),
    Input: Schema.Null,
    Action: Schema.Struct({ points: Schema.Int, afterMs: Schema.optional(Schema.Int) }),
    initial: () => ({ [field]: {}, missed: 0, sleptMs: 0 }),
    join: (state, seat) => ({ ...state, [field]: { ...state[field], [seat]: 0 } }),
    leave: (state) => state,
    step: (state) => state,
    onAction: (state, { afterMs, points }, seat) => {
      if (points < 0) return refuse("No.")
      const next = { ...state, [field]: { ...state[field], [seat]: state[field][seat] + points } }
      return afterMs === undefined ? next : setDeadline(next, afterMs)
    },
    view: (state) => ({ version, points: state[field], missed: state.missed, sleptMs: state.sleptMs }),
    outcome: () => ({ standings: [], winner: null, over: false }),
    migrations: version === 1 ? {} : Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [
      at + 1,
      ({ [`points${at + 1}`]: points, ...rest }: any) => ({ ...rest, [`points${at + 2}`]: points })
    ]))
  })
  return { ...game, ...more }
}

export const sleeping: Partial<AnyGame> = {
  lifetime: { roomMs: 60 * dayMs, seatMs: 30 * dayMs },
  Effect: Schema.Int,
  onDeadline: (state) => emit({ ...state, missed: state.missed + 1 }, state.missed + 1),
  onWake: (state, sleptMs) => ({ ...state, sleptMs: state.sleptMs + sleptMs })
}

const player = (name: string) => ({
  token: SeatToken.make(Buffer.from(name.padEnd(16)).toString("hex")),
  profile: { name, color: "#3f9bdc" },
  account: { id: name, data: null }
})

export const viewOf = (room: string) =>
  Effect.flatMap(
    GameClient,
    (client) =>
      Effect.map(Effect.flatten(Stream.runHead(client.watch(RoomId.make(room)))), ({ view }) => view.game as any)
  )

/** Takes or retakes a seat, makes a move and goes away, keeping the seat. */
export const visit = (room: string, name: string, move: { points: number; afterMs?: number }) =>
  Effect.scoped(Effect.gen(function*() {
    const held = yield* (yield* GameClient).take(RoomId.make(room), player(name))
    yield* held.action!(move)
    return { seat: held.seat, ...yield* viewOf(room) }
  }))

/** Like `visit`, but stays. Returns the fiber that ends with the error that ends the seat. */
export const stay = Effect.fnUntraced(function*(room: string, name: string, points: number) {
  const held = yield* (yield* GameClient).take(RoomId.make(room), player(name))
  yield* held.action!({ points })
  return { held, ended: Fiber.join(yield* Effect.fork(Effect.flip(Stream.runDrain(held.seats)))) }
})
