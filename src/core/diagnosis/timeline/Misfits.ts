/** Finds recorded actions that never reach the present rules, so that their silence is not taken for a fix. */
import type { Receipt } from "../../../protocol/Action.ts"
import { isAction, notAnAction } from "../../room/Actions.ts"
import type { Event } from "../../room/Room.ts"
import type { AnyRules } from "../../room/Rules.ts"

/** Skips actions that are marked as refused already. */
export const misfitsIn = (rules: AnyRules, event: Event | null | undefined): Receipt["refusals"] =>
  event?._tag !== "actions" ?
    [] :
    event.actions.flatMap((action, index) =>
      isAction(rules, action) || event.failed?.some(([at]) => at === index) ? [] : [[index, notAnAction] as const]
    )
