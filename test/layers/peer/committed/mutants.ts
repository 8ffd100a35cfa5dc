/** The mutants of the rules that keep a committed game's nodes in agreement when its rules fail or change. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./verdicts.ts"

const mutant = (lacks: string, scenario: Scenario, caughtBy: RegExp, ...edits: Mutant["edits"]): Mutant<Scenario> => (
  { lacks, scenario, caughtBy, edits }
)

const core = "core/replication/committed/RecordedRooms.ts"
const [machine, vetting] = ["layers/peer/committed/RoomsMachine.ts", "layers/peer/committed/Vetting.ts"]
const earlier = "upgrade/committed/EarlierRooms.ts"
const change = "other rules keep a room, and continue it without the requests of the earlier ones"
const tip = "other rules take an earlier release's rooms only from the tip of the same commands"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "voiding a verdict on an outdated state",
    "a move that fails only on an outdated state is neither refused nor reported",
    /^diverged/,
    edit(core, "(this.changedAt.get(room) ?? this.allChangedAt) > asOf", "false")
  ),
  mutant(
    "limiting a verdict to the requests that were tried",
    "a verdict never covers a request that its node has not seen",
    /^diverged/,
    edit(core, "position > asOf && position < this.position", "false")
  ),
  mutant(
    "suspending a room that is held back",
    "a leader that holds a room back for a follower's loop accepts its suspension",
    /^stuck/,
    edit(vetting, "isHeld && drafts[0]!._tag !== \"suspended\"", "isHeld")
  ),
  mutant("hiding a room that other rules have run", change, /^shown/, edit(machine, "mayRun(this.own, state)", "true")),
  mutant(
    "ignoring the requests of other rules",
    change,
    /^diverged/,
    edit(core, `this.isInForce(rules) ? this.admit(node, request) : "nothing"`, "this.admit(node, request)")
  ),
  mutant(
    "voiding a change that was decided on outdated rules",
    "a leader that has missed a change of rules does not undo it",
    /^diverged/,
    edit(core, "request.follows !== reign.epoch", "false")
  ),
  mutant(
    "remembering a failed migration",
    "a failing migration strands one room, and runs once in a process",
    /^spread/,
    edit("games/Changes.ts", "known.input === inputOf(old)", "false")
  ),
  mutant(
    "storing the fragments of a command",
    "a large state takes effect whole, even through a snapshot, and later records are small",
    /^diverged/,
    edit(machine, "[...this.incomplete]", "[]")
  ),
  mutant(
    "closing the earlier part of a log",
    "no move of an earlier format is acknowledged once the switch has begun",
    /^diverged/,
    edit(machine, "!this.isClosed", "true")
  ),
  mutant(
    "leaving an earlier release's moves to their own rules",
    tip,
    /^diverged/,
    edit(earlier, "this.former !== null && ", "")
  ),
  mutant(
    "the check that a tip belongs to the log",
    tip,
    /^diverged/,
    edit(earlier, "a.every((byte, at) => byte === b[at])", "true")
  ),
  mutant(
    "suspending a looping room without a verdict",
    "a loop reaches no other node, although the log has moved on",
    /^spread/,
    edit(vetting, "halt !== null", "false")
  ),
  mutant(
    "blocking an unreadable room",
    "a stored room that cannot be read is kept, while the others play",
    /^replaced/,
    edit(vetting, "this.rooms.log()!.blocked.has(room)", "false")
  ),
  mutant(
    "stopping at an entry that cannot be decoded",
    "an entry that cannot be decoded is never proposed, and never skipped silently",
    /^Missing expected exception/,
    edit(machine, "readCommand(bytes)", "(readCommand(bytes) ?? { wishes: [] })")
  )
]
