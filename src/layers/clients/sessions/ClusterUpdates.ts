/**
 * Keeps clients informed about the cluster: the whole view once, then its changes, and round-trip times periodically. An
 * unlisted room appears only in the view of its own clients.
 */
import { Effect, Iterable } from "effect"
import * as RoomChanges from "../../../core/client/session/RoomChanges.ts"
import { hash } from "../../../core/data/StateHash.ts"
import { isOpen } from "../../../core/room/Match.ts"
import { roomsMax } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Cluster, Elsewhere, RoomSummary } from "../../../protocol/Session.ts"
import type { RoomListOption } from "../../../protocol/SessionRequests.ts"
import { isUnlisted } from "../../../protocol/Unlisted.ts"
import type { ClusterView } from "../../../services/clients/GameClient.ts"
import { NearbyPages } from "../../../services/http/NearbyPages.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

/** What one client is shown. */
interface Sight {
  readonly isGuest: boolean
  readonly isNearby: boolean
  /** Whether it gets all listed rooms. */
  readonly hasList: boolean
  /** The room that it gets besides those. */
  readonly own: string | null
}

type Details = Omit<Cluster, "_tag" | "log" | "rooms">

const roomDigests = new WeakMap<RoomSummary, number>()

const digestOfRoom = (summary: RoomSummary | undefined): number | undefined => {
  if (summary === undefined) return undefined
  if (!roomDigests.has(summary)) roomDigests.set(summary, hash({ ...summary, clock: 0 }))
  return roomDigests.get(summary)
}

const detailsDigests = new WeakMap<Details, number>()

const digestOfDetails = (details: Details): number => {
  const { host, nodes, ...rest } = details
  if (!detailsDigests.has(details)) {
    detailsDigests.set(details, hash([rest, host?.peerId ?? null, nodes.map(({ rttMs: _, ...node }) => node)]))
  }
  return detailsDigests.get(details)!
}

class Form {
  private readonly digest: number
  private whole: Uint8Array | undefined
  private readonly changes = new WeakMap<Form, Uint8Array>()

  constructor(
    private readonly details: Details,
    private readonly log: Cluster["log"],
    private readonly rooms: Cluster["rooms"]
  ) {
    this.digest = digestOfDetails(details)
  }

  /** The message for a client that holds `base`. */
  bodyAfter(base: Form | null): Uint8Array {
    const { details, log, rooms } = this
    if (base === null) {
      this.whole ??= encode({ _tag: "cluster", ...details, log, rooms })
      return this.whole
    }
    const body = this.changes.get(base) ?? encode({
      _tag: "changes",
      ...this.digest !== base.digest && { details },
      ...hash(log) !== hash(base.log) && { log },
      rooms: RoomChanges.between(base.rooms, rooms)
    })
    this.changes.set(base, body)
    return body
  }
}

/** The rooms of an edition. Editions share it for as long as no room changes. */
class Rooms {
  readonly byName: ReadonlyMap<string | null, RoomSummary>
  /** The list that clients get. It leaves space for a client's own room. */
  readonly listed: ReadonlyArray<RoomSummary>
  readonly listedNames: ReadonlySet<string>
  readonly listDigest: number
  readonly isCut: boolean

  constructor(readonly all: ReadonlyArray<RoomSummary>) {
    const listed = all.filter(({ room }) => !isUnlisted(room))
    this.byName = new Map(all.map((one) => [one.room, one]))
    this.listed = all.length > roomsMax ? RoomChanges.shortened(listed, roomsMax - 1) : listed
    this.isCut = this.listed.length < listed.length
    this.listedNames = new Set(this.listed.map(({ room }) => room))
    this.listDigest = hash(this.listed.map(digestOfRoom))
  }
}

/** One view of the cluster, in the forms that its clients may see. Each message is encoded lazily, and only once. */
class Edition {
  /** A change of this concerns every client. */
  readonly digest: number
  /** A change of this concerns the clients that get the list. */
  readonly listDigest: number
  private readonly view: ClusterView
  private readonly rooms: Rooms
  private readonly unavailable: ReadonlySet<string | null>
  private readonly forms = new Map<string, Form>()
  /** Indexed by `isNearby`. All forms share them, unless they have unavailable rooms. */
  private readonly details: Array<Details> = []
  private roundTripsBody: Uint8Array | undefined

