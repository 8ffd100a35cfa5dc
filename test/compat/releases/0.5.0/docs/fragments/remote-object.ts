/** A code block from docs/event-relay.md, with the declarations needed to type-check it. */
declare const event: { at: number }
declare const x: number, y: number, vx: number, vy: number

import { RemoteObject } from "hostless/core"

const ball = new RemoteObject({ method: "combined" })
ball.lagMs = 100 // the minimum one-way delay, such as half the round trip
ball.push({ stampMs: event.at, point: [x, y], velocity: [vx, vy] }, performance.now())
const [shownX, shownY] = ball.sample(performance.now()) ?? [x, y] // call once per frame

export { shownX, shownY }
