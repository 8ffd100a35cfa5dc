/**
 * The page's connection to its node: opened again whenever it breaks, and moved to another node's page when the node stays
 * away, as NodeLink says. An Effect that runs as long as the page does.
 */
import { Effect } from "effect"
import * as KeepAlive from "../../../core/screen/KeepAlive.ts"
import * as NodeLink from "../../../core/screen/NodeLink.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { Luggage } from "../../../protocol/Moving.ts"
import type { Elsewhere, ScreenMessage } from "../../../protocol/Session.ts"
import { type FromNode, readFromNode } from "../../../protocol/ViewBits.ts"
import { Cable } from "./Cable.ts"
import { answerMsMax, leaveAt } from "./Moving.ts"
import { beside, headersWith } from "./Place.ts"

/** Waits between attempts, in milliseconds. */
const againMs = { first: 250, max: 2_000 }
/** A node answers a ping every second: one that says nothing for `silentMsMax` is stuck, or the network is. */
const times: KeepAlive.Times = {
  openMsMax: 2_000,
  silentMsMax: 3_500,
  pingEveryMs: null,
  lookEveryMs: 500,
  // A page that nobody looks at may look once a second only.
  stalledMs: 1_000
}
/** What a node says when it ends a connection because it ends itself (`ScreenEnd`). */
const leaving = "leaving"

export interface ConnectionEvents {
  readonly link: (link: NodeLink.NodeLink) => void
  readonly connected: () => void
  readonly message: (message: FromNode) => void
  /** Other nodes' pages, as last told. */
  readonly elsewhere: () => ReadonlyArray<Elsewhere>
  /** What the page takes along to another one. */
  readonly luggage: () => Luggage["seat"]
}

/** Sends if there is a connection. */
export interface Connection {
  readonly send: (message: ScreenMessage) => boolean
  readonly cable: Cable
  /** Runs until it is interrupted. */
  readonly run: Effect.Effect<never>
}

const decode = (data: unknown): FromNode | null =>
  data instanceof ArrayBuffer ? readFromNode(new Uint8Array(data)) : null

/** What the own node's page says of the door that this one does not get through; null where nobody answers. */
const door = (key: string): Effect.Effect<NodeLink.Door | null> =>
  Effect.tryPromise(async (signal) => {
    const response = await fetch(beside("api/door"), { headers: headersWith(key), cache: "no-store", signal })
    return (await response.json() as { readonly door: NodeLink.Door }).door
  }).pipe(Effect.timeout(answerMsMax), Effect.orElseSucceed(() => null))

export const make = (key: string, events: ConnectionEvents): Connection => {
  const cable = new Cable()
  let socket: WebSocket | null = null
  let link = NodeLink.initial(performance.now())
  const put = (input: NodeLink.Input): void => {
    link = NodeLink.step(link, input, performance.now())
    events.link(link)
  }

  /** One WebSocket, until it ends; tells how. */
  const session = Effect.async<NodeLink.Input>((resume) => {
    const address = beside("session")
    address.protocol = address.protocol === "https:" ? "wss:" : "ws:"
    // Browsers send no headers with this, but protocols: the first is spoken, the second opens the door.
    const opened = new WebSocket(address, ["hostless", ...(key === "" ? [] : [`key.${key}`])])
    opened.binaryType = "arraybuffer"
    const ending = new AbortController()
    const { signal } = ending
    let wasOpen = false
    let alive = KeepAlive.dialing(performance.now())
    const end = (event?: Event): void => {
      clearInterval(watch)
      ending.abort()
      if (socket === opened) socket = null
      opened.close()
      const left = event instanceof CloseEvent && event.reason === leaving
      resume(Effect.succeed(wasOpen ? { _tag: "broke", left } : { _tag: "failed" }))
    }
    const watch = setInterval(() => {
      const [looked, finding] = KeepAlive.look(alive, times, performance.now())
      alive = looked
      if (finding !== null) end()
    }, times.lookEveryMs)
    opened.addEventListener("open", () => {
      wasOpen = true
      socket = opened
      alive = KeepAlive.opened(alive, performance.now())
      put({ _tag: "opened" })
      events.connected()
    }, { signal })
    opened.addEventListener("message", ({ data }) => {
      alive = KeepAlive.heard(alive, performance.now())
      const message = decode(data)
      if (message !== null) cable.down.pass(data.byteLength, () => socket === opened && events.message(message))
    }, { signal })
    for (const event of ["close", "error"]) opened.addEventListener(event, end, { signal })
    return Effect.sync(() => end())
  })

  /** To the first of the other nodes' pages that takes this one in. A page behind TLS may ask those behind TLS only. */
  const settle = Effect.gen(function*() {
    if (!NodeLink.seeks(link)) return
    for (const { name, page } of events.elsewhere()) {
      const address = yield* leaveAt(page, events.luggage())
      if (address === null) continue
      put({ _tag: "refuge", name })
      location.replace(address)
      // The browser is on its way; if it does not get there, this goes on.
      return yield* Effect.sleep(againMs.max)
    }
    put({ _tag: "alone", door: yield* door(key) })
  })

  const run = Effect.gen(function*() {
    events.link(link)
    while (true) {
      put(yield* session)
      yield* settle
      yield* Effect.sleep(KeepAlive.againAfterMs(link.failures, againMs))
    }
  }) as Effect.Effect<never>

  return {
    run,
    cable,
    send: (message) => {
      if (socket === null || socket.readyState !== WebSocket.OPEN) return false
      const [by, bytes] = [socket, new Uint8Array(encodeBody(message, "msgpack"))]
      cable.up.pass(bytes.length, () => socket === by && by.send(bytes))
      return true
    }
  }
}
