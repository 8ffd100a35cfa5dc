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
  "https",
  "readline",
  "worker_threads",
  "zlib"
]
builtIn.forEach((name) => module.createRequire(import.meta.url)(`node:${name}`))

// A killed process closes its sockets only after its memory is freed, at about 0.1 ms per megabyte, and its peers
// cannot take over sooner. A fixed-size young generation keeps a node 30 MB smaller, and a node allocates little.
// Servers and gateways allocate much more: in a small young generation, objects that live for a tick or two would be
// promoted.
if (!["serve", "gateway"].includes(process.argv[2] ?? "")) setFlagsFromString("--semi-space-growth-factor=1")
// Collections are so short that helper threads cost more than they save, especially on a busy machine.
setFlagsFromString("--no-parallel-scavenge")
// The failover code is compiled in advance and rarely runs, so V8 must not discard its bytecode.
setFlagsFromString("--no-flush-bytecode")
// A cached bundle's top level runs once, but is long enough for V8 to compile it to 3 MB of machine code afterwards.
setFlagsFromString("--sparkplug-filter=-bundleBody")
