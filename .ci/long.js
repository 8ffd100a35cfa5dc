#!/usr/bin/env node
/**
 * Runs a subset of the long tests for a commit. Files are ordered by the commit's hash, and taken until they add up to
 * the budget by the table below. Tests with many cases run only a slice of them (test/setup/slice.ts).
 */
import { execFileSync, spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import { join, resolve } from "node:path"
import { longFiles } from "./longFiles.js"

const budgetSeconds = 100
/** A file over the budget may still run alone, up to this duration. */
const aloneSecondsMax = 160
/**
 * Each file's duration on two idle cores, in seconds. Add a row for every new file.
 * @type {Readonly<Record<string, number>>}
 */
const seconds = {
  "test/actions/bursts.long.test.ts": 25,
  "test/process/secrets.long.test.ts": 25,
  "test/members/members.long.test.ts": 15,
  "test/process/members.long.test.ts": 50,
  "test/browser/members.long.test.ts": 25,
  "test/secrets/hidden.long.test.ts": 15,
  "test/secrets/simulated.long.test.ts": 20,
  "test/actions/sequencing.long.test.ts": 15,
  "test/actions/simulated.long.test.ts": 25,
  "test/broker/games.long.test.ts": 95,
  "test/broker/peerLinks.long.test.ts": 45,
  "test/broker/tls.long.test.ts": 15,
  "test/layers/webrtc/conformance.long.test.ts": 65,
  "test/nat/diagnosis.long.test.ts": 140,
  "test/nat/doctor.long.test.ts": 60,
  "test/nat/manual.long.test.ts": 65,
  "test/process/webrtc.long.test.ts": 60,
  "test/browser/tabMesh.long.test.ts": 70,
  "test/browser/blackout.long.test.ts": 50,
  "test/browser/failover.test.ts": 45,
  "test/browser/failoverDemo.long.test.ts": 45,
  "test/browser/illustrations.long.test.ts": 70,
  "test/browser/lab.long.test.ts": 90,
  "test/browser/lagChoice.long.test.ts": 10,
  "test/browser/matches.test.ts": 60,
  "test/browser/maths.long.test.ts": 15,
  "test/browser/olderBrowsers.long.test.ts": 35,
  "test/browser/ownApp.long.test.ts": 90,
  "test/client/size.long.test.ts": 10,
  "test/browser/pictures.long.test.ts": 160,
  "test/browser/plainScene.long.test.ts": 40,
  "test/browser/raftian.test.ts": 60,
  "test/browser/raftianNodes.long.test.ts": 100,
  "test/browser/relayDemo.test.ts": 20,
  "test/browser/site.long.test.ts": 60,
  "test/browser/tabFailover.long.test.ts": 240,
  "test/browser/tabGames.long.test.ts": 60,
  "test/browser/tabProcess.long.test.ts": 170,
  "test/browser/tabScreens.long.test.ts": 70,
  "test/browser/tabTemplates.long.test.ts": 200,
  "test/process/build.long.test.ts": 25,
  "test/browser/templates.long.test.ts": 200,
  "test/cluster/blackout-cause.long.test.ts": 5,
  "test/internet/internet.long.test.ts": 60,
  "test/cluster/bridges.long.test.ts": 70,
  "test/cluster/stored-matches.long.test.ts": 20,
  "test/lab/steps.long.test.ts": 20,
  "test/process/textbook.long.test.ts": 15,
  "test/process/twins.long.test.ts": 30,
  "test/private/processes.long.test.ts": 60,
  "test/cluster/coarse-timers.long.test.ts": 5,
  "test/fuzz/fuzz.long.test.ts": 80,
  "test/games/physics.long.test.ts": 8,
  "test/lan/lan.long.test.ts": 220,
  "test/nat/evening.long.test.ts": 1_260,
  "test/nat/ladder.long.test.ts": 45,
  "test/nat/moving.long.test.ts": 40,
  "test/nat/pairs.long.test.ts": 60,
  "test/nat/network.long.test.ts": 12,
  "test/process/actions.long.test.ts": 100,
  "test/process/brokenDisks.long.test.ts": 15,
  "test/process/strayFiles.long.test.ts": 10,
  "test/process/commandLine.test.ts": 60,
  "test/process/commentary.test.ts": 8,
  "test/process/roomNames.long.test.ts": 25,
  "test/process/containers.long.test.ts": 80,
  "test/process/create.long.test.ts": 50,
  "test/process/executable.long.test.ts": 150,
  "test/process/release.long.test.ts": 30,
  "test/process/electionRaft.test.ts": 25,
  "test/process/eventRelay.test.ts": 45,
  "test/process/failover.test.ts": 50,
  "test/process/forks.long.test.ts": 50,
  "test/process/garbage.long.test.ts": 420,
  "test/process/gathering.test.ts": 45,
  "test/process/install.long.test.ts": 90,
  "test/process/journal.long.test.ts": 40,
  "test/process/manyScreens.long.test.ts": 30,
  "test/process/nginx.long.test.ts": 10,
  "test/process/ownGame.long.test.ts": 70,
  "test/process/package.long.test.ts": 75,
  "test/process/raftBench.long.test.ts": 25,
  "test/process/raftFrames.long.test.ts": 20,
  "test/process/servers.test.ts": 80,
  "test/process/replaceVoters.long.test.ts": 90,
  "test/sharded/signals/faults.long.test.ts": 15,
  "test/sharded/voters/replacing.long.test.ts": 20,
  "test/process/runACluster.long.test.ts": 50,
  "test/process/sharded.long.test.ts": 110,
  "test/process/postgresStorage.long.test.ts": 60,
  "test/process/shardedPostgres.long.test.ts": 130,
  "test/process/signals.long.test.ts": 80,
  "test/process/simulate.test.ts": 30,
  "test/process/studies.test.ts": 30,
  "test/process/strangers.test.ts": 15,
  "test/simulation/regressions.long.test.ts": 100,
  often: 60
}

/** The number of slices into which tests with many cases are split. */
const oftenParts = 6

const root = resolve(import.meta.dirname, "..")
const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).trim()

