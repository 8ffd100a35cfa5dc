/** Exits with a clear message on another runtime or a Node that is too old, before other modules fail obscurely. Import it first. */

if ("bun" in process.versions || "deno" in process.versions) {
  console.error("hostless needs Node, and cannot run on Bun or Deno. Start it with npx, or with bunx without --bun.")
  process.exit(1)
}

if (parseInt(process.versions.node) < 26) {
  console.error(
    `hostless needs Node 26 or newer, and this is ${process.versions.node}. Install one from https://nodejs.org.`
  )
  process.exit(1)
}
