/** The mutants of the rules that keep a committed game's nodes in agreement when its rules fail. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./verdicts.ts"

const mutant = (lacks: string, scenario: Scenario, caughtBy: RegExp, ...edits: Mutant["edits"]): Mutant<Scenario> => (
  { lacks, scenario, caughtBy, edits }
)

const [backlog, core] = ["core/committed/Backlog.ts", "core/CommittedRooms.ts"]
const [rooms, vetting] = ["layers/committed/Rooms.ts", "layers/committed/Vetting.ts"]
const alone = "a node that alone fails keeps what it misses, and takes the room from another"
const unreadable = "a stored room that cannot be read is kept, until another node supplies it"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "voiding a verdict on an outdated state",
    "a move that fails only on an outdated state is neither refused nor reported",
    /^diverged/,
    edit(backlog, "(this.changedAt.get(room) ?? this.allChangedAt) > asOf", "false")
  ),
  mutant(
    "limiting a verdict to the requests that were tried",
    "a verdict never covers a request that its node has not seen",
    /^diverged/,
    edit(backlog, "unseen < 0", "true")
  ),
  mutant(
    "keeping the steps that a blocked room misses",
    alone,
    /^diverged/,
    edit(core, "blockage.missed.push(step)", "")
  ),
  mutant(
    "the check that a supplied state is recent",
    "a state from before the failure is not taken",
    /^diverged/,
    edit(core, "asOf < blockage.since", "false")
  ),
  mutant(
    "suspending a looping room without a verdict",
    "a loop reaches no other node, although the log has moved on",
    /^spread/,
    edit(vetting, "halt !== null", "false")
  ),
  mutant(
    "blocking an unreadable room",
    unreadable,
    /^replaced/,
    edit(core, "this.setAside(one)", "this.states.delete(one.room)")
  ),
  mutant("storing an unreadable room", unreadable, /^replaced/, edit(rooms, "rooms.unreadable", "[]")),
  mutant(
    "waiting for every member before the switch",
    "entries from before the switch replay as they did",
    /^early/,
    edit(vetting, "this.group.isSupported()", "true")
  ),
  mutant(
    "stopping at an entry that cannot be decoded",
    "an entry that cannot be decoded is never proposed, and never skipped silently",
    /^Missing expected exception/,
    edit(rooms, "rooms.hasVerdicts || formatOfBody(bytes) >= verdictFormat", "false")
  )
]
