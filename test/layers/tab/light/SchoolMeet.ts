/** Connects a classroom's tabs, all at one address, to the real rules of `hostless meet` with its default limits. */
import * as Nostr from "../../../../src/browser/webrtc/Nostr.ts"
import { overheadBytes } from "../../../../src/core/network/routes/FrameRelay.ts"
import { defaults } from "../../../../src/layers/http/meet/MeetServer.ts"
import * as MeetSessions from "../../../../src/layers/http/meet/MeetSessions.ts"
import { delayMs } from "../../network/webrtc/homes.ts"
import { Thread } from "../evenings/World.ts"
import type { Classroom } from "./Classroom.ts"

/** The length of a browser's description with its candidates. */
const sdpLength = 1_000

/** Call before any tab opens. Returns what the server has seen so far. */
export const meetAtSchool = ({ internet, world }: Pick<Classroom, "internet" | "world">) => {
  const seen = { refusals: new Set<string>(), events: 0, frameBytes: 0, sockets: 0 }
  const limits = {
    perSecondMax: defaults.perSecondMax,
    roomBytes: 1e6 * defaults.roomMegabytes,
    totalBytes: 1e6 * defaults.totalMegabytes,
    signalBytes: 1e6 * defaults.signalMegabytes
  }
  // A client pings with a request that the server does not support.
  const refused = (cause: string) => void (cause.startsWith("unsupported:") || seen.refusals.add(cause))
  const sessions = MeetSessions.make(limits, () => world.nowMs, refused)

  const socketIn = ({ clock }: Thread) =>
    class extends EventTarget {
      readyState = 1
      private readonly session = sessions.open({
        send: (data) => this.emit("message", { data }),
        isBehind: () => false,
        close: refused
      }, "198.51.100.1")

      constructor() {
        super()
        seen.sockets++
        this.emit("open", {})
      }

      send(data: string | Uint8Array) {
        const isBinary = typeof data !== "string"
        if (isBinary) seen.frameBytes += data.length + overheadBytes
        else if (data.startsWith("[\"EVENT")) seen.events++
        world.after(delayMs, () => this.session.receive(isBinary ? data : Buffer.from(data), isBinary))
      }

      close() {
        this.readyState = 3
        world.after(delayMs, this.session.close)
      }

      private emit(type: string, fields: object) {
        clock.after(delayMs, () => this.dispatchEvent(Object.assign(new Event(type), fields)))
      }
    } as unknown as typeof WebSocket

  const { driversOf, kill } = internet
  const threads: Array<Thread> = []
  internet.kill = (home) => {
    threads[home]?.process.crash()
    kill(home)
  }
  internet.driversOf = (home) => {
    const thread = threads[home] ??= new Thread(world)
    return {
      meeting: Nostr.driver(["ws://meet"], socketIn(thread), { clock: thread.clock }),
      rtc: (role, emit) =>
        driversOf(home).rtc(
          role,
          (event) => emit(event._tag === "description" ? { ...event, sdp: event.sdp.padEnd(sdpLength) } : event)
        )
    }
  }
  return seen
}
