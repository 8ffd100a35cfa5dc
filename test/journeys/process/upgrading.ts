/** A `--quorum` cluster of three that runs the previous release, and whose nodes restart as the working copy. */
import { strict as assert } from "node:assert"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { fileName } from "../../../src/layers/network/identity/NodeIdentityKept.ts"
import type { Reign } from "../../../src/protocol/Reign.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { previousCommand } from "../../compat/previous.ts"
import { acknowledgements, lastAcknowledged, losses } from "./botLog.ts"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, type Launcher, type RealNode, temporaryDirectory, untilAll } from "./nodes.ts"

/** One machine, with a data directory and a bot that outlive its processes. */
export class Member {
  node!: RealNode
  private readonly directory = temporaryDirectory()
  readonly botLog = join(temporaryDirectory(), "bot")

  constructor(private readonly lan: Lan, private readonly name: string) {}

  /** Starts the working copy, or another program. */
  async start(launcher?: Launcher): Promise<void> {
    const args = ["--quorum", "--data-dir", this.directory, "--bot-log", this.botLog]
    this.node = await this.lan.start({ name: this.name, args, env: relaxed(), ...(launcher && { launcher }) })
  }

  /** The newest reign on its disk. */
  get stored(): Reign | null {
    return JSON.parse(readFileSync(join(this.directory, fileName), "utf8")).reign
  }
}

const nodesOf = (members: ReadonlyArray<Member>): ReadonlyArray<RealNode> => members.map(({ node }) => node)

export const killAll = (members: ReadonlyArray<Member>): Promise<unknown> =>
  Promise.all(members.map(({ node }) => node.kill()))

/** Waits until they have one host, and each of their bots has had new inputs acknowledged. */
export const untilPlaying = async (members: ReadonlyArray<Member>): Promise<ReadonlyArray<Status>> => {
  const before = members.map(({ botLog }) => acknowledgements(botLog))
  const havePlayed = () => members.every(({ botLog }, at) => acknowledgements(botLog) > before[at]! + 3)
  await eventually("new acknowledgements", async () => havePlayed() || null, { timeoutMs: 60_000 })
  return untilAll("one host", nodesOf(members), agreed)
}

/** Three machines that play as voters with the previous release, the one with the highest id first. */
export const oldCluster = async (): Promise<ReadonlyArray<Member>> => {
  const [lan, previous] = [new Lan(), await previousCommand()]
  const members = ["a", "b", "c"].map((name) => new Member(lan, name))
  for (let count = 1; count <= members.length; count++) {
    await members[count - 1]!.start(previous)
    await untilAll(
      `${count} members`,
      nodesOf(members.slice(0, count)),
      (status, all) => agreed(status, all) && status.election.voters.length === count
    )
  }
  const statuses = await untilPlaying(members)
  // The node with the highest id hosts, or soon will.
  return statuses.map(({ peerId }, at) => ({ peerId, member: members[at]! }))
    .sort((a, b) => a.peerId < b.peerId ? 1 : -1).map(({ member }) => member)
}

/**
 * Restarts `returning` as the working copy, and checks that the match of `all` continues with all acknowledged inputs.
 * The bots of `away` have quit, or the match has run without them for long enough that their seats may have expired.
 */
export const continues = async (
  all: ReadonlyArray<Member>,
  returning: ReadonlyArray<Member>,
  away: ReadonlyArray<Member> = []
): Promise<void> => {
  const storedEpoch = Math.max(...returning.map(({ stored }) => stored?.epoch ?? 0))
  await Promise.all(returning.map((member) => member.start()))
  const running = all.filter(({ node }) => node.running)
  const statuses = await untilPlaying(running)
  for (const { counters, epoch, players } of statuses) {
    assert.ok(epoch! > storedEpoch, `epoch ${epoch} is not above the stored epoch ${storedEpoch}`)
    assert.equal(counters.lossesTold, 0)
    for (const { botLog } of all.filter(({ node }) => !node.running)) {
      const last = lastAcknowledged(botLog)
      const held = players.find(({ seat }) => seat === last?.seat)?.lastInput ?? 0
      assert.ok(
        held >= (last?.number ?? 0),
        `an absent player's seat has ${held} of ${last?.number} acknowledged inputs`
      )
    }
  }
  assert.deepEqual(all.flatMap((member) => losses(member.botLog, away.includes(member))), [])
}
