/** The servers that a developer would run, in the core of a test's internet. */
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { eventually, node, type Run, temporaryDirectory } from "../process/nodes.ts"
import { type Internet, serverAddresses } from "./internet.ts"

const [address] = serverAddresses

export const stunUrls = serverAddresses.map((one) => `stun:${one}:3478`)
export const turnUrls = [`turn:${address}:3478`, `turn:${address}:3478?transport=tcp`]
export const turnUser = { username: "player", credential: "test-password" }

/** Starts coturn for STUN and TURN. `access` holds its options for authentication. */
export const startCoturn = async (
  { core }: Internet,
  access: ReadonlyArray<string> = ["--lt-cred-mech", `--user=${turnUser.username}:${turnUser.credential}`]
): Promise<Run> => {
  const directory = temporaryDirectory()
  const coturn = core.start(
    "turnserver",
    "-n",
    ...serverAddresses.map((one) => `--listening-ip=${one}`),
    `--relay-ip=${address}`,
    "--realm=test",
    ...access,
    "--relay-threads=0",
    "--no-tls",
    "--no-dtls",
    "--no-cli",
    "--log-file=stdout",
    `--userdb=${join(directory, "users")}`,
    `--pidfile=${join(directory, "pid")}`
  )
  const isListening = () => ["-t", "-u"].every((kind) => core.sh(`ss -Hln ${kind}`).includes(`${address}:3478`))
  await eventually("coturn to listen", async () => isListening() || null, { everyMs: 20 })
  return coturn
}

export interface Server {
  readonly url: string
  readonly run: Run
}

const served = async (run: Run): Promise<Server> => ({ url: await run.firstLine(), run })

/** Starts `hostless meet`. Given a site's folder, it serves the page as well. */
export const startMeet = ({ core }: Internet, ...args: ReadonlyArray<string>): Promise<Server> =>
  served(core.hostless(["meet", ...args, "--ip", address, ...args.includes("--port") ? [] : ["--port", "0"]]))

const script = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/** Starts another project's Nostr relay, which introduces players but carries none of their game. */
export const startNostr = ({ core }: Internet): Promise<Server> =>
  served(core.start(node, script("../process/nostrRelay.mjs"), address))

/** Serves a site's files and nothing else. */
export const startStatic = ({ core }: Internet, site: string): Promise<Server> =>
  served(core.start(node, script("staticSite.mjs"), site, address))
