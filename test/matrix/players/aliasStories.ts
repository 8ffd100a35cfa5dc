/** Whatever a player has done as a guest follows them to their account, on every device. */
import { expect } from "vitest"
import { createGuestLinkIn, readGuestLinkIn } from "../../../src/browser/client/guestLinks.ts"
import { Thread } from "../../layers/tab/evenings/World.ts"
import { reasonOf } from "../cells.ts"
import { Doubles } from "./game.ts"
import { type Cast, cast, Letters, lettersWith } from "./person.ts"
import { staged } from "./stage.ts"

const item = (letter: string): string => letter.repeat(3_000)

const linking = ({ stage }: Cast) => {
  const { clock } = new Thread(stage.world)
  return {
    create: (device: string, token: string | null = null) =>
      createGuestLinkIn({ ...stage.reader(device), token, link: "https://example.test/" }, clock),
    read: async (device: string, link: string, token: string | null = null) =>
      (await readGuestLinkIn({ ...stage.reader(device), token, link }, clock))!
  }
}

export const aliasStories = {
  "keeps the rooms, seats and replays of all an account's guests, and none for their secrets": () =>
    cast(Letters, async ({ enter, saved, stage }) => {
      await enter("Bo", "long")
      const [long, short] = [await enter("Phone", "long"), await enter("Laptop", "short")]
      await short.moves.win()
      await stage.world.sleep(2_000)
      for (const page of [long, short]) page.close()
      const replays = await stage.replays("Laptop")
      expect(replays).toHaveLength(1)
      for (const device of ["Phone", "Laptop", ...Array.from({ length: 20 }, () => "Tablet")]) {
        await saved(device)
        await saved(device, "ada")
      }
      expect([await stage.rooms("TV", "ada"), await stage.replays("TV", "ada")]).toEqual([["long", "short"], replays])
      const listed = await stage.running.backend().list({ account: "ada", limit: 1 })
      const rest = await stage.running.backend().list({ account: "ada", after: listed.next! })
      expect([listed, rest].map(({ rooms }) => rooms.map(({ id }) => id))).toEqual([["long"], ["short"]])

      expect([await stage.rooms("Phone"), await stage.replays("Laptop"), (await saved("Laptop")).wins]).toEqual([
        [],
        [],
        0
      ])
      expect((await enter("Phone", "long", { token: "eve", keepSeat: true })).seat, "another account").toBe(3)
      expect((await enter("TV", "long", { token: "ada" })).seat).toBe(2)
    }),

  "keeps a page that signs in in its room, through a reconnect and a crash, and lets it enter another": () =>
    cast(Letters, async ({ enter, saved, stage }) => {
      const { running, world } = stage
      let token: string | null = null
      await enter("Bo", "a")
      const [ada, cy] = [
        await enter("Ada", "a", { token: () => token }),
        await enter("Cy", "a", { token: () => token && "cy" })
      ]
      const [{ id: guest }] = stage.query("SELECT account AS id FROM hostless_players WHERE name = 'Ada'") as [
        { id: string }
      ]
      token = "ada"
      await cy.join({ room: "b" })
      await cy.moves.play()
      await running.restart("gateway 1")
      await ada.moves.play()
      expect((await running.backend().read("a")).players.map(({ account }) => account)).toContain("ada")
      expect((await running.backend().read("a", { player: guest })).seat).toBe(2)
      await running.killHost("a")
      await ada.moves.win()
      await world.sleep(2_000)
      expect([ada.seat, ada.connection.error, (await saved("TV", "ada")).wins]).toEqual([2, null, 1])
    }, {}),

  "closes a guest's open rooms once it has signed in elsewhere, unless they have the account's token": () =>
    cast(Letters, async ({ enter, saved, stage }) => {
      let token: string | null = null
      const [own, other] = [await enter("Phone", "a", { token: () => token }), await enter("Phone", "b")]
      other.onError(() => {})
      token = "ada"
      await saved("Phone", token)
      await stage.world.sleep(5_000)
      expect(other.connection.error).toMatchObject({ reason: "auth", message: expect.stringMatching(/has signed in/) })
      await own.moves.win()
      await stage.world.sleep(2_000)
      expect([own.connection.error, (await saved("TV", "ada")).wins]).toEqual([null, 1])
      expect((await enter("TV", "b", { token: "ada" })).seat).toBe(1)
    }, {}),

  "passes on a reservation, and a removal under any of a person's ids": () =>
    cast(Letters, async ({ enter, guestOf, saved, stage }) => {
      const backend = stage.running.backend()
      const guest = await guestOf("Phone")
      const create = async () => (await backend.create({ seats: [{ account: "bo" }, { account: guest }] })).id
      const [kept, unclaimed, adopted] = [await create(), await create(), await create()]
      const banned = await enter("Phone", "open")
      banned.onError(() => {})
      await enter("Bo", "open", { token: "bo" })
      await backend.remove("open", guest)
      await saved("Phone", "ada")
      const seatIn = async (room: string) => {
        const page = await enter("TV", room, { token: "ada" })
        page.onError(() => {})
        return page.seat
      }
      expect([await seatIn(kept), await seatIn(adopted), await seatIn(await create())]).toEqual([2, 2, 2])
      expect(await reasonOf(enter("Phone", kept))).toBe("locked")
      await backend.remove(unclaimed, "ada")
      await backend.remove(adopted, guest)
      for (const room of ["open", unclaimed, adopted]) {
        expect(await reasonOf(enter("Tablet", room, { token: "ada" })), room).toBe("removed")
        expect(await reasonOf(enter("Tablet", room, { token: "ada", spectate: true })), room).toBe("removed")
      }
    }),

  "gives an account one of two aliases' seats in a match, even after it has left that one": () =>
    cast(Letters, async ({ enter, saved, stage }) => {
      const bo = await enter("Bo", "a")
      for (const device of ["Phone", "Laptop"]) {
        ;(await enter(device, "a")).close()
        await saved(device, "ada")
      }
      const first = await enter("Laptop", "a", { token: "ada" })
      expect([first.seat, first.privateView]).toEqual([3, "the secret of seat 3"])
      first.close()
      const second = await enter("Phone", "a", { token: "ada" })
      expect(second.seat).toBe(3)
      second.leave()
      await stage.until(() => bo.players.length === 2)
      expect((await enter("Phone", "a", { token: "ada" })).seat, "second seat").toBe(4)
    }),

  "keeps a seat that the queue has promised to a guest who then signs in": () =>
    staged(Doubles, async ({ open, playing, search, until, world }) => {
      const ada = await search("Ada")
      await world.sleep(1_000)
      const waitsIn = ada.id
      let token: string | null = null
      const bo = await search("Bo", { token: () => token })
      await world.sleep(1_000)
      token = "bo"
      const pages = [ada, bo, await search("Cy"), await search("Di")]
      await until(() => ada.id !== waitsIn)
      const matchedIn = ada.id
      await playing(pages, 4_000)
      expect(ada.id).toBe(matchedIn)
      bo.close()
      expect((await open("TV", { room: matchedIn, token: "bo" })).players).toHaveLength(4)
    }, { nodes: ["server"] }),

  "keeps both when a merge does not fit, lets the player in, and merges once after a deploy": () =>
    cast(Letters, async ({ guestOf, players, saved, stage }) => {
      const guest = await guestOf("Phone")
      const give = async (id: string, letter: string) =>
        (await players()).update(id, (data) => void (data.bag.push(item(letter)), data.wins++), { key: letter })
      await give(guest, "g")
      await give("ada", "a")
      expect(await saved("Phone", "ada")).toEqual({ wins: 1, bag: [item("a")] })
      expect((await (await players()).read(guest))!.saved.bag).toEqual([item("g")])
      expect(stage.logs.join()).toMatch(/not merged.*limit is 4096/)

      await stage.redeploy(lettersWith({ mergeSaved: (data, other) => void (data.wins += other.wins) }))
      expect((await (await players()).read(guest))!.saved.wins, "without a sign-in").toBe(2)
      await give("ada", "g")
      expect((await saved("Phone", "ada")).wins).toBe(2)
    }),

  "moves a guest by a link that works once and only when confirmed, and keeps the browser's own guest": () =>
    cast(Letters, async (all) => {
      const { enter, saved, stage } = all
      const { create, read } = linking(all)
      for (const device of ["Phone", "Laptop"]) await (await enter(device, device)).moves.win()
      await stage.world.sleep(1_000)
      const replaced = await create("Phone")
      const link = await create("Phone")
      expect(await reasonOf(read("Laptop", replaced))).toBe("refused")
      const [offer, rival] = [await read("Laptop", link), await read("Eve", link)]
      expect([offer.name, offer.isSignedIn, (await saved("Laptop")).wins]).toEqual(["Phone", false, 1])
      await offer.confirm()
      expect(await reasonOf(rival.confirm()), "twice").toBe("refused")
      expect([(await saved("Laptop")).wins, (await saved("Phone")).wins, (await saved("Eve")).wins]).toEqual([2, 2, 0])
      expect(await stage.rooms("Phone")).toEqual(["laptop", "phone"])
      expect(JSON.stringify(stage.query("SELECT * FROM hostless_notes"))).not.toContain(link.slice(-32))

      expect((await saved("Laptop", "ada")).wins).toBe(2)
      expect([await stage.rooms("TV", "ada"), await stage.rooms("Phone"), await stage.rooms("Laptop")])
        .toEqual([["laptop", "phone"], [], []])
    }),

  "refuses a link after ten minutes, into an account unasked, and where progress would be lost": () =>
    cast(lettersWith({ mergeSaved: undefined }), async (all) => {
      const { enter, saved, stage } = all
      const { create, read } = linking(all)
      for (const device of ["Phone", "Laptop"]) {
        const page = await enter(device, device)
        await page.moves.win()
        page.close()
      }
      const late = await read("TV", await create("Phone"))
      await stage.running.stop("server")
      await stage.world.sleep(600_000)
      await stage.running.start("server")
      expect([await reasonOf(late.confirm()), await reasonOf(create("TV", "ada"))]).toEqual(["refused", "refused"])
      const link = await create("Phone")
      await expect((await read("Laptop", link)).confirm()).rejects.toThrow(/progress of its own/)
      const offer = await read("TV", link, "ada")
      await expect(offer.confirm()).rejects.toThrow(/intoAccount/)
      expect([offer.isSignedIn, (await saved("TV", "ada")).wins]).toEqual([true, 0])
      await offer.confirm({ intoAccount: true })
      expect([(await saved("TV", "ada")).wins, (await saved("Laptop")).wins]).toEqual([1, 1])
    }, { nodes: ["server"], limitMs: 900_000 }),

  "is one guest in a page whose storage is blocked": () =>
    cast(Letters, async ({ enter, stage }) => {
      const blocked = (): never => {
        throw new Error("Access is denied.")
      }
      const storage = { getItem: blocked, setItem: blocked }
      for (const room of ["a", "b"]) await (await enter("Ada", room, { storage })).moves.win()
      await stage.world.sleep(1_000)
      expect((await stage.board("Bo", { board: "wins" })).entries).toMatchObject([{ name: "Ada", score: 2 }])
    }),

  "shows the latest name unless the backend has set one, and gives account ids only to the backend": () =>
    cast(Letters, async ({ enter, guestOf, players, saved, stage }) => {
      const backend = await players()
      const guest = await guestOf("Bo")
      await enter("Bo", "a")
      const match = await enter("Phone", "b", { token: "ada Old" })
      await backend.update(guest, (data) => data.wins = 5)
      await saved("TV", "ada New")
      await match.moves.win()
      await stage.world.sleep(1_000)
      const names = async () => (await stage.board("Eve", { board: "wins" })).entries.map(({ name }) => name)
      expect(await names()).toEqual(["Bo", "New"])
      await backend.setName("ada", "Censored")
      await saved("TV", "ada Newer")
      expect(await names()).toEqual(["Bo", "Censored"])
      await backend.setName("ada", null)
      expect(await names()).toEqual(["Bo", "Newer"])
      expect([await reasonOf(backend.setName("nobody", "X")), await reasonOf(backend.setName("ada", " "))]).toEqual([
        "not-found",
        "invalid"
      ])
      expect((await backend.leaderboard("wins")).entries.map(({ account }) => account)).toEqual([guest, "ada"])

      await saved("Bo", "bo")
      const accounts: Array<string> = []
      let after: string | null = null
      do {
        const page = await backend.list({ limit: 2, after })
        accounts.push(...page.players.flatMap(({ account, saved: data }) => data!.wins > 0 ? account : []))
        after = page.next
      } while (after !== null)
      expect(accounts.sort()).toEqual(["ada", "bo"])
    }),

  "ranks again after a deploy, and leaves the board to the new version while the old one still runs": () =>
    cast(Letters, async ({ players, stage }) => {
      for (const [id, wins] of [["ada", 5], ["bo", 2]] as const) {
        await (await players()).update(id, (data) => data.wins = wins)
      }
      const scores = () =>
        stage.query("SELECT score FROM hostless_scores ORDER BY score DESC").map(({ score }) => score)
      const tripled = lettersWith({ leaderboards: { wins: (data) => 3 * data.wins } })
      await stage.redeploy(tripled, ["A"])
      for (let second = 0; second < 60; second += 5) {
        await stage.world.sleep(5_000)
        expect(scores()).toEqual([15, 6])
      }
      await (await players()).update("bo", (data) => data.wins++)
      await stage.world.sleep(6_000)
      expect(scores(), "written by the old version").toEqual([15, 9])
      await stage.running.stop("A")
      await stage.world.sleep(40_000)
      expect(scores(), "the deploy was given up").toEqual([5, 3])
      expect((await stage.board("Ada", { board: "wins" })).isRebuilding).toBeUndefined()
    }, {})
}
