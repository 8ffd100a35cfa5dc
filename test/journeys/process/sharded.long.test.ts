/** Runners and gateways as real processes, on PostgreSQL. */
import { once } from "node:events"
import { mkdirSync, symlinkSync } from "node:fs"
import { createServer } from "node:http"
import { join } from "node:path"
import { assert, describe, onTestFinished, test } from "vitest"
import type { Report } from "../../../bench/Cluster.ts"
import { soaked } from "../../setup/soak.ts"
import { browsing, comes, join as take, known, until } from "../browser/browsing.ts"
import { findChromium } from "../browser/chromium.ts"
import { makeCommitted } from "../browser/templateProject.ts"
import { complete, has, root } from "./commands.ts"
import { agreed, Lan, program, RealNode, Run, run, temporaryDirectory, untilAll } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const start = (address: string, args: ReadonlyArray<string>, env = {}) =>
  new RealNode(address, address, [...args, "--ip", address, "--http-port", "0"], env).up()

const ready = (runners: ReadonlyArray<RealNode>) =>
  untilAll(
    "all to be ready",
    runners,
    ({ sharding }) => sharding!.isReady && sharding!.runners.length === runners.length
  )

const places = (lan: Lan) => [1, 2, 3].map(() => lan.nextAddress())

const [rooms, kills] = soaked([12, 1], [30, 3])

test.skipIf(!hasPostgres).each(soaked(["kill"], ["kill", "silent", "drain"]))(
  "rooms of 4 lose nothing when a runner goes: %s",
  async (mode) => {
    const { url } = await postgres()
    const args = `bench cluster --rooms ${rooms} --players 4 --seconds 2 --kill ${kills} --json --mode ${mode}`.split(
      " "
    )
    const report: Report = JSON.parse(await complete(root, process.execPath, program, ...args, "--storage", url))
    assert.isAbove(report.acknowledged, 12 * rooms * kills)
    assert.isAbove(report.interregnumMs.samples, 0)
    assert.deepInclude(report, { undone: 0, disputed: 0, disconnected: 0 })
  }
)

test.skipIf(!hasPostgres)(
  "servers with a storage share their rooms, serve thin clients, and export to OpenTelemetry",
  async () => {
    const lan = new Lan()
    const [addresses, collectorAt] = [places(lan), lan.nextAddress()]
    let told = ""
    const collector = createServer((request, response) =>
      request.on("data", (part) => told += part).on("end", () => response.end())
    ).listen(4318, collectorAt)
    await once(collector, "listening")
    onTestFinished(() => void collector.close())
    const env = {
      GAME_STORAGE: (await postgres()).url,
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://${collectorAt}:4318`,
      OTEL_METRIC_EXPORT_INTERVAL: "1000"
    }
    const args = ["serve", "--game", "gather", "--cluster", lan.cluster, "--discovery-port", `${lan.discoveryPort}`]
    const servers = await Promise.all(addresses.map((address) => start(address, args, env)))
    await untilAll(
      "a share and a standby for each",
      servers,
      ({ sharding }) => sharding!.runners.filter(({ owns, standsBy }) => owns === 20 && standsBy > 0).length === 3
    )
    lan.join({ args: ["--ui", "bot"] })
    const before = await untilAll("a player", servers, (_, all) => all.some(({ players }) => players[0]?.lastInput > 0))
    const at = before.findIndex(({ players }) => players.length > 0)
    await servers[at].kill()
    const [{ lastInput, seat }] = before[at].players
    await untilAll(
      "the same seat elsewhere",
      servers.toSpliced(at, 1),
      (_, all) => all.some(({ players: [one] }) => one?.seat === seat && one.lastInput > lastInput + 3)
    )
    await comes(
      "metrics",
      () => told.includes("hostless_runner_rooms") && told.includes("hostless_standby_lag_seconds")
    )
  }
)

describe.skipIf(findChromium() === null || !has("nats-server") || !hasPostgres)(
  "one file of a user's (skipped without Chromium, nats-server and PostgreSQL)",
  () => {
    const { open } = browsing()

    test.each(soaked(["committed"], ["tick", "committed"]))(
      "%s: is played on a LAN, through a broker, and on a cluster whose runner dies",
      async (ordering) => {
        const project = join(temporaryDirectory(), "mine")
        await run(["new", project, "--template", "tick"])
        if (ordering === "committed") makeCommitted(project)
        mkdirSync(join(project, "node_modules"))
        symlinkSync(root, join(project, "node_modules/hostless"))
        symlinkSync(join(root, "node_modules/effect"), join(project, "node_modules/effect"))
        const [file, lan] = [join(project, "game.js"), new Lan()]
        const broker = lan.nextAddress()
        new Run(["--addr", broker], {}, ["nats-server"])
        for (const transport of ["tcp", `nats://${broker}`]) {
          const nodes = await new Lan().startAll(2, {
            command: ["play", file, "--headless", "--bots", "1", "--transport", transport]
          })
          const [{ election }] = await untilAll(
            "play",
            nodes,
            (status, all) => agreed(status, all) && status.players[1]?.lastInput > 0
          )
          assert.equal(election.by, ordering === "tick" ? "bully" : "raft")
          for (const node of nodes) await node.kill()
        }

        const addresses = places(lan)
        const { url } = await postgres()
        const runners = await Promise.all(
          addresses.map((address) => start(address, ["runner", "--game", file, "--storage", url]))
        )
        const gateway = await start(lan.nextAddress(), [
          "gateway",
          "--storage",
          url,
          "--game",
          file,
          "--scene",
          join(project, "scene.js"),
          "--peer",
          addresses[0]
        ])
        await ready(runners)
        const { errors, page } = await open(gateway.page)
        const seat = await take(page)
        const play = (inputs: number) =>
          comes("its keys to be heard", async () => {
            await page.keyboard.press("ArrowUp", { delay: 300 })
            return await known(page, ({ view }, seat) => view!.acks[seat]![0], seat) > inputs
          })
        await play(2)
        const owner = runners[(await ready(runners)).findIndex(({ players }) => players.length > 0)]
        await page.locator(".host-line", { hasText: /Server \d/ }).waitFor()
        assert.notInclude(await page.locator("body").innerText(), owner.address)
        const reigns = await known(page, ({ view }) => view!.lineage.at(-1)!.reign.epoch)
        page.on("websocket", () => errors.push("it has connected anew"))
        await owner.kill()
        await until(page, ({ view }, before) => view!.lineage.at(-1)!.reign.epoch > before, reigns)
        await play(6)
        await page.screenshot({ path: join(root, "test-results", `gateway-${ordering}.png`) })
        assert.deepEqual(errors, [])
        assert.deepInclude((await gateway.status()).counters, { lossesTold: 0, inputsDisputed: 0 })
      }
    )
  }
)
