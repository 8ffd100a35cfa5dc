/** A site publishes new rules while a party with light clients is playing. */
import { assert, it } from "vitest"
import { lossReportedWithinMs } from "../../../../src/core/client/session/Losses.ts"
import { withSource } from "../../../../src/core/host/faults/Revision.ts"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom, type Ledger, type ledgerGame, ledgerWith } from "./Classroom.ts"

type Game = typeof ledgerGame
type Pupil = Classroom["pupils"][number]

const built = (fingerprint: string, changes = {}): Game =>
  withSource(ledgerWith(changes), () => ({ digest: fingerprint, fingerprint }))
const [one, edited] = [built("one"), built("edited")]
const two = built("two", { version: 2, migrations: { 1: (ledger: Ledger) => ledger } })
const withdrawn = built("withdrawn", { undoVersion: 2 })

/** `first` loads the new rules. The others act until they are outdated, and then reload. */
const publish = async (c: Classroom, game: Game, first: Pupil | null, reload: "at once" | "later") => {
  const stale = c.awake.filter((pupil) => pupil !== first)
  for (const { tab } of stale) tab.isPublished = () => false
  first?.reopen({ game })
  ;(first ?? c.open({ game })).tab.isPublished = () => true
  await Promise.all(stale.map(async (pupil) => {
    await c.until(`${pupil.name} is outdated`, () => {
      if (pupil.isPlaying && pupil.notes.at(-1)?.state !== "pending") pupil.act()
      return pupil.room!.connection.status === "outdated"
    }, 10_000)
    if (reload === "later") await c.world.sleep(pupil.role === "light" ? 3_000 : 8_000)
    pupil.reopen({ game })
    pupil.tab.isPublished = () => true
  }))
  await c.settle(3)
  await c.until("all have the same rules", () => c.awake.every(({ status }) => status!.outdated === null))
}

const firsts = {
  "a light client": (c: Classroom) => c.lights[0]!,
  "the host": (c: Classroom) => c.host!,
  "a newcomer": () => null
}

it("a light client that reloads brings a new version to the whole party", () =>
  inClassroom({ game: one }, async (c) => {
    await c.join(5)
    await publish(c, two, c.lights[0]!, "at once")
    await c.act()
    await c.check()
  }))

for (const [who, firstOf] of Object.entries(firsts)) {
  for (const reload of ["at once", "later"] as const) {
    slow(it)(
      `an edit, a new version and its withdrawal: ${who} first, the others ${reload}`,
      () =>
        inClassroom({ game: one }, async (c) => {
          await c.join(5)
          for (const game of [edited, two]) {
            await publish(c, game, firstOf(c), reload)
            await c.check()
          }
          const before = c.noteCount
          await c.act()
          await publish(c, withdrawn, firstOf(c), reload)
          await c.act()
          await c.world.sleep(lossReportedWithinMs)
          // A player who has joined since the update has no seat to return to.
          for (const pupil of c.pupils.slice(6)) pupil.firstSeat = pupil.room!.seat
          const lost = await c.check({ mayLose: true })
          assert.equal(Math.min(...lost.map(({ number }) => number)), before + 1)
        }),
      300_000
    )
  }
}
