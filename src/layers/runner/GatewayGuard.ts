/** A gateway without `onAuth` would admit everybody, so a runner that has the hook does not serve it. */
import { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ShardMessageOf } from "../../protocol/Shards.ts"
import { Accounts } from "../../services/clients/Accounts.ts"
import type { Post } from "../cluster/Post.ts"

const warning = "Refusing a gateway that admits everybody: this runner has onAuth. Start it with the same --server."

const refusal = { _tag: "lobby", rooms: [], gateways: [], problem: "paused", needsAccounts: true } as const

/** Returns a function that checks a gateway's greeting, and answers it if the gateway is refused. */
export const make = Effect.fnUntraced(function*(post: Post) {
  const hasAccounts = (yield* Accounts) !== null
  const logged = new Set<PeerId>()
  return (gateway: PeerId, { accounts }: ShardMessageOf<"gateway">): boolean => {
    if (!hasAccounts || accounts === true) return true
    for (const peer of logged) if (!post.health.has(peer)) logged.delete(peer)
    if (!logged.has(gateway)) post.run(Effect.annotateLogs(Effect.logError(warning), { gateway }))
    logged.add(gateway)
    post.send(gateway, refusal)
    return false
  }
})
