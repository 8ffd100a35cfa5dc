/** Sparks, dust and the shaking of the camera. They exist only on this screen, so they may use `Math.random`. */
import type { EventInfo } from "hostless/client"
import type { Event } from "../schemas.ts"

const dust = { count: 7, speed: 0.1, height: 4, color: "#b9aed0", shake: 0, text: "" }
const sparks = { ...dust, count: 10, speed: 0.35, height: 92, color: "#ffb020" }
const looks: Partial<Record<Event["type"], typeof dust>> = {
  jump: dust,
  land: dust,
  hit: { ...sparks, shake: 3 },
  smash: { ...sparks, count: 22, speed: 0.55, shake: 9 },
  knockout: { ...sparks, count: 44, speed: 0.8, shake: 16 },
  block: { ...sparks, count: 6, color: "#38b6ff" },
  parry: { ...sparks, count: 18, color: "#22c9a0", text: "Parry!" },
  break: { ...sparks, count: 26, color: "#38b6ff", shake: 7, text: "Guard break!" }
}
const lifeMs = 600

interface Burst {
  readonly event: Event
  readonly tick: number
  readonly look: typeof dust
  readonly turn: number
  ageMs: number
  /** Where the fighter was when the burst was first drawn. */
  at?: ReadonlyArray<number>
}

export const particles = () => {
  let bursts: Array<Burst> = []
  return {
    add: (event: Event, { tick }: EventInfo) => {
      const look = looks[event.type]
      if (look !== undefined) bursts.push({ event, tick, look, ageMs: 0, turn: 7 * Math.random() })
    },
    /** Removes the burst of an event that was predicted, but did not happen. */
    cancel: ({ seat }: Event, { tick }: EventInfo) => {
      bursts = bursts.filter((burst) => burst.event.seat !== seat || burst.tick !== tick)
    },
    shake: () =>
      bursts.reduce((sum, { ageMs, look }) => sum + look.shake * Math.sin(ageMs / 14) / 2 ** (ageMs / 70), 0),
    draw: (
      pen: CanvasRenderingContext2D,
      points: Record<string, ReadonlyArray<number>>,
      ink: string,
      passedMs: number
    ) => {
      bursts = bursts.filter(({ ageMs, event }) => ageMs < lifeMs && event.seat in points)
      for (const burst of bursts) {
        const { ageMs, event, look, turn } = burst
        const [x, y] = burst.at ??= points[event.seat]
        const left = 1 - ageMs / lifeMs
        Object.assign(pen, { strokeStyle: look.color, fillStyle: ink, lineWidth: 5 * left, globalAlpha: left })
        pen.beginPath()
        for (let n = 0; n < look.count; n++) {
          const far = look.speed * (0.4 + n % 5 / 6) * (60 + 320 * (1 - left ** 3))
          const [dx, dy] = [Math.cos(turn + n * 2.4) * far, Math.sin(turn + n * 2.4) * far * (look === dust ? 0.2 : 1)]
          pen.moveTo(x + dx, dy - y - look.height)
          pen.lineTo(x + dx * (1 - left / 3), dy * (1 - left / 3) - y - look.height)
        }
        pen.stroke()
        pen.fillText(look.text, x, -y - 175 - ageMs / 25)
        burst.ageMs += passedMs
      }
      pen.globalAlpha = 1
    }
  }
}

export type Particles = ReturnType<typeof particles>
