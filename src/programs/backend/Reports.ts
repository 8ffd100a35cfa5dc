/** The results of a backend's calls, as text for a terminal. */
import { readable } from "../../protocol/Ids.ts"
import type { Discarded } from "../../protocol/Operation.ts"
import { idOfRoom } from "../../protocol/Unlisted.ts"
import type { Erasure, RecordingList, RoomChanged, RoomInfo, RoomPage } from "../../services/BackendCalls.ts"
import * as Ink from "../Ink.ts"
import * as Table from "../Table.ts"

const dateOf = (atMs: number | null): string => atMs === null ? "" : new Date(atMs).toISOString()

export const changed = (what: string) => ({ id, isRepeat }: RoomChanged): string =>
  isRepeat ? `Room ${id} already has this change.` : `${what} room ${id}.`

const roomColumns: ReadonlyArray<Table.Column<RoomInfo>> = [
  { title: "id", cell: ({ id }) => id },
  { title: "status", cell: ({ status }) => status },
  { title: "deadline", cell: ({ deadlineAtMs }) => dateOf(deadlineAtMs) },
  { title: "players", cell: ({ players }) => players.map(({ account, name }) => account ?? name).join(", ") }
]

export const page = ({ next, rooms }: RoomPage): string =>
  [
    ...rooms.length === 0 ? ["No rooms found."] : Table.format(roomColumns, rooms, Ink.ofOutput()),
    ...next === null ? [] : [`For the next page, add --after ${next}`]
  ].join("\n")

const discardedColumns: ReadonlyArray<Table.Column<Discarded>> = [
  { title: "key", cell: ({ key }) => key },
  { title: "room", cell: ({ room }) => idOfRoom(room) },
  { title: "version", cell: ({ version }) => String(version) },
  { title: "events", cell: ({ events }) => String(events), align: "right" },
  { title: "players", cell: ({ players }) => readable(players.join(", ")) }
]

export const discarded = (histories: ReadonlyArray<Discarded>): string =>
  histories.length === 0 ? "No discarded histories found." : [
    ...Table.format(discardedColumns, histories, Ink.ofOutput()),
    "To open one as a new room, run: hostless rooms recover KEY"
  ].join("\n")

const messageLengthMax = 80

const recordingColumns: ReadonlyArray<Table.Column<RecordingList["recordings"][number]>> = [
  { title: "id", cell: ({ id }) => id },
  { title: "key", cell: ({ key }) => key },
  { title: "recorded", cell: ({ atMs }) => dateOf(atMs) },
  { title: "result", cell: ({ result }) => result },
  { title: "count", cell: ({ count }) => String(count) },
  { title: "rule", cell: ({ rule }) => rule },
  { title: "error", cell: ({ message }) => readable(message.split("\n")[0]!.slice(0, messageLengthMax)) }
]

export const recordings = (list: RecordingList): string =>
  list.recordings.length === 0 ? "No recordings found." : [
    ...Table.format(recordingColumns, list.recordings, Ink.ofOutput()),
    ...list.next === undefined ? [] : [`For the next page, add --after ${list.next}`],
    "To save one, run: hostless rooms recording ID --key KEY --out bug.hostless-recording"
  ].join("\n")

const erasedColumns: ReadonlyArray<Table.Column<Erasure["rooms"][number]>> = [
  { title: "id", cell: ({ id }) => id },
  { title: "status", cell: ({ status }) => status },
  { title: "needs --force", cell: ({ needsForce }) => needsForce.join(", ").replaceAll("-", " ") }
]

export const erasure = ({ goneAtMs, outOfReach, rooms }: Erasure): string => {
  const kept = rooms.filter(({ isKept }) => isKept).map(({ id }) => id)
  const deleted = rooms.length - kept.length
  const count = `${deleted} ${deleted === 1 ? "room" : "rooms"}`
  return [
    ...Table.format(erasedColumns, rooms, Ink.ofOutput()),
    goneAtMs === null
      ? `Dry run: ${count} would be deleted.`
      : `Deleted ${count}. The data will be gone from all running servers by ${dateOf(goneAtMs)}.`,
    ...kept.length > 0 ? [`Kept, without the account: ${kept.join(", ")}.`] : [],
    "Out of reach:",
    ...outOfReach.map((place) => `- ${readable(place)}`)
  ].join("\n")
}
