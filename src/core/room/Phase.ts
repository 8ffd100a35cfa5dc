/**
 * What a room allows at present. Six stored fields mark the reasons for which it is not simply running. They can overlap,
 * because a suspended room can close and a closing room can be sealed, and the room then allows only what each of them does.
 */
import type { RoomSnapshot } from "../../protocol/Event.ts"

export interface Phase {
  /** Its players are still in it, even if they have to wait. */
  readonly isOpen: boolean
  /** Its host may add events to its log. */
  readonly takesEvents: boolean
  /** It gets ticks, which acknowledge inputs and show that its host is alive. */
  readonly ticks: boolean
  /** Empty ticks may be counted instead of logged. */
  readonly maySkipTicks: boolean
  /** Its rules run, and its time passes. */
  readonly plays: boolean
  /** It belongs to the rules that have stored it. */
  readonly isOwned: boolean
  /** It needs no fix of the rules. */
  readonly isSound: boolean
}

export type Marks = Pick<RoomSnapshot, "closing" | "ended" | "paused" | "sealed" | "stranded" | "suspended">

const forbidden: ReadonlyArray<readonly [keyof Marks, ReadonlyArray<keyof Phase>]> = [
  // The inspector has stopped it.
  ["paused", ["plays", "maySkipTicks"]],
  // Its rules have failed.
  ["suspended", ["plays", "isSound"]],
  // It is over for its players, and waits for the handlers of its effects.
  ["closing", ["plays", "maySkipTicks", "ticks", "isOpen"]],
  // It has been given up to another version.
  ["sealed", ["plays", "maySkipTicks", "ticks", "takesEvents", "isOwned"]],
  // No migration leads from its state to these rules.
  ["stranded", ["plays", "maySkipTicks", "ticks", "takesEvents", "isOwned", "isSound"]],
  ["ended", ["plays", "maySkipTicks", "ticks", "takesEvents", "isOpen"]]
]

const running: Phase = {
  isOpen: true,
  takesEvents: true,
  ticks: true,
  maySkipTicks: true,
  plays: true,
  isOwned: true,
  isSound: true
}

const restricted = (marks: Marks): Phase => {
  const phase: Record<keyof Phase, boolean> = { ...running }
  for (const [mark, names] of forbidden) {
    if (marks[mark] === undefined || marks[mark] === false) continue
    for (const name of names) phase[name] = false
  }
  return phase
}

export const phaseOf = (marks: Marks): Phase => {
  const mark = marks.paused ?? marks.suspended ?? marks.closing ?? marks.sealed ?? marks.stranded
  return mark === undefined && !marks.ended ? running : restricted(marks)
}
