/** A large game in which one object moves, one leaves and one arrives in each tick. It counts its validations. */
import { Schema } from "effect"
import { type AnyGame, game, withoutDraft } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

export const thing = (id: number) => ({ id, x: id * 37 % 1_000 })
export type Thing = ReturnType<typeof thing>

interface World {
  readonly tick: number
  readonly things: object
  readonly map: Uint8Array
}

/** Its `step` builds the next state itself, so that a test decides which objects keep their identity. */
export const worldOf = (kind: "list" | "record" = "list", size = 600) => {
  const counts = { checks: 0 }
  const Thing = Schema.Struct({ id: Schema.Int, x: Schema.Int }).pipe(Schema.filter(() => ++counts.checks > 0))
  const Things: Schema.Schema.AnyNoContext = kind === "list"
    ? Schema.Array(Thing)
    : Schema.Record({ key: Schema.String, value: Thing })
  const pack = (all: Array<Thing>) => kind === "list" ? all : Object.fromEntries(all.map((one) => [`t${one.id}`, one]))
  const listOf = (things: object): Array<Thing> => Array.isArray(things) ? things : Object.values(things)
  const step = ({ map, things, tick }: World): World => {
    const next = listOf(things).toSpliced(10, 1)
    next.push(thing(size + tick))
    next[50] = { ...next[50]!, x: tick }
    return { tick: tick + 1, things: pack(next), map }
  }
  const privateView = ({ things }: Pick<World, "things">, seat: number) =>
    pack(listOf(things).filter(({ id }) => id % 10 !== seat))
  const gameWith = (changes: Definition): AnyGame =>
    game({
      name: "world",
      tickRate: 10,
      State: Schema.Struct({ tick: Schema.Int, things: Things, map: Schema.Uint8ArrayFromSelf }),
      setup: () => (
        { tick: 0, things: pack(Array.from({ length: size }, (_, id) => thing(id))), map: new Uint8Array(4) }
      ),
      step: withoutDraft(step),
      View: Things,
      view: ({ things }) => things,
      PrivateView: Things,
      privateView,
      ...changes as {}
    })
  return { counts, game: gameWith({}), gameWith, privateView, step }
}
