/** Reports what a replica's rooms mean for its own page and for the party. */
import { Effect, Layer, Stream } from "effect"
import type { RoomState } from "../../core/room/Room.ts"
import { moderatedMax } from "../../protocol/Party.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import * as Complete from "../../services/node/Complete.ts"
import { errand, organ, repeatedly } from "../../services/node/Organs.ts"
import { heldRooms } from "../clients/HeldRooms.ts"
import { Directory } from "./Directory.ts"
import { PartyLinks } from "./PartyLinks.ts"

const people = ({ seats }: RoomState): RoomState["seats"] => seats.filter(({ profile }) => profile.bot !== true)

/** Whether leaving would lose more than one player's seat. */
const hasPlay = (room: RoomState): boolean =>
  people(room).length > 1 || room.nextSeat > 2 || room.seats.some(({ lastInput }) => lastInput > 0)

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const [{ cluster }, directory, party, replica] = yield* Effect.all([
    GameClient,
    Directory,
    PartyLinks,
    Complete.Replica
  ])
  const changed = yield* Effect.makeLatch(true)

  const report = Effect.gen(function*() {
    changed.unsafeClose()
    const rooms = yield* heldRooms(replica)
    const update = replica.update()
    const lacksRules = !update.hasRules
    party.setRooms({
      standing: rooms.some(hasPlay) ? "played" : rooms.length > 0 ? "fresh" : "waiting",
      moderators: rooms.flatMap(({ moderation, room }) => moderation ? { room, moderator: moderation.moderator } : [])
        .slice(0, moderatedMax),
      names: Object.fromEntries(rooms.flatMap(people).map(({ node, profile }) => [node, profile.name])),
      lacksRules,
      migrationFailure: lacksRules ? null : rooms.flatMap(({ room }) => update.problemOf(room) ?? [])[0] ?? null
    })
  })

  yield* Effect.addFinalizer(() => Effect.sync(() => party.setRooms(null)))
  // A new seat shows on its player's card before the next cluster view.
  yield* directory.watch(() => changed.unsafeOpen())
  yield* errand("party's cluster views", Stream.runForEach(cluster, () => changed.open))
  yield* organ("party's rooms", repeatedly(changed.whenOpen(report)))
}))
