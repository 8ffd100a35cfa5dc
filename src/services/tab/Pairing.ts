/** What the parts of a node share about its pair (see `core/tab/pair/Member`). They are built separately, and each sets its own. */
import { Context, Effect, type Scope } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Membership, WitnessRequest } from "../../protocol/Pair.ts"

/** The ways to the other member that need no link with it. */
export interface Outside {
  /** The runs of the witnesses that are connected. */
  readonly witnesses: () => ReadonlyArray<string>
  readonly tell: (request: WitnessRequest) => void
  /** Names a pair in the goodbye that the page sends when it closes. */
  readonly will: (id: string | null) => void
}

export interface OutsideListener {
  /** A grant or a goodbye has named this pair. */
  readonly freed: (id: string) => void
  readonly witnessConnected: () => void
}

/** What a browser knows of the nodes in its tabs. */
export interface NodeLocks {
  readonly hold: (self: PeerId) => Effect.Effect<unknown, never, Scope.Scope>
  /** Completes when the node stops, if it runs in this browser now. Otherwise it never does. */
  readonly death: (peer: PeerId) => Effect.Effect<void>
}

export class PairingState {
  /** Whether the operator of a Node process has chosen to continue without the pair. */
  isRecovering = false
  /** Set by the meeting. */
  outside: Outside | null = null
  /** Set by the engine, as is the next. */
  listener: OutsideListener | null = null
  /** Whether this node may claim a reign, or keep the one that it has. */
  mayHost: () => boolean = () => this.membership?._tag === "alone"
  /** Set by a tab, as are the next four. Whether a player has chosen to continue without the pair. */
  isChosen: () => boolean = () => false
  /** Whether the match was left, and some of its players are not back yet. */
  awaitsPlayers: () => boolean = () => false
  isExcluded: (peer: PeerId) => boolean = () => false
  death: NodeLocks["death"] = () => Effect.never
  onMembers: (members: ReadonlyArray<PeerId>) => void = () => {}

  /** `membership` is what the node has stored, or null if it has never been in a match that has a pair. */
  constructor(
    public membership: Membership | null,
    private readonly write: (membership: Membership) => Effect.Effect<void> = () => Effect.void
  ) {}

  /** A match that is new, or from before there were pairs, gets its first member from the election. */
  get isOpen(): boolean {
    return this.membership === null || this.isRecovering || this.isChosen()
  }

  get partner(): PeerId | null {
    return this.membership?._tag === "paired" ? this.membership.other : null
  }

  save(membership: Membership): Effect.Effect<void> {
    this.isRecovering = false
    return Effect.map(this.write(membership), () => void (this.membership = membership))
  }
}

/** Null unless the node plays with tabs and needs no majority. */
export class Pairing extends Context.Reference<Pairing>()("hostless/Pairing", {
  defaultValue: (): PairingState | null => null
}) {}
