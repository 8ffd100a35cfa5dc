// Prints a node's role whenever it has a peer and a running game.
import { Console, Effect } from "effect"
import { NodeStatus } from "hostless/services"

export const report = Effect.flatMap(NodeStatus, ({ status }) => status).pipe(
  Effect.flatMap(({ clock, peers, role }) =>
    peers.length === 1 && clock > 0 ? Console.log(`${role} with one peer`) : Effect.void
  ),
  Effect.delay("100 millis"),
  Effect.forever
)
