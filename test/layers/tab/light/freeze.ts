/** Writes `tabs/parties.json.gz` to the path that it is given. `test/compat/freeze.ts` runs it in the checkout of a release. */
import assert from "node:assert/strict"
import { writeFileSync } from "node:fs"
import { type Classroom, inClassroom } from "./Classroom.ts"
import { decode, encode, store } from "./StoredParty.ts"

const party = (leave: (classroom: Classroom) => Promise<void>) =>
  inClassroom({}, async (classroom: Classroom) => {
    const pupils = await classroom.join(6)
    await classroom.act()
    // The journal writes a checkpoint every 10 s.
    await classroom.world.sleep(11_000)
    await classroom.act()
    await classroom.check()
    await leave(classroom)
    return { link: classroom.link!, notes: pupils.at(-1)!.room!.view.notes, pupils: pupils.map(store) }
  })

const parties = {
  "crashed together": await party(async ({ pupils }) => pupils.forEach((pupil) => pupil.crash())),
  "left in turn": await party(async (classroom) => {
    for (const pupil of classroom.pupils) {
      await classroom.act()
      await classroom.world.sleep(1_000)
      pupil.close()
      await classroom.world.sleep(2_000)
    }
  })
}
assert.deepEqual(decode(encode(parties)), parties)
writeFileSync(process.argv[2]!, encode(parties))