const files = longFiles(root)
const unknown = files.filter((file) => seconds[file] === undefined)
if (unknown.length > 0) throw new Error(`Add the duration of ${unknown.join(", ")} to .ci/long.js.`)

/** @param {string} name */
const rank = (name) => createHash("sha256").update(`${commit} ${name}`).digest("hex")
const chosen = []
let left = budgetSeconds
for (const name of [...files, "often"].sort((a, b) => rank(a) < rank(b) ? -1 : 1)) {
  if ((seconds[name] ?? 0) > (chosen.length === 0 ? aloneSecondsMax : left)) continue
  left -= seconds[name] ?? 0
  chosen.push(name)
}
const slice = String(parseInt(rank("slice").slice(0, 6), 16))
console.log(`LONG_SLICE=${slice}, of ${files.length + 1}: ${chosen.join(", ")}`)

/** @param {string} project @param {ReadonlyArray<string>} args */
const vitest = (project, ...args) =>
  spawnSync(
    process.execPath,
    [
      join(root, "node_modules/vitest/vitest.mjs"),
      "run",
      "--config",
      "vitest.long.config.ts",
      "--project",
      project,
      ...args
    ],
    {
      cwd: root,
      stdio: "inherit",
      env: { ...process.env, LONG_SLICE: slice, COUNTS: `test-results/counts.${project}` }
    }
  ).status ?? 1

const named = chosen.filter((name) => name !== "often")
const codes = [
  named.length === 0 ? 0 : vitest("long", ...named),
  chosen.includes("often") ? vitest("often", `--shard=${1 + Number(slice) % oftenParts}/${oftenParts}`) : 0
]
process.exitCode = Math.max(...codes)
