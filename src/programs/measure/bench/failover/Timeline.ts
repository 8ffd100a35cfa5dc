/** Splits a failover into phases, using the traces of its survivors. They run on one machine, so they share a clock. */
import { messagesOf } from "../../../../core/diagnosis/trace/MessageRing.ts"
import type { PeerId } from "../../../../protocol/Ids.ts"
import type { NodeRecord } from "../../../../protocol/Trace.ts"

/**
 * In order. Each phase ends when:
 *
 * - `before`: the host fails, counted from the last event that the follower applied;
 * - `noticing`: the new host has lost the old one, or has been offered the role;
 * - `electing`: it has become the host;
 * - `syncing`: it has the last log position or room that it waits for;
 * - `firstTick`: it has sent its first tick;
 * - `delivery`: the follower shows that tick.
 */
export const phases = ["before", "noticing", "electing", "syncing", "firstTick", "delivery"] as const
export type Phase = typeof phases[number]

/** The milliseconds of each phase. They add up to the failover time. */
export type Timeline = Readonly<Record<Phase, number>>

export interface Failover {
  /** When the host was signalled, on the wall clock. */
  readonly failedAtMs: number
  readonly oldHost: PeerId
  readonly newHost: PeerId
  readonly follower: PeerId
  /** As the follower measured it. */
  readonly failoverMs: number
}

/** A failover as one follower saw it, or null if the traces do not cover it. */
export const of = (
  records: ReadonlyArray<NodeRecord>,
  { failedAtMs, failoverMs, follower, newHost, oldHost }: Failover
): Timeline | null => {
  const since = (node: PeerId) => {
    const record = records.find(({ peerId }) => peerId === node)
    return {
      notes: record?.notes.filter(({ atMs }) => atMs >= failedAtMs) ?? [],
      messages: record === undefined ? [] : [...messagesOf(record)].filter(({ atMs }) => atMs >= failedAtMs)
    }
  }
  const host = since(newHost)
  const other = since(follower)
  const shownAt = other.notes.find(({ label }) => label === "first tick")?.atMs
  const electedAt = host.notes.find(({ role }) => role === "host")?.atMs
  if (shownAt === undefined || electedAt === undefined) return null
  const tick = other.messages.findLast(({ atMs, isSent, peer, tag }) =>
    !isSent && peer === newHost && tag[0] === "replication" && atMs <= shownAt
  )
  const sentAt = host.messages.find(({ isSent, number, peer, tag }) =>
    isSent && peer === follower && tag[0] === "replication" && number === tick?.number
  )?.atMs
  if (sentAt === undefined) return null
  const noticedAt = Math.min(
    electedAt,
    host.notes.find(({ about, role }) => about === oldHost || role === "electing")?.atMs ?? Infinity,
    host.messages.find(({ tag }) => tag[1] === "hand-over")?.atMs ?? Infinity
  )
  const syncedAt =
    host.messages.findLast(({ atMs, isSent, tag }) => !isSent && tag[1].startsWith("sync-") && atMs <= sentAt)?.atMs ??
      electedAt
  // A host that hands over sends its last event after the signal, so no phase may end before the one that precedes it.
  let endMs = shownAt - failoverMs
  const until = (atMs: number): number => {
    const startMs = endMs
    endMs = Math.min(shownAt, Math.max(startMs, atMs))
    return endMs - startMs
  }
  return {
    before: until(failedAtMs),
    noticing: until(noticedAt),
    electing: until(electedAt),
    syncing: until(syncedAt),
    firstTick: until(sentAt),
    delivery: until(shownAt)
  }
}
