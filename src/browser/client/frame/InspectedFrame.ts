/**
 * Turns an unchanged app in a frame of the inspector into a player of its own. The dev server loads this module before the
 * app's. Nothing else imports it, so it is in no bundle.
 */
import type { FrameEvent, FramePlayer, FrameReport } from "../../../protocol/InspectorServer.ts"
import type { ClientError } from "../ClientError.ts"
import type { FrameHook } from "../connect.ts"
import type { JoinOptions, Room } from "../Room.ts"
import type { Token } from "../SignIn.ts"
import type { WebSocketClass } from "../WebSocketEndpoint.ts"

type Conditions = () => Pick<FramePlayer, "isOffline" | "lagMs">

/** Delays one direction. It keeps the order when the lag shrinks. */
const delayOf = (conditions: Conditions): (deliver: () => void) => void => {
  let last = Promise.resolve()
  return (deliver) => {
    const { lagMs } = conditions()
    const due = lagMs > 0 && new Promise((resolve) => setTimeout(resolve, lagMs / 2))
    last = Promise.all([last, due]).then(deliver)
  }
}

/**
 * A WebSocket with the lag and the outages that the inspector sets for a frame. `element` is the iframe, whose
 * attributes hold the conditions.
 */
const socketClassOf = (element: Element, conditions: Conditions): WebSocketClass =>
  class extends WebSocket {
    private readonly up = delayOf(conditions)

    constructor(url: string, protocols: Array<string>) {
      if (conditions().isOffline) throw new Error("This player is offline.")
      super(url, protocols)
      const down = delayOf(conditions)
      const hold = <E extends Event>(copy: (event: E) => E) => (event: E): void => {
        // The copy passes through this listener too.
        if (!event.isTrusted) return
        event.stopImmediatePropagation()
        down(() => this.dispatchEvent(copy(event)))
      }
      const watcher = new MutationObserver(() => conditions().isOffline && super.close())
      watcher.observe(element, { attributes: true })
      this.addEventListener("close", () => watcher.disconnect())
      this.addEventListener("close", hold<CloseEvent>((event) => new CloseEvent("close", event)))
      this.addEventListener("message", hold<MessageEvent>(({ data }) => new MessageEvent("message", { data })))
    }

    override send(data: Parameters<WebSocket["send"]>[0]): void {
      const send = (): void => void (this.readyState === this.OPEN && super.send(data))
      // A frame that is being removed runs nothing later.
      if (element.hasAttribute(leaving)) send()
      else this.up(send)
    }

    override close(): void {
      this.up(() => super.close())
    }
  }

/** Marks an iframe whose player is giving up the seat. */
const leaving = "data-hostless-leaving"

/** The entries of `backing` whose names begin with `prefix`. Like any `Storage`, it also has them as properties. */
const partOf = (backing: Storage, prefix: string): Storage => {
  const names = (): Array<string> =>
    Object.keys(backing).filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length))
  const part: Storage = {
    get length() {
      return names().length
    },
    key: (index) => names()[index] ?? null,
    getItem: (name) => backing.getItem(prefix + name),
    setItem: (name, value) => backing.setItem(prefix + name, value),
    removeItem: (name) => backing.removeItem(prefix + name),
    clear: () => names().forEach(part.removeItem)
  }
  const read = (name: string | symbol): string | undefined => part.getItem(String(name)) ?? undefined
  return new Proxy(part, {
    get: (_, name) => name in part ? Reflect.get(part, name) : read(name),
    has: (_, name) => name in part || read(name) !== undefined,
    set: (_, name, value) => Reflect.set(backing, prefix + String(name), value),
    deleteProperty: (_, name) => Reflect.deleteProperty(backing, prefix + String(name)),
    ownKeys: names,
    getOwnPropertyDescriptor: (_, name) => Reflect.getOwnPropertyDescriptor(backing, prefix + String(name)),
    getPrototypeOf: () => Storage.prototype
  })
}

/** Frames of one origin share their storage, so an app would take them all for one player. This separates them. */
const separate = (id: string): void => {
  const prefix = `hostless-frame:${id}:`
  // Both storages end with the inspector's tab.
  const backing = sessionStorage
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(window, name, { configurable: true, value: partOf(backing, `${prefix}${name}:`) })
  }
  for (const method of ["open", "deleteDatabase"] as const) {
    const original: IDBFactory["open"] = indexedDB[method].bind(indexedDB)
    indexedDB[method] = (name: string, version?: number) => original(prefix + name, version)
  }
  window.BroadcastChannel = class extends BroadcastChannel {
    constructor(name: string) {
      super(prefix + name)
    }
  }
}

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
