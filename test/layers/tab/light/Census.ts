/** Counts what the tabs of a classroom send, and how often they wake. */
import { Kind } from "../../../../src/browser/webrtc/Driver.ts"
import { decode } from "../../../../src/core/network/routes/Packets.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { Substitutes } from "../../../../src/tools/simulation/Substitutes.ts"
import { Thread } from "../evenings/World.ts"
import type { Classroom } from "./Classroom.ts"

/** Events per second whose label matches, such as `P1>P2 heartbeat`, `P1 port` or `P1 wake-up after 100`. */
export type Rates = ((label: RegExp) => number) & { readonly all: ReadonlyMap<string, number> }

const kinds: Record<number, string> = { 6: "stream", 7: "heartbeat", 8: "ping", 9: "pong" }
const kindOf = (bytes: Uint8Array) => {
  const kind = kinds[bytes[0]!] ?? "other"
  const first = decode(bytes)?.payload[0]
  return kind === "stream" && (first === Kind.ask || first === Kind.report) ? "flow control" : kind
}

/** Call it before any tab opens. Returns a function that lets time pass and counts. */
export const census = <G extends AnyGame>({ internet, pupils, world }: Classroom<G>) => {
  let counts = new Map<string, number>()
  const add = (label: string) => counts.set(label, (counts.get(label) ?? 0) + 1)
  const nameAt = (home: number) => pupils.find(({ tab }) => tab.homes.includes(home))?.name
  const nameOf = (thread: Thread) => pupils.find(({ tab }) => tab["threads"].includes(thread))?.name
  const [{ driversOf }, homeOfEnd] = [internet, [] as Array<number>]
  internet.driversOf = (home) => ({
    ...driversOf(home),
    rtc: (role, emit) => {
      homeOfEnd[internet.created()] = home
      const control = driversOf(home).rtc(role, emit)
      let peer = -1
      return (command) => {
        if (command._tag === "description") peer = homeOfEnd[Number(command.sdp)]!
        if (command._tag === "message" || command._tag === "hint") {
          add(`${nameAt(home)}>${nameAt(peer)} ${kindOf(command.bytes)}`)
        }
        control(command)
      }
    }
  })

  return async (seconds: number): Promise<Rates> => {
    const substitutes = new Substitutes()
    const [after, port] = [Thread.prototype["after"], Object.getPrototypeOf(pupils[0]!.tab["channel"]().port1)]
    const { postMessage } = port
    substitutes.put(Thread.prototype, "after", function(this: Thread, nanos: number, fire: () => void) {
      return after.call(this, nanos, () => {
        add(`${nameOf(this)} wake-up after ${Math.round(nanos / 1e6)}`)
        fire()
      })
    })
    substitutes.put(port, "postMessage", function(this: { thread: Thread }, data: unknown) {
      add(`${nameOf(this.thread)} port`)
      postMessage.call(this, data)
    })
    counts = new Map()
    await world.sleep(seconds * 1_000)
    substitutes.restore()
    const all = new Map(Array.from(counts, ([label, count]) => [label, count / seconds]))
    const rate = (label: RegExp) => [...all].reduce((sum, [one, count]) => label.test(one) ? sum + count : sum, 0)
    return Object.assign(rate, { all })
  }
}
