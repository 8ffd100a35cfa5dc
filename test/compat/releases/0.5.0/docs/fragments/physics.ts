import RAPIER from "@dimforge/rapier2d-deterministic-compat"
import { Schema } from "effect"
import { define } from "hostless/games"

const tickRate = 30

const Ball = Schema.Struct({ handle: Schema.Number, x: Schema.Number, y: Schema.Number })
const State = Schema.Struct({
  world: Schema.Uint8ArrayFromSelf,
  balls: Schema.Record({ key: Schema.String, value: Ball })
})
type State = typeof State.Type

/** Runs `change` on the restored world and returns the next state. No Rapier object outlives the call. */
const withWorld = (state: State, change: (world: RAPIER.World) => State["balls"]): State => {
  const world = RAPIER.World.restoreSnapshot(state.world)
  try {
    const balls = Object.entries(change(world)).map(([seat, { handle }]) => {
      const { x, y } = world.getRigidBody(handle).translation()
      return [seat, { handle, x, y }]
    })
    return { world: world.takeSnapshot(), balls: Object.fromEntries(balls) }
  } finally {
    // WebAssembly memory is not garbage-collected.
    world.free()
  }
}

/** Each player kicks a ball around a box. */
export const Balls = define({
  name: "balls",
  version: 1,
  tickRate,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  // Clients run Rapier too. Without this line they get only the view.
  prediction: true,
  State,
  Input: Schema.Literal(-1, 1),
  prepare: () => RAPIER.init(),
  initial: (): State => {
    const world = new RAPIER.World({ x: 0, y: -9.81 })
    world.timestep = 1 / tickRate
    for (const [x, y] of [[0, -15], [0, 15], [-15, 0], [15, 0]] as const) {
      world.createCollider(RAPIER.ColliderDesc.cuboid(10, 10).setTranslation(x, y))
    }
    const state = { world: world.takeSnapshot(), balls: {} }
    world.free()
    return state
  },
  join: (state, seat) =>
    withWorld(state, (world) => {
      const body = world.createRigidBody(RAPIER.RigidBodyDesc.dynamic().setTranslation(seat % 8 - 4, 0))
      world.createCollider(RAPIER.ColliderDesc.ball(0.5).setRestitution(0.7), body)
      return { ...state.balls, [seat]: { handle: body.handle, x: 0, y: 0 } }
    }),
  leave: (state, seat) =>
    withWorld(state, (world) => {
      const { [seat]: ball, ...others } = state.balls
      if (ball !== undefined) world.removeRigidBody(world.getRigidBody(ball.handle))
      return others
    }),
  step: (state, inputs) =>
    withWorld(state, (world) => {
      for (const { input, seat } of inputs) {
        world.getRigidBody(state.balls[seat]!.handle).applyImpulse({ x: input * 2, y: 4 }, true)
      }
      world.step()
      return state.balls
    }),
  view: ({ balls }) => Object.fromEntries(Object.entries(balls).map(([seat, { x, y }]) => [seat, { x, y }])),
  outcome: () => ({ standings: [], winner: null, over: false }),
  bot: {
    start: null,
    think: (_view, _seat, memory, random) =>
      ({ input: random() < 0.9 ? null : random() < 0.5 ? -1 : 1, memory }) as const
  }
})
