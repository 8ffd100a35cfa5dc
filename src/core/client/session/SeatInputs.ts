/**
 * Keeps a client's input ledger in step with its views. Inputs are numbered from the seat's ack, resent to each new
 * host and rebased when another lineage wins.
 */
import type { SeatId } from "../../../protocol/Ids.ts"
import { inputsPerMessageMax } from "../../../protocol/Limits.ts"
import * as InputLedger from "../../room/InputLedger.ts"
import { continues, type ReceivedView } from "./Views.ts"

export interface SeatInputs {
  readonly seat: SeatId
  /** The latest view received, or null. */
  readonly newest: ReceivedView | null
  /** Null until a view contains the seat. */
  readonly ledger: InputLedger.Ledger | null
}

/**
 * `none`: the view lacks the seat. `adopted`: it is the first view with the seat. `rebased`: another lineage won, and
 * numbering restarts from its ack. For the others, see `InputLedger.Verdict`.
 */
export type Hearing = "none" | "adopted" | "rebased" | InputLedger.Verdict

export const of = (seat: SeatId): SeatInputs => ({ seat, newest: null, ledger: null })

/** Processes the seat's ack in a newer view. */
export const viewed = (inputs: SeatInputs, shown: ReceivedView): readonly [inputs: SeatInputs, hearing: Hearing] => {
  const [ledger, hearing] = heard(inputs, shown)
  return [{ ...inputs, newest: shown, ledger }, hearing]
}

const heard = (
  { ledger, newest, seat }: SeatInputs,
  { epoch, view }: ReceivedView
): readonly [ledger: InputLedger.Ledger | null, hearing: Hearing] => {
  const acknowledged = view.acks[seat]
  const known = ledger !== null && epoch !== newest?.epoch ? InputLedger.sendAgain(ledger) : ledger
  if (acknowledged === undefined) return [known, "none"]
  if (known === null) return [InputLedger.make(inputsPerMessageMax, acknowledged), "adopted"]
  if (newest === null) return InputLedger.acknowledge(known, acknowledged)
  // Two copies of a host give their histories the same lineage, and only the ack shows that the other one has won.
  const isSetBack = acknowledged[0] < known.acknowledged[0]
  if (isSetBack || !continues(newest.view, view)) return [InputLedger.rebase(known, acknowledged), "rebased"]
  return InputLedger.acknowledge(known, acknowledged)
}
