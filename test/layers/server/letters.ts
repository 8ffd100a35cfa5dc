/** A word game with one move a day, in versions whose states differ. Each player's points are counted by name. */
// oxlint-disable typescript/no-explicit-any -- each version of the game has another state
import { Effect, Fiber, Schema, Stream } from "effect"
import { type AnyGame, game, move, type PlayerContext } from "../../../src/entries/games.ts"
import { RoomId, SeatToken } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import type { Definition } from "../../setup/definition.ts"

export const dayMs = 24 * 60 * 60 * 1_000

export const Play = Schema.Struct({ points: Schema.Int, afterMs: Schema.optional(Schema.Int) })

/** The move as it is sent. */
export const playing = (arg: typeof Play.Type) => ({ move: "play", arg }) as const

export const stateOf = (version: number): Schema.Schema<any> =>
  Schema.Struct({
    [`points${version}`]: Schema.Record({ key: Schema.String, value: Schema.Int }),
    missed: Schema.Int,
    sleptMs: Schema.Int
  })

/** It sets the timer to the time that it names. */
export const playIn = (version: number) => (state: any, { afterMs, points }: typeof Play.Type, ctx: PlayerContext) => {
  if (points < 0) return ctx.refuse("No.")
  state[`points${version}`][ctx.seat] += points
  if (afterMs !== undefined) ctx.after(afterMs, "turn")
}

export const migrationFrom = (version: number) => ({ [`points${version}`]: points, ...rest }: any) => (
  { ...rest, [`points${version + 1}`]: points }
)

/** Version `n` keeps its points in the field `points<n>`. */
export const lettersOf = (version: number, changes: Definition = {}): AnyGame => {
  const field = `points${version}`
  return game({
    name: "letters",
    version,
    tickRate: 5,
    players: { max: 4 },
    State: stateOf(version),
    setup: () => ({ [field]: {}, missed: 0, sleptMs: 0 }),
    join: (state, { seat }) => void (state[field][seat] = 0),
    step: () => {},
    moves: { play: move(Play, playIn(version)) },
    view: (state) => ({ version, points: state[field], missed: state.missed, sleptMs: state.sleptMs }),
    migrations: Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, migrationFrom(at + 1)])),
    ...changes as {}
  })
}

export const sleeping: Definition = {
  lifetime: { roomMs: 60 * dayMs, seatMs: 30 * dayMs },
  Effect: Schema.Int,
  timers: { turn: (state, ctx) => ctx.emit(++state.missed) },
  onWake: (state, sleptMs) => void (state.sleptMs += sleptMs)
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
export const visit = (room: string, name: string, played: typeof Play.Type) =>
  Effect.scoped(Effect.gen(function*() {
    const held = yield* (yield* GameClient).take(RoomId.make(room), player(name))
    yield* held.action!(playing(played))
    return { seat: held.seat, ...yield* viewOf(room) }
  }))

/** Like `visit`, but stays. Returns the fiber that ends with the error that ends the seat. */
export const stay = Effect.fnUntraced(function*(room: string, name: string, points: number) {
  const held = yield* (yield* GameClient).take(RoomId.make(room), player(name))
  yield* held.action!(playing({ points }))
  return { held, ended: Fiber.join(yield* Effect.fork(Effect.flip(Stream.runDrain(held.seats)))) }
})
