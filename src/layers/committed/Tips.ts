/**
 * Stores the state at the end of a committed game's log, its tip, together with the log. A later version of the game
 * cannot apply these entries, and any of them may have been acknowledged by another node. So a second state machine
 * applies entries as they are written, ahead of their commit. Nobody sees its states.
 */
import { Effect, type Scope } from "effect"
import { ageOf, compareAges } from "../../core/group/Carryover.ts"
import type { Entry, Snapshot, Stored } from "../../core/raft/Entry.ts"
import type { Bounds } from "../../core/raft/Sessions.ts"
import { type Age, Tip } from "../../protocol/Carryover.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { apart, organ } from "../../services/Organs.ts"
import type { RaftStorageError, RaftStorageService, StoredWrite } from "../../services/RaftStorage.ts"
import type { StateMachineService } from "../../services/StateMachine.ts"
import { Applied } from "../raft/Applied.ts"

/** A tip up to this size is part of every write. A larger one follows after a delay, or when the node stops. */
const promptBytesMax = 64 * 1024
/** The delay keeps large tips below this rate. */
const bytesPerMs = 1_024
/** How long a node that stops waits for its disk. */
const closeMs = 1_000

const read = bodyReader(Tip)

export const lastTipOf = ({ tip }: Pick<Stored, "tip">): Tip | null => tip === undefined ? null : read(tip)

/** Null unless the tip belongs to the log's last entry. */
export const tipOf = (stored: Stored): Tip | null => {
  const tip = lastTipOf(stored)
  return tip !== null && compareAges(tip.age, ageOf(stored)) === 0 ? tip : null
}

export interface Options {
  readonly machine: () => StateMachineService
  readonly sessions: Bounds
  readonly origin: Age | undefined
  readonly nowMs: () => number
}

const ignore = (): void => {}
const nobody = {
  opened: ignore,
  settled: ignore,
  unknownSession: ignore,
  restored: ignore,
  add: ignore,
  addEntry: ignore
}

/** Follows the writes to a log, and computes its tip on demand. */
export class TipMachine {
  snapshot: Snapshot
  entries: Array<Entry>
  /** The size of the last tip. */
  bytes = 0
  private ahead: { readonly applied: Applied; readonly machine: StateMachineService } | null = null

  constructor({ entries, snapshot }: Stored, private readonly options: Options) {
    this.snapshot = snapshot
    this.entries = entries.filter(({ index }) => index > snapshot.index)
  }

  /** Returns whether the end of the log has changed. */
  follow({ entries, keepTo, snapshot }: StoredWrite): boolean {
    const before = ageOf(this)
    if (keepTo < (this.ahead?.applied.index ?? 0)) this.ahead = null
    if (snapshot !== null) {
      // Nobody would supply a room that is blocked only in the second state machine.
      this.ahead = null
      this.snapshot = snapshot
      this.entries = this.entries.filter(({ index }) => index > snapshot.index)
    }
    while ((this.entries.at(-1)?.index ?? 0) > keepTo) this.entries.pop()
    for (const entry of entries) this.entries.push(entry)
    return compareAges(before, ageOf(this)) !== 0
  }

  /** Empty if the log cannot be applied. The node's own state machine reports that. */
  tip(): Pick<Stored, "tip"> {
    const { nowMs, origin } = this.options
    try {
      const { applied, machine } = this.ahead ??= this.restored()
      for (const entry of this.entries.slice(applied.index - this.snapshot.index)) applied.apply(entry)
      const tip: Tip = { age: ageOf(this), atMs: nowMs(), state: machine.snapshot(), ...(origin && { origin }) }
      this.bytes = tip.state.length
      return { tip: encodeBody(tip, "msgpack") }
    } catch {
      this.ahead = null
      return {}
    }
  }

  private restored(): NonNullable<TipMachine["ahead"]> {
    const machine = this.options.machine()
    const applied = new Applied(machine, this.options.sessions, nobody, nobody)
    if (this.snapshot.index > 0) applied.restore(this.snapshot)
    return { applied, machine }
  }
}

/** The same storage, which also keeps the tip up to date until the scope closes. */
export const keeping = Effect.fnUntraced(function*(
  storage: RaftStorageService,
  tips: TipMachine,
  isCurrent: boolean
): Effect.fn.Return<RaftStorageService["write"], RaftStorageError, Scope.Scope> {
  let isBehind = !isCurrent
  const overdue = Effect.unsafeMakeLatch(false)
  const inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)
  let hasFailed = false
  const store = (writes: ReadonlyArray<StoredWrite>) =>
    Effect.tapError(storage.write(writes), () => Effect.sync(() => hasFailed = true))

  const catchUp = inTurn(Effect.suspend(() => {
    overdue.unsafeClose()
    if (!isBehind || hasFailed) return Effect.void
    const write = { hardState: null, snapshot: null, keepTo: ageOf(tips)[1], entries: [], ...tips.tip() }
    return Effect.map(store([write]), () => void (isBehind = false))
  }))
  const withTip = (write: StoredWrite): StoredWrite => {
    if (!tips.follow(write)) return write
    isBehind = tips.bytes > promptBytesMax
    if (isBehind) overdue.unsafeOpen()
    return isBehind ? write : { ...write, ...tips.tip() }
  }

  yield* catchUp
  yield* Effect.addFinalizer(() => apart(Effect.timeout(catchUp, closeMs)))
  const later = Effect.suspend(() => Effect.delay(catchUp, tips.bytes / bytesPerMs))
  yield* organ("Raft log", Effect.forever(overdue.whenOpen(later)))
  return (writes) => inTurn(Effect.suspend(() => store(writes.map(withTip))))
})
