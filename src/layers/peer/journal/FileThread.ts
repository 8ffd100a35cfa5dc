/**
 * Runs file operations on a thread of their own. Node's pool has four threads, which a hook can keep busy for seconds, for
 * example by hashing passwords, and moves would wait for it.
 */
import * as Fs from "node:fs"
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads"

type Operation = "open" | "write" | "fsync" | "fdatasync"
type Done = (error: NodeJS.ErrnoException | null, result: number) => void

/** Calls the function of `node:fs` with this name. */
export type FileCalls = (operation: Operation, args: ReadonlyArray<unknown>, done: Done) => void

export const inPool: FileCalls = (operation, args, done) => void Reflect.apply(Fs[operation], Fs, [...args, done])

/** It has a port of its own, because Node's loader posts to `parentPort` under `--watch`. */
const program = `const { workerData: port } = require("node:worker_threads")
const fs = require("node:fs")
port.on("message", ([operation, args]) => {
  try {
    port.postMessage(fs[operation + "Sync"](...args) ?? 0)
  } catch (error) {
    port.postMessage({ message: error.message, code: error.code })
  }
})`

/** Calls run in order. The thread starts with the first one. Where threads are forbidden, Node's pool is used. */
export class FileThread {
  private worker: Worker | "failed" | null = null
  private port: MessagePort | null = null
  private readonly waiting: Array<Done> = []

  readonly call: FileCalls = (operation, args, done) => {
    this.worker ??= this.start()
    const { worker } = this
    if (worker === "failed") return inPool(operation, args, done)
    if (this.waiting.push(done) === 1) worker.ref()
    // Sending a view would copy the whole buffer behind it.
    this.port?.postMessage([operation, args.map((one) => one instanceof Uint8Array ? new Uint8Array(one) : one)])
  }

  stop(): void {
    if (this.worker instanceof Worker) void this.worker.terminate()
  }

  private start(): Worker | "failed" {
    try {
      const { port1, port2 } = new MessageChannel()
      // The thread must not load the program's preloads, or close the files that it has opened when it ends.
      const worker = new Worker(program, {
        eval: true,
        execArgv: [],
        env: {},
        trackUnmanagedFds: false,
        workerData: port2,
        transferList: [port2]
      })
      this.port = port1
      port1.on("message", (answer: number | { readonly message: string; readonly code: string }) => {
        const done = this.waiting.shift()!
        if (this.waiting.length === 0) worker.unref()
        if (typeof answer === "number") done(null, answer)
        else done(Object.assign(new Error(answer.message), { code: answer.code }), 0)
      })
      // The thread keeps the process alive while a call is waiting.
      port1.unref()
      worker.on("error", (error: Error) => this.fail(error))
      worker.on("exit", () => this.fail(new Error("its thread has stopped")))
      return worker
    } catch {
      return "failed"
    }
  }

  private fail(error: Error): void {
    this.worker = "failed"
    for (const done of this.waiting.splice(0)) done(error, 0)
  }
}
