/** The invariants of an election's state. They hold after every step, whatever the inputs. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { livePeers, type State } from "./State.ts"

/** Describes each violated invariant. */
export const invariants = (state: State): ReadonlyArray<string> => {
  const { accepted, believed, highest, peers, self } = state
  const broken: Array<string> = []
  const must = (holds: boolean, what: string): unknown => holds || broken.push(what)
  must(!peers.has(self), "a node is not its own peer")
  must(accepted === null || highest >= accepted.epoch, "the accepted reign's epoch has been seen")
  must(accepted === null || believed >= accepted.epoch, "the accepted reign's epoch is believed")
  inPhase(state, must)
  return broken
}

const inPhase = (state: State, must: (holds: boolean, what: string) => unknown): void => {
  const { accepted, highest, peers, phase, self } = state
  const knows = (id: PeerId): boolean => peers.has(id)
  const isOwnReign = accepted !== null && accepted.host === self
  switch (phase._tag) {
    case "following":
      must(
        accepted !== null && !isOwnReign && !state.void,
        "a follower has accepted another node's reign, which is still valid"
      )
      break
    case "electing":
    case "awaiting":
      // The textbook algorithm also waits for the host that it has lost.
      must(
        state.options.textbook === true || livePeers(state).some((id) => id > self),
        "a node waits only while a higher peer is alive"
      )
      break
    case "claiming":
      must(
        phase.reign.host === self && phase.reign.epoch <= highest,
        "a claim names this node as host, and its epoch has been seen"
      )
      must(accepted === null || phase.reign.epoch > accepted.epoch, "a claim's epoch is above the accepted one")
      must([...phase.holding.keys()].every(knows), "only known peers are recorded as following other hosts")
      break
    case "hosting":
      must(isOwnReign, "a host has accepted its own reign")
      break
    case "handing":
      must(isOwnReign && knows(phase.to), "a host hands its own reign to a peer")
      break
    case "yielding":
      must(isOwnReign && knows(phase.to.host), "a host yields its own reign to a peer's")
      break
    case "verifying":
      must(isOwnReign && [...phase.missing].every(knows), "a host verifies its own reign with peers")
      break
    case "listening":
    case "waiting":
      break
  }
}
