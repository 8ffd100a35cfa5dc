/** The labels and explanations of messages in a diagram. */
import type { Entry, Kind } from "../../../protocol/Trace.ts"

type Meaning = readonly [kind: Kind, label: string, says: string]

const events: Meaning = ["log", "events", "here are the next events of the log."]
const held: Meaning = ["log", "held", "I hold the log up to here."]

/** Keyed by conversation and tag. */
const meanings = new Map(Object.entries<Meaning>({
  "discovery announce": ["discovery", "announce", "I am here. Who else is?"],
  "discovery answer": ["discovery", "answer", "I am here too."],
  "handshake hello": ["discovery", "hello", "let's connect. This is my identity and my game."],
  "handshake welcome": ["discovery", "welcome", "I hear you, and I run the same game."],
  "handshake confirm": ["discovery", "confirm", "I hear you too: the link is up."],
  "handshake here": ["beat", "here", "this link is still working."],
  "ways beat": ["discovery", "ways", "these are the nodes I can reach."],
  "beat beat": ["beat", "beat", "I am still here."],
  "bully election": ["election", "ELECTION", "your id is higher than mine. Are you there?"],
  "bully ok": ["election", "OK", "I am here. Leave it to me."],
  "bully coordinator": ["election", "COORDINATOR", "I am the host from now on, with this epoch."],
  "bully accepted": ["election", "accepted", "I follow you, and will ignore older epochs."],
  "bully refused": ["election", "refused", "no. This is the host I follow."],
  "bully probe": ["election", "probe", "another node thinks you are down. Are you?"],
  "bully probe-answer": ["election", "alive", "I am still here."],
  "bully hosted": ["election", "hosted", "no election is needed: my host has just answered me."],
  "bully withdrawn": ["election", "withdrawn", "my claim has failed, so I withdraw it."],
  "bully reign-query": ["election", "which host?", "I may have missed something. Who is the host?"],
  "bully reign-answer": ["election", "this host", "this is the host I follow."],
  "bully heal-offer": ["election", "heal", "we are both hosts. This is my side's weight."],
  "bully heal-yield": ["election", "yield", "your side outweighs mine, so you stay the host."],
  "bully hand-over": ["election", "hand over", "I am stopping after this event. Continue from there."],
  "sync sync-request": ["sync", "how far?", "how far does your log go?"],
  "progress sync-answer": ["sync", "this far", "my log ends here."],
  "sync sync-fetch": ["sync", "fetch", "your log goes furthest. Send me your state."],
  "progress sync-state": ["sync", "state", "this is my state."],
  "progress missing": ["sync", "missing", "these events do not continue my log."],
  "replication snapshot": ["sync", "snapshot", "replace your state with this one."],
  "replication events": events,
  "replication packed": events,
  "replication shown": ["log", "shown", "a majority holds the log up to here, so clients may see it."],
  "progress held": held,
  "progress holds": held,
  "input inputs": ["input", "inputs", "these are all my inputs that no view has acknowledged."],
  "input actions": ["input", "actions", "apply this batch of actions, unless you already have."],
  "raft pre-vote": ["election", "pre-vote", "would you vote for me?"],
  "raft pre-vote-answer": ["election", "would", "this is how I would vote."],
  "raft vote": ["election", "vote?", "vote for me in this term."],
  "raft vote-answer": ["election", "vote", "I have one vote in each term."],
  "raft append": ["election", "append", "add these entries to your log. It is committed up to here."],
  "raft append-accepted": ["election", "appended", "my log matches yours up to here."],
  "raft append-rejected": ["election", "rejected", "my log differs here. Go further back."],
  "raft outdated": ["election", "outdated", "your term is over."],
  "raft proposals": ["election", "propose", "add this command to the log."],
  "raft heartbeat": ["beat", "heartbeat", "I still lead."],
  "raft heartbeat-answer": ["beat", "following", "I still follow."],
  "group presence": ["beat", "presence", "this is the Raft group that I am in."]
}))

const kinds = new Map(Object.entries<Kind>({
  discovery: "discovery",
  handshake: "discovery",
  ways: "discovery",
  bully: "election",
  raft: "election",
  group: "election",
  leadership: "election",
  pair: "election",
  input: "input"
}))

export const nameOf = (conversation: string, tag: string): Pick<Entry, "kind" | "label"> => {
  const [kind, label] = meanings.get(`${conversation} ${tag}`) ?? [kinds.get(conversation) ?? "log", tag]
  return { kind, label }
}

/** A message's tag. Raft messages are wrapped, and heartbeats and route advertisements have no tag. */
export const tagOf = (message: object): string => {
  const { _tag, message: inner } = message as { readonly _tag?: string; readonly message?: { readonly _tag: string } }
  return _tag ?? inner?._tag ?? "beat"
}

/** What each kind of message means, by kind and label. */
export const descriptions: ReadonlyMap<string, string> = new Map(
  Array.from(meanings.values(), ([kind, label, says]) => [`${kind} ${label}`, says])
)

/** Whether an entry is of a kind sent many times a second. These are drawn thin and left out of the narrative. */
export const isRoutine = ({ kind }: Entry): boolean => kind === "log" || kind === "beat" || kind === "input"

/** Translates one of the diagram's English texts. */
export type Translate = (english: string) => string

export const inEnglish: Translate = (english) => english

/** Describes a note, or a message to one or more recipients. */
export const sentenceOf = (
  entries: ReadonlyArray<Entry>,
  lanes: ReadonlyArray<string>,
  translate = inEnglish
): string => {
  const { detail, kind, label, lane, to } = entries[0]!
  if (to === undefined) return translate(detail)
  const recipients = [...new Set(entries.map((entry) => lanes[entry.to!]))].sort().join(", ")
  const saying = descriptions.get(`${kind} ${label}`)
  return `${lanes[lane]} → ${recipients}${saying === undefined ? "" : `: ${translate(saying)}`}`
}

const detailMax = 600

const written = (value: unknown, names: ReadonlyMap<string, string>): string => {
  if (typeof value === "string") return names.get(value) ?? value
  if (typeof value !== "object" || value === null) return `${value}`
  if (value instanceof Uint8Array) return `${value.length} bytes`
  if (Array.isArray(value)) return `[${value.map((item) => written(item, names)).join(", ")}]`
  const fields: Array<string> = []
  for (const key in value) {
    const field = value[key as keyof object]
    if (key !== "pad" && field !== undefined) fields.push(`${key}: ${written(field, names)}`)
  }
  return `{${fields.join(", ")}}`
}

/** Formats a message for display, with node names in place of ids, truncated to fit on a screen. */
export const detailOf = (message: unknown, names: ReadonlyMap<string, string>): string =>
  written(message, names).slice(0, detailMax)

export const timeOf = (ms: number): string => `${(ms / 1_000).toFixed(3)} s`

/** Describes when an entry happened and, for a message, whether it had arrived by `nowMs`. */
export const describeTiming = ({ atMs, endMs = Infinity, ignored, isLost, to }: Entry, nowMs: number): string => {
  if (to === undefined) return `At ${timeOf(atMs)}.`
  const took = `took ${(endMs - atMs).toFixed(1)} ms${ignored === undefined ? "" : `; ignored: ${ignored}`}`
  return `Sent at ${timeOf(atMs)}; ${endMs > nowMs ? "has not arrived" : isLost ? "lost" : took}.`
}
