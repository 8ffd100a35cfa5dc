/** Runs `core/tab/pair/Member` in an engine. */
import { Effect, Encoding, FiberHandle, Mailbox } from "effect"
import { areNarrow } from "../../../core/election/health/Congestion.ts"
import { defaults } from "../../../core/election/health/Timeouts.ts"
import { rankOf } from "../../../core/tab/HostChoice.ts"
import { Member, type Output, type Situation } from "../../../core/tab/pair/Member.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, ref } from "../../../protocol/Reign.ts"
import type { ElectionService } from "../../../services/Election.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import type { PeerHealth } from "../../../services/network/FailureDetector.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { paced, tabIdleMs } from "../../../services/node/Activity.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import type { PairingState } from "../../../services/tab/Pairing.ts"
import { inline } from "../../network/queues/Subscribers.ts"
import type { HostContext, PairHooks } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

interface Engine {
  readonly election: ElectionService
  /** Lets a sync that waits for this node's right to continue go on. */
  readonly resume: Effect.Effect<unknown>
  /** Shows all clients what they may see now. */
  readonly showAll: (hosting: Hosting) => Effect.Effect<unknown>
}

type Step = (member: Member, now: Situation) => void

const lookEveryMs = 100
const looking: Step = () => {}

const isWell = ({ isCongested, isNarrow, state }: PeerHealth): boolean => state === "up" && !isCongested && !isNarrow

/** Whether this node's own network seems to be at fault. With a single peer there is no telling, and the witness decides. */
const isCutOff = (health: ReadonlyMap<PeerId, PeerHealth>, cutOffMs: number): boolean =>
  areNarrow(health.values(), 2) || (cutOffMs > 0 && health.size > 1 && ![...health.values()].some(isWell))

/** What a host knows of its followers. */
const followersOf = (
  { detector, hosting, store }: HostContext,
  health: ReadonlyMap<PeerId, PeerHealth>
): Pick<Situation, "candidates" | "followers" | "isUnfit" | "mark"> => {
  const followers = hosting?.followers
  const isUnfit = (peer: PeerId): boolean => {
    const { leaving = true, tab } = health.get(peer) ?? {}
    return leaving || tab === "suspending" || detector.storers().get(peer) === false || followers!.lacksAny(peer)
  }
  const rank = (peerId: PeerId): number => rankOf({ peerId, tab: health.get(peerId)!.tab ?? null, isOverloaded: false })
  const rttMs = (peer: PeerId): number => health.get(peer)!.rttMs ?? Number.MAX_SAFE_INTEGER
  return {
    followers: [...followers?.peers ?? []],
    isUnfit,
    candidates: () => {
      const able = (followers?.inStep(store) ?? []).filter((peer) => !isUnfit(peer))
      const fast = able.filter((peer) => health.get(peer)!.isNarrow !== true)
      return (fast.length > 0 ? fast : able).sort((a, b) => rank(b) - rank(a) || rttMs(a) - rttMs(b))
    },
    mark: (peer) => {
      const tips = store.ids().map((room) => [room, store.get(room)!.state.seq] as const)
      return () => tips.every(([room, seq]) => store.get(room) === undefined || followers!.heldBy(peer, room) >= seq)
    }
  }
}

/** The node gives its consent when the scope closes. */
export const start = Effect.fnUntraced(
  function*(context: HostContext, pairing: PairingState, { election, resume, showAll }: Engine) {
    const { config, detector, links, self } = context
    const [queues, randomBytes, { ranMs }] = yield* Effect.all([MessageQueues, SecureRandom, Stalls])
    const watching = yield* FiberHandle.make()
    const slackMs = Math.max(0, config.suspectAfterMs - defaults.suspectAfterMs)
    const member = new Member(self, pairing.membership, () => Encoding.encodeHex(randomBytes(16)), slackMs)
    const steps = yield* Mailbox.make<Step>()
    const post = (step: Step = looking): void => void steps.unsafeOffer(step)
    let awaited: Extract<Output, { readonly _tag: "await" }>["partner"] = "barred"

    const situation = Effect.map(Effect.all([detector.health, detector.cutOffMs]), ([health, cutOffMs]): Situation => {
      const { reign, role } = election.now()
      return {
        nowMs: ranMs(),
        role,
        reign: reign && ref(reign),
        hasBegun: context.hosting?.hasBegun === true && equals(context.hosting.reign, reign),
        isUp: (peer) => health.get(peer)?.state === "up",
        isExcluded: (peer) => pairing.isExcluded(peer),
        isChosen: pairing.isOpen,
        isCutOff: isCutOff(health, cutOffMs),
        witnesses: pairing.outside?.witnesses() ?? [],
        ...followersOf(context, health)
      }
    })

    const carryOut = (output: Output): Effect.Effect<unknown> =>
      Effect.suspend((): Effect.Effect<unknown> => {
        const { hosting } = context
        switch (output._tag) {
          case "store":
            return pairing.save(output.membership)
          case "send":
            return links.send(output.to, "pair", output.message)
          case "witness":
            return Effect.succeed(pairing.outside?.tell(output.request))
          case "will":
            return Effect.succeed(pairing.outside?.will(output.id))
          case "watch":
            return FiberHandle.run(
              watching,
              Effect.map(pairing.death(output.other), () => post((one) => one.freed(output.id)))
            )
          case "members":
            pairing.isRecovering = false
            return Effect.succeed(pairing.onMembers(output.members))
          case "await":
            awaited = output.partner
            if (hosting === null || !(hosting.running || hosting.hasBegun)) return Effect.void
            hosting.followers.partner = awaited
            return showAll(hosting)
          case "entitled":
            return Effect.zipRight(election.paired!.claim(member.partedFrom), resume)
          case "resign":
            return election.paired!.resign
        }
      })

    const take = Effect.fnUntraced(function*(step: Step) {
      const now = yield* situation
      step(member, now)
      member.look(now)
      for (const output of member.outputs.splice(0)) yield* carryOut(output)
    }, Effect.uninterruptible)

    if (member.membership?._tag === "alone") awaited = null
    pairing.mayHost = () => member.mayHost && pairing.membership?._tag !== "out"
    pairing.listener = {
      freed: (id) => post((one) => one.freed(id)),
      witnessConnected: () => post((one) => one.reconnected())
    }
    yield* Effect.addFinalizer(() => {
      pairing.listener = null
      member.leave()
      return Effect.forEach(member.outputs.splice(0), carryOut)
    })
    yield* supervised("the pair", repeatedly(Effect.flatMap(Effect.orDie(steps.take), take)))
    const hear = Effect.map(queues.take("pair"), (all) => {
      for (const { from, message } of all) post((one, now) => one.receive(from, message, now))
    })
    yield* supervised("the pair's messages", repeatedly(hear))
    yield* supervised("the pair's timers", paced(lookEveryMs, tabIdleMs, Effect.sync(() => post())))
    yield* election.watch(inline(() => post()))
    yield* detector.watch(inline(() => post()))

    const isAlone = (): boolean =>
      member.membership?._tag === "alone" && pairing.membership?._tag === "alone" && awaited === null
    const hooks: PairHooks = {
      look: post,
      partner: () => pairing.partner,
      formerPartner: () => member.holdsAll ? member.partedFrom : null,
      isUndecided: () => member.membership !== null && member.membership._tag !== "out" && !isAlone(),
      mayBegin: ({ reign }, read) => {
        if (isAlone()) return true
        post((one) => one.want(reign, read))
        return false
      }
    }
    return hooks
  }
)
