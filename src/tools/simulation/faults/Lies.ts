/** Replaces the numbers in a peer's messages with impossible ones. The messages still parse. */
import { stepMax } from "../../../core/election/EpochLimits.ts"
import { compareHeads } from "../../../core/room/Room.ts"
import type { VirtualNetwork } from "../../../layers/node/virtual/VirtualNetwork.ts"
import { encodeFrame, lengthBytes } from "../../../protocol/Frame.ts"
import { countMax, type PeerId } from "../../../protocol/Ids.ts"
import { decodeLinkBody } from "../../../protocol/LinkBody.ts"
import type { SyncAnswer } from "../../../protocol/Replication.ts"
import type { Chance } from "../time/Chance.ts"

type Answer = typeof SyncAnswer.Type

/**
 * Messages whose numbers can be wrong without anyone losing game state. A host's events, votes and acknowledgements are
 * trusted, because only signatures could protect against lies in those.
 */
const harmless: Readonly<Record<string, ReadonlyArray<string>>> = {
  bully: ["election", "hosted", "ok", "refused", "reign-answer"],
  progress: ["sync-answer", "missing"],
  beat: ["beat"]
}

/** The nodes whose messages the network rewrites. */
export class Liars {
  /** The number of active faults per node. */
  private readonly counts = new Map<PeerId, number>()

  constructor(private readonly network: VirtualNetwork, private readonly chance: Chance) {}

  /** Makes a node send wrong numbers. Returns a function that ends the fault. */
  add(peerId: PeerId): () => void {
    const { counts, network } = this
    const chance = this.chance.stream(`lies of ${peerId}`)
    counts.set(peerId, (counts.get(peerId) ?? 0) + 1)
    network.tamper = (from, frame) => counts.has(from) ? lieIn(frame, () => chance.float()) : frame
    return () => {
      const left = (counts.get(peerId) ?? 1) - 1
      if (left > 0) counts.set(peerId, left)
      else counts.delete(peerId)
      if (counts.size === 0) network.tamper = null
    }
  }

  clear(): void {
    this.counts.clear()
  }
}

/** Replaces some of the numbers in a frame, if it carries one of those messages. */
const lieIn = (frame: Uint8Array, chance: () => number): Uint8Array => {
  const said = decodeLinkBody(frame.subarray(lengthBytes)) as readonly [string, { readonly _tag?: string }]
  const [conversation, message] = said
  if (harmless[conversation]?.includes(message._tag ?? conversation) !== true) return frame
  const told = lie(message, chance)
  const isAnswer = message._tag === "sync-answer"
  return encodeFrame([conversation, isAnswer ? notUnderstated(told as Answer, message as Answer) : told], "msgpack")
}

/** A host cannot know that a log is longer than its holder says, so that lie would lose events. */
const notUnderstated = (told: Answer, truth: Answer): Answer => ({
  ...told,
  heads: told.heads.map((head, at) => compareHeads(head, truth.heads[at]!) < 0 ? truth.heads[at]! : head)
})

/**
 * Values near the true number and near the limits that nodes enforce. A host takes a `seq` within its own log as an
 * acknowledgement, so that one is never raised by only a little.
 */
const liesAbout = (truth: number, name: string): ReadonlyArray<number> => [
  0,
  ...name === "seq" ? [truth, truth] : [truth + 1, truth + 1000],
  truth + stepMax,
  countMax / 2,
  countMax / 2 + stepMax,
  countMax - 1,
  countMax
]

/**
 * Replaces each integer with probability 1/2; `chance` returns 0 ≤ r < 1. A reign's `root` is left alone: a host that
 * sends each member a different root separates them permanently, which only signatures could detect.
 */
export const lie = (value: unknown, chance: () => number, name = ""): unknown => {
  if (typeof value === "number") {
    const lies = liesAbout(value, name)
    return Number.isInteger(value) && chance() < 0.5 ? lies[Math.floor(chance() * lies.length)] : value
  }
  if (Array.isArray(value)) return value.map((one) => lie(one, chance))
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, name === "root" ? one : lie(one, chance, name)])
  )
}
