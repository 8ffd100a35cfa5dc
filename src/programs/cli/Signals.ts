/**
 * The first SIGINT or SIGTERM starts a clean shutdown (`runMain` does that), and a second one quits immediately. But one
 * Ctrl-C can arrive twice: the terminal signals the whole process group, and npm forwards its own copy. A signal that
 * closely follows the first is therefore ignored.
 */
import * as Launchers from "./Launchers.ts"

/** Found before the command is loaded, because a launcher that has already ended leaves no trace. */
const launchers = Launchers.of(process.pid)
const checkEveryMs = 250

/** Long enough for a package manager or a service manager to forward a signal on a busy machine. */
const forwardedWithinMs = 1_000
/** Shorter than a person needs to press a key again. */
const repeatedWithinMs = 20

export const install = (): void => {
  const isUnderPackageManager = process.env["npm_execpath"] !== undefined
  let firstAtMs: number | null = null
  const received = (signal: NodeJS.Signals): void => {
    firstAtMs ??= performance.now()
    const windowMs = isUnderPackageManager || signal === "SIGTERM" ? forwardedWithinMs : repeatedWithinMs
    if (performance.now() - firstAtMs < windowMs) return
    process.removeAllListeners(signal).kill(process.pid, signal)
  }
  process.on("SIGINT", received).on("SIGTERM", received)
  const stop = (): void => {
    if (firstAtMs === null) process.emit("SIGTERM", "SIGTERM")
  }
  // Treat a closed terminal as a normal shutdown, so that a host hands over and temporary files are removed.
  process.on("SIGHUP", stop)
  if (launchers.length > 0) setInterval(() => launchers.some(Launchers.hasEnded) && stop(), checkEveryMs).unref()
}
