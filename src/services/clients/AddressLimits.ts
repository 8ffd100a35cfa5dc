/**
 * Per-address quotas at a node, so that one address cannot use up its capacity. An IPv6 /64 counts as one address, and
 * the node's own machine is exempt. With `Accounts`, the defaults hold for each account, and an address has a higher
 * ceiling. A value that you set holds for both.
 */
import { Context } from "effect"

export interface PerAddress {
  /**
   * Connected browser pages and thin clients.
   * @default 16
   */
  readonly screens: number
  /**
   * Seats, including those kept for players who have just disconnected.
   * @default 8
   */
  readonly seats: number
  /**
   * Open, listed rooms that the address has created or taken over.
   * @default 4
   */
  readonly rooms: number
  /**
   * Open rooms with a code, and those of quick match.
   * @default 16, or `rooms` if that is set
   */
  readonly unlisted?: number
  /**
   * Unfinished matches that first fell asleep within the last day.
   * @default 64
   */
  readonly sleeping?: number
  /**
   * Bots that players have added.
   * @default 8
   */
  readonly bots?: number
  /**
   * Idle connections, which are only waiting for the address's next message. A new one evicts the oldest.
   * @default 16, or the address's limit of `screens` if that is higher
   */
  readonly idle: number
  /**
   * Linked nodes, including the nodes whose links they relay.
   * @default 32
   */
  readonly links: number
  /** The quotas that the operator has set, if the others are defaults. */
  readonly explicit?: Partial<PerAddress>
}

/** The default quotas. */
export const usual: PerAddress = { screens: 16, seats: 8, rooms: 4, idle: 16, links: 32 }

/** This node's per-address quotas. Provide it to override the defaults. */
export class AddressLimits extends Context.Reference<AddressLimits>()("hostless/AddressLimits", {
  defaultValue: (): PerAddress => usual
}) {}
