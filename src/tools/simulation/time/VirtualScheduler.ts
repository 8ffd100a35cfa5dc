/**
 * A Scheduler that runs fiber tasks in a seeded order until none is left. Tasks can belong to a process: those of a
 * paused process wait, and those of a crashed process are discarded.
 */
import { Scheduler } from "effect"
import type { Chance } from "./Chance.ts"

/** With `seeded`, any ready task may run next. With `fifo`, tasks run in the order in which they became ready. */
export type Order = "seeded" | "fifo"

/** This many tasks without time advancing are treated as an endless loop. */
const tasksMax = 2_000_000

interface Task {
  readonly run: () => void
  readonly process: VirtualProcess | null
}

/** Tasks keep running without virtual time advancing (a livelock). */
export class RestlessError extends Error {
  override readonly name = "RestlessError"
}

export class VirtualScheduler implements Scheduler.Scheduler {
  readonly shouldYield = Scheduler.defaultShouldYield
  private tasks: Array<Task> = []
  /** Tasks with a non-zero priority. A higher number runs later. */
  private readonly later = new Map<number, Array<Task>>()
  /** The number of tasks that have run. */
  count = 0
  private momentNanos = -1
  private countMax = 0

  constructor(private readonly chance: Chance, private readonly order: Order) {}

  scheduleTask(run: () => void, priority: number): void {
    this.add({ run, process: null }, priority)
  }

  add(task: Task, priority: number): void {
    if (priority === 0) {
      this.tasks.push(task)
      return
    }
    const waiting = this.later.get(priority)
    if (waiting === undefined) this.later.set(priority, [task])
    else waiting.push(task)
  }

  /**
   * Runs tasks until none is ready. It may be called repeatedly for the same instant, because timers can have zero
   * delay.
   */
  drain(nowNanos: number): void {
    if (nowNanos !== this.momentNanos) {
      this.momentNanos = nowNanos
      this.countMax = this.count + tasksMax
    }
    for (let task = this.take(); task !== null; task = this.take()) {
      if (++this.count > this.countMax) throw new RestlessError(`${tasksMax} tasks ran without time advancing`)
      if (task.process === null) task.run()
      else task.process.run(task.run)
    }
  }

  private take(): Task | null {
    if (this.tasks.length === 0 && !this.refill()) return null
    return this.order === "fifo" ? this.tasks.shift()! : this.any()
  }

  private refill(): boolean {
    if (this.later.size === 0) return false
    const priority = Math.min(...this.later.keys())
    this.tasks = this.later.get(priority)!
    this.later.delete(priority)
    return true
  }

  private any(): Task {
    const { tasks } = this
    const at = tasks.length === 1 ? 0 : this.chance.below(tasks.length)
    const task = tasks[at]!
    const last = tasks.pop()!
    if (at < tasks.length) tasks[at] = last
    return task
  }
}

/** The scheduler of one simulated process. */
export class VirtualProcess implements Scheduler.Scheduler {
  readonly shouldYield = Scheduler.defaultShouldYield
  private state: "running" | "paused" | "crashed" = "running"
  private held: Array<() => void> = []
  private crashIn = 0
  private onCrash: (() => void) | null = null
  /** The number of its tasks that have run. The process's memory can change only when this does. */
  count = 0

  constructor(private readonly scheduler: VirtualScheduler) {}

  get isRunning(): boolean {
    return this.state === "running"
  }

  scheduleTask(run: () => void, priority: number): void {
    if (this.state === "crashed") return
    this.scheduler.add({ run, process: this }, priority)
  }

  /** Called only by the scheduler. */
  run(task: () => void): void {
    if (this.state === "running" && this.crashIn > 0 && --this.crashIn === 0) this.onCrash!()
    if (this.state === "paused") this.held.push(task)
    if (this.state !== "running") return
    this.count++
    task()
  }

  /** Runs nothing until `resume` is called, like SIGSTOP. */
  pause(): void {
    if (this.state === "running") this.state = "paused"
  }

  resume(): void {
    if (this.state !== "paused") return
    this.state = "running"
    const { held } = this
    this.held = []
    for (const task of held) this.scheduler.add({ run: task, process: this }, 0)
  }

  /** Discards all current and future tasks, including finalizers. */
  crash(): void {
    this.state = "crashed"
    this.held = []
    this.crashIn = 0
  }

  /**
   * Calls `crash` just before the Nth task from now, which can be between any two awaits. Replaces any earlier request.
   */
  crashBefore(n: number, crash: () => void): void {
    this.crashIn = n
    this.onCrash = crash
  }

  /** Cancels `crashBefore`. */
  spare(): void {
    this.crashIn = 0
  }
}
