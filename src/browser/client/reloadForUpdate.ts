/** Reloads an outdated page, without looping while the old one is still being served. */
import { backoffMs } from "../../core/data/Backoff.ts"
import { TabStore } from "./TabStore.ts"

/**
 * - `reloading`: the page reloads as soon as its server answers.
 * - `waiting`: the last reload brought the old version again, so the next one follows after a pause.
 * - `stopped`: reloading has not helped, or the tab has no storage in which to count. Ask the player to try later.
 */
export type Reload = "reloading" | "waiting" | "stopped"

/** After an update, seats are kept for two minutes. The last reload leaves the page some seconds to take its seat. */
const retriesForMs = 112_000
const pauseMsMax = 8_000
/** A page that has lasted this long was not a failed attempt. */
const forgottenAfterMs = 120_000

/** `page` tells apart the loads of a tab. It is stored because the shell has its own copy of this module. */
type Attempt = readonly [count: number, atMs: number, page: number, firstAtMs?: number]

const isAttempt = (value: unknown): value is Attempt => Array.isArray(value) && value.every(Number.isFinite)
const lastAttempt = (): Attempt | null => new TabStore("hostless").readJson("reload", isAttempt)

/** Whether this page has just been reloaded for an update. */
export const isAfterUpdate = (): boolean => Date.now() - (lastAttempt()?.[1] ?? -Infinity) < forgottenAfterMs

/**
 * An update restarts the page's own server too, and a reload meanwhile would end on the browser's error page for good. So
 * this waits until the server answers. A page that cannot ask, because of its scheme or its policy, reloads at once.
 */
const reloadWhenServed = (): void => {
  let canAsk = location.href.startsWith("http")
  document.addEventListener("securitypolicyviolation", ({ blockedURI, disposition }) => {
    if (disposition === "enforce" && blockedURI.startsWith(location.origin)) canAsk = false
  })
  const isDown = (): Promise<boolean> =>
    fetch(location.href, { cache: "no-store", mode: "no-cors" }).then(({ status }) => status >= 500, () => true)
  const attempt = async (): Promise<unknown> =>
    canAsk && await isDown() ? setTimeout(attempt, 1_000) : location.reload()
  void attempt()
}

/**
 * Call this when an error's reason or the connection's status is `outdated`. The reloaded page returns to the same
 * seat. Calling it again in the same page only returns the same result.
 * @example
 * ```ts
 * import { connect, reloadForUpdate } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * const room = await connect({ game: Pong })
 * room.onError((error) => console.log(error.isOutdated ? reloadForUpdate() : error.message))
 * ```
 */
export const reloadForUpdate = (): Reload => {
  const nowMs = Date.now()
  const page = performance.timeOrigin
  const [before, atMs, by, firstAtMs = atMs] = lastAttempt() ?? [0, -Infinity, 0]
  const count = by === page ? before : nowMs - atMs < forgottenAfterMs ? before + 1 : 0
  if (by !== page) {
    const [pauseMs, beganMs] = count === 0
      ? [0, nowMs]
      : [backoffMs({ firstMs: 1_000, maxMs: pauseMsMax }, count), firstAtMs]
    if (nowMs + pauseMs > beganMs + retriesForMs) return "stopped"
    new TabStore("hostless").write("reload", JSON.stringify([count, nowMs + pauseMs, page, beganMs]))
    if (lastAttempt()?.[2] !== page) return "stopped"
    // The players of a server would otherwise all come back at the same moment.
    setTimeout(reloadWhenServed, pauseMs * (1 + Math.random() / 4))
  }
  return count === 0 ? "reloading" : "waiting"
}