  constructor(
    view: ClusterView,
    private readonly nearby: ReadonlyArray<Elsewhere>,
    before: Edition | null
  ) {
    this.rooms = before?.rooms.all === view.rooms ? before.rooms : new Rooms(view.rooms)
    this.view = this.rooms.isCut ? { ...view, hasMoreRooms: true } : view
    const { log, pages, rooms: _, unavailableRooms = [], ...rest } = this.view
    this.digest = hash([digestOfDetails({ ...rest, elsewhere: pages }), log, nearby])
    this.unavailable = new Set(unavailableRooms)
    this.listDigest = hash([this.rooms.listDigest, unavailableRooms.filter((room) => !isUnlisted(room))])
  }

  get listLength(): number {
    return this.rooms.listed.length
  }

  get roundTrips(): Uint8Array {
    this.roundTripsBody ??= encode({ _tag: "round-trips", host: this.view.host, nodes: this.view.nodes })
    return this.roundTripsBody
  }

  /** Whether a client that gets the list needs its own room in addition. */
  omits(room: string): boolean {
    return isUnlisted(room) || (this.rooms.byName.has(room) && !this.rooms.listedNames.has(room))
  }

  /** The rooms that look different than they did `before`. */
  changedSince(before: Edition): ReadonlySet<string> {
    const changed = new Set<string>()
    const compare = (one: Edition, other: Edition): void => {
      for (const room of one.unavailable) if (!other.unavailable.has(room)) changed.add(room!)
      if (one.rooms === other.rooms) return
      for (const summary of one.rooms.all) {
        const counterpart = other.rooms.byName.get(summary.room)
        if (counterpart !== summary && digestOfRoom(counterpart) !== digestOfRoom(summary)) changed.add(summary.room)
      }
    }
    compare(this, before)
    compare(before, this)
    return changed
  }

  /** It differs between two editions if they look different, apart from round trips and clocks. */
  digestFor({ hasList, own }: Sight): string {
    const ownDigest = digestOfRoom(this.rooms.byName.get(own))
    return `${this.digest} ${hasList && this.listDigest} ${ownDigest} ${this.unavailable.has(own)} ${own}`
  }

  formFor({ hasList, isGuest, isNearby, own }: Sight): Form {
    const key = JSON.stringify([isGuest, isNearby, hasList, own])
    const known = this.forms.get(key)
    if (known !== undefined) return known
    const { log, pages, rooms: _, unavailableRooms = [], ...rest } = this.view
    const { byName, listed } = this.rooms
    const isListed = (room: string): boolean => hasList && room !== own && !this.omits(room)
    const unavailable = [
      ...this.unavailable.has(own) ? [own as RoomId] : [],
      ...hasList ? unavailableRooms.filter(isListed) : []
    ].slice(0, roomsMax)
    const shared = this.details[Number(isNearby)]
      ?? { ...rest, elsewhere: isNearby ? [...this.nearby, ...pages] : pages }
    this.details[Number(isNearby)] = shared
    const details = unavailable.length === 0 ? shared : { ...shared, unavailableRooms: unavailable }
    const rooms = withRoom(hasList ? listed : [], byName.get(own))
    const form = new Form(details, log, isGuest && rooms.some(({ isOurs }) => isOurs) ? rooms.map(forGuests) : rooms)
    this.forms.set(key, form)
    return form
  }
}

const forGuests = ({ isOurs: _, ...summary }: RoomSummary): RoomSummary => summary

/** The lists are in the order of the rooms' names. */
const withRoom = (rooms: ReadonlyArray<RoomSummary>, extra: RoomSummary | undefined): ReadonlyArray<RoomSummary> => {
  if (extra === undefined) return rooms
  return [...rooms.filter(({ room }) => room < extra.room), extra, ...rooms.filter(({ room }) => room > extra.room)]
}

/** A change of the list reaches this many clients with each view of the cluster. The others wait for their turn. */
const listUpdatesMax = 1_024
/** News for everybody reaches this many clients at a time. Telling thousands at once would stall the process, which is news too. */
const updatesAtOnce = 256
const updatePauseMs = 20
/** A list of this length is not sent to a newcomer at once, because its first message may decline it. */
const longList = 32

interface Reader {
  /** Null until the client has sent `list-rooms`. */
  listRequest: RoomListOption | null
  /** Of the latest form, which may still be waiting for a slow client. */
  digest: string | null
  sent: Form | null
}

const isPlaying = ({ feed, seating }: ClientSession): boolean => {
  const match = feed?.newest?.view.match ?? null
  return seating !== null && (match === null || !isOpen(match))
}

const sightOf = (session: ClientSession, listRequest: RoomListOption | null, edition: Edition): Sight => {
  const { awaitsAdmission, isGuest, isNearby, room } = session
  const hasList = listRequest === "lobby" ? !isPlaying(session) : listRequest !== false
  const isExtra = room !== null && !awaitsAdmission && (!hasList || edition.omits(room))
  return { isGuest, isNearby, hasList, own: isExtra ? room : null }
}

