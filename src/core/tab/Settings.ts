/** The cluster settings of a game that is played in browser tabs. Node processes that join it use them too. */
export const tabSettings = {
  cluster: "web",
  // A newcomer never takes over. `HostChoice` decides when a tab hands over.
  preempt: false,
  isInternet: true,
  seatKeptMs: 600_000
} as const

/** Whether a tab was linked to other nodes when it last ran, at some time before that, or never. */
export type Linked = "last" | "earlier" | "never"

/**
 * How long a tab with a stored match listens for a host before it continues the match itself. WebRTC may take seconds
 * to connect, and whatever the tab played in the meantime would be undone.
 */
export const listenMsAfter: { readonly [linked in Linked]: number } = { last: 5_000, earlier: 2_000, never: 100 }
