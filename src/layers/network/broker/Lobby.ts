/**
 * Runs or joins a lobby through a broker. The lobby stores nothing: members keep reporting their own ids, so a
 * restarted lobby gives everyone the same id as before. A member that starts before the lobby waits for it.
 */
import { Effect, Schedule, type Scope, type Stream } from "effect"
import { createHash, randomUUID } from "node:crypto"
import { LobbyBook } from "../../../core/network/LobbyBook.ts"
import { Here, lobbyBytesMax, LobbyList, type LobbyMember, type LobbyPlace } from "../../../protocol/Lobby.ts"
import { jsonReader } from "../../../protocol/Reading.ts"
import { Broker, type BrokerError } from "../../../services/network/Broker.ts"
import { periodic } from "../../../services/node/Supervisor.ts"
import { Subscribers } from "../queues/Subscribers.ts"

/** How often members send a heartbeat, and the lobby its member list. */
const everyMs = 300

const hereOf = jsonReader(Here, lobbyBytesMax)
const listOf = jsonReader(LobbyList, lobbyBytesMax)

/** The cluster name is hashed, because it may contain characters that are invalid in a subject. */
const subjectOf = (what: "here" | "list", cluster: string): string =>
  `hostless.lobby.${createHash("sha256").update(cluster).digest("hex").slice(0, 16)}.${what}`

const encode = (message: Here | LobbyList): Uint8Array => new TextEncoder().encode(JSON.stringify(message))

const take = Effect.fnUntraced(function*(subject: string, receive: (datagram: Uint8Array) => void) {
  const broker = yield* Broker
  yield* Effect.acquireRelease(
    broker.subscribe(subject, { receive, undelivered: () => {} }),
    (end) => Effect.sync(end)
  )
})

export interface LobbyOptions {
  readonly cluster: string
  readonly seats: number
}

/** Runs a lobby until the scope closes. Returns a stream that emits the member list on every change. */
export const run = Effect.fnUntraced(function*(
  { cluster, seats }: LobbyOptions
): Effect.fn.Return<Stream.Stream<ReadonlyArray<LobbyMember>>, BrokerError, Scope.Scope | Broker> {
  const broker = yield* Broker
  const book = new LobbyBook(seats, broker.nowMs())
  const changes = new Subscribers<ReadonlyArray<LobbyMember>>("lobby list", 64, "sliding")
  const subject = subjectOf("list", cluster)
  const publishList = (): void =>
    broker.publish(subject, encode({ _tag: "list", cluster, members: book.list() }), subject)
  const changed = (): void => {
    changes.publish(book.list())
    publishList()
  }
  yield* take(subjectOf("here", cluster), (datagram) => {
    const here = hereOf(datagram)
    if (here !== null && here.cluster === cluster && book.hear(here, broker.nowMs())) changed()
  })
  yield* periodic(
    "lobby list",
    Schedule.spaced(everyMs),
    Effect.sync(() => book.expire(broker.nowMs()) ? changed() : publishList())
  )
  return changes.stream(() => [book.list()])
})

/** What the lobby reports to a member: its own place, and the list of all members. */
export interface Told {
  readonly place: LobbyPlace
  readonly members: ReadonlyArray<LobbyMember>
}

/**
 * Joins a lobby until the scope closes. Returns a stream that emits once the member has a place, and then on every
 * change.
 */
export const join = Effect.fnUntraced(function*(
  { cluster, name }: { readonly cluster: string; readonly name: string }
): Effect.fn.Return<Stream.Stream<Told>, BrokerError, Scope.Scope | Broker> {
  const broker = yield* Broker
  const key = randomUUID()
  const changes = new Subscribers<Told>("lobby place", 64, "sliding")
  let latest: Told | null = null
  let writtenAt = ""
  const subject = subjectOf("here", cluster)
  const say = (leaves: boolean): void =>
    broker.publish(subject, encode({ _tag: "here", cluster, key, name, id: latest?.place.id ?? null, leaves }), subject)
  yield* take(subjectOf("list", cluster), (datagram) => {
    const list = listOf(datagram)
    const ownEntry = list?.cluster === cluster ? list.members.find((member) => member.key === key) : undefined
    const written = JSON.stringify(list?.members)
    if (list === null || ownEntry === undefined || written === writtenAt) return
    writtenAt = written
    latest = { place: ownEntry.place, members: list.members }
    changes.publish(latest)
  })
  yield* Effect.acquireRelease(Effect.sync(() => say(false)), () => Effect.sync(() => say(true)))
  yield* periodic("lobby heartbeat", Schedule.spaced(everyMs), Effect.sync(() => say(false)))
  return changes.stream(() => latest === null ? [] : [latest])
})
