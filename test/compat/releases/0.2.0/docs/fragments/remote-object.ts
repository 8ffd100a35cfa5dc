/** A block of docs/event-relay.md, with what it takes for granted, for the compiler to check. */
declare const event: { at: number }
declare const x: number, y: number, vx: number, vy: number

import { RemoteObject } from "hostless/core"

const ball = new RemoteObject({ method: "combined" })
ball.lagMs = 100 // how old the fastest news is; half of a round trip, say
ball.push({ stampMs: event.at, point: [x, y], velocity: [vx, vy] }, performance.now())
const [shownX, shownY] = ball.sample(performance.now()) ?? [x, y] // in each frame

export { shownX, shownY }
