/**
 * The state machine of a page's connection to its node. A broken connection is reopened. If the node stays away, the
 * page looks for another node, and if none answers it shows why. Even then it keeps retrying, since the network may
 * return much later.
 */

/** The number of consecutive failures that may have a passing cause. */
const attemptsMax = 2
/** A node that has not answered for this long is shown as gone. */
export const goneAfterMs = 6_000

/** Why the node is no longer expected to answer. */
export type End =
  /** The node announced its shutdown. */
  | "left"
  /** Nothing has answered at its address for `goneAfterMs`. */
  | "gone"
  /** The node was restarted and no longer accepts this page's key. */
  | "renewed"
  /** The node has never accepted this page's key. */
  | "key"
  /** The node has reached its client limit. */
  | "full"
  /** The node answers over HTTP, but WebSockets are blocked. */
  | "walled"

export type Standing =
  /** The first connection is being opened. */
  | { readonly _tag: "connecting" }
  | { readonly _tag: "open" }
  /** The connection broke and is being reopened. */
  | { readonly _tag: "lost" }
  /** The browser is loading another node's page. */
  | { readonly _tag: "moving"; readonly to: string }
  | { readonly _tag: "ended"; readonly why: End }

export interface NodeLink {
  readonly standing: Standing
  /** Whether the node has ever accepted this page. */
  readonly wasIn: boolean
  /** When the node fell silent, or null while it is connected. */
  readonly silentSinceMs: number | null
  readonly hasLeft: boolean
  /** The number of consecutive failed attempts. */
  readonly failures: number
}

/** The node's answer to an HTTP probe. Browsers do not reveal why a WebSocket failed, so the page asks separately. */
export type Door = "open" | "key" | "full"

export type Input =
  | { readonly _tag: "opened" }
  /** The connection closed. `left` is whether the node announced its shutdown. */
  | { readonly _tag: "broke"; readonly left: boolean }
  /** A connection attempt failed. */
  | { readonly _tag: "failed" }
  /** Another node's page answers. */
  | { readonly _tag: "refuge"; readonly name: string }
  /** No other node answers. `door` is this node's answer to the probe, or null if it does not answer either. */
  | { readonly _tag: "alone"; readonly door: Door | null }

export const initial = (nowMs: number): NodeLink => ({
  standing: { _tag: "connecting" },
  wasIn: false,
  silentSinceMs: nowMs,
  hasLeft: false,
  failures: 0
})

const ended = (why: End): Standing => ({ _tag: "ended", why })

const endOf = (link: NodeLink, door: Door | null, nowMs: number): End | null => {
  switch (door) {
    case "key":
      return link.wasIn ? "renewed" : "key"
    case "full":
      return "full"
    // Allow one extra attempt, in case the node was still starting.
    case "open":
      return link.failures > attemptsMax + 1 ? "walled" : null
    case null:
      return link.hasLeft ? "left" : nowMs - (link.silentSinceMs ?? nowMs) >= goneAfterMs ? "gone" : null
  }
}

/** `nowMs`: monotonic, in milliseconds. */
export const step = (link: NodeLink, input: Input, nowMs: number): NodeLink => {
  switch (input._tag) {
    case "opened":
      return { standing: { _tag: "open" }, wasIn: true, silentSinceMs: null, hasLeft: false, failures: 0 }
    case "broke":
      return {
        ...link,
        standing: { _tag: "lost" },
        silentSinceMs: link.silentSinceMs ?? nowMs,
        hasLeft: input.left,
        failures: 0
      }
    case "failed":
      return { ...link, failures: link.failures + 1 }
    case "refuge":
      return { ...link, standing: { _tag: "moving", to: input.name } }
    case "alone": {
      const why = endOf(link, input.door, nowMs)
      if (why !== null) return { ...link, standing: ended(why) }
      // Either the earlier problem is gone, or the cause is still unknown.
      const isKnown = link.standing._tag === "ended" && input.door === null
      return isKnown ? link : { ...link, standing: { _tag: link.wasIn ? "lost" : "connecting" } }
    }
  }
}
