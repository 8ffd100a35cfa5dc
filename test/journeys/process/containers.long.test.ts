/** Runs the commands of docs/containers.md verbatim with Podman, on two network namespaces. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { afterEach, beforeAll, describe, test } from "vitest"
import type { Status } from "../../../src/protocol/Status.ts"
import { complete, isRootWith, root, sharedDirectory } from "./commands.ts"
import { linesOf, machines } from "./documented.ts"
import { agreed, eventually, Run } from "./nodes.ts"

const directory = sharedDirectory()
let lan: Awaited<ReturnType<typeof machines>>

/** Each machine has its own images, networks and containers, and needs no systemd. */
const commandOf = (machine: string, line: string): ReadonlyArray<string> => {
  const own = ["root", "runroot", "tmpdir", "network-config-dir"].map((name) =>
    `--${name}=${directory}/${machine}/${name}`
  )
  const podman = `podman ${
    own.join(" ")
  } --storage-driver=vfs --cgroup-manager=cgroupfs --events-backend=none --runtime=runc`
  // Podman's default limits exceed what some machines allow.
  const limited = line.replace("podman run", "podman run --ulimit=nofile=1024 --ulimit=nproc=1024")
  return [lan.enter(machine), ...limited.replace("podman", podman).split(" ")]
}
const at = (machine: string, line: string) => complete(directory, "nsenter", ...commandOf(machine, line))

type Container = readonly [machine: string, name: string]

/** Runs the commands of a section. */
const follow = async (heading: string): Promise<ReadonlyArray<Container>> => {
  const containers: Array<Container> = []
  for (const [machine, line] of linesOf("containers.md", heading)) {
    if (line.startsWith("podman")) await at(machine, line)
    else new Run(commandOf(machine, line), {}, ["nsenter"])
    const [, name] = /--name (\w+)/.exec(line) ?? []
    if (name !== undefined) containers.push([machine, name])
  }
  return containers
}

const untilAll = (
  containers: ReadonlyArray<Container>,
  holds: (status: Status, all: ReadonlyArray<Status>) => boolean
) =>
  eventually(`${containers.join(" ")}: ${holds}`, async () => {
    const told = containers.map(([machine, name]) => at(machine, `podman exec ${name} hostless status --json`))
    const all = await Promise.all(told).then((texts) => texts.map((text): Status => JSON.parse(text)), () => null)
    return all?.every((status) => holds(status, all)) ? all : null
  }, { everyMs: 1_000 })

const playing = ({ players }: Status): number => players.filter(({ lastInput }) => lastInput > 0).length

describe.skipIf(!isRootWith("umoci", "podman", "runc", "nats-server"))(
  "the image (skipped without root, umoci, podman, runc, nats-server)",
  () => {
    beforeAll(async () => {
      await complete(root, "node", "scripts/package.js", "image", "--out", join(directory, "release"))
      lan = await machines({ ada: "192.168.1.5", bo: "192.168.1.6" })
      await follow("The image")
      return lan.remove
    }, 600_000)
    afterEach(() => {
      for (const machine of ["ada", "bo"]) {
        spawnSync("nsenter", commandOf(machine, "podman rm --all --force --time=0"))
      }
    })

    test.each(["On one bridge", "With host networking", "Behind NAT", "Through a broker"])(
      "%s",
      async (heading) => {
        const containers = await follow(heading)
        const before = await untilAll(containers, (status, all) => agreed(status, all) && playing(status) === 2)
        const host = before.findIndex(({ role }) => role === "host")
        await at(containers[host]![0], `podman kill ${containers[host]![1]}`)
        await untilAll(
          containers.toSpliced(host, 1),
          (status, all) => agreed(status, all) && status.clock > before[host]!.clock + 60
        )
      }
    )

    test("a server at a known address has no shell, is not root, is healthy while it answers, and keeps its match", async () => {
      const server = (await follow("A dedicated server")).slice(0, 1)
      const [before] = await untilAll(server, (status) => playing(status) === 1)
      assert.equal(await at("bo", "node -e fetch('http://192.168.1.5:8080').then(({ok})=>console.log(ok))"), "true\n")
      await assert.rejects(at("ada", "podman exec server sh"), /not found/)
      const pid = Number(await at("ada", "podman inspect --format={{.State.Pid}} server"))
      assert.match(readFileSync(`/proc/${pid}/status`, "utf8"), /^Uid:\s+65532\s/m)
      await follow("Monitoring and stopping")
      assert.equal(await at("ada", "podman wait server"), "0\n")
      await at("ada", "podman start server")
      await untilAll(server, ({ clock, peerId }) => peerId === before!.peerId && clock > before!.clock)
      process.kill(Number(await at("ada", "podman inspect --format={{.State.Pid}} server")), "SIGSTOP")
      await assert.rejects(at("ada", "podman healthcheck run server"), /unhealthy/)
    })
  }
)
