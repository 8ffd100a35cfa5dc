/** Locks that one tab of an origin holds at a time. A lock ends with its tab, even if that crashes. */

export type Release = () => void

/** How long a holder has to answer, where there are no Web Locks. */
const answerMs = 250

const withWebLocks = (name: string, waitMs: number): Promise<Release | null> =>
  new Promise((resolve) => {
    const waiting = new AbortController()
    const options = waitMs === 0 ? { ifAvailable: true } : { signal: waiting.signal }
    setTimeout(() => waiting.abort(), waitMs)
    navigator.locks
      .request(name, options, (lock) => lock === null ? resolve(null) : new Promise<void>((end) => resolve(end)))
      .catch(() => resolve(null))
  })

/** A suspended holder cannot answer and loses the lock. It learns of that when it wakes. */
const withBroadcast = (name: string, lost: () => void): Promise<Release | null> =>
  new Promise((resolve) => {
    const channel = new BroadcastChannel(name)
    const send = (message: "asking" | "held" | "taken"): void => channel.postMessage(message)
    let isHeld = false
    const timer = setTimeout(() => {
      isHeld = true
      send("taken")
      resolve(() => channel.close())
    }, answerMs)
    channel.addEventListener("message", ({ data }) => {
      if (data === "asking") return isHeld ? send("held") : undefined
      if (isHeld && data !== "taken") return
      clearTimeout(timer)
      channel.close()
      if (isHeld) lost()
      else resolve(null)
    })
    send("asking")
  })

/**
 * Resolves to null if another tab still holds the lock after `waitMs`. Browsers offer Web Locks only over HTTPS and on
 * localhost. Elsewhere the lock can be lost, and `lost` is then called.
 */
export const acquire = (name: string, waitMs: number, lost: () => void): Promise<Release | null> =>
  "locks" in navigator ? withWebLocks(name, waitMs) : withBroadcast(name, lost)

/** Whether some tab holds the lock. Unlike an attempt to acquire it, this keeps no other tab from getting it. */
export const isHeld = (name: string): Promise<boolean> =>
  "locks" in navigator
    ? navigator.locks.query().then(({ held = [] }) => held.some((lock) => lock.name === name), () => false)
    : new Promise((resolve) => {
      const channel = new BroadcastChannel(name)
      const ask = channel.postMessage.bind(channel)
      channel.addEventListener("message", ({ data }) => data !== "asking" && resolve(true))
      setTimeout(() => {
        channel.close()
        resolve(false)
      }, answerMs)
      ask("asking")
    })
