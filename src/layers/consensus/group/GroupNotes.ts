/** The control entries in a group's log: its dissolution, its recoveries, its roster, and the latest note from the group's user. */
import { concatBytes } from "@noble/hashes/utils.js"
import { Schema } from "effect"
import { empty } from "../../../core/election/group/Roster.ts"
import { dissolvedMax, Roster } from "../../../protocol/Group.ts"
import { GroupId } from "../../../protocol/Ids.ts"
import { pack, unpack } from "../../../protocol/Msgpack.ts"
import type { Note } from "../../../services/consensus/RaftGroup.ts"
import type { Notes } from "../raft/Applied.ts"

const kindDissolved = 0
const kindNote = 1
const kindRecovered = 2
const kindContinued = 3
const kindRoster = 4

const entry = (kind: number, body: Uint8Array): Uint8Array => concatBytes(Uint8Array.of(kind), body)

export const dissolved = (into: GroupId): Uint8Array => entry(kindDissolved, new TextEncoder().encode(into))
/** The entry that marks this log as replacing group `from`, after an operator declared that group's majority lost. */
export const recovered = (from: GroupId): Uint8Array => entry(kindRecovered, new TextEncoder().encode(from))
/** The entry that starts the log of a match that has already been recovered this often. */
export const continued = (recoveries: number): Uint8Array => entry(kindContinued, pack(recoveries))
export const roster = (next: Roster): Uint8Array => entry(kindRoster, pack(next))
export const note = (body: Uint8Array): Uint8Array => entry(kindNote, body)

const decodeRoster = Schema.decodeUnknownSync(Roster)
const groupIn = (content: Uint8Array): GroupId => GroupId.make(new TextDecoder().decode(content))

type Plain = readonly [
  into: string | null,
  term: number,
  body: Uint8Array | null,
  recoveries: number,
  recovered: ReadonlyArray<string>,
  roster: Roster
]

export class GroupNotes implements Notes {
  /** The group that this one has dissolved into. */
  into: GroupId | null = null
  note: Note | null = null
  /** How many times an operator has recovered this group without a majority. */
  recoveries = 0
  /** The groups that those recoveries replaced. Only the most recent are kept. */
  recovered: ReadonlyArray<GroupId> = []
  roster: Roster = empty

  readonly apply: Notes["apply"] = ({ body, term }) => {
    const content = body.subarray(1)
    if (body[0] === kindNote) this.note = { term, body: content }
    // Only the first dissolve entry counts.
    else if (body[0] === kindDissolved) this.into ??= groupIn(content)
    else if (body[0] === kindContinued) this.recoveries = unpack(content) as number
    else if (body[0] === kindRoster) this.roster = decodeRoster(unpack(content))
    else if (body[0] === kindRecovered) {
      this.roster = { ...empty, servers: this.roster.servers }
      this.recoveries++
      this.recovered = [...this.recovered, groupIn(content)].slice(-dissolvedMax)
    }
  }

  readonly snapshot: Notes["snapshot"] = () =>
    pack(
      [
        this.into,
        this.note?.term ?? 0,
        this.note?.body ?? null,
        this.recoveries,
        this.recovered,
        this.roster
      ] satisfies Plain
    )

  readonly restore: Notes["restore"] = (snapshot) => {
    if (snapshot.length === 0) return
    // Snapshots from earlier releases lack the last fields.
    const [into, term, body, recoveries = 0, recovered = [], roster = empty] = unpack(snapshot) as Plain
    this.roster = decodeRoster(roster)
    this.recoveries = recoveries
    this.recovered = recovered.map((group) => GroupId.make(group))
    this.into = into === null ? null : GroupId.make(into)
    this.note = body === null ? null : { term, body }
  }
}
