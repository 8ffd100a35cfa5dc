/** Tells a tab who else is in its match, seated or not, and puts its own player on its card. */
import { Context, Effect, Layer, Schema, Struct } from "effect"
import { hashToken } from "../../core/room/SeatTokens.ts"
import type { Facts, OwnSeat } from "../../core/tab/Joining.ts"
import { PlayerRecords } from "../../core/tab/PlayerRecords.ts"
import type { Card } from "../../protocol/Card.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import {
  companionsMax,
  PartyCall,
  type PartyCard,
  type RoomsOutline,
  type SeatClaim,
  StoredPlayers,
  type Visitor
} from "../../protocol/Party.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import { repeatedly, runner, supervised } from "../../services/node/Supervisor.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { Calls } from "../network/links/Calls.ts"
import { Directory } from "./Directory.ts"
import { PartyMoves } from "./PartyMoves.ts"
import { put, type Store } from "./Store.ts"
import { TabSetup } from "./TabSetup.ts"

const playersKey = "players"

/**
 * `PlayerRecords` in a `Store`, so that absent players keep their names and seats through a reload of this tab. Damaged
 * records are no reason to stop the node, because each tab that returns sends its own again.
 */
const loadPlayers = Effect.fnUntraced(function*(store: Store) {
  const found = yield* store.read(playersKey).pipe(
    Effect.flatMap(([entry]) => Schema.validate(StoredPlayers)(entry?.[1] ?? [])),
    Effect.catchAll((error) =>
      Effect.as(Effect.logWarning("cannot read the names and seats of absent players", error), [])
    )
  )
  const players = new PlayerRecords(found)
  const changed = yield* Effect.makeLatch(false)
  let saved = JSON.stringify(found)
  const write = Effect.suspend(() => {
    changed.unsafeClose()
    const { stored } = players
    const text = JSON.stringify(stored)
    if (text === saved) return Effect.void
    saved = text
    return Effect.catchAll(store.write([put(playersKey, stored)], false), Effect.logError)
  })
  yield* supervised("player records", repeatedly(changed.whenOpen(write)))
  return { players, save: (): void => changed.unsafeOpen() }
})

interface OwnRooms extends RoomsOutline, Pick<Facts, "lacksRules" | "migrationFailure"> {
  /** The name on the newest seat at each node. */
  readonly names: Readonly<Record<string, string>>
}

export class PartyLinks extends Context.Tag("hostless/tab/PartyLinks")<PartyLinks, {
  readonly introduce: (visitor: Visitor) => void
  readonly claim: (seat: OwnSeat) => void
  /** Takes the state of the engine's rooms, or null when the engine stops. */
  readonly setRooms: (rooms: OwnRooms | null) => void
  /** See `PlayerRecords`. */
  readonly nameOf: (member: PeerId) => string | null
  readonly seatsOf: (member: PeerId) => ReadonlyArray<SeatClaim> | undefined
  readonly holderOf: PlayerRecords["holderOf"]
}>() {}

const readCall = bodyReader(PartyCall)
const confirmation = new Uint8Array(0)

/** The page remembers whether a match that is only stored has been played. */
const standingWithoutRooms = ({ position, role }: Card): Facts["standing"] =>
  position !== undefined ? "fresh" : role === "light" ? "waiting" : "stored"

