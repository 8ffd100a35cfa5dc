/** Partial partitions: cuts that the cluster must serve through, however long they last. */
import type { Chance } from "../time/Chance.ts"

type Direction = readonly [from: number, to: number]

/** Machines are given by index: first the runners, then the gateways. */
export interface Partition {
  /** Nothing arrives in these directions. */
  readonly directions: ReadonlyArray<Direction>
  /** The runners that cannot reach the database. */
  readonly fromDatabase?: ReadonlyArray<number>
  /** The runners that cannot serve, and must leave the registry. All others must be in it and ready. */
  readonly outside?: ReadonlyArray<number>
}

export interface Sizes {
  readonly runners: number
  readonly gateways: number
}

/** Both directions between `one` and each of `others`. */
export const between = (one: number, others: ReadonlyArray<number>): ReadonlyArray<Direction> =>
  others.flatMap((other): ReadonlyArray<Direction> => [[one, other], [other, one]])

const range = (from: number, count: number): ReadonlyArray<number> =>
  Array.from({ length: count }, (_, at) => from + at)

/** Cuts as many links as possible: those that remain form a random tree. Gateways have no links to each other. */
const allButTree = (chance: Chance, { gateways, runners }: Sizes): ReadonlyArray<Direction> => {
  const all = range(0, runners + gateways)
  const part = [...all]
  const links = range(0, runners).flatMap((one) => all.slice(one + 1).map((other): Direction => [one, other]))
  return chance.shuffled(links).filter(([one, other]) => {
    const kept = part[one]!
    const merged = part[other]!
    for (const machine of all) if (part[machine] === merged) part[machine] = kept
    return kept === merged
  })
}

/** Returns a random partition and the name of its shape. There must be at least two runners. */
export const random = (chance: Chance, sizes: Sizes): readonly [shape: string, partition: Partition] => {
  const [runner = 0, ...others] = chance.shuffled(range(0, sizes.runners))
  const gateways = chance.shuffled(range(sizes.runners, sizes.gateways))
  const from = (machines: ReadonlyArray<number>) => machines.map((machine): Direction => [runner, machine])
  /** Cuts each link in one direction or in both. */
  const cut = (links: ReadonlyArray<Direction>): Partition => ({
    directions: links.flatMap(([a, b]) => chance.pick<ReadonlyArray<Direction>>([[[a, b]], [[b, a]], between(a, [b])]))
  })
  const shapes = {
    "from-gateways": () => cut(from(gateways)),
    "from-one-gateway": () => cut(from(gateways.slice(0, 1))),
    "from-one-runner": () => cut(from(others.slice(0, 1))),
    "from-runners": () => cut(from(others)),
    tree: () => cut(allButTree(chance, sizes)),
    "from-machines": () => ({ ...cut(from([...others, ...gateways])), outside: [runner] }),
    "from-database": () => ({ directions: [], fromDatabase: [runner], outside: [runner] })
  }
  const [shape, make] = chance.pick(Object.entries(shapes))
  return [shape, make()]
}
