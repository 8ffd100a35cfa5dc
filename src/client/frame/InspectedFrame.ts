/**
 * Turns an unchanged app in a frame of the inspector into a player of its own. The dev server loads this module before the
 * app's. Nothing else imports it, so it is in no bundle.
 */
import type { FrameEvent, FramePlayer, FrameReport } from "../../protocol/InspectorServer.ts"
import type { ClientError } from "../ClientError.ts"
import type { FrameHook } from "../connect.ts"
import type { JoinOptions, Room } from "../Room.ts"
import type { Token } from "../SignIn.ts"
import { leaving, socketClassOf } from "./FrameSocket.ts"
import { separate } from "./FrameStorage.ts"

/** The app's own token follows the pass, because `onAuth` supplies the account's data. */
const tokenFor = (account: string, own: Token | undefined): Token => async () => {
  const request = { method: "POST", body: JSON.stringify({ account }) }
  const response = await fetch(new URL("api/local/pass", parent.location.href), request)
  const answer = await response.json()
  if (!response.ok) throw new Error(answer.detail)
  const token = typeof own === "function" ? await Promise.resolve().then(own).catch(console.warn) : own
  return `${answer}${token ?? ""}`
}

const choiceOf = (room: string): JoinOptions => (
  { room, code: undefined, create: undefined, quickMatch: false, unlisted: false }
)

/** Keeps the app in the inspected room. */
const pin = (room: Room): void => {
  const { id, join } = room
  Object.assign(room, { join: (options?: JoinOptions) => join({ ...options, ...choiceOf(id) }) })
  // An app that has asked for an unlisted room relies on this call not to throw.
  if (!id.startsWith("code--")) Object.assign(room, { offerCode: () => () => {} })
}

const hookOf = (element: Element, player: () => FramePlayer): FrameHook => async (options, connect) => {
  const { account, id, name, room: wanted } = player()
  let reported = ""
  const report = (room: Room | null, status: string, error: ClientError | null): void => {
    const place = { room: room?.id ?? null, seat: room?.seat ?? null }
    const message: FrameReport = { _tag: "hostless-frame", id, ...place, status, error: error?.message ?? null }
    if (JSON.stringify(message) !== reported) parent.postMessage(message, location.origin)
    reported = JSON.stringify(message)
  }
  report(null, "connecting", null)
  const room = await connect({
    ...options,
    ...wanted !== null && choiceOf(wanted),
    ...account !== null && { token: tokenFor(account, options.token) },
    name: options.name ?? name,
    resume: undefined,
    storage: sessionStorage,
    url: undefined,
    key: undefined,
    transport: undefined,
    WebSocket: socketClassOf(element, player)
  }).catch((error: ClientError) => {
    if (error.reason !== "cancelled") report(null, "closed", error)
    throw error
  })
  if (wanted !== null) pin(room)
  room.subscribe(({ connection }) => report(room, connection.status, connection.error))
  const leave = (): void => {
    element.toggleAttribute(leaving, true)
    room.leave()
    element.removeAttribute(leaving)
  }
  const type: FrameEvent = "hostless-leave"
  element.addEventListener(type, leave)
  addEventListener("pagehide", () => element.removeEventListener(type, leave))
  return room
}

// This is null under a parent of another origin, so no other site can make a player.
const element = globalThis.frameElement
if (element?.hasAttribute("data-hostless")) {
  const player = (): FramePlayer => JSON.parse(element.getAttribute("data-hostless")!)
  separate(player().id)
  Object.assign(globalThis, { hostlessFrame: hookOf(element, player) })
}
