/**
 * Buffers the lines sent while a new connection is still unclassified, so that a plain client or listener does not miss
 * them.
 */
import type { Client } from "./Channel.ts"

/** About the size of a reader's queue. Beyond it, the oldest lines are dropped. */
const charactersMax = 256 * 1024

export interface Sent {
  readonly line: string
  readonly key: string | null
}

export class FirstMoment {
  /** The first line number that each unclassified client is owed, in arrival order. */
  private readonly unknown = new Map<Client, number>()
  private lines: Array<Sent> = []
  private characters = 0
  /** The number of lines dropped from the front of `lines`. */
  private passed = 0

  arrived(client: Client): void {
    this.unknown.set(client, this.passed + this.lines.length)
  }

  sent(line: Sent): void {
    if (this.unknown.size === 0) return
    this.lines.push(line)
    this.characters += line.line.length
    while (this.characters > charactersMax) this.drop(1)
  }

  /** Marks a client as classified and returns the lines sent since it connected. */
  known(client: Client): ReadonlyArray<Sent> {
    const from = this.unknown.get(client)
    if (from === undefined) return []
    this.unknown.delete(client)
    const missed = this.lines.slice(Math.max(0, from - this.passed))
    const [first = Infinity] = this.unknown.values()
    this.drop(first - this.passed)
    return missed
  }

  private drop(count: number): void {
    for (const { line } of this.lines.splice(0, Math.max(0, Math.min(count, this.lines.length)))) {
      this.characters -= line.length
      this.passed++
    }
  }
}
