/** A message's content in a few words, such as "vote granted, term 2". */
import type { BullyMessage } from "../../../protocol/Bully.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { RaftMessage } from "../../../protocol/Raft.ts"
import type { ProgressMessage, ReplicationMessage } from "../../../protocol/Replication.ts"
import type { Message as RaftCoreMessage } from "../../raft/Message.ts"

export const rangeOf = (first: number, last: number): string => first === last ? `${first}` : `${first}–${last}`

/** "input 4", or "inputs 4–6". */
export const numbered = (noun: string, numbers: ReadonlyArray<number>): string | undefined =>
  numbers.length === 0 ? undefined : `${noun}${numbers.length > 1 ? "s" : ""} ${rangeOf(numbers[0]!, numbers.at(-1)!)}`

const ofBully = (message: BullyMessage): string | undefined => {
  switch (message._tag) {
    case "coordinator":
      return `COORDINATOR, epoch ${message.reign.epoch}`
    case "accepted":
    case "withdrawn":
      return `${message._tag}, epoch ${message.reign.epoch}`
    case "refused":
      return `refused, epoch ${message.claimed.epoch}`
    case "reign-answer":
      return message.reign === null ? undefined : `I am in epoch ${message.reign.epoch}`
    case "heal-offer":
      return `my side has ${message.weight.members}`
  }
}

const ofRaft = (message: RaftCoreMessage | RaftMessage): string | undefined => {
  switch (message._tag) {
    case "pre-vote":
    case "vote":
      return `${message._tag}? term ${message.term}`
    case "pre-vote-answer":
      return `pre-vote ${message.granted ? "granted" : "refused"}`
    case "vote-answer":
      return `vote ${message.granted ? "granted" : "refused"}, term ${message.term}`
    case "append": {
      const { commit, entries: { length }, prevIndex } = message
      return length === 0
        ? `commit ${commit}`
        : `append ${rangeOf(prevIndex + 1, prevIndex + length)}, commit ${commit}`
    }
    case "append-accepted":
      return `stored up to ${message.match}`
    case "append-rejected":
      return `no match at ${message.prevIndex}`
    case "heartbeat":
    case "outdated":
      return `${message._tag}, term ${message.term}`
  }
}

/** Only the first room of a message is described. */
const ofLog = (message: InputMessage | ProgressMessage | ReplicationMessage): string | undefined => {
  switch (message._tag) {
    case "events": {
      const events = numbered("event", message.logs[0]?.events.map(({ seq }) => seq) ?? [])
      return events && `${events}, epoch ${message.reign.epoch}`
    }
    case "held":
    case "shown":
      return message.logs[0] && `${message._tag} up to ${message.logs[0].seq}`
    case "sync-answer":
      return message.heads[0] ? `log ends at ${message.heads[0].seq}` : "log is empty"
    case "sync-state":
      return `state at ${message.snapshot.seq}`
    case "snapshot":
      return `snapshot at ${message.snapshot.seq}`
    case "missing":
      return message.head === null ? undefined : `missing after ${message.head.seq}`
    case "inputs":
      return numbered("input", message.inputs.map(([number]) => number))
  }
}

/** Undefined if the message's name says all there is to say. Bit-packed messages must be unpacked first. */
export const captionOf = (conversation: string, message: object): string | undefined => {
  switch (conversation) {
    case "bully":
      return ofBully(message as BullyMessage)
    case "raft":
      return ofRaft((message as { readonly message: RaftMessage }).message)
    case "input":
    case "progress":
    case "replication":
      return ofLog(message as Parameters<typeof ofLog>[0])
  }
}
