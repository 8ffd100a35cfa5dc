/**
 * A watchdog thread, since nothing else can stop an infinite loop. It ends the process and reports the input that hung.
 */
import { Worker } from "node:worker_threads"

const inputBytesMax = 64 * 1024 + 8
/** The time limit for one input, in milliseconds. It is generous enough for the slowest machine. */
const stuckMs = 60_000

const source = `
const { workerData: { shared, stuckMs } } = require("node:worker_threads")
const [turn, bytes] = [new Int32Array(shared, 0, 2), new Uint8Array(shared, 8)]
let before = -1
setInterval(() => {
  if (turn[0] === before && turn[1] >= 0) {
    const input = Buffer.from(bytes.slice(0, turn[1])).toString("base64")
    require("node:fs").writeSync(2, "An input does not come to its end:\\n" + input + "\\n")
    process.kill(process.pid, "SIGKILL")
  }
  before = turn[0]
}, stuckMs)
`

export class Watch {
  private readonly shared = new SharedArrayBuffer(inputBytesMax)
  /** The number of inputs so far, and the current input's length or -1 if there is none. */
  private readonly turn = new Int32Array(this.shared, 0, 2)
  private readonly bytes = new Uint8Array(this.shared, 8)
  private readonly worker = new Worker(source, { eval: true, workerData: { shared: this.shared, stuckMs } })

  constructor() {
    this.worker.unref()
    this.rest()
  }

  readonly trying = (input: Uint8Array): void => {
    this.bytes.set(input.subarray(0, this.bytes.length))
    this.turn[1] = Math.min(input.length, this.bytes.length)
    this.turn[0]! += 1
  }

  /** Marks that no input is running. */
  rest(): void {
    this.turn[1] = -1
  }

  close(): Promise<number> {
    return this.worker.terminate()
  }
}
