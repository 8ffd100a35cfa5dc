import { assert, it } from "vitest"
import { lastingMax, StoredPositions } from "../../../src/browser/client/StoredPositions.ts"
import { TabStore } from "../../../src/browser/client/TabStore.ts"
import { forkedTicks, lostTicks, playedOf } from "../../../src/core/client/session/Positions.ts"
import type { RoomId } from "../../../src/protocol/Ids.ts"
import type { StoredPosition } from "../../../src/protocol/StoredPosition.ts"
import { reignOf } from "../../core/logs.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"

/** Each reign is given by its epoch and its first event. */
const at = (seq: number, ...reigns: ReadonlyArray<readonly [number, number]>): StoredPosition => {
  const lineage = reigns.map(([epoch, first]) => ({ reign: reignOf(epoch, epoch), seq: first, clock: first - 1 }))
  return { seq, clock: seq, lineage, untilMs: 1_000 } as never
}

const newTab = (local: WebStorage, room = "den", address = "here") =>
  new StoredPositions(new TabStore("", new WebStorage()), new TabStore("", local), address).of(room as RoomId, "lan")

it("a tab on the winning side of a split leaves a closed tab's position until that has been compared", () => {
  const local = new WebStorage()
  const [loser, winner] = [newTab(local), newTab(local)]
  loser.write(at(50, [1, 1]))
  winner.write(at(60, [1, 1], [2, 41]))
  const reopened = newTab(local)
  assert.equal(lostTicks(playedOf(reopened.read(), 0)!, at(70, [1, 1], [2, 41])), 10)
  reopened.write(at(70, [1, 1], [2, 41]))
  assert.equal(newTab(local).read()!.seq, 70)
})

it("an unrelated room is a loss only at the same address, and before the old one could expire", () => {
  const local = new WebStorage()
  newTab(local).write(at(50, [1, 1]))
  const lost = (address: string, dateMs: number, view = at(5, [2, 1])) =>
    lostTicks(playedOf(newTab(local, "den", address).read(), dateMs)!, view)
  assert.deepEqual([lost("here", 0), lost("there", 0), lost("here", 1_000)], [50, null, null])
  assert.isNull(lost("here", 0, at(65, [2, 61])), "a successor continues the numbering")
  assert.equal(lost("there", 1_000, at(70, [1, 1], [2, 41])), 10)
})

it("a room restored under the same reign has lost the play after its backup", () => {
  const marks = (...firsts: ReadonlyArray<number>) =>
    ({ seed: 7, marks: firsts.map((first) => [1, first, first - 1, first - 1] as const) }) as never
  assert.equal(forkedTicks(at(18, [2, 1]), marks(1), marks(12)), 7)
  assert.isNull(forkedTicks(at(11, [2, 1]), marks(1), marks(12)), "the backup has all of it")
  assert.isNull(forkedTicks(at(18, [2, 12]), marks(12), marks(12)), "the client has seen the restored room")
})

it("only the latest rooms stay in localStorage", () => {
  const local = new WebStorage()
  for (let room = 0; room < lastingMax + 5; room++) newTab(local, `${room}`).write(at(5, [1, 1]))
  assert.deepEqual([local.length, newTab(local, "4").read(), newTab(local, "5").read()?.seq], [lastingMax + 1, null, 5])
})

it("reports a loss that the last session had not shown yet, although the view continues its play", () => {
  const played = at(50, [1, 1])
  assert.isNull(lostTicks(played, at(70, [1, 1])))
  assert.equal(lostTicks({ ...played, unreportedTicks: 12 }, at(70, [1, 1])), 12)
})
