/** Rooms that no list shows. The name says so, and no client can open such a room by entering it. */
import type { RoomId } from "./Ids.ts"
import { plainText } from "./Pasted.ts"

/** Crockford's base 32, which avoids letters that look like digits. */
const digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
const codeLength = 6

type RandomBytes = (length: number) => Uint8Array

const drawn = (bytes: Uint8Array): string => Array.from(bytes, (byte) => digits[byte % digits.length]).join("")
const written = (text: string): string => `${text.slice(0, 3)}-${text.slice(3)}`

export const createCode = (randomBytes: RandomBytes): string => written(drawn(randomBytes(codeLength)))

/** The code in its usual spelling, or null if the text cannot be one. */
export const parseCode = (text: string): string | null => {
  const typed = plainText(text).toUpperCase().replace(/[\s\p{P}]/gu, "").replace(/O/g, "0").replace(/[IL]/g, "1")
  return typed.length === codeLength && Array.from(typed).every((one) => digits.includes(one)) ? written(typed) : null
}

export const roomOfCode = (code: string): RoomId => `code--${code.toLowerCase()}` as RoomId

export const codeOfRoom = (room: string): string | null =>
  /^code--(\w{3}-\w{3})$/.exec(room)?.[1]!.toUpperCase() ?? null

/** The most rooms that a waiting player can ask not to be moved to. */
export const avoidedMax = 8

export const createQuickRoom = (randomBytes: RandomBytes): RoomId =>
  `quick--${drawn(randomBytes(20)).toLowerCase()}` as RoomId

/** The room of a match that the queue has made. Its first letter is no digit of base 32, so every host can tell it by its name. */
export const createMatchRoom = (randomBytes: RandomBytes): RoomId =>
  `quick--u${drawn(randomBytes(19)).toLowerCase()}` as RoomId

export const isMatchRoom = (room: string): boolean => /^quick--u\w{19}$/.test(room)

export const isQuickRoom = (room: string): boolean => /^quick--\w{20}$/.test(room)

/** A UUID is too long for a room's name, so the name holds its 128 bits in base 32. Null if the text is no UUID. */
export const roomOfUuid = (text: string): RoomId | null =>
  /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text)
    ? `uuid--${BigInt(`0x${text.replaceAll("-", "")}`).toString(32).padStart(26, "0")}` as RoomId
    : null

const uuidRoom = /^uuid--([0-7][0-9a-v]{25})$/

/** The id by which a backend knows a room: its UUID if it has one, and otherwise its name. */
export const idOfRoom = (room: string): string =>
  room.replace(
    uuidRoom,
    (_, bits: string) =>
      Array.from(bits).reduce((sum, digit) => sum * 32n + BigInt(parseInt(digit, 32)), 0n)
        .toString(16).padStart(32, "0").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-")
  )

/** Whether only a backend can create a room of this name. */
export const isBackendRoom = (room: string): boolean => uuidRoom.test(room)

export const isUnlisted = (room: string): boolean =>
  isQuickRoom(room) || codeOfRoom(room) !== null || isBackendRoom(room)
