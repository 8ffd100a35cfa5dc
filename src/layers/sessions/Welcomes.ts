/** A node's welcome. It changes during a deploy, and the clients that are connected then get it again. */
import { Effect, Option } from "effect"
import type { Resting } from "../../core/client/session/Pings.ts"
import { mayIdle } from "../../core/room/Stepless.ts"
import type { Deploy } from "../../protocol/Deploy.ts"
import { protocolVersion } from "../../protocol/Discovery.ts"
import type { ScreenMessage } from "../../protocol/Session.ts"
import type { ClusterView } from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { DiskHealth } from "../../services/storage/DiskHealth.ts"
import { type ClientSession, encode } from "./ClientSession.ts"
import type { Gate } from "./Gate.ts"
import { PageStore } from "./PageStore.ts"

const needingRules: ReadonlySet<ScreenMessage["_tag"]> = new Set(["find", "open", "join"])

/** Clients of 0.4.0 know only `gameVersion`. One that is older than theirs makes them try another node. */
const noVersion = 0

export const make = Effect.fnUntraced(function*(keptMs: number, offers: Gate["offers"], resting: Resting | null) {
  const [game, { cluster, invitation }, { name, peerId }] = yield* Effect.all([
    CurrentGame,
    ClusterConfig,
    NodeIdentity
  ])
  const [saves, links] = [(yield* PageStore) !== null, Option.getOrNull(yield* Effect.serviceOption(PeerLinks))]
  const isStored = saves || (yield* DiskHealth) !== null
  const { version } = game
  const turnedAway = new WeakSet<ClientSession>()
  let deploy: Deploy | undefined

  const send = (session: ClientSession, gameVersion: number): void =>
    session.send(encode({
      _tag: "welcome",
      version: protocolVersion,
      cluster,
      game: game.name,
      gameVersion,
      ...deploy && { deploy },
      tickRate: game.tickRate,
      peerId,
      name,
      seatKeptMs: keptMs,
      ...game.lifetime && { lifetimeMs: game.lifetime.roomMs },
      ...mayIdle(game) && { idles: true },
      ...session.isQuiet && { isQuiet: true },
      ...resting && !session.isTunnelled && { resting },
      lateLeaves: true,
      listsChanges: true,
      pingsInInputs: true,
      hasBots: game.bot !== undefined,
      isPrivate: invitation !== undefined,
      saves,
      ...isStored && { marksReigns: true },
      ...offers
    }))

  /** A gateway learns of an undo from its runners' handshakes. */
  const ofGateway = Effect.map(links?.peers ?? Effect.succeed([]), (runners): Deploy | undefined => {
    const undone = Math.max(...runners.map(({ undoes = 0 }) => undoes))
    return undone > version ? { version, inForce: version, undone } : undefined
  })

  return {
    greet: (session: ClientSession): void =>
      send(session, deploy === undefined ? version : deploy.inForce ?? noVersion),
    /** Whether the request is dropped, because the node lacks the rules in force. */
    turnsAway: (session: ClientSession, { _tag }: ScreenMessage): boolean => {
      if (deploy?.lacksRules !== true || !needingRules.has(_tag)) return false
      if (!turnedAway.has(session)) send(session, noVersion)
      turnedAway.add(session)
      return true
    },
    /** Returns whether the connected clients need the new welcome. */
    follow: (view: ClusterView): Effect.Effect<boolean> =>
      Effect.map(view.servers === undefined ? Effect.succeed(view.deploy) : ofGateway, (next) => {
        const before = deploy
        deploy = next
        return next?.lacksRules !== before?.lacksRules ||
          (next?.lacksRules === true && next.inForce !== before?.inForce)
      })
  }
})
