/**
 * A peer lies at the highest rate and with the highest numbers that others accept, and they play on unaffected. Lies
 * that only a host can make are out of scope (docs/guarantees.md).
 *
 * To run a whole day: `LIAR_HOURS=24 npx vitest run --dangerouslyIgnoreUnhandledErrors test/layers/node/mesh/lying.ci.test.ts`. The
 * flag is needed because Vitest treats a worker that is busy for so long as lost.
 */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { claimEveryMs, claimMax } from "../../../../src/core/election/EpochLimits.ts"
import { invalidMax, invalidWindowMs } from "../../../../src/layers/network/links/LinkProtocol.ts"
import { countMax, type Epoch, mainRoom, type Seq } from "../../../../src/protocol/Ids.ts"
import { ref, type Reign } from "../../../../src/protocol/Reign.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, idOf, makeCluster, setbacks, statusOf } from "./cluster.ts"
import * as Puppet from "./puppet.ts"
import { tallyOf } from "./tally.ts"

const hours = Number(process.env["LIAR_HOURS"] ?? 1 / 120)

describe("a liar that stays just within every rate limit", () => {
  const liar = idOf(1)

  /** A member of the real reign reports one that does not exist. */
  const lies = (known: Reign) => {
    const claimed = { epoch: claimMax(known.epoch) as Epoch, host: liar }
    const reign: Reign = { ...claimed, members: [liar, idOf(2)], root: known.root }
    const head = { reign: claimed, seq: countMax / 2 as Seq }
    return {
      claimed,
      bully: [
        { _tag: "coordinator", reign, cause: "start", over: [] },
        { _tag: "refused", claimed: ref(known), reign, hostLive: true },
        { _tag: "hosted", reign: claimed },
        { _tag: "ok", epoch: claimed.epoch },
        { _tag: "election", epoch: claimed.epoch },
        { _tag: "accepted", reign: claimed },
        { _tag: "reign-answer", nonce: 0, reign }
      ],
      progress: [
        { _tag: "sync-answer", reign: ref(known), forgot: false, heads: [{ room: mainRoom, ...head }] },
        { _tag: "missing", reign: ref(known), room: mainRoom, head }
      ]
    } as const
  }

  inTime("changes nothing for the others", () =>
    Effect.gen(function*() {
      const game = tallyOf({ tickRate: 5 })
      const cluster = yield* makeCluster({ game })
      yield* cluster.startAll([2, 3, 4])
      yield* cluster.addBot(cluster.node(2))
      const puppet = yield* Puppet.make(cluster.lan, 1, game)
      yield* advance(1_000)
      const known = Puppet.ofKind(puppet.heard.bully, "coordinator").at(-1)!.reign
      assert.strictEqual(known.host, idOf(4))
      yield* puppet.say(4, "bully", { _tag: "accepted", reign: ref(known) })
      yield* advance(1_000)
      const { bully, claimed, progress } = lies(known)
      yield* puppet.follow(claimed)
      let invalid = 0
      for (let ms = 0; ms < hours * 3_600_000; ms += claimEveryMs) {
        for (const other of [2, 3, 4]) {
          for (const message of bully) yield* puppet.say(other, "bully", message)
          for (const message of progress) yield* puppet.say(other, "progress", message)
          if (ms / invalidWindowMs * (invalidMax - 1) > invalid) {
            yield* puppet.say(other, "bully", { _tag: "probe", nonce: -1 as never })
          }
        }
        invalid = Math.ceil(ms / invalidWindowMs * (invalidMax - 1))
        yield* advance(claimEveryMs)
        for (const heard of Object.values(puppet.heard)) heard.length = 0
        for (const node of cluster.live()) {
          assert.deepStrictEqual(setbacks(node.views), [])
          node.views.splice(0, node.views.length - 1)
        }
      }
      yield* settledOn(cluster, 4)
      for (const node of cluster.live()) {
        const { epoch } = yield* statusOf(node)
        assert.strictEqual(epoch, known.epoch)
        assert.isEmpty(node.notices.filter((notice) => "lost" in notice || "ended" in notice))
      }
      yield* unbroken(cluster.live(), true)
    }), 1 + hours)
})
