import { afterEach, assert, beforeEach, it, vi } from "vitest"
import { Connection } from "../../../src/browser/client/Connection.ts"
import type { Endpoint } from "../../../src/browser/client/Transport.ts"
import { systemClock } from "../../../src/browser/webrtc/Clock.ts"

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it("sixty clients get through to a node that accepts five sockets a second, abandoned ones included", async () => {
  const [backlog, connected] = [[] as Array<() => void>, new Set<number>()]
  const endpoint: Endpoint = {
    address: "busy",
    probe: async () => "open",
    open: ({ opened }) => {
      backlog.push(opened)
      return { send: () => {}, close: () => {} }
    }
  }
  setInterval(() => backlog.shift()?.(), 200)
  for (let client = 0; client < 60; client++) {
    const connection: Connection = new Connection({
      link: () => {},
      message: () => {},
      seek: async () => endpoint,
      connected: () => {
        connected.add(client)
        connection.close()
      }
    }, systemClock)
    void connection.run(endpoint)
  }
  await vi.advanceTimersByTimeAsync(120_000)
  assert.equal(connected.size, 60)
})
