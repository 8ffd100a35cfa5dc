/** Applies committed entries to the state machine, deduplicated by a session table, and snapshots both together. */
import { Schema } from "effect"
import type { Entry, Snapshot } from "../../../core/raft/Entry.ts"
import { type Bounds, Sessions } from "../../../core/raft/Sessions.ts"
import { Count } from "../../../protocol/Ids.ts"
import { pack, unpack } from "../../../protocol/Msgpack.ts"
import { guard } from "../../../protocol/Validation.ts"
import type { BasicStateMachine } from "../../../services/consensus/StateMachine.ts"
import { parse } from "./Command.ts"
import type { CommittedWindow } from "./CommittedWindow.ts"
import type { ProposalWindow } from "./ProposalWindow.ts"

/** Receives notes: metadata that leaders append for the log's owner. Like a state machine, it must be deterministic. */
export interface Notes {
  /** `term` is the term of the leader that wrote the note. */
  readonly apply: (note: { readonly index: number; readonly term: number; readonly body: Uint8Array }) => void
  readonly snapshot: () => Uint8Array
  readonly restore: (snapshot: Uint8Array) => void
}

const nothing = new Uint8Array(0)

/** For a log that has no notes. */
const noNotes: Notes = { apply: () => {}, snapshot: () => nothing, restore: () => {} }

const Bytes = Schema.Uint8ArrayFromSelf
const Session = Schema.Tuple(Schema.String, Count, Schema.Array(Schema.Tuple(Count, Bytes)))
/** The sessions, the state machine's snapshot and the notes' snapshot. */
const isState = guard(Schema.Tuple(Schema.Array(Session), Bytes, Bytes))

/**
 * Decodes a snapshot, or returns null if it is invalid. An empty snapshot stands for the state before the first
 * command.
 */
export const decodeState = (bytes: Uint8Array) => {
  try {
    const state: unknown = unpack(bytes)
    return isState(state) ? state : null
  } catch {
    return null
  }
}

export class Applied {
  /** Index of the last applied entry. */
  index = 0
  /** Command bytes applied since the last snapshot was created or restored. */
  bytes = 0
  private sessions: Sessions<Uint8Array>

  constructor(
    private readonly machine: BasicStateMachine,
    private readonly bounds: Bounds,
    /** Both windows are notified of each applied command. */
    private readonly proposals: Pick<ProposalWindow, "opened" | "settled" | "unknownSession" | "restored">,
    private readonly committed: Pick<CommittedWindow, "add" | "addEntry">,
    private readonly notes: Notes = noNotes
  ) {
    this.sessions = new Sessions([], bounds)
  }

  apply(entry: Entry): void {
    this.index = entry.index
    if (entry._tag !== "command") return
    this.bytes += entry.data.length
    const command = parse(entry.data)
    if (command === null) return
    if (command._tag === "note") {
      return this.notes.apply({ index: entry.index, term: entry.term, body: command.body })
    }
    if (command._tag === "open") {
      this.sessions.open(String(entry.index))
      return this.proposals.opened(command.nonce, entry.index)
    }
    const { acknowledged, body, number, session } = command
    const numbered = { session: String(session), number, acknowledged }
    const admission = this.sessions.admit(numbered)
    switch (admission._tag) {
      case "new": {
        const result = this.machine.apply(body)
        this.sessions.settle(numbered, result)
        this.committed.addEntry(entry.index, entry.data, result)
        return this.proposals.settled(session, number, result)
      }
      case "repeated":
        return this.proposals.settled(session, number, admission.result)
      case "unknown-session":
        return this.proposals.unknownSession(session)
      case "acknowledged":
      case "too-far-ahead":
        return
    }
  }

  snapshot(): Uint8Array {
    this.bytes = 0
    return pack([this.sessions.plain(), this.machine.snapshot(), this.notes.snapshot()])
  }

  restore({ data, index }: Snapshot): void {
    const state = decodeState(data)
    if (state === null) throw new Error(`The Raft snapshot at index ${index} cannot be decoded.`)
    this.index = index
    this.bytes = 0
    const [sessions, machine, notes] = state
    this.sessions = new Sessions(sessions, this.bounds)
    this.machine.restore(machine)
    this.notes.restore(notes)
    this.committed.add({ _tag: "snapshot", index })
    this.proposals.restored(sessions)
  }
}
