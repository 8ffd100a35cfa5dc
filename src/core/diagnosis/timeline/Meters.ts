/** The time that a dev node spends in each rule, and the bytes that it sends to each player. */
import { roomsMax } from "../../../protocol/Event.ts"
import type { Measures } from "../../../protocol/Inspection.ts"
import { setBounded } from "../../data/BoundedMap.ts"

/** The rate is a moving average, in which older bytes fade with this time constant. */
const fadeMs = 2_000

interface Traffic {
  readonly bytes: number
  readonly bytesPerSecond: number
  readonly atMs: number
}

const rateOf = ({ atMs, bytesPerSecond }: Traffic, nowMs: number): number =>
  bytesPerSecond * Math.exp(Math.min(0, atMs - nowMs) / fadeMs)

export class Meters {
  private readonly rules = new Map<string, Measures["rules"][number]>()
  private readonly traffic = new Map<string, Traffic>()

  called(rule: string, ms: number): void {
    const { calls = 0, maxMs = 0, meanMs = 0 } = this.rules.get(rule) ?? {}
    this.rules.set(rule, {
      rule,
      calls: calls + 1,
      meanMs: meanMs + (ms - meanMs) / (calls + 1),
      maxMs: Math.max(maxMs, ms)
    })
  }

  forgetRules(): void {
    this.rules.clear()
  }

  sent(room: string, seat: number, bytes: number, atMs: number): void {
    const before = this.traffic.get(`${seat} ${room}`) ?? { bytes: 0, bytesPerSecond: 0, atMs }
    const bytesPerSecond = rateOf(before, atMs) + 1_000 * bytes / fadeMs
    setBounded(this.traffic, `${seat} ${room}`, { bytes: before.bytes + bytes, bytesPerSecond, atMs }, roomsMax)
  }

  read(room: string, seats: ReadonlyArray<number>, nowMs: number): Measures {
    const players = seats.flatMap((seat) => {
      const traffic = this.traffic.get(`${seat} ${room}`)
      return traffic ? { seat, bytes: traffic.bytes, bytesPerSecond: Math.round(rateOf(traffic, nowMs)) } : []
    })
    return { rules: [...this.rules.values()], players }
  }
}
