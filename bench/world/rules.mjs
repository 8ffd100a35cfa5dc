/**
 * The world that both servers run. Its objects do not depend on the players, so a client can compute where they must be.
 * A row is a `Row` of src/programs/measure/bench/world/Rows.ts.
 */
export const tickRate = 20
/** The radius of sight. About 100 objects are within it, whatever the world's size. */
export const range = 500
const areaPerObject = 7_500
/** An object lives for this many ticks on average, and a moving one turns after `turnTicks`. */
const [lifeTicks, turnTicks] = [1_000, 16]
const playerSpeed = 8

/** 30 random bits. */
const noise = (a, b) => {
  const first = Math.imul(a ^ Math.imul(b + 1, 0x9e3779b1), 0x85ebca6b)
  const second = Math.imul(first ^ first >>> 15, 0xc2b2ae35)
  return (second ^ second >>> 13) >>> 2
}

export const isInRange = (a, b) => (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y) <= range * range

export const rulesOf = ({ movingPercent, objects }) => {
  const size = Math.round(Math.sqrt(objects * areaPerObject))
  const turnover = objects / lifeTicks
  const inside = (position) => Math.max(0, Math.min(size, position))
  const speed = (id, tick, axis) => noise(2 * id + axis, Math.floor((tick + id) / turnTicks)) % 13 - 6
  const thing = (id) => ({ id, x: noise(id, -2) % size, y: noise(id, -3) % size, kind: noise(id, -4) % 100 })
  const rules = {
    size,
    initial: () => Array.from({ length: objects }, (_, id) => thing(id)),
    moves: ({ kind }) => kind < movingPercent,
    nextX: ({ id, x }, tick) => inside(x + speed(id, tick, 0)),
    nextY: ({ id, y }, tick) => inside(y + speed(id, tick, 1)),
    /** The indexes of the objects that disappear in this tick, in descending order. */
    deaths: (tick) =>
      Array.from({ length: turnover }, (_, at) => (turnover - 1 - at) * lifeTicks + noise(tick, at) % lifeTicks),
    births: (tick) => Array.from({ length: turnover }, (_, at) => thing(objects + tick * turnover + at)),
    /** The nth player to join. */
    spawn: (nth) => ({ x: noise(nth, -5) % size, y: noise(nth, -6) % size, dx: 0, dy: 0 }),
    walk: (position, direction) => inside(position + direction * playerSpeed),
    /** The objects after this tick. Those that have not moved keep their identity. */
    advance: (things, tick) => {
      const next = things.map((one) =>
        rules.moves(one) ? { id: one.id, x: rules.nextX(one, tick), y: rules.nextY(one, tick), kind: one.kind } : one
      )
      for (const at of rules.deaths(tick)) next.splice(at, 1)
      next.push(...rules.births(tick))
      return next
    }
  }
  return rules
}

/** A checksum that does not depend on the objects' order. */
const checksum = (things) => things.reduce((sum, { id, kind, x, y }) => sum + noise(noise(noise(id, kind), x), y), 0)

/** Sums up what a client sees, so that it can be checked after the measurement. */
export const sightOf = (tick, { x, y }, players, things) => ({
  tick,
  x,
  y,
  arePlayersInRange: players.every((player) => isInRange(player, { x, y })),
  objects: things.length,
  checksum: checksum(things)
})

/** The sights that differ from the true world. */
export const wrongSights = (row, sights) => {
  const rules = rulesOf(row)
  let [things, tick] = [rules.initial(), 0]
  return sights.toSorted((a, b) => a.tick - b.tick).filter((sight) => {
    while (tick < sight.tick) things = rules.advance(things, tick++)
    if (!row.hasRange) return sight.checksum !== checksum(things)
    return !sight.arePlayersInRange || sight.checksum !== checksum(things.filter((one) => isInRange(one, sight)))
  })
}
