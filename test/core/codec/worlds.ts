/** Collections of every kind, and seeded edits to them. */
import { Schema } from "effect"
import { source } from "../../../src/core/data/Random.ts"

export type Roll = (below: number) => number

export const rollOf = (seed: number): Roll => {
  const chance = source(seed)
  return (below) => Math.floor(chance() * below)
}

export interface Kind {
  readonly Entry: Schema.Schema.AnyNoContext
  readonly make: (roll: Roll) => unknown
  readonly change: (entry, roll: Roll) => unknown
}

const place = { x: Schema.Int, y: Schema.Number }
const placed = (roll: Roll) => ({ x: roll(2_000), y: roll(8_000) / 4 })
const stepped = (entry, roll: Roll) => ({ ...entry, x: entry.x + 1 + roll(3), y: entry.y - roll(9) / 4 })

export const kinds = {
  things: {
    Entry: Schema.Struct({ id: Schema.Int, ...place }),
    make: (roll) => ({ id: roll(1e8), ...placed(roll) }),
    change: stepped
  },
  units: {
    Entry: Schema.Struct({ ...place, callSign: Schema.String }),
    make: (roll) => ({ ...placed(roll), callSign: `unit ${roll(1e8)}` }),
    change: stepped
  },
  particles: { Entry: Schema.Struct(place), make: placed, change: stepped },
  slots: {
    Entry: Schema.NullOr(Schema.Struct({ id: Schema.Int, count: Schema.Int })),
    make: (roll) => roll(4) === 0 ? null : { id: roll(9), count: 1 },
    change: (slot) => ({ id: slot?.id ?? 0, count: (slot?.count ?? 0) + 1 })
  },
  rows: {
    Entry: Schema.Array(Schema.Int),
    make: (roll) => Array.from({ length: 2 + roll(3) }, () => roll(2_000)),
    change: (row, roll) => row.with(0, row[0] + 1 + roll(3))
  },
  numbers: { Entry: Schema.Int, make: (roll) => roll(4_000), change: (value) => value + 1 },
  floats: { Entry: Schema.Number, make: (roll) => roll(1e6) / 7, change: (value) => Math.fround(value + 0.3) },
  tiles: { Entry: Schema.Int, make: (roll) => roll(10) === 0 ? roll(4) : 0, change: (value) => value + 1 },
  flags: { Entry: Schema.Boolean, make: (roll) => roll(2) === 0, change: (value) => !value },
  words: { Entry: Schema.String, make: (roll) => `w${roll(1e8)}`, change: (value) => `${value}!` }
} satisfies Record<string, Kind>

type List = ReadonlyArray<unknown>
type Edit = (list: List, roll: Roll, kind: Kind) => List

const relocated = (list: List, roll: Roll, length: number): List => {
  const from = roll(list.length - length)
  return list.toSpliced(from, length).toSpliced(roll(list.length - length), 0, ...list.slice(from, from + length))
}

/** Edits whose size does not depend on the list's. */
export const small = {
  insert: (list, roll, { make }) => list.toSpliced(roll(list.length + 1), 0, make(roll)),
  remove: (list, roll) => list.toSpliced(roll(list.length), 1),
  change: (list, roll, { change }) => {
    const chosen = roll(list.length)
    return list.map((entry, at) => at === chosen ? change(entry, roll) : entry)
  },
  move: (list, roll) => relocated(list, roll, 1),
  slide: (list, roll, { make }) => [...list.slice(1), make(roll)],
  swapWithLast: (list, roll) => list.toSpliced(roll(list.length), 1, list.at(-1)).slice(0, -1),
  removeBlock: (list, roll) => list.toSpliced(roll(list.length), list.length >> 3),
  moveBlock: (list, roll) => relocated(list, roll, list.length >> 3)
} satisfies Record<string, Edit>

export const large = {
  changeAll: (list, roll, { change }) => list.map((entry) => change(entry, roll)),
  changeSome: (list, roll, { change }) => list.map((entry) => roll(4) === 0 ? change(entry, roll) : entry),
  copy: (list) => JSON.parse(JSON.stringify(list)),
  shuffle: (list, roll) =>
    list.map((entry) => ({ entry, rank: roll(1e6) })).toSorted((a, b) => a.rank - b.rank).map(({ entry }) => entry),
  repeat: (list, roll) => list.toSpliced(roll(list.length), 0, ...list.slice(0, 3)),
  resize: (list, roll, { make }) => Array.from({ length: roll(9) ** 2 }, (_, at) => list[at] ?? make(roll))
} satisfies Record<string, Edit>

const edits: ReadonlyArray<Edit> = [...Object.values(small), ...Object.values(large)]

const edited = (list: List, roll: Roll, kind: Kind): List =>
  Array.from({ length: roll(4) }).reduce<List>((now) => edits[roll(edits.length)]!(now, roll, kind), list)

const listOf = (kind: Kind): Kind => ({
  Entry: Schema.Array(kind.Entry),
  make: (roll) => large.resize([], roll, kind),
  change: (list, roll) => edited(list, roll, kind)
})

const recordOf = (kind: Kind, prefixes: ReadonlyArray<string>): Kind => {
  const pairs = listOf({
    ...kind,
    make: (roll) => [`${prefixes[roll(prefixes.length)]}${roll(999)}`, kind.make(roll)],
    change: ([key, entry], roll) => [key, kind.change(entry, roll)]
  })
  return {
    Entry: Schema.Record({ key: Schema.String, value: kind.Entry }),
    make: (roll) => Object.fromEntries(pairs.make(roll) as never),
    change: (record, roll) => Object.fromEntries(pairs.change(Object.entries(record), roll) as never)
  }
}

const parts = Object.entries<Kind>({
  ...Object.fromEntries(Object.entries(kinds).map(([name, kind]) => [name, listOf(kind)])),
  nested: listOf(listOf(kinds.tiles)),
  byName: recordOf(kinds.particles, ["", "e", "player "]),
  byNumber: recordOf(kinds.floats, [""]),
  untyped: { ...listOf(kinds.things), Entry: Schema.Unknown },
  bytes: {
    Entry: Schema.Uint8ArrayFromSelf,
    make: (roll) => Uint8Array.from({ length: 200 }, () => roll(256)),
    change: (bytes, roll) => Uint8Array.from(edited([...bytes], roll, kinds.numbers) as Array<number>)
  }
})

/** A struct with a collection of each kind. */
export const world: Kind = {
  Entry: Schema.Struct(Object.fromEntries(parts.map(([name, { Entry }]) => [name, Entry]))),
  make: (roll) => Object.fromEntries(parts.map(([name, { make }]) => [name, make(roll)])),
  change: (before, roll) => Object.fromEntries(parts.map(([name, { change }]) => [name, change(before[name], roll)]))
}
