/** Exits with a clear message on another runtime or a Node that is too old, before other modules fail obscurely. Import it first. */
import module from "node:module"

if ("bun" in process.versions || "deno" in process.versions) {
  console.error("hostless needs Node, and cannot run on Bun or Deno. Start it with npx, or with bunx without --bun.")
  process.exit(1)
}

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number)

if (major < 20 || (major === 20 && minor < 11)) {
  console.error(
    `hostless needs Node 20.11 or newer, and this is ${process.versions.node}. Install one from https://nodejs.org.`
  )
  process.exit(1)
}

// Node has this from 20.16 and 22.3 on.
process.getBuiltinModule ??= module.createRequire(import.meta.url)
