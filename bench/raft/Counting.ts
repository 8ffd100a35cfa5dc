/** The benchmark's state machine, which counts commands and returns the count. */
import type { BasicStateMachine } from "../../src/services/consensus/StateMachine.ts"

export class Counting implements BasicStateMachine {
  count = 0

  readonly apply = (): Uint8Array => {
    this.count++
    return this.snapshot()
  }

  readonly snapshot = (): Uint8Array => {
    const bytes = Buffer.allocUnsafe(8)
    bytes.writeDoubleBE(this.count)
    return bytes
  }

  readonly restore = (snapshot: Uint8Array): void => {
    this.count = new DataView(snapshot.buffer, snapshot.byteOffset).getFloat64(0)
  }
}
