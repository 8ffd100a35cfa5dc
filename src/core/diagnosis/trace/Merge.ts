/**
 * Merges the records of several real nodes into one trace on the first node's clock. Clock offsets are estimated from
 * the fastest message in each direction, as in NTP (RFC 5905, section 8). A dead node has no record, so its lane shows
 * what the others saw of it.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type Entry, NodeRecord, NodeRecords, type Trace } from "../../../protocol/Trace.ts"
import { messagesOf, type Seen } from "./MessageRing.ts"
import { nameOf } from "./Words.ts"

const readAll = bodyReader(NodeRecords)
const readOne = bodyReader(NodeRecord)

/** Decodes the response to `GET /api/trace`. */
export const recordsIn = (body: Uint8Array): ReadonlyArray<NodeRecord> =>
  (readAll(body) ?? []).flatMap((one) => readOne(one) ?? [])

interface Pair {
  readonly from: PeerId
  readonly to: PeerId
  sent?: Seen
  received?: Seen
}

/** Matches sent and received messages. Overlapping records are deduplicated. */
const pairsOf = (records: ReadonlyArray<NodeRecord>): ReadonlyArray<Pair> => {
  const pairs = new Map<string, Pair>()
  for (const record of records) {
    for (const seen of messagesOf(record)) {
      const [from, to] = seen.isSent ? [record.peerId, seen.peer] : [seen.peer, record.peerId]
      const key = `${from}${to}${seen.tag[0]}${seen.number}`
      const pair = pairs.get(key) ?? { from, to }
      pair[seen.isSent ? "sent" : "received"] ??= seen
      pairs.set(key, pair)
    }
  }
  return [...pairs.values()]
}

/** How far the other node's clock is ahead of the first's. */
const offsetOf = (pairs: ReadonlyArray<Pair>, first: PeerId, other: PeerId): number => {
  const quickest = (a: PeerId, b: PeerId) =>
    pairs.reduce(
      (least, { from, received, sent, to }) =>
        from === a && to === b && sent && received ? Math.min(least, received.atMs - sent.atMs) : least,
      Infinity
    )
  const offset = (quickest(first, other) - quickest(other, first)) / 2
  return Number.isFinite(offset) ? offset : 0
}

const readLateMsMax = 2_000

/**
 * When a node sent its last message. A paused peer may read that message long after others saw the node's link close,
 * so use the earlier time.
 */
const spokeUntilMs = (about: NodeRecord["notes"], heardMs: number): number => {
  const ends = about.filter(({ atMs, label }) => label.endsWith("is gone") && atMs > heardMs - readLateMsMax).map((
    { atMs }
  ) => atMs)
  return ends.length > 1 ? Math.min(heardMs, ...ends) : heardMs
}

const byTime = (a: Entry, b: Entry): number => a.atMs - b.atMs

/**
 * Infers entries for a node from the others' records: its initial role if it left no record, and its end if they lost
 * it.
 */
const inferredEntries = (
  recorded: ReadonlyArray<Entry>,
  lane: number,
  name: string,
  heardMs: number
): ReadonlyArray<Entry> => {
  const found: Array<Entry> = []
  const atMs = recorded.find((one) => one.lane === lane || one.to === lane)?.atMs ?? 0
  if (!recorded.some((one) => one.lane === lane && one.role)) {
    const part = recorded.some(({ host }) => host === lane)
      ? { role: "host", host: lane } as const
      : { role: "peer" } as const
    found.push({
      atMs,
      lane,
      kind: "state",
      ...part,
      label: "no record",
      detail: `${name} left no record. This lane shows what the other nodes saw of it.`
    })
  }
  if (recorded.some((one) => one.about === lane && one.atMs >= heardMs)) {
    found.push({
      atMs: Math.max(atMs, heardMs),
      lane,
      kind: "fault",
      role: "dead",
      label: "last heard",
      detail: `The last message from ${name}.`
    })
  }
  return found
}

/** Merges one or more records. Times are relative to `zeroMs` on the first record's clock. */
export const merge = (records: ReadonlyArray<NodeRecord>, zeroMs = records[0]!.fromMs): Trace => {
  const pairs = pairsOf(records)
  const names = new Map(records.flatMap(({ peers }) => peers))
  const ids = [...new Set([...records.map(({ peerId }) => peerId), ...pairs.flatMap(({ from, to }) => [from, to])])]
    .sort()
  const offsets = new Map(ids.map((id) => [id, zeroMs + offsetOf(pairs, records[0]!.peerId, id)]))
  const time = (id: PeerId, ms: number) => Math.round((ms - offsets.get(id)!) * 100) / 100
  const endOf = new Map(
    ids.map((id) => [id, Math.max(...records.filter(({ peerId }) => peerId === id).map(({ toMs }) => time(id, toMs)))])
  )
  const heardMs = new Map(endOf)
  for (const { from, received, to } of pairs) {
    if (received) heardMs.set(from, Math.max(heardMs.get(from)!, time(to, received.atMs)))
  }
  const missed = records.flatMap(({ notes, peerId }) =>
    notes.map((note) => ({ ...note, atMs: time(peerId, note.atMs) }))
  )
  for (const [id, lastMs] of heardMs) {
    heardMs.set(
      id,
      Math.max(endOf.get(id)!, spokeUntilMs(missed.filter(({ about }) => about === id), lastMs))
    )
  }

  const messages = pairs.map(({ from, received, sent, to }): Entry => {
    const atMs = sent ? time(from, sent.atMs) : Math.min(heardMs.get(from)!, time(to, received!.atMs))
    const { caption, detail, tag } = sent ?? received!
    const entry = {
      atMs,
      lane: ids.indexOf(from),
      to: ids.indexOf(to),
      ...nameOf(...tag),
      detail,
      ...(caption && { caption })
    }
    if (received) return { ...entry, endMs: Math.max(atMs, time(to, received.atMs)) }
    // If the receiver has no record of that time, assume that the message arrived as long as the receiver was still
    // alive.
    return atMs > endOf.get(to)! && atMs < heardMs.get(to)! ? { ...entry, endMs: atMs } : entry
  })
  const notes = new Map(
    records.flatMap(({ notes, peerId }) =>
      notes.map(({ about, host, ...note }): [string, Entry] => [
        `${peerId} ${note.atMs} ${note.label}`,
        {
          ...note,
          atMs: time(peerId, note.atMs),
          lane: ids.indexOf(peerId),
          ...(host && ids.includes(host) && { host: ids.indexOf(host) }),
          ...(about && ids.includes(about) && { about: ids.indexOf(about) })
        }
      ])
    )
  )
  const lanes = ids.map((id) => names.get(id) ?? id.slice(0, 8))
  const recorded = [...notes.values(), ...messages].sort(byTime)
  const inferred = ids.flatMap((id, lane) => inferredEntries(recorded, lane, lanes[lane]!, heardMs.get(id)!))
  return { hostlessTrace: 1, lanes, entries: [...inferred, ...recorded].sort(byTime) }
}
