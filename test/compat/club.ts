/**
 * Golden data of `programs/club`, whose servers remember their players. A release plays it, takes a backup and crashes. It then
 * plays on from copies of the storage and of the backup, and every later version must show the players the same.
 */
import { Record } from "effect"
import { join } from "node:path"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import type * as Client from "../../src/browser/client/index.ts"
import { relaxed } from "../journeys/process/machine.ts"
import { Lan, RealNode, Run } from "../journeys/process/nodes.ts"
import { offsetOf, until } from "./deployment.ts"
import type { Client as Page } from "./dice.ts"
import { programsFor } from "./golden.ts"
import { importFrom } from "./project.ts"
import { commandOf, up } from "./releases.ts"

export const libraries = ["zod", "schema", "effect4"] as const
export type Library = typeof libraries[number]

export const storageKinds = ["sqlite", "postgres"] as const

/** What each player's browser has stored. */
type Browsers = Record<string, Record<string, string>>

/** What the players had and saw before the crash. */
export interface RecordedClub {
  /** Only the guests' secrets. */
  readonly browsers: Browsers
  readonly partyCode: string
  readonly lines: ReadonlyArray<string>
}

/** A story's JSON file. */
export interface FrozenClub {
  readonly recorded: RecordedClub
  readonly playedOn: unknown
  readonly replays: unknown
}

const key = "0123456789abcdef0123456789abcdef"
const backendToken = "00112233445566778899aabbccddeeff"

/** Every other player is a guest. Bo is one too, until he signs in. */
const tokens: Readonly<Record<string, string>> = { Cy: "cy", Di: "di", "Bo's phone": "bo", "Bo signed in": "bo" }

/** `storage` is a directory or the URL of a database. */
export const openClub = async (
  root: string,
  library: Library,
  storage: string,
  phase: "record" | "open",
  browsers: Browsers = {}
) => {
  const lan = new Lan()
  const address = lan.nextAddress()
  const project = programsFor(root)
  const client = await importFrom<typeof Client>(root, "hostless/client")
  const file = join(project, "club", `${library}.js`)
  const { default: game } = await import(file)
  const isDatabase = storage.startsWith("postgres:")
  const place = ["--game", file, "--cluster", "golden", isDatabase ? "--storage" : "--data-dir", storage]
  const env = {
    ...relaxed(),
    GAME_KEY: key,
    GAME_BACKEND_TOKEN: backendToken,
    GOLDEN_CLOCK_OFFSET_MS: offsetOf(phase),
    NODE_OPTIONS: `--require ${JSON.stringify(join(project, "letters", "clock.cjs"))} --stack-trace-limit=0`
  }
  let server: RealNode

  const access = (name: string) => {
    const items = browsers[name.replace(" signed in", "")] ??= {}
    const browser = {
      getItem: (item: string) => items[item] ?? null,
      setItem: (item: string, value: string) => void (items[item] = value),
      removeItem: (item: string) => void delete items[item]
    }
    const token = tokens[name]
    return { game, url: server.url, key, storage: browser, ...token && { token }, timeoutMs: 90_000, WebSocket }
  }

  const command = async (words: ReadonlyArray<string>, more = {}) => {
    const run = new Run(words, { ...env, ...more }, commandOf(root))
    return { code: (await run.ended).code, stdout: run.stdout, said: await run.said() }
  }

  return {
    browsers,
    isRealTime: library === "schema",
    start: async (edition = 2, hasBug = false): Promise<void> => {
      const own = ["--server", join(project, "club", "server.js"), "--name", "one", "--ip", address, "--http-port", "0"]
      const rules = { GOLDEN_EDITION: `${edition}`, GOLDEN_BUG: hasBug ? "true" : "" }
      server = await up(
        new RealNode("one", address, ["serve", ...place, ...own], { ...env, ...rules }, commandOf(root))
      )
    },
    stop: async (signal: "SIGKILL" | "SIGTERM"): Promise<void> => {
      server.signal(signal)
      await server.end(90_000)
    },
    /** Runs `backup` or `restore`. */
    copy: async (verb: "backup" | "restore", backup: string): Promise<void> => {
      const { code, said } = await command([verb, backup, "--url", server.url])
      assert.equal(code, 0, said)
    },
    rehearse: (edition: number) => command(["rehearse", ...place, "--json"], { GOLDEN_EDITION: `${edition}` }),
    enter: async (name: string, choice: Partial<Client.ConnectOptions>): Promise<Page> => {
      const room = await client.connect({ ...access(name), name: name.split(" ")[0]!, ...choice })
      onTestFinished(room.close)
      return room as Page
    },
    player: (name: string) => client.loadPlayer(access(name)),
    board: async (board: string) => (await client.loadLeaderboard({ ...access("Ada"), board })).entries,
    replays: (name: string) => client.listReplays(access(name)),
    watch: async (name: string, replay: string) => {
      const past = await client.connect({ ...access(name), replay })
      onTestFinished(past.close)
      await past.seek(past.playback.durationMs)
      return { view: past.view, seat: past.seat }
    },
    /** Gives 100 gold, once for each key. */
    gift: async (name: string, giftKey: string): Promise<unknown> => {
      const headers = { ...await client.authHeaders(access(name)), "hostless-key": key }
      const response = await fetch(`${server.url}/api/game/gift/${giftKey}`, { method: "POST", headers })
      assert.equal(response.status, 200)
      return response.json()
    }
  }
}

export type Club = Awaited<ReturnType<typeof openClub>>

