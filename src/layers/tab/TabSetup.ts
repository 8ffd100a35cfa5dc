/** What a tab's node was started with. All of its layers can read it. */
import { Context, type Effect } from "effect"
import type { Facts } from "../../core/tab/Joining.ts"
import type { ReplicaCount } from "../../core/tab/ReplicaCount.ts"
import type { Invitation } from "../../protocol/Invitation.ts"
import type { Visitor } from "../../protocol/Party.ts"
import type { Timeouts } from "../../services/node/ClusterConfig.ts"
import type { NodeLocks } from "../../services/tab/Pairing.ts"
import type { Store } from "./Store.ts"

interface WaitHooks {
  /** Whether the transport is still connecting to other nodes. A returning tab then waits for them. */
  readonly isConnecting?: (() => boolean) | undefined
  /** Whether the player has chosen, since the last call, to continue without the absent players. */
  readonly takeChoice?: (() => boolean) | undefined
  /** Called whenever the wait changes. */
  readonly onWait?: ((wait: Pick<Facts, "absent" | "isReconnecting" | "isWeak">) => void) | undefined
}

export interface Setup extends WaitHooks {
  /** The invitation at the start. See `InvitationChanges`. */
  readonly invitation: Invitation
  /** Whether this tab created the invitation. Any other tab waits for a host, unless it has the match stored. */
  readonly isFounder: boolean
  /** See `RulesId`. */
  readonly fingerprint?: string | undefined
  /** The hash of the built rules. */
  readonly codeHash?: string | undefined
  /** The start of the node's name. */
  readonly label: string
  readonly replicas?: ReplicaCount | undefined
  readonly timeouts?: Partial<Timeouts> | undefined
  /** What this tab says of its player at first. */
  readonly visitor?: Visitor | undefined
  /** Called whenever a value changes. `standing` is `waiting` while the tab knows of no room. */
  readonly onParty?:
    | ((facts: Pick<Facts, "lacksRules" | "migrationFailure" | "party" | "standing">) => void)
    | undefined
  /** Records that the node has moved to this invitation, so that it starts with it next time. It may be repeated. */
  readonly saveMove?: ((invitation: Invitation) => Effect.Effect<unknown>) | undefined
  /** Belongs to this node alone. */
  readonly store: Store
  /** Browsers offer locks only over HTTPS and on localhost. */
  readonly locks?: NodeLocks | undefined
  /** What the page has been told. `learn` changes it. */
  readonly facts: () => Facts
  readonly learn: (news: Partial<Facts>) => void
}

export class TabSetup extends Context.Tag("hostless/tab/TabSetup")<TabSetup, Setup>() {}
