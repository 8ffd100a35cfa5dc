/**
 * Makes commands take effect exactly once, however often they are proposed (dissertation, 6.3). Each proposer has a
 * session and numbers its commands from 1. The state machine consults this table before applying a command, and caches
 * the results that may be requested again. The table is part of the replicated state and is included in snapshots.
 */

/** A command's session header. `acknowledged` is the number up to which the proposer has received all results. */
export interface Numbered {
  readonly session: string
  readonly number: number
  readonly acknowledged: number
}

export type Admission<Result> =
  /** Apply the command now and store its result with `settle`. */
  | { readonly _tag: "new" }
  /** It was applied before, with this result. */
  | { readonly _tag: "repeated"; readonly result: Result }
  /** It was applied before, and its proposer has the result. */
  | { readonly _tag: "acknowledged" }
  /** The session was never opened or has been evicted, so it is unknown whether the command was applied. */
  | { readonly _tag: "unknown-session" }
  /** The session has more unacknowledged results than can be stored. */
  | { readonly _tag: "too-far-ahead" }

/** The table as plain data, least recently used session first. */
export type Plain<Result> = ReadonlyArray<
  readonly [session: string, acknowledged: number, results: ReadonlyArray<readonly [number: number, result: Result]>]
>

interface Session<Result> {
  acknowledged: number
  readonly results: Map<number, Result>
}

export interface Bounds {
  /** Beyond this, the least recently used session is evicted. Must be the same on all nodes. */
  readonly sessionsMax: number
  /** The maximum number of stored results per session. Must be the same on all nodes. */
  readonly resultsMax: number
}

const defaults: Bounds = { sessionsMax: 1_024, resultsMax: 64 }

export class Sessions<Result> {
  /** Least recently used first. */
  private readonly sessions: Map<string, Session<Result>>
  /** The most recently used session, which need not be moved when it is used again. */
  private lastUsed: string | null = null

  constructor(plain: Plain<Result> = [], private readonly bounds: Bounds = defaults) {
    this.sessions = new Map(
      plain.map(([session, acknowledged, results]) => [session, { acknowledged, results: new Map(results) }])
    )
  }

  /** Opens a session, or refreshes an existing one. */
  open(id: string): void {
    this.use(id, this.sessions.get(id) ?? { acknowledged: 0, results: new Map() })
    if (this.sessions.size > this.bounds.sessionsMax) this.sessions.delete(this.sessions.keys().next().value!)
  }

  close(id: string): void {
    if (id === this.lastUsed) this.lastUsed = null
    this.sessions.delete(id)
  }

  /** Decides what to do with a committed command. */
  admit({ acknowledged, number, session: id }: Numbered): Admission<Result> {
    const session = this.sessions.get(id)
    if (session === undefined) return { _tag: "unknown-session" }
    this.use(id, session)
    if (number <= session.acknowledged) return { _tag: "acknowledged" }
    this.acknowledge(session, Math.min(acknowledged, number - 1))
    if (session.results.has(number)) return { _tag: "repeated", result: session.results.get(number)! }
    if (number > session.acknowledged + this.bounds.resultsMax) return { _tag: "too-far-ahead" }
    return { _tag: "new" }
  }

  /** Stores the result of a command that was admitted as new. */
  settle({ number, session }: Pick<Numbered, "session" | "number">, result: Result): void {
    this.sessions.get(session)?.results.set(number, result)
  }

  plain(): Plain<Result> {
    return [...this.sessions].map(([id, { acknowledged, results }]) => [id, acknowledged, [...results]])
  }

  private use(id: string, session: Session<Result>): void {
    if (id === this.lastUsed) return
    this.lastUsed = id
    this.sessions.delete(id)
    this.sessions.set(id, session)
  }

  private acknowledge(session: Session<Result>, to: number): void {
    if (to <= session.acknowledged) return
    session.acknowledged = to
    for (const number of session.results.keys()) if (number <= to) session.results.delete(number)
  }
}
