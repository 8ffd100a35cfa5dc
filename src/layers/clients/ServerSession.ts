/**
 * A thin client's connection to one server, with the same messages as between a page and its node. Views and inputs use
 * the newest-wins channel, and everything else the reliable stream.
 */
import { Effect } from "effect"
import * as KeepAlive from "../../core/client/session/KeepAlive.ts"
import { bodyBytesMax, encodeBody, encodeFrame, FrameSplitter } from "../../protocol/Frame.ts"
import type { ClientMessage } from "../../protocol/Session.ts"
import { type FromNode, readFromNode } from "../../protocol/ViewBits.ts"
import type { Place } from "../../services/Discovery.ts"
import type { UdpConnection } from "../network/udp/UdpConnection.ts"
import type { UdpEndpoint } from "../network/udp/UdpEndpoint.ts"

/** The key of the newest-wins channel that carries inputs. */
const inputsKey = 1

const times: KeepAlive.Times = { openMsMax: 700, silentMsMax: 400, pingEveryMs: 100, checkEveryMs: 50, stalledMs: 150 }

/** An open connection. */
export interface ServerSession {
  readonly send: (message: ClientMessage) => void
  /** Stops or resumes pings. Without them, the server treats the player as absent. */
  readonly hush: (isQuiet: boolean) => void
  /** Abandons the connection. */
  readonly close: (why: string) => void
}

export interface SessionEvents {
  readonly opened: (session: ServerSession) => void
  readonly message: (message: FromNode) => void
  /** The number of the latest view received. */
  readonly holds: () => number | null
}

/** Runs until the connection ends, and returns the reason. */
export const run = (
  endpoint: UdpEndpoint,
  place: Place,
  { holds, message, opened }: SessionEvents
): Effect.Effect<string> =>
  Effect.async<string>((resume) => {
    let connection: UdpConnection | null = null
    let isOver = false
    let alive = KeepAlive.dialing(endpoint.nowMs())
    let giveUp = (): void => {}
    const end = (why: string): void => {
      if (isOver) return
      isOver = true
      giveUp()
      connection?.destroy()
      resume(Effect.succeed(why))
    }
    const take = (body: Uint8Array): void => {
      const decoded = readFromNode(body)
      if (decoded !== null) message(decoded)
    }
    const send = (said: ClientMessage): void => {
      if (connection === null) return
      // Each inputs message repeats all unacknowledged inputs, so only the newest matters.
      if (said._tag === "inputs" && connection.post(inputsKey, encodeBody(said, "msgpack"))) return
      connection.write(encodeFrame(said, "msgpack"))
    }

    const look = (): void => {
      if (isOver) return
      const nowMs = endpoint.nowMs()
      if (connection !== null) alive = KeepAlive.heard(alive, connection.heardAtMs)
      const [looked, finding] = KeepAlive.look(alive, times, nowMs)
      alive = looked
      const number = holds()
      if (finding === "ping") send({ _tag: "ping", at: nowMs, ...(number !== null && { holds: number }) })
      else if (finding !== null) return end(finding)
      endpoint.after(times.checkEveryMs, look)
    }

    const splitter = new FrameSplitter(bodyBytesMax)
    giveUp = endpoint.dial(place, (opening) => {
      connection = opening
      opening.handler = {
        receive: (chunk) => {
          try {
            for (const body of splitter.push(chunk)) take(body)
          } catch (cause) {
            end(`invalid data from the server: ${String(cause)}`)
          }
        },
        message: (_key, body) => take(body),
        drained: () => {},
        ended: (_reason, detail) => end(detail)
      }
      alive = KeepAlive.opened(alive, endpoint.nowMs())
      opened({
        send,
        hush: (isQuiet) => {
          alive = { ...alive, isQuiet }
        },
        close: end
      })
    }, end)
    look()
    return Effect.sync(() => {
      // Close gracefully, so that the last messages are still sent.
      isOver = true
      giveUp()
      connection?.end()
    })
  })
