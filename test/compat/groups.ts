/** Golden data of several nodes that were killed together. Each node's data directory is named after it. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { MemberList } from "../../src/protocol/Members.ts"
import type { Status } from "../../src/protocol/Status.ts"
import { complete } from "../journeys/process/commands.ts"
import { relaxed } from "../journeys/process/machine.ts"
import { agreed, Lan, node, RealNode, Run, untilAll } from "../journeys/process/nodes.ts"
import { essentials, linkPort, programsFor } from "./golden.ts"
import { commandOf, up } from "./releases.ts"

/** Both functions run the checkout at `root`, and return what must survive. */
export interface Group {
  /** Missing if only earlier releases can produce the data. */
  readonly record?: (root: string, directory: string) => Promise<unknown>
  readonly open: (root: string, directory: string) => Promise<unknown>
}

const names = ["Ada", "Bo", "Cleo"]
const env = { ...relaxed(), GOLDEN_GAME: "tally" }
const patience = { timeoutMs: 120_000 }

const killAll = (runs: ReadonlyArray<Run>) => Promise.all(runs.map((run) => run.kill()))

const playersOf = (all: ReadonlyArray<Status>) => all.flatMap(({ players }) => players)

/** Waits until `count` players, summed over the nodes, have made their last move, and then for `settleMs`. */
const played = async (nodes: ReadonlyArray<RealNode>, count: number, settleMs: number) => {
  const [first] = await untilAll(
    "the bots' last moves",
    nodes,
    (_, all) => playersOf(all).filter(({ score }) => score > 1_000).length === count,
    patience
  )
  return untilAll("the disks to catch up", nodes, (_, [one]) => one!.uptimeMs > first!.uptimeMs + settleMs, patience)
}

/** Waits until the nodes have one host and know the same room. */
const resumed = (nodes: ReadonlyArray<RealNode>) =>
  untilAll(
    "a hosted room whose players are away",
    nodes,
    (status, all) => agreed(status, all) && status.players.length > 0 && status.players.every(({ away }) => away),
    patience
  )

/** Returns a function that launches a node of one mesh. */
const mesh = (root: string, directory: string) => {
  const [lan, game] = [new Lan(), join(programsFor(root), "tally.js")]
  return (name: string, bots: number, ...args: ReadonlyArray<string>): RealNode =>
    lan.launch({
      name,
      env,
      cluster: "golden",
      launcher: commandOf(root),
      command: ["play", game, "--headless", "--bots", `${bots}`],
      args: ["--data-dir", join(directory, name), ...args]
    })
}

const quorum: Group = {
  record: async (root, directory) => {
    const launch = mesh(root, directory)
    const nodes = await Promise.all(names.map((name) => up(launch(name, 1, "--quorum"))))
    await untilAll("three members", nodes, ({ election }) => election.voters.length === 3, patience)
    // A match enters the archive, and so can be exported, after 10 s.
    const statuses = await played(nodes, 9, 12_000)
    await killAll(nodes)
    return statuses.map(essentials)
  },
  open: async (root, directory) => {
    const launch = mesh(root, directory)
    const nodes = await Promise.all(names.map((name) => up(launch(name, 0, "--quorum"))))
    const statuses = await resumed(nodes)
    await killAll(nodes)
    return statuses.map(essentials)
  }
}

const members = (root: string, at: RealNode, command: string, ...args: ReadonlyArray<string>): Promise<string> =>
  complete(root, ...commandOf(root), "members", command, "--url", at.page, ...args)

const rosterOf = async (root: string, founder: RealNode) => {
  const { isLocked, members: all, removed }: MemberList = JSON.parse(await members(root, founder, "list", "--json"))
  return {
    invitation: await founder.invitation(),
    isLocked,
    members: all.map(({ isModerator, key, name, peerId }) => ({ name, peerId, key, isModerator }))
      .sort((a, b) => a.name.localeCompare(b.name, "en")),
    removed: removed.map(({ key, name }) => ({ name, key }))
  }
}

/** Ada has founded the cluster and removed Cleo, which locks it. */
const privateRoster: Group = {
  record: async (root, directory) => {
    const launch = mesh(root, directory)
    const ada = await up(launch("Ada", 1, "--private"))
    const guest = ["--join", await ada.invitation(), "--no-preempt"]
    const [bo, cleo] = await Promise.all([up(launch("Bo", 1, ...guest)), up(launch("Cleo", 0, ...guest))])
    await untilAll("three nodes", [ada, bo, cleo], agreed, patience)
    await members(root, ada, "remove", "Cleo")
    await cleo.end()
    const nodes = (await played([ada, bo], 4, 2_000)).map(essentials)
    const roster = await rosterOf(root, ada)
    await killAll([ada, bo])
    return { ...roster, nodes }
  },
  open: async (root, directory) => {
    const launch = mesh(root, directory)
    // Without --join, the guests must find the invitation in their directories.
    const [ada, bo] = await Promise.all([up(launch("Ada", 0, "--private")), up(launch("Bo", 0))])
    const nodes = (await resumed([ada, bo])).map(essentials)
    const cleo = launch("Cleo", 0)
    const [roster, { code }] = await Promise.all([rosterOf(root, ada), cleo.end(patience.timeoutMs)])
    assert.equal(code, 1)
    assert.match(cleo.stderr, /removed this node/)
    await killAll([ada, bo])
    return { ...roster, nodes }
  }
}

const rooms = ["main", "north", "south", "west"]

/** Converts the directories of two of the three voters, and opens them with one runner and a gateway. */
const voters: Group = {
  open: async (root, directory) => {
    const [project, lan] = [programsFor(root), new Lan()]
    const own = ["--game", join(project, "tally.js"), "--cluster", "golden", "--data-dir", join(directory, "new")]
    const conversion = new Run(["convert", ...own, ...["Ada", "Cleo"].map((name) => join(directory, name))], env)
    assert.equal((await conversion.ended).code, 0, conversion.stderr)
    const address = lan.nextAddress()
    const args = ["runner", address, "0", join(directory, "new"), linkPort]
    const runner = await up(new RealNode("Ada", address, args, env, [node, join(project, "play.js")]))
    const gateway = new Run(
      ["gateway", lan.nextAddress(), "0", `${address}:${linkPort}`],
      { ...env, GOLDEN_ROOMS: `${rooms}` },
      [node, join(project, "play.js")]
    )
    const [status] = await untilAll(
      "every room",
      [runner],
      (now) => `${now.rooms.map(({ room }) => room).sort()}` === `${rooms}`,
      patience
    )
    await killAll([runner, gateway])
    return essentials(status!).players.sort((a, b) => a.room.localeCompare(b.room, "en") || a.seat - b.seat)
  }
}

export const groups: Readonly<Record<string, Group>> = { "private-roster": privateRoster, quorum, voters }
