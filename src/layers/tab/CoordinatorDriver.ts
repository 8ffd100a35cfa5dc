/** Puts a replica's standing on its card, and runs the `Coordinator` on the replica whose turn it is. */
import { Effect, Layer } from "effect"
import { isSame } from "../../core/host/RulesId.ts"
import { slackWithin } from "../../core/network/routes/Patience.ts"
import { Coordinator } from "../../core/tab/roles/Coordinator.ts"
import { wantedBy } from "../../core/tab/roles/Fitness.ts"
import { Lag } from "../../core/tab/roles/Lag.ts"
import type { Card } from "../../protocol/Card.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { compare } from "../../protocol/Reign.ts"
import { Election } from "../../services/Election.ts"
import { GameServer } from "../../services/GameServer.ts"
import { Replica } from "../../services/host/Replica.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { paced } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { supervised } from "../../services/node/Supervisor.ts"
import { heldRooms } from "../clients/RoomAccess.ts"
import { queued } from "../network/queues/HandleEach.ts"
import { inline } from "../network/queues/Subscribers.ts"
import { Directory, linkedCards } from "./Directory.ts"
import { offerAgainMs } from "./HostPreference.ts"
import { TabLinks } from "./TabLinks.ts"

const checkEveryMs = { busy: 200, idle: 500 }
const withoutHost = { host: undefined, holdsMatch: undefined, isBehind: undefined, plan: undefined }

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const [election, detector, server, replica] = yield* Effect.all([
    Election,
    FailureDetector,
    GameServer,
    Replica
  ])
  // A promotion takes several exchanges.
  const slackMs = 4 * slackWithin((yield* ClusterConfig).suspectAfterMs)
  const [directory, links, clock] = yield* Effect.all([Directory, TabLinks, Effect.clock])
  const { id: self, rules } = directory.own()
  const lag = new Lag()
  let coordinator = null as Coordinator | null
  let offeredAtMs = -Infinity

  /** Null unless this tab coordinates. */
  const situationUnder = Effect.fnUntraced(function*(host: PeerId, hasRooms: boolean) {
    if (host !== self && links.peer(host)?.knowsLight !== false) return null
    const all = [directory.own(), ...linkedCards(directory)]
    const wanted = wantedBy(all)
    if (wanted === Infinity || !replica.update().hasRules) return null
    // The card of a replica that has closed lingers while one that has crashed still vouches for it.
    const isGone = ({ holdsMatch, id }: Card): boolean => holdsMatch === true && id !== self && !links.peer(id)
    const cards = all.filter((card) => isSame(card.rules, rules) && !isGone(card))
    const health = [...(yield* detector.health).values()]
    const heard = new Set([self, ...health.flatMap(({ peerId, state }) => state === "up" ? peerId : [])])
    const holders = cards.filter((card) => card.role === "replica" && card.host === host && heard.has(card.id))
      .flatMap(({ holdsMatch, id }) => holdsMatch || !hasRooms ? id : [])
    // A Node process knows nothing of roles, so the tab with the lowest id acts for it.
    if (host !== self && holders.sort()[0] !== self) return null
    const followers = host === self ? [self, ...yield* server.followers] : holders
    const inStep = new Set(holders.filter((id) => followers.includes(id)))
    const silentMs = new Map(health.map((peer) => [peer.peerId, peer.silentMs]))
    return { host, cards, wanted, heard, silentMs, inStep, overloaded: yield* detector.tooSlow }
  })

  const look = Effect.gen(function*() {
    const rooms = yield* heldRooms(replica)
    const { reign, role } = election.now()
    const nowMs = Monotonic.nowMs(clock)
    const holdsMatch = reign !== null && rooms.some((room) => compare(room.reign, reign) === 0)
    lag.look(role === "peer" && holdsMatch ? detector.heldCounts() : null, nowMs)
    if (role === "electing" || reign === null) return directory.set(withoutHost)
    directory.set({ host: reign.host, holdsMatch, isBehind: lag.isBehind || undefined })
    const situation = yield* situationUnder(reign.host, rooms.length > 0)
    if (situation === null) {
      coordinator = null
      return directory.set({ plan: undefined })
    }
    coordinator ??= new Coordinator(slackMs)
    const { handOverTo, ...plan } = coordinator.step(situation, nowMs)
    directory.set({ plan: plan.promoted.length + plan.demoted.length > 0 ? plan : undefined })
    if (handOverTo === null || nowMs - offeredAtMs < offerAgainMs) return
    if (yield* server.handOver(handOverTo)) offeredAtMs = nowMs
  })

  yield* Effect.addFinalizer(() => Effect.sync(() => directory.set(withoutHost)))
  const submit = yield* queued("roles", 1)
  const lookSoon = (): void => submit(look)
  yield* directory.watch(lookSoon)
  yield* election.watch(inline(lookSoon))
  yield* supervised("roles", paced(checkEveryMs.busy, checkEveryMs.idle, Effect.sync(lookSoon)))
}))
