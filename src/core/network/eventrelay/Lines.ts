/** Serialises the relay's outgoing lines. */
import { type Member, parse, type Reason } from "../../../protocol/EventRelay.ts"
import type { Channel, Client } from "./Channel.ts"
import { trimmed } from "./Incoming.ts"

export const helloAdvice =
  "A hello looks like {\"hello\":{\"name\":\"Ada\",\"channel\":\"pong\"}}. Names must have 1 to 48 printable characters."

const memberOf = ({ id, name }: Client): Member => ({ id, name })

/** The welcome, which lists all other clients on the channel except listeners. */
export const welcome = (client: Client, channel: Channel, at: number): string => {
  const members: Array<Member> = []
  for (const other of channel.clients) {
    if (other !== client && other.stage !== "listener") members.push(memberOf(other))
  }
  const { name, perSecond } = channel
  return JSON.stringify({ welcome: { id: client.id, channel: name, members, perSecond }, at })
}

export const joined = (client: Client, at: number): string => JSON.stringify({ join: memberOf(client), at })

export const left = (client: Client, at: number): string => JSON.stringify({ leave: memberOf(client), at })

export const gone = (client: Client, reason: Reason, at: number): string =>
  JSON.stringify({ gone: memberOf(client), reason, at })

export const rate = (perSecond: number, at: number): string => JSON.stringify({ rate: { perSecond }, at })

export const ping = (number: number): string => JSON.stringify({ ping: number })

/** `number` is the ping's number as it was written. */
export const pong = (number: string, at: number): string => `{"pong":${number},"at":${at}}`

export const bye = (reason: Reason, detail: string): string => JSON.stringify({ bye: { reason, detail } })

export const refused = (reason: Reason, detail: string): string => JSON.stringify({ error: { reason, detail } })

/** `events` are already serialised. */
export const history = (events: ReadonlyArray<string>, at: number): string =>
  `{"history":[${events.join(",")}],"at":${at}}`

/** A member's event as other members receive it. `source` is its JSON text. */
export const event = (from: Client, source: string, kind: string | null, seq: number, at: number): string => {
  const ofKind = kind === null ? "" : `,"kind":${JSON.stringify(kind)}`
  return `{"event":${source},"from":"${from.id}","seq":${seq},"at":${at}${ofKind}}`
}

/** Wraps a plain client's line for members. JSON is embedded verbatim, so numbers keep all their digits. */
export const plainEvent = (from: Client, line: string, seq: number, at: number): string => {
  const whose = `"from":"${from.id}","seq":${seq},"at":${at}}`
  return parse(trimmed(line)) === undefined
    ? `{"text":${JSON.stringify(line)},${whose}`
    : `{"event":${trimmed(line)},${whose}`
}
