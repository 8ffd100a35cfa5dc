/** Validates a client's inputs and forwards them to its seat. */
import type { Effect } from "effect"
import { uncheckable } from "../../core/data/ClientValues.ts"
import { withoutCause } from "../../core/data/text/Disclosure.ts"
import * as Boundary from "../../core/host/sequencer/Boundary.ts"
import { markChecked, notBeforeSeen, type Timed } from "../../core/host/sequencer/Inputs.ts"
import { fingerprintOf } from "../../core/room/InputLedger.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { Inputs } from "../../protocol/Session.ts"
import type { queued } from "../queues/HandleEach.ts"
import { shortcutOf } from "../queues/Shortcuts.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

const areConsecutive = (inputs: ReadonlyArray<NumberedInput>): boolean =>
  inputs.every(([number], index) => number === inputs[0]![0] + index && number > 0)

/** The inputs before the first invalid one, in normal form, and the message that refuses that one. */
const validateInputs = ({ game, logFault }: Dependencies, inputs: ReadonlyArray<NumberedInput>) => {
  const valid: Array<NumberedInput> = []
  for (const [number, input] of inputs) {
    const checked = Boundary.unchangedInput(game.Input, input)
    if (typeof checked === "string") {
      const isFault = checked.startsWith(uncheckable("input"))
      if (isFault) logFault(checked)
      const detail = isFault ? withoutCause(checked) : checked
      const refusal = encode({ _tag: "input-refused", number, fingerprint: fingerprintOf(input), detail })
      return { valid, refusal }
    }
    valid.push([number, checked.value])
  }
  return { valid, refusal: null }
}

/** The ticks to forward. Only a game with `prediction` uses them. */
const ticksFor = (game: Timed, { feed, roundTripMs }: ClientSession, ticks: ReadonlyArray<number> | undefined) =>
  game.prediction ? ticks?.map(notBeforeSeen(game, feed?.newest?.view.clock ?? 0, roundTripMs)) : undefined

interface Dependencies {
  readonly game: AnyGame
  readonly submit: Effect.Effect.Success<ReturnType<typeof queued>>
  readonly countRejection: () => void
  /** Receives what a filter of the `Input` schema has thrown. */
  readonly logFault: (problem: string) => void
}

/** Returns false if the message breaks the protocol. */
export const forward = (
  deps: Dependencies,
  session: ClientSession,
  { epoch, inputs, ticks }: typeof Inputs.Type
): boolean => {
  const { countRejection, game, submit } = deps
  const { feed, seating } = session
  if (seating === null) return true
  // These inputs were numbered in an older epoch, possibly in another lineage. The client resends them once it sees
  // the new epoch.
  if (feed !== null && feed.newest !== null && epoch < feed.newest.epoch) return true
  if (!areConsecutive(inputs) || (ticks ?? inputs).length !== inputs.length) return false
  const { refusal, valid } = validateInputs(deps, inputs)
  // A mistake in the game's own client causes this, so the client learns the field and stays connected.
  if (refusal !== null) {
    countRejection()
    session.send(refusal)
  }
  if (valid.length === 0) return true
  if (!seating.audit.sent(valid)) return false
  markChecked(valid, game.Input)
  const named = ticksFor(game, session, ticks?.slice(0, valid.length))
  // An input must not overtake the same client's earlier requests.
  if (!submit.isIdle() || !shortcutOf(seating.held.input)(valid, named)) submit(seating.held.input(valid, named))
  return true
}
