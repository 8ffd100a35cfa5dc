/**
 * The window of unacknowledged appends to a follower, bounded in messages and bytes. Everything sent after a lost
 * append is wasted, so a loss halves the window and each acknowledged append grows it by one.
 */
export class InFlight {
  private appends: Array<{ readonly last: number; readonly bytes: number }> = []
  private bytes = 0
  private window: number

  constructor(private readonly messagesMax: number, private readonly bytesMax: number) {
    this.window = messagesMax
  }

  /** Whether the window is full. The last append may exceed the byte limit. */
  get isFull(): boolean {
    return this.appends.length >= this.window || this.bytes >= this.bytesMax
  }

  /** `last` is the index of the append's last entry. */
  add(last: number, bytes: number): void {
    this.appends.push({ last, bytes })
    this.bytes += bytes
  }

  /** Frees the appends that the follower has acknowledged up to `index`. */
  freeTo(index: number): void {
    while (this.appends.length > 0 && this.appends[0]!.last <= index) {
      this.bytes -= this.appends.shift()!.bytes
      this.window = Math.min(this.messagesMax, this.window + 1)
    }
  }

  lost(): void {
    this.window = Math.max(1, this.window >> 1)
  }

  clear(): void {
    this.appends = []
    this.bytes = 0
  }
}
