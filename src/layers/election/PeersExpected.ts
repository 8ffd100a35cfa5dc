/** Lets a slow transport keep a starting node from electing itself before its peers are linked. */
import { Context } from "effect"

/** While this returns true, a node keeps listening for a host beyond `listenMs`. It must turn false eventually. */
export class PeersExpected extends Context.Reference<PeersExpected>()("hostless/PeersExpected", {
  defaultValue: (): () => boolean => () => false
}) {}
