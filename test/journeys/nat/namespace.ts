/** A network namespace that exists until its test ends. It has no name and no route to the machine's own network. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { type AddressInfo, connect, createServer } from "node:net"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { type Launcher, node, program, Run, temporaryDirectory } from "../process/nodes.ts"

/** Passes connections from a Unix socket, which every namespace can reach, to a loopback port. */
const forwarder = `const net = require("node:net")
  net.createServer((near) => {
    const far = net.connect(Number(process.argv[2]), "127.0.0.1")
    for (const [from, to] of [[near, far], [far, near]]) from.on("error", () => to.destroy()).pipe(to)
  }).listen(process.argv[1], () => console.log("listening"))`

export class Namespace {
  /** The command prefix that runs a program in this namespace. */
  readonly enter: Launcher

  private constructor(readonly pid: number, prefix: ReadonlyArray<string> = []) {
    this.enter = ["nsenter", "--target", String(pid), "--net", ...prefix]
  }

  static async create(): Promise<Namespace> {
    // `cat` holds the namespace, and ends with this process at the latest.
    const holder = new Run([], {}, ["unshare", "--net", "sh", "-c", "ip link set lo up && echo up && exec cat"], "pipe")
    await holder.firstLine()
    return new Namespace(holder.child.pid!)
  }

  /** The same namespace, in which programs start through a command such as `env NAME=VALUE`. */
  through(...prefix: ReadonlyArray<string>): Namespace {
    return new Namespace(this.pid, prefix)
  }

  /** Runs a shell script to its end, and fails at the first command that fails. */
  sh(script: string): string {
    const [command, ...args] = this.enter
    const { status, stderr, stdout } = spawnSync(command, [...args, "sh", "-ec", script], { encoding: "utf8" })
    assert.equal(status, 0, `${script}\n${stderr}`)
    return stdout
  }

  /** Starts a command. Its standard input stays open. */
  start(...command: ReadonlyArray<string>): Run {
    return new Run(command, {}, this.enter, "pipe")
  }

  /** Starts the program. */
  hostless(args: ReadonlyArray<string>, env: Readonly<Record<string, string>> = {}): Run {
    return new Run(args, env, [...this.enter, node, program])
  }

  /** Makes one of its loopback ports available on the test's loopback. Returns the port there. */
  async forward(port: number): Promise<number> {
    const path = join(temporaryDirectory(), "socket")
    await this.start(node, "-e", forwarder, path, String(port)).firstLine()
    const server = createServer((near) => {
      const far = connect(path)
      for (const [from, to] of [[near, far], [far, near]] as const) from.on("error", () => to.destroy()).pipe(to)
    })
    await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening))
    onTestFinished(() => void server.close())
    return (server.address() as AddressInfo).port
  }
}
