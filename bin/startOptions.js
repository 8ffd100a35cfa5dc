/**
 * The options of `hostless play`, listed here so that `npm start` can report a typo before it builds. A test compares them with
 * the command's own.
 * @type {ReadonlyArray<string>}
 */
export const startOptions = [
  "--beat-port",
  "--bot-log",
  "--bots",
  "--cluster",
  "--completions",
  "--data-dir",
  "--discovery-port",
  "--election",
  "--headless",
  "--help",
  "-h",
  "--http-port",
  "--ip",
  "--journal-keep",
  "--journal-sync",
  "--link-port",
  "--log-file",
  "--log-level",
  "--name",
  "--no-preempt",
  "--no-trace",
  "--origin",
  "--peer",
  "--per-address",
  "--max-screens",
  "--max-rooms",
  "--proxy-ip",
  "--quiet",
  "--quorum",
  "--scene",
  "--app",
  "--allow-origin",
  "--share",
  "--transport",
  "--trust-proxy",
  "--version",
  "--wire"
]
