import { Context } from "effect"
import type { Moment } from "../../../core/election/bully/State.ts"

/** What an election between tabs has to know about their light clients, which take no part in it. */
export class LightClients extends Context.Reference<LightClients>()("hostless/LightClients", {
  defaultValue: (): Pick<Moment, "lightClientsAt" | "unseenEpoch"> => ({})
}) {}