const four = ["Ada", "Bo signed in", "Cy", "Di"]

const shown = (page: Page, text: string): Promise<unknown> =>
  until(`"${text}"`, () => page.view.lines.some((line: string) => line.includes(text)))

const enterAll = async (club: Club, names: ReadonlyArray<string>, choice: Partial<Client.ConnectOptions>) => {
  const pages: Array<Page> = []
  for (const name of names) pages.push(await club.enter(name, choice))
  return pages
}

const playing = (pages: ReadonlyArray<Page>): Promise<unknown> =>
  until("the match to begin", () => pages.every(({ id, match }) => id === pages[0]!.id && match?.stage === "playing"))

const begin = async (pages: ReadonlyArray<Page>): Promise<void> => {
  for (const page of pages) page.setReady()
  await playing(pages)
}

const party = async (club: Club, leader: string, friend: string) => {
  const first = await club.enter(leader, { party: true })
  const code = await new Promise<string>((resolve) => first.offerCode((offer) => offer.code && resolve(offer.code)))
  return { code, pages: [first, await club.enter(friend, { code })] }
}

/** The step of the real-time game draws a die for each new input. */
const roll = async (club: Club, page: Page, word: string): Promise<void> => {
  await page.moves.roll!({ word })
  await shown(page, `rolls ${word}`)
  if (!club.isRealTime) return
  const push = page.view.lines.length
  page.setInput({ push, side: "right" })
  await shown(page, `pushed ${push} right`)
}

/** Plays the story on empty storage, writes the backup, and kills the server. */
export const recordClub = async (club: Club, backup: string): Promise<RecordedClub> => {
  await club.start(1)
  const rated = [...(await party(club, "Ada", "Bo")).pages, ...await enterAll(club, ["Cy", "Di"], { quickMatch: true })]
  await begin(rated)
  await roll(club, rated[0]!, "first")
  await rated[0]!.moves.win!()
  await until("the ratings", async () => (await club.board("rating")).length === 4)
  for (const page of rated) page.close()
  for (const name of ["Ada", "Bo", "Bo's phone"]) await club.gift(name, `to-${name.length}`)
  await club.player("Bo signed in")
  await club.stop("SIGTERM")

  // Only the data that is written from here on has been through the migration.
  await club.start(2, true)
  await club.gift("Cy", "to-cy")
  const [main, over] = [await enterAll(club, four, { room: "main" }), await enterAll(club, four, { room: "over" })]
  await Promise.all([begin(main), begin(over)])
  await roll(club, over[2]!, "second")
  await over[2]!.moves.win!()
  await roll(club, main[0]!, "last")
  await main[0]!.moves.wind!(700)
  await main[2]!.moves.buy!(30)
  await until("the charge", async () => (await club.player("Cy")).saved.gold === 70)
  const waiting = await party(club, "Eve", "Fay")
  await club.copy("backup", backup)
  const browsers = Record.map(club.browsers, Record.filter((_, item) => item.endsWith(":guest")))
  const recorded = { browsers, partyCode: waiting.code, lines: [...main[0]!.view.lines] }
  await club.stop("SIGKILL")
  for (const page of [...main, ...over, ...waiting.pages]) page.close()
  return recorded
}

const seatsIn = ({ players }: Page) => players.map(({ name, seat, team }) => `${seat} ${name} in team ${team}`)

/** Returns what the players find on a running server, and what they see when they play on. */
export const playOnInClub = async (club: Club, { lines, partyCode }: RecordedClub) => {
  // No player has entered the room, so the storage alone must lead to its result.
  await until("the waiting result", async () => {
    const players = await Promise.all(four.map(club.player))
    return players.every(({ saved }) => saved.games === 2)
  })
  const players = await Promise.all([...four, "Bo's phone", "Bo", "Eve"].map(club.player))
  const boards = [await club.board("wins"), await club.board("rating")]
  const gifts = [
    await club.gift("Ada", "to-3"),
    await club.gift("Bo's phone", "to-10"),
    await club.gift("Cy", "to-cy"),
    await club.gift("Di", "new")
  ]

  const [ada] = (await enterAll(club, four.toReversed(), { room: "main", create: false })).toReversed() as [Page]
  await shown(ada, "paid 30")
  assert.deepEqual(ada.view.lines.slice(0, lines.length), lines)
  await roll(club, ada, "again")
  const main = { seats: seatsIn(ada), view: ada.view, hoursLeft: Math.round(ada.timeLeft("bell")! / 3_600_000) }

  const friends = await enterAll(club, ["Fay", "Eve"], { code: partyCode })
  const seats = friends.map(({ seat }) => seat)
  const matched = [...friends, ...await enterAll(club, ["Gus", "Hal"], { quickMatch: true })]
  for (const page of matched) page.setReady()
  const teams = () => friends.map((page) => page.players.find(({ self }) => self)?.team)
  await until(
    "the party's match",
    () =>
      matched.every(({ id, players }) => id === friends[0]!.id && players.length === 4) && !teams().includes(undefined)
  )
  return { players, boards, gifts, main, party: { seats, isOneTeam: new Set(teams()).size === 1 } }
}

/** Ada's finished matches, as she watches them again. */
export const replaysInClub = async (club: Club) =>
  Promise.all((await club.replays("Ada")).map(async ({ durationMs, id, players, result }) => (
    {
      id,
      durationMs,
      players,
      result: result && { winner: result.winner, winners: result.winners },
      end: await club.watch("Ada", id)
    }
  )))
