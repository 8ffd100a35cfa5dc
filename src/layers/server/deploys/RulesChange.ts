/** Turns a room that other rules have run into the entry with which this runner continues it. */
import { Effect } from "effect"
import { describe } from "../../../core/host/RulesId.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Change from "../../../games/Change.ts"
import type { EventOf } from "../../../protocol/Event.ts"
import type { ReignCause, ReignRef } from "../../../protocol/Reign.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import type { RoomContext } from "../rooms/HostedRoom.ts"

export interface RulesContext extends RoomContext {
  readonly rules: RulesId
  /** The event with which this runner continues a room. */
  readonly reigned: (state: RoomState, reign: ReignRef, cause: ReignCause) => Omit<EventOf<"reigned">, "seq">
}

/** Null if the room needs no change. */
export const decide = (
  { game, rules, wallMs }: RulesContext,
  state: RoomState,
  mayUndo: (version: number) => boolean = () => false
): Change.Change | null => Change.decide(game, state, { rules, atMs: wallMs(), mayUndo, newSecret: freshSecret })

export const entryOf = (context: RulesContext, change: Change.Change, reign: ReignRef, cause: ReignCause): RoomState =>
  Change.entryOf(change, context.reigned(change.state, reign, cause))

export const log = ({ rules }: RulesContext, { _tag, from, old: { room, seq } }: Change.Change): Effect.Effect<void> =>
  _tag !== "updated"
    ? Effect.void
    : from.version < rules.version
    ? Effect.annotateLogs(Effect.logInfo("room migrated"), { room, from: from.version, to: rules.version, seq })
    : Effect.annotateLogs(Effect.logInfo("room updated"), { room, from: describe(from), to: describe(rules), seq })
