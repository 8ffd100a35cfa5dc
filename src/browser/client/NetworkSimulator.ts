/** Adds delay, jitter, loss and a rate limit between a client and its node, to try a game on a bad connection. */
import type { Clock } from "../webrtc/Clock.ts"
import { ConnectedRoom } from "./ConnectedRoom.ts"
import type { Room } from "./Room.ts"
import type { RoomSession } from "./RoomSession.ts"

/** Each applies in both directions. `delay` and `jitter` are in milliseconds, and `loss` is in per cent. */
export interface NetworkConditions {
  delay: number
  jitter: number
  loss: number
  /** The link's bandwidth in kbit/s. 0 means no limit. @default 0 */
  rate?: number
}

/** The traffic in one direction since the simulator was added. */
export interface Traffic {
  readonly messages: number
  readonly bytes: number
}

export interface NetworkSimulator {
  /** Change these at any time. */
  readonly conditions: NetworkConditions
  readonly up: Traffic
  readonly down: Traffic
}

/** A WebSocket loses no messages. TCP retransmits a lost packet after this delay, holding up everything behind it. */
const retransmitMs = 200

class Channel implements Traffic {
  messages = 0
  bytes = 0
  /** When the messages so far will have left a link with a rate limit. */
  private freeAtMs = -Infinity
  private readonly waiting: Array<{ readonly dueMs: number; readonly deliver: () => void }> = []

  constructor(private readonly conditions: NetworkConditions, private readonly clock: Clock) {}

  pass(bytes: number, deliver: () => void): void {
    this.messages++
    this.bytes += bytes
    const { clock, conditions: { delay, jitter, loss, rate } } = this
    const nowMs = clock.nowMs()
    this.freeAtMs = rate ? Math.max(this.freeAtMs, nowMs) + 8 * bytes / rate : nowMs
    const ms = this.freeAtMs - nowMs + delay + clock.random() * jitter +
      (clock.random() * 100 < loss ? retransmitMs : 0)
    if (ms === 0 && this.waiting.length === 0) deliver()
    else if (this.waiting.push({ dueMs: nowMs + ms, deliver }) === 1) clock.after(ms, this.release)
  }

  private readonly release = (): void => {
    const nowMs = this.clock.nowMs()
    const due = []
    while (this.waiting[0]?.dueMs <= nowMs + 1) due.push(this.waiting.shift()!)
    if (this.waiting.length > 0) this.clock.after(this.waiting[0]!.dueMs - nowMs, this.release)
    for (const { deliver } of due) deliver()
  }
}

/** The room behind each session. */
export const internals = new WeakMap<object, ConnectedRoom>()
const simulators = new WeakMap<object, NetworkSimulator>()

/**
 * Returns the room's network simulator, after adding it if there is none. It delays nothing until you give it conditions.
 * @example
 * ```ts
 * import { connect, simulateNetwork } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * simulateNetwork(await connect({ game: Pong }), { delay: 100, loss: 2 })
 * ```
 */
export const simulateNetwork = (
  room: Pick<Room | RoomSession, "close">,
  conditions: Partial<NetworkConditions> = {}
): NetworkSimulator => {
  const own = internals.get(room) ?? room
  if (!(own instanceof ConnectedRoom)) throw new TypeError("simulateNetwork() needs a room from connect() or host().")
  for (const [name, value] of Object.entries(conditions)) {
    const most = { delay: 60_000, jitter: 60_000, loss: 100, rate: 10_000_000 }[name]
    if (most === undefined) {
      throw new TypeError(`simulateNetwork() knows delay, jitter, loss and rate, but not ${name}.`)
    }
    if (typeof value !== "number" || !(value >= 0 && value <= most)) {
      throw new TypeError(`simulateNetwork(): ${name} must be a number from 0 to ${most}.`)
    }
  }
  const { clock, connection } = own.client
  let simulator = simulators.get(own)
  if (simulator === undefined) {
    const none = { delay: 0, jitter: 0, loss: 0 }
    const made = { conditions: none, up: new Channel(none, clock), down: new Channel(none, clock) }
    connection.cable = (direction, bytes, deliver) => made[direction].pass(bytes, deliver)
    simulator = made
    simulators.set(own, made)
  }
  Object.assign(simulator.conditions, conditions)
  return simulator
}

const upTo = (max: number): ReadonlyArray<number> => Array.from({ length: max + 1 }, (_, value) => value)

/** Each slider's values from left to right. */
const sliders = (): ReadonlyArray<readonly [keyof NetworkConditions, ReadonlyArray<number>, string]> => [
  ["delay", upTo(500), "ms"],
  ["jitter", upTo(200), "ms"],
  ["loss", upTo(30), "%"],
  ["rate", [0, 10_000, 4_000, 1_600, 800, 400, 200, 100, 50], "kbit/s"]
]

const readEveryMs = 250

/**
 * Adds a small panel with sliders for `simulateNetwork` to the page. In a game with `prediction`, it also shows how far the
 * client predicts, and how often it is corrected. Returns a function that removes it.
 */
export const showNetworkSliders = (room: Pick<Room | RoomSession, "close">): () => void => {
  const { conditions } = simulateNetwork(room)
  const panel = document.createElement("details")
  panel.style.cssText =
    "position:fixed;left:8px;bottom:max(8px,var(--hostless-corner-height,0px));z-index:9999;padding:4px 10px;border:1px solid #8888;"
    + "border-radius:8px;background:Canvas;color:CanvasText;font:12px/2 system-ui"
  panel.append(Object.assign(document.createElement("summary"), { textContent: "Network" }))
  for (const [name, values, unit] of sliders()) {
    const distances = values.map((value) => Math.abs(value - (conditions[name] ?? 0)))
    const label = document.createElement("label")
    const text = new Text()
    const slider = Object.assign(document.createElement("input"), {
      type: "range",
      max: `${values.length - 1}`,
      value: `${distances.indexOf(Math.min(...distances))}`
    })
    const update = (): void => {
      const value = values[slider.valueAsNumber]!
      conditions[name] = value
      text.data = name === "rate" && value === 0 ? "rate unlimited" : `${name} ${value} ${unit}`
    }
    slider.addEventListener("input", update)
    update()
    label.style.display = "grid"
    label.append(text, slider)
    panel.append(label)
  }
  const { clock, play } = (internals.get(room) ?? room as ConnectedRoom).client
  const measures = panel.appendChild(document.createElement("div"))
  const read = (): void => {
    // `room.frame()` would shorten the `passedMs` of the app's next frame.
    const now = panel.open && play.predictor !== null ? play.draw(clock.nowMs())?.prediction : undefined
    measures.innerText = now ? `ticks predicted ${now.depthTicks}\ncorrections/s ${now.correctionsPerSecond}` : ""
    cancel = clock.after(readEveryMs, read)
  }
  let cancel = clock.after(readEveryMs, read)
  document.body.append(panel)
  return () => {
    cancel()
    panel.remove()
  }
}
