// Plays one room with the build in the given checkout, without sockets, and prints the microseconds of CPU time that each kind of
// event takes for its rule and the check of the new state. `run.mjs` starts it.
import { readFileSync } from "node:fs"
import { resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { z } from "zod"

const [checkout = ".", size, load, library = "effect"] = process.argv.slice(2)
const count = Number(size)
/** @param {string} path */
const built = (path) => import(pathToFileURL(resolve(checkout, path)).href)
const { exports } = JSON.parse(readFileSync(resolve(checkout, "package.json"), "utf8"))
/** @type {typeof import("../../src/entries/games.ts")} */
const { game, move, Schema } = await built(exports["./games"].default)
const Room = await built("dist/core/room/Room.js")
const { StateCheck, stateBytesMax } = await built("dist/core/host/faults/StateCheck.js")

const effectState = () => {
  const { Int } = Schema
  const Coordinate = Int.pipe(Schema.between(0, 999))
  const Unit = Schema.Struct({ id: Int, kind: Schema.String, x: Coordinate, y: Coordinate, hp: Int, owner: Int })
  return Schema.Struct({ turn: Int, units: Schema.Array(Unit) })
}

const zodState = () => {
  const Coordinate = z.int().min(0).max(999)
  const Unit = z.object({ id: z.int(), kind: z.string(), x: Coordinate, y: Coordinate, hp: z.int(), owner: z.int() })
  return z.object({ turn: z.int(), units: z.array(Unit) })
}

if (library !== "effect" && library !== "zod") throw new Error(`The library must be effect or zod, not ${library}.`)
const State = /** @type {ReturnType<typeof effectState>} */ (library === "zod" ? zodState() : effectState())

/** @param {{ x: number } | undefined} unit */
const advance = (unit) => unit && (unit.x = (unit.x + 1) % 1_000)

const rules = game({
  State,
  setup: () => ({
    turn: 0,
    units: Array.from(
      { length: count },
      (_, id) => ({ id, kind: "archer", x: id % 1_000, y: id % 997, hp: 10, owner: 1 })
    )
  }),
  step: (state) => {
    const turn = state.turn++ % 10
    for (const unit of state.units) if (unit.id % 10 === turn) advance(unit)
  },
  moves: {
    index: move(Schema.Int, (state, at) => void advance(state.units[at])),
    find: move(Schema.Int, (state, id) => void advance(state.units.find((unit) => unit.id === id))),
    shift: move(Schema.Int, (state) => void state.units.push(...state.units.splice(0, 1)))
  }
})

const node = "00000000-0000-4000-8000-000000000000"
const token = "a".repeat(32)
const check = new StateCheck(rules, stateBytesMax)
const tried = Object.create(rules, { confirmsStep: { value: check.confirms } })
/** @type {any} */
let state = null
/** @param {object} draft */
const apply = (draft) => {
  const before = state
  state = Room.apply(tried, before, Room.numbered(draft, before), { epoch: 1, host: node })
  check.check(state, before)
}
apply({ _tag: "opened", room: "bench", seed: 1, secret: token, dateMs: 0 })
apply({ _tag: "seated", seat: 1, tokenHash: token, profile: { name: "Ada", color: "#000000" }, node })

const next = () =>
  load === "tick" ? { _tag: "tick", inputs: [] } : {
    _tag: "actions",
    by: 1,
    actions: [{ move: load, arg: state.seq * 7_919 % count }],
    batch: { sender: token, number: state.seq }
  }

const cpuUs = () => {
  const { system, user } = process.cpuUsage()
  return system + user
}

/** @param {number} forUs */
const measure = (forUs) => {
  const startUs = cpuUs()
  let events = 0
  for (; cpuUs() - startUs < forUs; events += 10) for (let at = 0; at < 10; at++) apply(next())
  return (cpuUs() - startUs) / events
}

measure(700_000)
console.log(measure(600_000))
