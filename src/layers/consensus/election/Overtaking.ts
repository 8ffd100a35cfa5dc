/**
 * A host's first COORDINATOR can overtake the news that its link is up, and the election then ignores it. The host does not
 * repeat it to a restarted node, whose heartbeats already report that reign, so it must be delivered again.
 */
import type { Input, State } from "../../../core/election/bully/State.ts"
import { equals } from "../../../protocol/Reign.ts"

/** Creates a function that takes each input, and returns the inputs to apply in its place. */
export const make = (): (input: Input, state: State) => ReadonlyArray<Input> => {
  let early: Extract<Input, { readonly _tag: "received" }> | null = null
  return (input, { accepted, peers }) => {
    if (input._tag === "received" && !peers.has(input.from)) {
      if (input.message._tag === "coordinator" && equals(input.message.reign, accepted)) early = input
    } else if (input._tag === "up" && early?.from === input.peer) {
      const inputs = [input, early]
      early = null
      return inputs
    }
    return [input]
  }
}
