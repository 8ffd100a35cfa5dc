/** What a moderator does in the invitation dialog, and what the others then see. */
import assert from "node:assert/strict"
import type { ConnectedRoom } from "../../../../src/browser/client/ConnectedRoom.ts"
import type { Classroom } from "./Classroom.ts"

export type Pupil = Classroom["pupils"][number]

/** What the invitation dialog works with. */
export const nodeOf = ({ room }: Pupil) => (room as unknown as ConnectedRoom)["opening"].tab!.node
export const order = (by: Pupil, path: string, body = "") => nodeOf(by).order({ path, body })
export const done = { isDone: true, text: "null" }
export const remove = async (by: Pupil, { name }: Pupil) => {
  const { id } = nodeOf(by).party.people.find((one) => one.name === name)!
  assert.deepEqual(await order(by, "api/party/remove", id), done)
}
export const names = (all: ReadonlyArray<{ readonly name: string | null }>) => all.map(({ name }) => name).join()

export const allList = (c: Classroom, moderator: Pupil) =>
  c.until(`all list the party, and ${moderator.name} as its moderator`, () =>
    c.awake.every((pupil) => {
      const { people } = nodeOf(pupil).party
      return names(people.filter(({ isOnline }) => isOnline)) === names(c.awake)
        && names(people.filter(({ isModerator }) => isModerator)) === moderator.name
    }), 45_000)

export const isRefused = async (c: Classroom, pupil: Pupil) => {
  await c.until(`${pupil.name} is refused`, () => pupil.status?.stage === "refused")
  pupil.close()
}

/** A party whose founder has become a light client. */
export const gather = async (c: Classroom, count: number, replicas = 3) => {
  const ada = (await c.join(count))[0]!
  ada.hide()
  await c.until("the founder is a light client", () => ada.role === "light", 60_000)
  await c.settle(replicas)
  await allList(c, ada)
  return ada
}
