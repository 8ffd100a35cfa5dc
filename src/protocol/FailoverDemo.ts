/** The messages between `hostless demo failover` and the panel that it adds to the page. */

export interface DemoNode {
  readonly name: string
  /** The operating system's process id, or null while no process is running. */
  readonly pid: number | null
  readonly state: "host" | "standby" | "down" | "starting"
}

/** What one crash of the host cost, as measured on the surviving nodes. */
export interface CrashReport {
  readonly from: string
  readonly to: string
  readonly failoverMs: number
  /** The inputs that had been acknowledged to the bots, and how many of those the survivors do not have. */
  readonly inputsChecked: number
  readonly inputsLost: number
  /** Everything that the checks found wrong, as sentences. Empty if nothing was lost. */
  readonly problems: ReadonlyArray<string>
}

/** The response to `GET state` and `POST crash`, both relative to the demo's URL. */
export interface DemoState {
  readonly nodes: ReadonlyArray<DemoNode>
  /** Whether all nodes are playing under one host, so that it can be crashed. */
  readonly isReady: boolean
  readonly last: CrashReport | null
  /** Why the last crash could not be measured, or null. */
  readonly error: string | null
}
