/** Asks the node in this tab for a room's recordings. A server has no such routes, because they hold hidden information. */
import type { RecordingInfo, RecordingOptions } from "../../protocol/RecordingInfo.ts"
import { ClientError } from "./ClientError.ts"
import type { ConnectedRoom } from "./ConnectedRoom.ts"
import type { Room } from "./Room.ts"

const ask = async <A>(room: Pick<Room, "id">, path: string, key?: string): Promise<A> => {
  const connected = room as ConnectedRoom
  if (typeof connected?.checkOpen !== "function") {
    throw new ClientError("invalid", "Pass the room that connect or host has returned.")
  }
  connected.checkOpen()
  if (connected["opening"].tab === null) {
    throw new ClientError("refused", "A server gives recordings only to its operator. Use hostless rooms recording.")
  }
  const response = await connected.request(path, { method: "POST", body: JSON.stringify({ room: room.id, key }) })
  if (!response.ok) throw new ClientError("invalid", await response.text())
  return JSON.parse(await response.text())
}

/** Between tabs, the room's failures that have a recording, newest first. On a server it rejects with `refused`. */
export const listRecordings = (room: Pick<Room, "id">): Promise<ReadonlyArray<RecordingInfo>> =>
  ask(room, "api/recordings")

/**
 * Between tabs, the text of a file for the inspector and for `testRoom`. It contains all players' hidden information. On a
 * server it rejects with `refused`.
 */
export const getRecording = (room: Pick<Room, "id">, options?: RecordingOptions): Promise<string> =>
  ask(room, "api/recording", options?.key)
