import RAPIER from "@dimforge/rapier2d-deterministic-compat"
import { type Draft, game, Schema } from "hostless/games"

const tickRate = 30

const Ball = Schema.Struct({ handle: Schema.Number, x: Schema.Number, y: Schema.Number })
const State = Schema.Struct({
  world: Schema.Uint8ArrayFromSelf,
  balls: Schema.Record({ key: Schema.String, value: Ball })
})

/** Runs `change` on the restored world and stores the result. No Rapier object outlives the call. */
const withWorld = (state: Draft<typeof State.Type>, change: (world: RAPIER.World) => void) => {
  const world = RAPIER.World.restoreSnapshot(state.world)
  try {
    change(world)
    for (const ball of Object.values(state.balls)) Object.assign(ball, world.getRigidBody(ball.handle).translation())
    state.world = world.takeSnapshot()
  } finally {
    // WebAssembly memory is not garbage-collected.
    world.free()
  }
}

/** Each player kicks a ball around a box. */
export const Balls = game({
  name: "balls",
  tickRate,
  // Clients run Rapier too. To spare them that, replace this line with a `view` of the balls.
  prediction: true,
  State,
  Input: Schema.Literal(-1, 1),
  prepare: () => RAPIER.init(),
  setup: () => {
    const world = new RAPIER.World({ x: 0, y: -9.81 })
    world.timestep = 1 / tickRate
    for (const [x, y] of [[0, -15], [0, 15], [-15, 0], [15, 0]] as const) {
      world.createCollider(RAPIER.ColliderDesc.cuboid(10, 10).setTranslation(x, y))
    }
    const state = { world: world.takeSnapshot(), balls: {} }
    world.free()
    return state
  },
  join: (state, { seat }) =>
    withWorld(state, (world) => {
      const body = world.createRigidBody(RAPIER.RigidBodyDesc.dynamic().setTranslation(seat % 8 - 4, 0))
      world.createCollider(RAPIER.ColliderDesc.ball(0.5).setRestitution(0.7), body)
      state.balls[seat] = { handle: body.handle, x: 0, y: 0 }
    }),
  leave: (state, { seat }) =>
    withWorld(state, (world) => {
      world.removeRigidBody(world.getRigidBody(state.balls[seat]!.handle))
      delete state.balls[seat]
    }),
  step: (state, inputs) =>
    withWorld(state, (world) => {
      for (const { input, seat } of inputs) {
        world.getRigidBody(state.balls[seat]!.handle).applyImpulse({ x: input * 2, y: 4 }, true)
      }
      world.step()
    }),
  bot: ({ random }) => random() < 0.9 ? null : { input: random() < 0.5 ? -1 : 1 }
})
