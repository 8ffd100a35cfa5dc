/** Validates a client's inputs and forwards them to its seat. */
import type { Effect, Schema } from "effect"
import { fingerprintOf } from "../../core/InputLedger.ts"
import * as Boundary from "../../core/sequencer/Boundary.ts"
import { notBeforeSeen, type Timed } from "../../core/sequencer/Inputs.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { Inputs } from "../../protocol/Session.ts"
import type { queued } from "../queues/HandleEach.ts"
import { shortcutOf } from "../queues/Shortcuts.ts"
import { encode, type Screen } from "./Screen.ts"

const areConsecutive = (inputs: ReadonlyArray<NumberedInput>): boolean =>
  inputs.every(([number], index) => number === inputs[0]![0] + index && number > 0)

/** The inputs before the first invalid one, in normal form, and the message that refuses that one. */
const validateInputs = (Input: Schema.Schema.AnyNoContext, inputs: ReadonlyArray<NumberedInput>) => {
  const valid: Array<NumberedInput> = []
  for (const [number, input] of inputs) {
    const checked = Boundary.unchangedInput(Input, input)
    if (typeof checked === "string") {
      const refusal = encode({ _tag: "input-refused", number, fingerprint: fingerprintOf(input), detail: checked })
      return { valid, refusal }
    }
    valid.push([number, checked.value])
  }
  return { valid, refusal: null }
}

/** The ticks to forward. A game without `prediction` may share a cluster with older releases, which refuse them. */
const ticksFor = (game: Timed, { feed, roundTripMs }: Screen, ticks: ReadonlyArray<number> | undefined) =>
  game.prediction ? ticks?.map(notBeforeSeen(game, feed?.newest?.view.clock ?? 0, roundTripMs)) : undefined

interface Dependencies {
  readonly game: AnyGame
  readonly submit: Effect.Effect.Success<ReturnType<typeof queued>>
  readonly countRejection: () => void
}

/** Returns false if the message breaks the protocol. */
export const forward = (
  { countRejection, game, submit }: Dependencies,
  screen: Screen,
  { epoch, inputs, ticks }: typeof Inputs.Type
): boolean => {
  const { feed, seating } = screen
  if (seating === null) return true
  // These inputs were numbered in an older epoch, possibly in another lineage. The client resends them once it sees
  // the new epoch.
  if (feed !== null && feed.newest !== null && epoch < feed.newest.epoch) return true
  if (!areConsecutive(inputs) || (ticks ?? inputs).length !== inputs.length) return false
  const { refusal, valid } = validateInputs(game.Input, inputs)
  // A mistake in the game's own client causes this, so the client learns the field and stays connected.
  if (refusal !== null) {
    countRejection()
    screen.send(refusal)
  }
  if (valid.length === 0) return true
  if (!seating.audit.sent(valid)) return false
  const named = ticksFor(game, screen, ticks?.slice(0, valid.length))
  // An input must not overtake the same client's earlier requests.
  if (!submit.isIdle() || !shortcutOf(seating.held.input)(valid, named)) submit(seating.held.input(valid, named))
  return true
}
