/** A large game in which one object moves, one leaves and one arrives in each tick. It counts its validations. */
import { Schema } from "effect"
import { type AnyGame, define } from "../../../../src/entries/games.ts"

export const thing = (id: number) => ({ id, x: id * 37 % 1_000 })
export type Thing = ReturnType<typeof thing>

export const worldOf = (kind: "list" | "record" = "list", size = 600) => {
  const counts = { checks: 0 }
  const Thing = Schema.Struct({ id: Schema.Int, x: Schema.Int }).pipe(Schema.filter(() => ++counts.checks > 0))
  const Things: Schema.Schema.AnyNoContext = kind === "list"
    ? Schema.Array(Thing)
    : Schema.Record({ key: Schema.String, value: Thing })
  const pack = (all: Array<Thing>) => kind === "list" ? all : Object.fromEntries(all.map((one) => [`t${one.id}`, one]))
  const listOf = (things: object): Array<Thing> => Array.isArray(things) ? things : Object.values(things)
  const game: AnyGame = define({
    name: "world",
    version: 1,
    tickRate: 10,
    seats: { min: 1, max: 8 },
    State: Schema.Struct({ tick: Schema.Int, things: Things, map: Schema.Uint8ArrayFromSelf }),
    initial: () => (
      { tick: 0, things: pack(Array.from({ length: size }, (_, id) => thing(id))), map: new Uint8Array(4) }
    ),
    step: ({ map, things, tick }) => {
      const next = listOf(things).toSpliced(10, 1)
      next.push(thing(size + tick))
      next[50] = { ...next[50]!, x: tick }
      return { tick: tick + 1, things: pack(next), map }
    },
    View: Things,
    view: ({ things }) => things,
    PrivateView: Things,
    privateView: ({ things }, seat) => pack(listOf(things).filter(({ id }) => id % 10 !== seat))
  })
  return { counts, game }
}
