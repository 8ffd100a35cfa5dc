/** The engines that a tab can run. A Worker that is built for one ordering leaves the other engine out. */
import { Layer } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import type { RaftStorageError } from "../../services/consensus/RaftStorage.ts"
import * as EngineBully from "../peer/engine/EngineBully.ts"
import * as EngineRaftLog from "../peer/engine/EngineRaftLog.ts"
import type { Store } from "./Store.ts"
import * as StoredGroup from "./StoredGroup.ts"

type Services = Extract<
  Layer.Layer.Success<typeof EngineBully.layer>,
  Layer.Layer.Success<ReturnType<typeof EngineRaftLog.layer>>
>

export type TabEngine = (
  game: AnyGame,
  store: Store
) => Layer.Layer<Services, RaftStorageError, Layer.Layer.Context<typeof EngineBully.layer>>

const tick: TabEngine = () => EngineBully.layer

export const committed: TabEngine = (game, store) =>
  Layer.provide(EngineRaftLog.layer(EngineRaftLog.forPlayers), StoredGroup.layer(store, game))

export const either: TabEngine = (game, store) => (game.ordering === "committed" ? committed : tick)(game, store)
