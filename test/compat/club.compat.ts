/** A server finds the players, rooms and replays that a release has stored, and restores that release's backups. */
import { describe, expect, test } from "vitest"
import { temporaryDirectory } from "../journeys/process/nodes.ts"
import { hasPostgres, postgres } from "../journeys/process/postgres.ts"
import { firstRowInCi } from "../setup/slow.ts"
import { type FrozenClub, type Library, openClub, playOnInClub, replaysInClub } from "./club.ts"
import { restore, storesIn } from "./golden.ts"
import { inItsSuite } from "./inCi.ts"
import { frozen, frozenIn, frozenJson, head, releases } from "./releases.ts"

/** Each kind of storage takes a backup of its own kind, and one of the other. */
const restores = [
  ["zod-sqlite", "sqlite"],
  ["zod-postgres", "postgres"],
  ["schema-sqlite", "postgres"],
  ["effect4-postgres", "sqlite"]
] as const

describe.each(releases().filter((release) => frozenIn(release, "club").length > 0))("%s", (release) => {
  const opened = async (title: string, storage: string) => {
    const story = frozenJson<FrozenClub>(release, "club", `${title}.json`)
    const library = title.split("-")[0] as Library
    return { ...story, club: await openClub(head, library, storage, "open", story.recorded.browsers) }
  }

  for (const { file, title } of storesIn(release, "club")) {
    inItsSuite(
      release,
      `club/${title}`,
      () =>
        test(`${title} is rehearsed, and plays on as in the release`, async ({ skip }) => {
          if (file.endsWith(".sql") && !hasPostgres) skip("PostgreSQL is not installed")
          const { club, playedOn, recorded, replays } = await opened(title, await restore(file))
          const [good, bad] = [await club.rehearse(2), title.startsWith("zod") ? await club.rehearse(3) : null]
          expect(good.code, good.said).toBe(0)
          const { players, rooms } = JSON.parse(good.stdout)
          expect(rooms.map(({ room }: { room: string }) => room)).toEqual(expect.arrayContaining(["main", "over"]))
          expect(players).toMatchObject({ count: 5, failures: 0 })
          if (bad !== null) expect([bad.code, JSON.parse(bad.stdout).players.failures], bad.said).toEqual([1, 5])

          await club.start()
          expect(await playOnInClub(club, recorded)).toEqual(playedOn)
          expect(await replaysInClub(club)).toEqual(replays)
        })
    )
  }

  firstRowInCi(test)(restores)(
    "the backup of %s is restored into %s, and plays on",
    async ([title, kind], { skip }) => {
      if (kind === "postgres" && !hasPostgres) skip("PostgreSQL is not installed")
      const storage = kind === "postgres" ? (await postgres()).url : temporaryDirectory()
      const { club, playedOn, recorded } = await opened(title, storage)
      await club.start()
      await club.copy("restore", frozen(release, "club", `${title}.backup`))
      expect(await playOnInClub(club, recorded)).toEqual(playedOn)
    }
  )
})
