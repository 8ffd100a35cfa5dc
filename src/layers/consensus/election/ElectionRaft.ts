/** The Raft election. The leader of a group hosts, and is never preempted. */
import { Layer } from "effect"
import { Election } from "../../../services/Election.ts"
import * as RaftDriver from "./RaftDriver.ts"

/** Provides `Election` on top of a `RaftGroup`. */
export const layer = Layer.scoped(Election, RaftDriver.make("raft"))
