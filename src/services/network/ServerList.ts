/** A thin client's list of known servers. */
import { Context, type Effect } from "effect"
import type { Place } from "../Discovery.ts"
import { DetailedError } from "../node/DetailedError.ts"

/** The search for servers could not start. `detail` says why and what to do. */
export class ServerListError extends DetailedError<ServerListError>()("ServerListError", {}) {}

export interface Servers {
  /** The addresses of recently seen servers and of those configured manually. */
  readonly places: Effect.Effect<ReadonlyArray<Place>>
  /** Adds the addresses that a server reported, including its own. They expire unless they are reported again. */
  readonly learn: (places: ReadonlyArray<Place>) => Effect.Effect<void>
}

export class ServerList extends Context.Tag("hostless/ServerList")<ServerList, Servers>() {}
