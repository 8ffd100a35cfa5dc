/** Runs the built game as a server. Arguments are passed on to `hostless serve`. See "Ship a game" in hostless's docs. */

// Machines on Fly reach each other only at this IPv6 address.
if (process.env.FLY_PRIVATE_IP && process.env.GAME_STORAGE?.startsWith("postgres")) {
  process.env.GAME_ADVERTISE ||= process.env.FLY_PRIVATE_IP
}

process.argv.splice(2, 0, "serve", "dist-node/main.js", "--app", "dist", "--share")
// The server runs in this process, so that it receives the platform's SIGTERM.
await import("./node_modules/hostless/bin/hostless.js")
