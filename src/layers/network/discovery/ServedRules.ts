import { Context } from "effect"
import type { RulesId } from "../../../protocol/RulesId.ts"

/** The rules for which this node announces that it serves light clients. Only a tab has any. */
export class ServedRules extends Context.Reference<ServedRules>()("hostless/ServedRules", {
  defaultValue: (): RulesId | null => null
}) {}
