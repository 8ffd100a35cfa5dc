/** The help of the studies in bench/, and how the hostless command reaches them. */
import { strict as assert } from "node:assert"
import { existsSync, readFileSync } from "node:fs"
import { describe, test } from "vitest"
import { run } from "./nodes.ts"
import * as Studies from "./studies.ts"

const names = [
  "actions",
  "archive",
  "arena",
  "blackout",
  "broker",
  "broker-failover",
  "cluster",
  "cluster-cpu",
  "codec",
  "computing",
  "election",
  "feel",
  "flood",
  "journal",
  "lab",
  "lan",
  "maelstrom",
  "private",
  "queue",
  "raft",
  "raft-frames",
  "relay",
  "rooms",
  "shards",
  "smoothing",
  "soak",
  "start",
  "tabs",
  "traffic",
  "udp",
  "undisturbed",
  "waking",
  "world"
]

/** The commands listed in a help text. */
const listed = (help: string, program: string): ReadonlyArray<string> =>
  help.split("\n").flatMap((line) => {
    const [, name] = line.split(`  ${program} `)
    return name === undefined ? [] : [name.split(" ")[0]!]
  })

describe("npm run bench", () => {
  for (const args of [[], ["--help"]]) {
    test(`lists all studies, with ${args.length === 0 ? "nothing" : args[0]} after it`, async () => {
      const { code, stderr, stdout } = await Studies.study(args)
      assert.deepEqual([code, stderr], [0, ""])
      assert.deepEqual(listed(stdout, "npm run bench --"), names)
    })
  }

  for (const name of names) {
    test(`${name} --help`, async () => {
      const { code, stderr, stdout } = await Studies.study([name, "--help"])
      assert.deepEqual([code, stderr], [0, ""])
      assert.ok(stdout.startsWith(`npm run bench -- ${name} [options]\n`), stdout)
      // Studies that speak JSON lines have no report.
      if (name !== "maelstrom" && name !== "shards") assert.match(stdout, /--json .*prints the report as JSON/)
    })
  }

  test("reports an invalid command line, and points to the help", async () => {
    const { code, stderr } = await Studies.study(["raft", "--nodes", "10"])
    assert.equal(code, 1)
    assert.match(stderr, /--nodes takes a number from 1 to 9, not "10"/)
    assert.match(stderr, /"npm run bench -- raft --help" for usage\./)
  })
})

describe("the hostless command", () => {
  const own = ["failover", "hosted"]
  const forwarded = [
    "broker",
    "cluster",
    "cluster-cpu",
    "computing",
    "election",
    "lan",
    "raft",
    "raft-frames",
    "rooms",
    "smoothing",
    "soak",
    "start",
    "tabs",
    "udp",
    "undisturbed",
    "world"
  ]

  test("lists its own benchmarks and the studies that it forwards", async () => {
    const { stdout } = await run(["bench", "--help"])
    assert.deepEqual(listed(stdout, "hostless bench"), [...own, ...forwarded].sort())
  })

  for (const line of ["maelstrom", ...forwarded.map((name) => `bench ${name}`)]) {
    test(`runs ${line} in a clone`, async () => {
      const { code, stdout } = await run(["--log-level", "error", ...line.split(" "), "--help"])
      assert.equal(code, 0)
      assert.ok(stdout.startsWith(`npm run bench -- ${line.replace("bench ", "")} [options]\n`), stdout)
    })
  }

  test("loads a command's code for that command only", async () => {
    const loads = async (command: string, source: string): Promise<boolean> => {
      const { stderr } = await run([command, "--help"], { NODE_DEBUG: "esm" })
      return [...new Set(stderr.match(/(?<=file:\/\/)\S*\/dist\/program\/[\w.-]+\.js/g))].some((file) =>
        existsSync(`${file}.map`) && readFileSync(`${file}.map`, "utf8").includes(source)
      )
    }
    assert.deepEqual(
      [await loads("status", "programs/host/Serve.ts"), await loads("serve", "programs/host/Serve.ts")],
      [
        false,
        true
      ]
    )
  })
})
