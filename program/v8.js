/** V8 flags for a node. Import this first in anything that runs or measures one. */
import module from "node:module"
import { setFlagsFromString } from "node:v8"

// Node ships its own modules compiled, but can use that code only until a flag is changed.
const builtIn = [
  "child_process",
  "crypto",
  "dgram",
  "dns/promises",
  "http",
  "worker_threads",
  "zlib"
]
builtIn.forEach((name) => module.createRequire(import.meta.url)(`node:${name}`))

/** All flags that size the young generation count as one setting. @param {string} flag */
const settingOf = (flag) =>
  flag.replaceAll("_", "-").replace(/^"?--(no-?)?|[="].*/g, "").replace(/.*semi-space.*/, "semi-space")

const given = new Set(
  [...process.execArgv, ...process.env["NODE_OPTIONS"]?.split(/\s+/) ?? []].filter((word) => /^"?--/.test(word)).map(
    settingOf
  )
)

/** Sets a flag, unless the user has started Node with a choice of their own. @param {string} flag */
export const setFlag = (flag) => {
  if (!given.has(settingOf(flag))) setFlagsFromString(flag)
}

// A killed process closes its sockets only after its memory is freed, at about 0.1 ms per megabyte, and its peers
// cannot take over sooner. A fixed-size young generation keeps a node 30 MB smaller, and a node allocates little.
// Servers can allocate much more, so `heap.js` lets theirs grow.
setFlag("--semi-space-growth-factor=1")
// Collections are so short that helper threads cost more than they save, especially on a busy machine.
setFlag("--no-parallel-scavenge")
// V8 can decide during start-up that a tick's objects are long-lived. From then on it would put them, and every state that
// they refer to, into the old generation, and need a full collection every few seconds.
setFlag("--no-allocation-site-pretenuring")
// The failover code is compiled in advance and rarely runs, so V8 must not discard its bytecode.
setFlag("--no-flush-bytecode")
