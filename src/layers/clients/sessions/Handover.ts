/** Closes the connections of a node that stops, at a pace at which other nodes can take their clients. */
import { Array as Arrays, Effect } from "effect"
import type { ClientSession } from "./ClientSession.ts"

const stepMs = 100
const clientsPerStep = 5
/** A group of this size is no load for another node. */
const clientsAtOnce = 32
/** More clients leave faster. With the rest of a shutdown, this fits into the 10 s that `docker stop` allows. */
const withinMs = 4_000

/** The clients of a room leave together, so that its match pauses only once. `sessions` may change meanwhile. */
export const handOver = Effect.fnUntraced(function*(sessions: ReadonlySet<ClientSession>, hasSuccessor: boolean) {
  const clock = yield* Effect.clock
  const beganAtMs = clock.unsafeCurrentTimeMillis()
  const byRoom = Object.values(Arrays.groupBy(sessions, ({ room }) => ` ${room}`))
  const clients = hasSuccessor ? byRoom.flat() : []
  const perStep = Math.max(clientsPerStep, clients.length * stepMs / withinMs)
  let steps = 0
  for (const [at, session] of clients.entries()) {
    // The steps follow the clock, so that an overloaded node still ends in time.
    const dueSteps = Math.ceil((at - clientsAtOnce) / perStep)
    if (dueSteps > steps) {
      steps = dueSteps
      yield* Effect.sleep(Math.min(stepMs, beganAtMs + steps * stepMs - clock.unsafeCurrentTimeMillis()))
    }
    if (sessions.has(session)) session.end("leaving")
  }
  for (const session of sessions) if (session.isOpen) session.end("leaving")
})
