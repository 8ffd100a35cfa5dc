/**
 * The relay demo: circles move locally, are sent through a real relay, and are drawn again from what arrives. The page
 * itself adds lag, jitter, spikes and loss on the receiving side.
 */
import { field, frameMs, move, speed } from "../../../core/client/smoothing/Course.ts"
import { RemoteObject } from "../../../core/client/smoothing/RemoteObject.ts"
import { playerColors, theme } from "../theme.ts"
import "../styles/base.css"
import "./demo.css"
import * as chartOf from "./chart.ts"
import * as controls from "./controls.ts"
import { connect } from "./relayClient.ts"

const circles = 6
const radius = 14
const spikeEveryMs = 4_000
/** The board's bounds, which a real game would also know. */
const walls = [[0, field.width], [0, field.height]] as const

const settings: controls.Settings = {
  method: "combined",
  ghost: true,
  updatesPerSecond: 10,
  lagMs: 100,
  jitterMs: 50,
  spikeMs: 0,
  lossPercent: 5
}

interface Update {
  readonly circle: number
  readonly stampMs: number
  readonly point: readonly [number, number]
  readonly velocity: readonly [number, number]
}

const byId = <A extends HTMLElement>(id: string): A => document.getElementById(id) as A
const address = new URL(location.href).searchParams.get("relay") ?? ""
/** Each window has its own, because another window's circles carry the times of another clock. */
const channel = `demo-${crypto.randomUUID()}`
const sender = connect(address, "local", channel)
const receiver = connect(address, "remote", channel)
const local = Array.from({ length: circles }, (_, i) => move("ball", () => (0.17 + i * 0.381966) % 1))
let remote: ReadonlyArray<RemoteObject> = []
let inFlight: Array<{ readonly atMs: number; readonly update: Update }> = []
let spikeUntilMs = 0
let nextSpikeMs = spikeEveryMs
const figures = { error: 0, jump: 0, tripMs: 0, received: 0 }
/** The lowest recent latency through the relay. */
let fastestMs = Infinity

const renew = (): void => {
  const method = remote[0]?.settings.method
  if (method !== settings.method) remote = local.map(() => new RemoteObject({ method: settings.method, walls }))
  figures.jump = 0
}
renew()
controls.make(byId<HTMLFormElement>("controls"), settings, renew)
const chart = chartOf.make(byId("chart"))

// ------------------------------------------------------------------ through the relay

let sentAtMs = 0

const send = (nowMs: number): void => {
  if (nowMs - sentAtMs < 1000 / settings.updatesPerSecond) return
  sentAtMs = nowMs
  local.forEach(({ object }, circle) => {
    const update: Update = { circle, stampMs: nowMs, point: [object.x, object.y], velocity: [object.vx, object.vy] }
    sender.send(update, `circle ${circle}`)
  })
}

const receive = (nowMs: number): void => {
  if (settings.spikeMs > 0 && nowMs >= nextSpikeMs) {
    nextSpikeMs = nowMs + spikeEveryMs
    spikeUntilMs = nowMs + settings.spikeMs
  }
  for (const event of receiver.events()) {
    if (event._tag !== "event") continue
    const update = event.event as Update
    figures.received++
    figures.tripMs += 0.05 * (nowMs - update.stampMs - figures.tripMs)
    fastestMs = Math.min(nowMs - update.stampMs, fastestMs + 0.05)
    if (Math.random() * 100 < settings.lossPercent) continue
    const comes = nowMs + settings.lagMs + Math.random() * settings.jitterMs
    inFlight.push({ atMs: Math.max(comes, spikeUntilMs), update })
  }
  inFlight.sort((a, b) => a.atMs - b.atMs)
  const due = inFlight.filter(({ atMs }) => atMs <= nowMs)
  inFlight = inFlight.slice(due.length)
  for (const object of remote) object.lagMs = settings.lagMs + (fastestMs < Infinity ? fastestMs : 0)
  for (const { update } of due) remote[update.circle]?.push(update, nowMs)
}

