/**
 * The page's connection to its node. It reconnects whenever it breaks, and moves to another node's page if the node
 * stays down. `NodeLink` holds the policy.
 */
import { Effect } from "effect"
import * as KeepAlive from "../../../core/screen/KeepAlive.ts"
import * as NodeLink from "../../../core/screen/NodeLink.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { Luggage } from "../../../protocol/Moving.ts"
import type { Elsewhere, ScreenMessage } from "../../../protocol/Session.ts"
import { type FromNode, readFromNode } from "../../../protocol/ViewBits.ts"
import { Cable } from "./Cable.ts"
import type { Carried } from "./Carried.ts"
import { answerMsMax, leaveAt, withCarried } from "./Moving.ts"
import { beside, headersWith } from "./Place.ts"

/** The backoff between connection attempts. */
const backoffMs = { first: 250, max: 2_000 }
/** The page pings every second, so silence for `silentMsMax` means that the node or the network is stuck. */
const times: KeepAlive.Times = {
  openMsMax: 2_000,
  silentMsMax: 3_500,
  pingEveryMs: null,
  lookEveryMs: 500,
  // Browsers run a hidden tab's timers only once a second.
  stalledMs: 1_000
}
/** The close reason that a node sends when it shuts down (see `ScreenEnd`). */
const leaving = "leaving"

export interface ConnectionEvents {
  readonly link: (link: NodeLink.NodeLink) => void
  readonly connected: () => void
  readonly message: (message: FromNode) => void
  /** The last known pages of the other nodes. */
  readonly elsewhere: () => ReadonlyArray<Elsewhere>
  /** The seat to carry over to another node's page. */
  readonly luggage: () => Luggage["seat"]
  /** What the page shows, to carry over as well. */
  readonly carried: () => Carried
}

/** `send` returns false if there is no open connection. */
export interface Connection {
  readonly send: (message: ScreenMessage) => boolean
  readonly cable: Cable
  /** Runs until it is interrupted. */
  readonly run: Effect.Effect<never>
}

const decode = (data: unknown): FromNode | null =>
  data instanceof ArrayBuffer ? readFromNode(new Uint8Array(data)) : null

/** Asks the node over HTTP why the WebSocket fails. Returns null if the node does not answer. */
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

  /** Runs one WebSocket and returns how it ended. */
  const session = Effect.async<NodeLink.Input>((resume) => {
    const address = beside("session")
    address.protocol = address.protocol === "https:" ? "wss:" : "ws:"
    // Browsers cannot set headers on a WebSocket, so the key travels as a second subprotocol.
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

  /** Moves to the first node that accepts this page. An HTTPS page can only reach other HTTPS pages. */
  const moveElsewhere = Effect.gen(function*() {
    if (!NodeLink.seeks(link)) return
    for (const { name, page } of events.elsewhere()) {
      const address = yield* leaveAt(page, events.luggage())
      if (address === null) continue
      put({ _tag: "refuge", name })
      location.replace(withCarried(address, events.carried()))
      // Navigation has started. If it fails, the loop continues after this pause.
      return yield* Effect.sleep(backoffMs.max)
    }
    put({ _tag: "alone", door: yield* door(key) })
  })

  const run = Effect.gen(function*() {
    events.link(link)
    while (true) {
      put(yield* session)
      yield* moveElsewhere
      yield* Effect.sleep(KeepAlive.againAfterMs(link.failures, backoffMs))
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