const make = Effect.gen(function*() {
  const [calls, directory, members, moves] = yield* Effect.all([Calls, Directory, WiderParty, PartyMoves])
  const [{ onParty, store, visitor }, moderator, clock] = yield* Effect.all([TabSetup, Moderator, Effect.clock])
  const run = yield* runner("party calls")
  const changed = yield* Effect.makeLatch(false)
  const { players, save } = yield* loadPlayers(store)
  const self = directory.own().id
  /** What each linked node without a card has been told of this tab's player. */
  let told = new Map<PeerId, string>()
  let rooms = null as OwnRooms | null
  let reported = ""
  /** The last one stays while a light client has no replica. */
  let outline: RoomsOutline | undefined
  players.update(self, { seats: players.of(self).seats ?? [], ...visitor })

  calls.serve("party", (body, from) =>
    Effect.gen(function*() {
      const call = readCall(body)
      if (call === null) return null
      if (call._tag === "move") return (yield* moves.accept(call.invitation, from)) ? confirmation : null
      players.update(from, { name: call.name, queued: call.queued })
      changed.unsafeOpen()
      return confirmation
    }))

  const readCards = (): void => {
    const cards = [...directory.others().values()].flatMap(({ card: { id, party }, via }) =>
      via !== "meeting" && party?.member.peerId === id ? party : []
    )
    const linked = new Set([self, ...members.withoutCard().map(({ peerId }) => peerId)])
    const all = [...cards.flatMap(({ companions = [] }) => companions), ...cards]
    members.sight(all.map(({ member }) => member))
    for (const { member: { peerId }, name, queued, seats } of all) {
      if (!linked.has(peerId)) players.update(peerId, { name, queued, ...seats && { seats } })
    }
    const outlines = [rooms, ...cards.map((card) => card.rooms)]
    // An engine that has just started has no rooms yet.
    outline = outlines.find((one) => one != null && one.standing !== "waiting") ?? rooms ?? outline
  }

  const writeCard = (): void => {
    const own = players.of(self)
    const others = members.withoutCard()
    const call = { _tag: "visitor", name: own.name, queued: own.queued }
    for (const { peerId } of others) {
      players.update(peerId, { name: rooms?.names[peerId] ?? players.of(peerId).name })
      if (told.get(peerId) !== JSON.stringify(call)) run(calls.ask(peerId, "party", encodeBody(call, "msgpack")))
    }
    told = new Map(others.map(({ peerId }) => [peerId, JSON.stringify(call)]))
    const member = members.list().members.find(({ isSelf }) => isSelf)
    if (member === undefined) return
    const companions = others.slice(0, companionsMax).map((one) => ({ member: one, ...players.of(one.peerId) }))
    const party: PartyCard = {
      member: Struct.pick(member, "key", "peerId", "name", "sinceMs"),
      ...own,
      ...rooms && { rooms: Struct.pick(rooms, "standing", "moderators") },
      ...companions.length > 0 && { companions }
    }
    directory.set({ party })
  }

  const update = (): void => {
    changed.unsafeClose()
    readCards()
    writeCard()
    const list = members.list()
    players.keep(list)
    save()
    const { moderators = [], standing = standingWithoutRooms(directory.own()) } = outline ?? {}
    const { lacksRules = false, migrationFailure = null } = rooms ?? {}
    const moderated = moderators.flatMap((one) => one.moderator === moderator ? one.room : [])
    const party = { isLocked: list.isLocked, people: players.people(list), moderated }
    const facts = { party, standing, lacksRules, migrationFailure }
    const text = JSON.stringify(facts)
    if (text === reported) return
    reported = text
    onParty?.(facts)
  }

  yield* directory.watch(() => changed.unsafeOpen())
  yield* members.onChange(() => changed.unsafeOpen())
  writeCard()
  const nextChange = Effect.suspend(() => Effect.timeoutOption(changed.await, members.steadyForMs()))
  yield* supervised("party", repeatedly(Effect.map(nextChange, update)))

  return PartyLinks.of({
    introduce: (news) => {
      players.update(self, news)
      changed.unsafeOpen()
    },
    claim: ({ token, ...seat }) => {
      players.claim(self, { ...seat, tokenHash: hashToken(token), atMs: Math.floor(clock.unsafeCurrentTimeMillis()) })
      changed.unsafeOpen()
    },
    setRooms: (now) => {
      const hasChanged = JSON.stringify(rooms) !== JSON.stringify(now)
      rooms = now
      if (hasChanged) changed.unsafeOpen()
    },
    nameOf: (member) => players.nameOf(member),
    seatsOf: (member) => players.seatsOf(member),
    holderOf: (seat) => players.holderOf(seat)
  })
})

export const layer = Layer.scoped(PartyLinks, make)
