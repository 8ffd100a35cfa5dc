/**
 * `npm run bench -- blackout`: kills all nodes at once and restarts them in random order. Measures data loss and the
 * time until play resumes.
 */
import { Command, Options } from "@effect/cli"
import { Chunk, Effect, Random } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import * as Replay from "../src/core/diagnosis/replay/Replay.ts"
import * as Room from "../src/core/room/Room.ts"
import * as JournalFiles from "../src/layers/peer/journal/JournalFiles.ts"
import * as Reading from "../src/layers/peer/journal/Reading.ts"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../src/protocol/Status.ts"
import { Gather } from "../src/showcase/games/gather/Gather.ts"

const flags = { bully: ["--no-preempt"], quorum: ["--quorum", "--no-preempt"], raft: ["--election", "raft"] }

const options = {
  nodes: OptionChecks.nodes(1),
  rounds: OptionChecks.count("rounds", 1, 1_000, 10, "how many times to kill all nodes"),
  election: Options.choice("election", ["bully", "quorum", "raft"] as const).pipe(
    Options.withDescription("the election algorithm; by default bully"),
    Options.withDefault("bully" as const)
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

/** A bot's last acknowledged input, with the running hash of all its inputs so far. */
const acknowledgedIn = (botLog: string): string | undefined => {
  const line = readFileSync(botLog, "utf8").split("\n").findLast((text) => /"acknowledged".*\}$/.test(text))
  const { hash, number, seat } = JSON.parse(line ?? "{}")
  return line && `${seat} ${number} ${hash}`
}

/**
 * The acknowledged inputs that are missing from the surviving history. Reads every journal, because each lacks the
 * events that its node missed.
 */
const lostOf = Effect.fnUntraced(function*(acknowledged: ReadonlyArray<string>, dataDirs: Iterable<string>) {
  const open = new Set(acknowledged)
  for (const dataDir of dataDirs) {
    const disk = yield* JournalFiles.diskAt(join(JournalFiles.within(dataDir), Gather.name))
    const segments = yield* Reading.read(disk, Gather, (yield* Reading.recordings(disk))[0]!.id)
    const states = Array.from(Replay.applied(Gather, segments.slice(-4)), ({ before }) => before)
    for (const { seats } of states.filter((state) => Room.contains(states.at(-1)!, state))) {
      for (const { inputHash, lastInput, seat } of seats) open.delete(`${seat} ${lastInput} ${inputHash}`)
    }
    if (open.size === 0) break
  }
  return open.size
})

const seatsOf = ({ players }: Status): string =>
  players.flatMap(({ away, name, seat }) => away ? [] : `${seat} ${name}`).join()

const run = Effect.fnUntraced(function*({ election, nodes, rounds }: Command.Command.ParseConfig<typeof options>) {
  const dataDirs = new Set<string>()
  let known: Status | null = null
  const cluster = yield* BenchCluster.make(nodes, {
    anyHost: true,
    startedMs: 0,
    isSettled: (all) =>
      BenchCluster.everyBotPlays(all) &&
      all.every(({ clock, election: { voters }, firstViewMs }) =>
        firstViewMs !== null && clock > (known?.clock ?? 0) + 60 && (election === "bully" || voters.length === nodes)
      ),
    more: (index, directory) => {
      dataDirs.add(join(directory, `${index}`))
      return [...flags[election], "--data-dir", join(directory, `${index}`)]
    }
  })
  known = (yield* cluster.settle)[0]!
  const report = { rounds, checked: 0, lost: 0, otherSeats: 0 }
  const backMs: Array<number> = []
  for (let round = 0; round < rounds; round++) {
    Figures.progress(round, rounds, `${report.lost} lost`)
    yield* Effect.sleep(yield* Random.nextIntBetween(0, 500))
    const killed = cluster.nodes()
    for (const { child } of killed) child.kill("SIGKILL")
    yield* Effect.forEach(killed, (node) => NodeProcess.ended(node, "a killed node's end"))
    const acknowledged = killed.flatMap(({ botLog }) => acknowledgedIn(botLog) ?? [])
    yield* Effect.forEach(Chunk.toArray(yield* Random.shuffle(killed)), cluster.replace, { concurrency: "unbounded" })
    const all = yield* cluster.settle
    const uptimesMs = all.map(({ uptimeMs }) => uptimeMs).sort((a, b) => b - a)
    const playsSinceMs = Math.max(...all.map(({ firstViewMs, uptimeMs }) => uptimeMs - firstViewMs!))
    backMs.push(uptimesMs[election === "bully" ? 0 : nodes >> 1]! - playsSinceMs)
    report.checked += acknowledged.length
    report.lost += yield* lostOf(acknowledged, dataDirs)
    if (seatsOf(all[0]!) !== seatsOf(known)) report.otherSeats++
    known = all[0]!
  }
  Figures.progress(rounds, rounds, "done")
  return {
    ...report,
    since: election === "bully" ? "the first node" : "a majority",
    backMs: Figures.distribution(backMs, 0)
  }
})

const describe = (
  { backMs, checked, lost, otherSeats, rounds, since }: Effect.Effect.Success<ReturnType<typeof run>>
) =>
  `${Figures.table([Figures.titles("ms"), Figures.row(`from the start of ${since} to play`, backMs)])}\n\n`
  + `${rounds} rounds: ${lost} of ${checked} last acknowledged inputs were lost; the seats differed in ${otherSeats} rounds`

export const command = Command.make("blackout", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.flatMap(Figures.printReport(given, describe, ({ lost, otherSeats }) => lost + otherSeats === 0)),
    Effect.catchAll(ExitCode.complain)
  )).pipe(Command.withDescription("Repeatedly kills all nodes at once, and measures data loss and recovery time."))