// ------------------------------------------------------------------ drawing

const boards = { local: byId<HTMLCanvasElement>("local"), remote: byId<HTMLCanvasElement>("remote") }

const circle = (pen: CanvasRenderingContext2D, x: number, y: number, color: string, ghost: boolean): void => {
  pen.beginPath()
  pen.arc(x, y, radius, 0, 2 * Math.PI)
  if (ghost) {
    pen.setLineDash([4, 4])
    pen.strokeStyle = theme().quiet
    pen.lineWidth = 1.5
    pen.stroke()
    pen.setLineDash([])
  } else {
    pen.fillStyle = color
    pen.fill()
  }
}

const prepare = (canvas: HTMLCanvasElement): CanvasRenderingContext2D => {
  const scale = Math.min(2, devicePixelRatio)
  const width = Math.round(canvas.clientWidth * scale)
  const height = Math.round(canvas.clientWidth * scale / 2)
  if (canvas.width !== width) {
    canvas.width = width
    canvas.height = height
  }
  const pen = canvas.getContext("2d")!
  const size = width / (field.width + 2 * radius)
  pen.setTransform(size, 0, 0, size, radius * size, (height - field.height * size) / 2)
  pen.clearRect(-radius, -radius, field.width + 2 * radius, field.height + 2 * radius)
  return pen
}

let shown: ReadonlyArray<readonly [number, number] | null> = []

const draw = (nowMs: number, passedMs: number): void => {
  const pens = { local: prepare(boards.local), remote: prepare(boards.remote) }
  const before = shown
  let sum = 0
  let count = 0
  shown = local.map(({ object }, i) => {
    const color = playerColors[(i * 5) % playerColors.length]!
    circle(pens.local, object.x, object.y, color, false)
    if (settings.ghost) circle(pens.remote, object.x, object.y, color, true)
    const point = remote[i]!.sample(nowMs)
    if (point === null) return null
    const [x, y] = point as readonly [number, number]
    circle(pens.remote, x, y, color, false)
    sum += Math.hypot(x - object.x, y - object.y)
    count++
    const last = before[i]
    if (last) {
      // Normalised to a 60 Hz frame, however long this frame took.
      const beyond = (Math.hypot(x - last[0], y - last[1]) / passedMs - speed / 1000) * frameMs
      figures.jump = Math.max(figures.jump * 0.9995, beyond)
    }
    return [x, y] as const
  })
  if (count > 0) {
    figures.error += 0.05 * (sum / count - figures.error)
    chart.add(nowMs, sum / count)
  }
}

const write = (): void => {
  byId("error").textContent = `${figures.error.toFixed(1)} px`
  byId("jump").textContent = `${Math.max(0, figures.jump).toFixed(1)} px`
  byId("trip").textContent = `${figures.tripMs.toFixed(0)} ms`
  byId("state").textContent = receiver.id === null
    ? "relay unreachable, retrying…"
    : `${settings.method}, ${settings.updatesPerSecond} ${
      settings.updatesPerSecond === 1 ? "update" : "updates"
    } per second`
  chart.draw()
}

let lastMs = performance.now()
let steppedMs = lastMs
let writtenMs = 0

const frame = (nowMs: number): void => {
  const passedMs = nowMs - lastMs
  lastMs = nowMs
  // After the tab was hidden, resume instead of catching up.
  if (nowMs - steppedMs > 1_000) steppedMs = nowMs
  for (; steppedMs < nowMs; steppedMs++) for (const { step } of local) step()
  send(nowMs)
  receive(nowMs)
  draw(nowMs, passedMs)
  if (nowMs - writtenMs > 100) {
    writtenMs = nowMs
    write()
  }
  requestAnimationFrame(frame)
}
requestAnimationFrame(frame)

/** Exposes the measurements to tests. */
Object.assign(window, { __relayDemo: figures })