export const make = Effect.fnUntraced(
  function*(sessions: ReadonlySet<ClientSession>, sessionsIn: (room: string) => ReadonlyArray<ClientSession>) {
    const nearbyPages = yield* NearbyPages
    let latest: Edition | null = null
    const nearbySessions = new Set<ClientSession>()
    const listReaders = new Set<ClientSession>()
    /** The readers whose list is out of date, the longest wait first. */
    const waiting = new Set<ClientSession>()

    const uninformed = new Set<ClientSession>()
    const run = yield* runner("cluster news")
    let isPausing = false

    const nearbyOf = ({ deploy, nodes, pages: shared }: ClusterView): Effect.Effect<ReadonlyArray<Elsewhere>> =>
      nodes.length < 2 || nearbySessions.size === 0
        ? Effect.succeed([])
        : Effect.map(nearbyPages, (pages) =>
          nodes.flatMap(({ lacksRules, name, peerId, self }) => {
            const page = deploy?.lacksRules && lacksRules ? undefined : pages.get(peerId)
            return self || page === undefined || shared.some((one) => one.page === page) ? [] : [{ name, page }]
          }))

    const paused = new WeakSet<ClientSession>()
    const forgetNews = (session: ClientSession): void => {
      for (const set of [listReaders, waiting, uninformed]) set.delete(session)
    }

    const readers = new WeakMap<ClientSession, Reader>()
    const readerOf = (session: ClientSession): Reader =>
      readers.get(session) ?? readers.set(session, { listRequest: null, digest: null, sent: null }).get(session)!

    const update = (session: ClientSession): void => {
      if (latest === null || !sessions.has(session)) return
      if (paused.has(session)) return forgetNews(session)
      const reader = readerOf(session)
      const sight = sightOf(session, reader.listRequest, latest)
      waiting.delete(session)
      uninformed.delete(session)
      if (sight.hasList) listReaders.add(session)
      else listReaders.delete(session)
      const digest = latest.digestFor(sight)
      if (reader.digest === digest) return
      reader.digest = digest
      const form = latest.formFor(sight)
      session.sendCluster(() => {
        const base = reader.sent
        reader.sent = form
        return form.bodyAfter(base)
      })
    }

    const inform = (): void => {
      Array.from(Iterable.take(uninformed, updatesAtOnce)).forEach(update)
      if (uninformed.size === 0 || isPausing) return
      isPausing = true
      run(Effect.map(Effect.sleep(updatePauseMs), () => {
        isPausing = false
        inform()
      }))
    }

    const publish = (edition: Edition): void => {
      const before = latest
      latest = edition
      if (edition.digest !== before?.digest) {
        for (const session of sessions) uninformed.add(session)
        return inform()
      }
      for (const room of edition.changedSince(before)) sessionsIn(room).forEach(update)
      if (edition.listDigest !== before.listDigest) { for (const session of listReaders) waiting.add(session) }
      Array.from(Iterable.take(waiting, listUpdatesMax)).forEach(update)
    }

    return {
      /** Call when a client has been added to `sessions`. */
      admit: (session: ClientSession): void => {
        if (session.isNearby) nearbySessions.add(session)
        if (readerOf(session).listRequest === null && (latest?.listLength ?? 0) >= longList) waiting.add(session)
        else update(session)
      },
      /** Call when a client has been removed from `sessions`. */
      forget: (session: ClientSession): void => {
        nearbySessions.delete(session)
        forgetNews(session)
      },
      /** Sends the client nothing until the returned function is called. */
      pause: (session: ClientSession): () => void => {
        paused.add(session)
        return () => {
          paused.delete(session)
          update(session)
        }
      },
      /** Call when a client's room, seat or stage has changed. */
      update,
      /** A client asks again if it has lost track, and then gets the whole view. */
      subscribe: (session: ClientSession, listRequest: RoomListOption): void => {
        const reader = readerOf(session)
        if (reader.listRequest !== null) reader.digest = reader.sent = null
        reader.listRequest = listRequest
        update(session)
      },
      /** Call periodically, because round-trip times do not count as changes. */
      sendRoundTrips: (session: ClientSession): void => {
        if (latest !== null && sessions.has(session) && !paused.has(session)) session.sendUnlessBusy(latest.roundTrips)
      },
      /** Publishes the current view of the cluster. */
      publish: (view: ClusterView): Effect.Effect<void> =>
        Effect.map(nearbyOf(view), (nearby) => publish(new Edition(view, nearby, latest)))
    }
  }
)
