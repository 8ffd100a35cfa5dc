/** Sets up `game.example` as docs/internet.md describes, with the files and commands on that page. */
import { spawnSync } from "node:child_process"
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { parseEnv } from "node:util"
import { assert } from "vitest"
import { root } from "../process/commands.ts"
import { filledIn, hasNginx, startNginx } from "../process/nginx.ts"
import { eventually, run, temporaryDirectory } from "../process/nodes.ts"
import { missing as missingForGame } from "./game.ts"
import { type Home, type Nat, serverAddresses, startInternet } from "./internet.ts"
import type { Namespace } from "./namespace.ts"

const absent = ["caddy", "certutil"].filter((name) => spawnSync("sh", ["-c", `command -v ${name}`]).status !== 0)

/** Why the page cannot be followed here, or null. */
export const missing: string | null = missingForGame ?? ([...absent, ...hasNginx ? [] : ["nginx"]].join(", ") || null)

export const manual = readFileSync(join(root, "docs/internet.md"), "utf8")

/** The page links to this one for nginx. */
const sites = readFileSync(join(root, "docs/sites.md"), "utf8")

/** The code block that starts with this text. */
const block = (start: string, page = manual): string => {
  const found = Array.from(page.matchAll(/^```\w+\n([^]*?)^```/gm), ([, text]) => text!)
    .filter((text) => text.startsWith(start))
  assert.lengthOf(found, 1, start)
  return found[0]!
}

export const command = (name: string): ReadonlyArray<string> =>
  new RegExp(`^npx hostless (${name} .*)`, "m").exec(manual)![1]!.split(" ")

const [address] = serverAddresses
const secret = { "=SECRET": `=${"5e".repeat(32)}` }

/** Runs the unit's command in the unit's environment. systemd itself cannot run in a test. */
const startUnit = async (core: Namespace, site: string, hasTurn: boolean): Promise<void> => {
  const unit = (hasTurn ? block("EnvironmentFile=") : block("[Unit]")).replace(/\s*\\\n\s*/g, " ")
  const args = /^ExecStart=\/usr\/local\/bin\/hostless (.*)/m.exec(unit)![1]!
  const env = hasTurn ? parseEnv(filledIn(block("GAME_TURN_SECRET="), secret)) : {}
  await core.hostless(filledIn(args, { "/srv/game": site }).split(" "), env as Record<string, string>).firstLine()
}

/** Caddy signs with an authority of its own, which it must not add to this machine's. Returns that one's certificate. */
const startCaddy = async (core: Namespace, directory: string): Promise<string> => {
  const file = join(directory, "Caddyfile")
  writeFileSync(file, `{\n\tlocal_certs\n\tskip_install_trust\n}\n\n${block("game.example {")}`)
  const places = ["HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"].map((name) => `${name}=${directory}`)
  core.start("env", ...places, "caddy", "run", "--config", file)
  const authority = join(directory, "caddy/pki/authorities/local/root.crt")
  await eventually("Caddy's authority", async () => existsSync(authority) || null)
  return authority
}

/** Returns its certificate. */
const startOwnNginx = (core: Namespace, directory: string): string => {
  const name = join(directory, "game.example")
  core.sh(`openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=game -addext subjectAltName=DNS:game.example \
    -keyout ${name}.key -out ${name}.pem`)
  startNginx(filledIn(block("server {", sites), { "/etc/ssl": directory }), core.enter)
  return `${name}.pem`
}

const startTurn = async (core: Namespace, directory: string): Promise<void> => {
  const at = (name: string): string => join(directory, name)
  writeFileSync(at("turnserver.conf"), filledIn(block("realm="), secret))
  const files = [`--pidfile=${at("pid")}`, `--userdb=${at("users")}`, "--log-file=stdout"]
  core.start("turnserver", "-c", at("turnserver.conf"), `--listening-ip=${address}`, ...files)
  await eventually("coturn", async () => core.sh("ss -Hlnt").includes(":3478 ") || null)
}

/** A machine whose programs resolve `game.example`, and trust this authority. Chromium reads `~/.pki`. */
const visitor = (machine: Namespace, authority: string): Namespace => {
  const home = temporaryDirectory()
  const [hosts, store] = [join(home, "hosts"), join(home, ".pki/nssdb")]
  writeFileSync(hosts, `127.0.0.1 localhost\n${address} game.example game.example.\n`)
  mkdirSync(store, { recursive: true })
  machine.sh(`certutil -d sql:${store} -N --empty-password; certutil -d sql:${store} -A -t C,, -n test -i ${authority}`)
  const withHosts = ["unshare", "--mount", "sh", "-c", `mount --bind ${hosts} /etc/hosts && exec "$@"`, "sh"]
  return machine.through(...withHosts, "env", `HOME=${home}`, `NODE_EXTRA_CA_CERTS=${authority}`)
}

/** Follows the first part, and the second one too with `hasTurn`. No server has a route out of the test's internet. */
export const setUp = async (
  { hasTurn = false, proxy }: { readonly proxy: "caddy" | "nginx"; readonly hasTurn?: boolean }
): Promise<{ readonly addHome: (nat: Nat) => Promise<Home> }> => {
  const { addHome, core } = await startInternet()
  const [directory, site] = [temporaryDirectory(), temporaryDirectory()]
  const built = await run([...command("build"), "--out", site])
  assert.equal(built.code, 0, built.stderr)
  if (hasTurn) await startTurn(core, directory)
  await startUnit(core, site, hasTurn)
  const authority = proxy === "caddy" ? await startCaddy(core, directory) : startOwnNginx(core, directory)
  const request = ["--fail", "--cacert", authority, "--resolve", `game.example:443:${address}`, "https://game.example/"]
  await eventually("HTTPS", async () => (await core.start("curl", ...request).end()).code === 0 || null)
  return {
    addHome: async (nat) => {
      const home = await addHome(nat)
      return { ...home, machine: visitor(home.machine, authority) }
    }
  }
}
