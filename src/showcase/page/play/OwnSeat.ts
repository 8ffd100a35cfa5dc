/** Notices when the player has come back with another seat than before. It remembers the seat across a reload. */
import type { SeatToken } from "../../../protocol/Ids.ts"

export interface SeatStore {
  readonly read: () => string | null
  readonly write: (text: string | null) => void
}

export class OwnSeat {
  /** When the player last found the seat gone. */
  lostAtMs: number | null = null
  private held: string | null

  constructor(private readonly store: SeatStore) {
    this.held = store.read()
  }

  /** Whether the player has this seat as before, or has had none. */
  isKept(seat: number | null): boolean {
    return this.held === null || this.held.endsWith(` ${seat}`)
  }

  seated(token: SeatToken, seat: number, nowMs: number): void {
    const held = `${token} ${seat}`
    if (held === this.held) return
    if (this.held?.startsWith(`${token} `)) this.lostAtMs = nowMs
    this.remember(held)
  }

  /** The player has given the seat up, or has been told that it is gone. */
  released(): void {
    this.remember(null)
  }

  private remember(held: string | null): void {
    this.held = held
    this.store.write(held)
  }
}
