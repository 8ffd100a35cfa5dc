/** A ledger game that needs bandwidth, and a record of how fresh each player's picture is. */
import { Schema } from "effect"
import type { Room } from "../../../../src/browser/client/index.ts"
import { type AnyGame, type Context, type Draft, game, move, Random } from "../../../../src/entries/games.ts"
import type { World } from "../evenings/World.ts"

const State = Schema.Struct({
  notes: Schema.Array(Schema.Int),
  tick: Schema.Int,
  blob: Schema.Uint8ArrayFromSelf,
  /** Replaced in every tick. */
  noise: Schema.Uint8ArrayFromSelf
})
export type Heavy = typeof State.Type

const Note = Schema.Struct({
  note: Schema.Int,
  /** Only makes the move large. */
  pad: Schema.optional(Schema.String),
  blob: Schema.optional(Schema.Int),
  noise: Schema.optional(Schema.Int)
})

export const bytesOf = (seed: number, length: number): Uint8Array => {
  const random = Random.source(seed)
  return new Uint8Array(length).map(() => random() * 256)
}

/** A move may set the size of `blob`, which never changes, and of `noise`. With a `tickRate` of 0, there is no `step`. */
export const heavy = (tickRate = 10): AnyGame =>
  game({
    name: "heavy",
    players: { max: 32 },
    State,
    Event: Schema.Int,
    setup: (): Heavy => ({ notes: [], tick: 0, blob: new Uint8Array(0), noise: new Uint8Array(0) }),
    moves: {
      note: move(Note, (state: Draft<Heavy>, { blob, noise, note }, ctx: Context) => {
        state.notes.push(note)
        if (blob !== undefined) state.blob = bytesOf(1, blob)
        if (noise !== undefined) state.noise = bytesOf(2, noise)
        ctx.announce(note)
      })
    },
    ...tickRate > 0 && {
      tickRate,
      step: (state: Draft<Heavy>) => {
        state.noise = bytesOf(state.tick, state.noise.length)
        state.tick++
      }
    }
  } as never)

/** What the players are shown. A view's age counts from when anybody first saw its tick. */
export class Freshness {
  private readonly firstMs = new Map<number, number>()

  constructor(private readonly world: World) {}

  /** Returns a function that gives the worst figures since its last call. */
  watch(room: Room) {
    const { firstMs, world } = this
    let worst = { ageMs: 0, gapMs: 0, epochs: new Set<number>(), statuses: new Set<string>(), wasWeak: false }
    let [shownAtMs, shown] = [world.nowMs, -1]
    room.subscribe(({ connection, view }) => {
      const { tick } = view as Heavy
      worst.epochs.add(connection.epoch)
      worst.statuses.add(connection.status)
      worst.wasWeak ||= connection.isWeak === true
      if (tick === shown) return
      if (!firstMs.has(tick)) firstMs.set(tick, world.nowMs)
      worst.ageMs = Math.max(worst.ageMs, Math.round(world.nowMs - firstMs.get(tick)!))
      worst.gapMs = Math.max(worst.gapMs, Math.round(world.nowMs - shownAtMs))
      ;[shownAtMs, shown] = [world.nowMs, tick]
    })
    return () => {
      const { epochs, statuses, ...rest } = worst
      worst = { ageMs: 0, gapMs: 0, epochs: new Set(), statuses: new Set(), wasWeak: false }
      const gapMs = Math.max(rest.gapMs, Math.round(world.nowMs - shownAtMs))
      return { ...rest, gapMs, epochs: [...epochs], statuses: [...statuses] }
    }
  }
}
