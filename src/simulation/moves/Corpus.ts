/**
 * Keeps the positions in which a field of the state has had a new value, as a fuzzer keeps the inputs that cover new code.
 * A failure that needs several particular moves can then be found one move at a time.
 */
import { isContainer, own } from "../../core/StateHash.ts"
import { pick, type Source } from "./Primitives.ts"
import type { Position } from "./Referee.ts"

const fieldsMax = 512
/** Counters and coordinates never run out of new values. */
const valuesMax = 32
/** Later items of a list would crowd out the other fields. */
const itemsMax = 16

export class Corpus {
  /** For each field and value, the position with the fewest moves. */
  private readonly fields = new Map<string, Map<unknown, Position>>()

  add(position: Position, before: Position | null): void {
    const { game, match, seats } = position.state
    this.note("room", `${match?.stage} ${seats.length}`, position)
    this.visit("state", game, before?.state.game, position)
  }

  /** Every field has the same chance, however many values it has. */
  pick(random: Source): Position | undefined {
    return pick(random, [...pick(random, [...this.fields.values()])?.values() ?? []])
  }

  private visit(path: string, value: unknown, before: unknown, position: Position): void {
    if (value === before || value instanceof Uint8Array) return
    if (!isContainer(value)) return this.note(path, value, position)
    const keys = Object.keys(value)
    if (!isContainer(before) || Object.keys(before).length !== keys.length) this.note(path, keys.length, position)
    for (const key of keys.slice(0, Array.isArray(value) ? itemsMax : fieldsMax)) {
      this.visit(`${path}.${key}`, own(value, key), isContainer(before) ? own(before, key) : undefined, position)
    }
  }

  private note(path: string, value: unknown, position: Position): void {
    if (!this.fields.has(path) && this.fields.size < fieldsMax) this.fields.set(path, new Map())
    const values = this.fields.get(path)
    if (values === undefined) return
    const known = values.get(value)
    if (known ? position.trail.length < known.trail.length : values.size < valuesMax) values.set(value, position)
  }
}
