/** Reads the seats that the clients of 0.3.0 and earlier have left in a browser's storage. */
import type { TabStore } from "../browser/client/TabStore.ts"
import type { RoomId } from "../protocol/Ids.ts"

/** The built-in page stored each field under its own name. The result is not validated. */
export const seatOfOldPage = (store: TabStore, lasting: TabStore | null): unknown => {
  const [room, token, profile] = ["room", "token", "profile"].map((name) => store.read(name))
  const [color, ...name] = (profile ?? lasting?.read("profile") ?? "").split(" ")
  return { room, token, profile: { name: name.join(" "), color } }
}

/**
 * One seat and one entry of tokens served whichever room was used. This copies them to the room's own entries. The seat
 * goes last, because it marks the conversion as complete.
 */
export const copyToRoom = (
  store: TabStore,
  seat: { readonly room: RoomId; readonly token: string | null },
  tokensName: string
): void => {
  if (seat.token === null || store.read(`seat:${seat.room}`) !== null) return
  store.write(tokensName, store.read("tokens") ?? "null")
  store.write(`seat:${seat.room}`, JSON.stringify(seat))
}
