// @duration 65 s
/** Follows docs/internet.md with the page's own configurations and commands, and measures the traffic of a relayed player. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { assert, describe, test } from "vitest"
import { english } from "../../src/core/diagnosis/English.ts"
import { root } from "../process/commands.ts"
import { filledIn, hasNginx, startNginx } from "../process/nginx.ts"
import { eventually, figure, node, run, temporaryDirectory } from "../process/nodes.ts"
import { type Internet, missing as missingForNetwork, serverAddresses, startInternet } from "./internet.ts"
import { startCoturn, startMeet, stunUrls, turnUrls, turnUser } from "./servers.ts"
import { doctorAt, newLink, siteWith, startAt } from "./sites.ts"

const [address] = serverAddresses
const missing = missingForNetwork ?? (hasNginx ? null : "nginx")
const manual = readFileSync(join(root, "docs/internet.md"), "utf8")
const block = (language: string): string => new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, "m").exec(manual)![1]!
const command = (name: string, places: Readonly<Record<string, string>>): ReadonlyArray<string> =>
  filledIn(new RegExp(`^npx hostless (${name} .*)`, "m").exec(manual)![1]!, places).split(" ")

/** Returns the environment in which Node trusts the server's certificate. */
const setUp = async ({ core }: Internet): Promise<Record<string, string>> => {
  const directory = temporaryDirectory()
  const at = (name: string): string => join(directory, name)
  writeFileSync(at("turnserver.conf"), filledIn(block("ini"), { SECRET: "a-secret" }))
  const files = [`--pidfile=${at("pid")}`, `--userdb=${at("users")}`, "--log-file=stdout"]
  core.start("turnserver", "-c", at("turnserver.conf"), `--listening-ip=${address}`, ...files)
  writeFileSync(at("turn-credentials.mjs"), block("js"))
  await core.start("env", `TURN_HOST=${address}`, "TURN_SECRET=a-secret", node, at("turn-credentials.mjs")).firstLine()
  const built = await run([...command("build", { "game.example": address }), "--out", at("site")])
  assert.equal(built.code, 0, built.stderr)
  await core.hostless(command("meet", { "dist-web": at("site") })).firstLine()
  core.sh(`openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=game -addext subjectAltName=IP:${address} \
    -keyout ${at("game.example.key")} -out ${at("game.example.pem")}`)
  startNginx(filledIn(block("nginx"), { "/etc/ssl": directory }), core.enter)
  const isListening = () => [":443 ", ":3478 "].every((port) => core.sh("ss -Hlnt").includes(port))
  await eventually("the servers", async () => isListening() || null)
  return { NODE_EXTRA_CA_CERTS: at("game.example.pem") }
}

describe.skipIf(missing !== null)(`the page about the internet (needs ${missing ?? "nothing more"})`, () => {
  test("leads to servers through which a strict NAT and blocked UDP can play", async () => {
    const internet = await startInternet()
    const env = await setUp(internet)
    const [strict, blocked] = [await internet.addHome("symmetric"), await internet.addHome("udp-blocked")]
    const [, url] = command("doctor", { "game.example": address })
    const checkup = await doctorAt(strict, [url!], env)
    assert.deepEqual([checkup.passed, checkup.codes], ["meeting frames credentials stun udp turn turn", ""])

    const play = ["play", "--headless", "--bots", "1", "--join", newLink(url!)]
    await startAt(strict, [...play, "--private"], env)
    const guest = await startAt(blocked, play, env)
    await guest.until(
      "play through TURN",
      ({ players, routes }) => players.length === 2 && routes?.peers[0]?.route === "turn"
    )
  })

  test("lists every diagnosis", async () => {
    for (const code of Object.keys(english.causes)) assert.include(manual, `\`${code}\``)
  })

  test.each(["turn", "meet"] as const)("has a figure for the traffic of a player on the route %s", async (route) => {
    const internet = await startInternet()
    await startCoturn(internet)
    const iceServers = route === "turn" ? [{ urls: stunUrls }, { urls: turnUrls[0], ...turnUser }] : []
    const link = newLink((await startMeet(internet, siteWith({ iceServers, relayOnly: true }))).url)
    // The usual timeouts, since heartbeats are much of the traffic.
    const start = async (...args: ReadonlyArray<string>) =>
      startAt(
        await internet.addHome("port-restricted"),
        ["play", "--headless", "--bots", "1", "--join", link, ...args],
        {}
      )
    const players = [await start("--private"), await start(), await start(), await start()]
    for (const { until } of players) {
      await until(
        route,
        ({ players, routes }) => players.length === 4 && routes!.peers.every((one) => one.route === route)
      )
    }
    // Providers charge for what leaves the server.
    const sentBytes = (): number =>
      (JSON.parse(internet.core.sh("ip -json -statistics link")) as Array<
        { stats64: { tx: { bytes: number } }; ifname: string }
      >)
        .reduce((sum, { ifname, stats64 }) => ifname.startsWith("home") ? sum + stats64.tx.bytes : sum, 0)
    const [before, beganMs] = [sentBytes(), performance.now()]
    await sleep(15_000)
    const perSecond = (sentBytes() - before) / (performance.now() - beganMs) * 1_000 / players.length
    figure(`sent by the server per player of Gather, route ${route}`, perSecond * 3_600 / 2 ** 20, "MB/h")
    assert.isAbove(perSecond, 1_000, "the game's traffic passes through the server")
  })
})
