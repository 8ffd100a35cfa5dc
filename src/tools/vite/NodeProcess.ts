/** One node of a dev server, and the channel to it. */
import { Schema } from "effect"
import { type ChildProcess, spawn } from "node:child_process"
import { createInterface } from "node:readline"
import { type Answer, devVariable, Report, type Request } from "../../protocol/DevChannel.ts"

/** Silence is counted in checks, so that a machine that has slept does not take its nodes for stuck. */
const checkEveryMs = 500
const silentChecksMax = 10
const lastLinesMax = 20

export interface NodeListener {
  readonly report: (report: Exclude<Report, { readonly _tag: "answer" }>) => void
  /** Output that does not come from the rules, such as that of the server file. */
  readonly output: (line: string, isError: boolean) => void
  /** Called repeatedly while the node does not respond. */
  readonly stuck: (isNews: boolean) => void
}

/** Settings meant for the user's own nodes, such as a broker or peers, must not apply to these. */
const environment = (backendToken: string): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^GAME_/i.test(name))),
  NODE_ENV: "development",
  GAME_BACKEND_TOKEN: backendToken,
  // The warm-up would run the rules, with their logs and breakpoints, in a room that the developer has never opened.
  GAME_WARM_UP: "0",
  [devVariable]: "1"
})

const isReport = Schema.is(Report)

export class NodeProcess {
  readonly exited: Promise<void>
  /** The end of its standard error, which explains an exit. */
  lastLines: ReadonlyArray<string> = []
  wasKilled = false
  private readonly child: ChildProcess
  private readonly waiting: Array<(answer: Answer) => void> = []
  private readonly listening: Promise<unknown>

  constructor(readonly name: string, args: ReadonlyArray<string>, backendToken: string, listener: NodeListener) {
    const child = spawn(process.execPath, args, {
      env: environment(backendToken),
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      serialization: "advanced",
      windowsHide: true
    })
    this.child = child
    this.listening = new Promise((resolve) => child.once("message", resolve))
    let silentChecks = -Infinity
    const timer = setInterval(() => {
      if (++silentChecks >= silentChecksMax) listener.stuck(silentChecks === silentChecksMax)
    }, checkEveryMs).unref()
    child.on("message", (message) => {
      // The server file's packages may use the channel too, for example to notify a process manager.
      if (!isReport(message)) return
      silentChecks = 0
      if (message._tag === "answer") this.waiting.shift()?.(message.answer)
      else listener.report(message)
    })
    createInterface(child.stdout!).on("line", (line) => listener.output(line, false))
    createInterface(child.stderr!).on("line", (line) => {
      this.lastLines = [...this.lastLines, line].slice(-lastLinesMax)
      listener.output(line, true)
    })
    // A stuck node cannot notice that the channel has closed.
    const kill = (): void => void this.kill()
    process.setMaxListeners(process.getMaxListeners() && process.getMaxListeners() + 1).once("exit", kill)
    this.exited = new Promise((resolve) => child.once("close", resolve).once("error", resolve)).then(() => {
      clearInterval(timer)
      process.off("exit", kill).setMaxListeners(Math.max(0, process.getMaxListeners() - 1))
    })
  }

  get pid(): number {
    return this.child.pid!
  }

  /** Resolves with null if the node exits first. */
  ask(request: Request): Promise<Answer | null> {
    void this.listening.then(() => this.child.send(request, () => {}))
    return Promise.race([new Promise<Answer>((resolve) => this.waiting.push(resolve)), this.exited.then(() => null)])
  }

  kill(): Promise<void> {
    this.wasKilled = true
    this.child.kill("SIGKILL")
    return this.exited
  }
}
