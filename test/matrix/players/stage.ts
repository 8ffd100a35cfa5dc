/** Runners and gateways whose players are in a real SQLite file. */
import { Effect, Layer } from "effect"
import assert from "node:assert/strict"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import type { GameRoom, Leaderboard, LeaderboardOptions, OwnPlayer } from "../../../src/browser/client/index.ts"
import { listIn } from "../../../src/browser/client/listOwnRooms.ts"
import { listReplaysIn } from "../../../src/browser/client/listReplays.ts"
import { leaderboardIn, playerIn } from "../../../src/browser/client/players.ts"
import type { AnyGame } from "../../../src/entries/games.ts"
import { createPlayerTables } from "../../../src/layers/server/players/PlayerSchema.ts"
import * as PlayersStored from "../../../src/layers/server/players/PlayersStored.ts"
import { problemOf } from "../../../src/layers/sqlite/SqliteErrors.ts"
import * as StatementOperations from "../../../src/layers/sqlite/StatementOperations.ts"
import { refuse, type ServerHooks } from "../../../src/server/index.ts"
import { ofServer } from "../../../src/services/clients/Capacity.ts"
import { ClusterStorageError } from "../../../src/services/cluster/ClusterStorage.ts"
import { Supervisor } from "../../../src/services/node/Supervisor.ts"
import { PlayerDatabase } from "../../../src/services/storage/PlayerDatabase.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import { Thread, type World } from "../../layers/tab/evenings/World.ts"
import type { JoinOptions } from "../harness/Driver.ts"
import type { Running } from "../harness/Running.ts"
import { memoryDatabase } from "../replayGames.ts"
import { type Options, story } from "../ways.ts"
import type { Doubles } from "./game.ts"

export type Page = GameRoom<typeof Doubles>

const usualHooks: ServerHooks = {
  guests: true,
  onAuth: ({ token }) => token === null ? refuse("Sign in.") : { id: token }
}

export class Stage {
  private readonly browsers = new Map<string, WebStorage>()

  constructor(
    readonly running: Running,
    readonly world: World,
    readonly logs: ReadonlyArray<string>,
    private readonly file: string,
    private readonly servicesFor: (game: AnyGame) => Layer.Layer<never>
  ) {}

  /** Opens the player's page, as a guest unless the options have a token. */
  readonly open = (name: string, options: JoinOptions): Promise<Page> =>
    this.running.visit(name, { ...this.browserOf(name), room: undefined, ...options }) as Promise<Page>

  readonly search = async (name: string, options: JoinOptions = {}): Promise<Page> => {
    const page = await this.open(name, { quickMatch: true, ...options })
    page.setReady()
    return page
  }

  readonly until = async (holds: () => boolean, withinMs = 20_000): Promise<void> =>
    assert.ok(await this.world.until(holds, withinMs), `${holds}`)

  readonly playing = (pages: ReadonlyArray<Page>, withinMs?: number): Promise<void> =>
    this.until(() => pages.every(({ id, match }) => id === pages[0]!.id && match?.stage === "playing"), withinMs)

  readonly match = async (...names: ReadonlyArray<string>): Promise<ReadonlyArray<Page>> => {
    const pages = await Promise.all(names.map((name) => this.search(name)))
    await this.playing(pages)
    return pages
  }

  readonly win = async (page: Page): Promise<void> => {
    await page.moves.win(teamOf(page))
    await this.world.sleep(1_000)
  }

  readonly player = (
    name: string,
    token: string | null = null
  ): Promise<OwnPlayer<typeof Doubles["~types"]["saved"]>> =>
    playerIn({ ...this.reader(name), token }, new Thread(this.world).clock)

  readonly board = (name: string, query: Omit<LeaderboardOptions, "game">): Promise<Leaderboard> =>
    leaderboardIn({ ...this.reader(name), ...query }, new Thread(this.world).clock)

  readonly query = (sql: string): ReadonlyArray<Record<string, unknown>> => {
    using database = new DatabaseSync(this.file)
    return database.prepare(sql).all().map((row) => ({ ...row }))
  }

  readonly rooms = async (name: string, token: string | null = null): Promise<ReadonlyArray<string>> =>
    (await listIn({ ...this.reader(name), token }, new Thread(this.world).clock)).map(({ id }) => id).sort()

  readonly replays = async (name: string, token: string | null = null): Promise<ReadonlyArray<string>> =>
    (await listReplaysIn({ ...this.reader(name), token }, new Thread(this.world).clock)).map(({ id }) => id).sort()

  readonly redeploy = async (game: AnyGame, nodes?: ReadonlyArray<string>): Promise<void> => {
    await this.running.redeploy({ game, services: this.servicesFor(game) }, nodes)
    await this.running.settle()
  }

  readonly browserOf = (name: string): { readonly storage: WebStorage; readonly token: null } => {
    if (!this.browsers.has(name)) this.browsers.set(name, new WebStorage())
    return { storage: this.browsers.get(name)!, token: null }
  }

  readonly reader = (name: string) => {
    const endpoints = async () => this.running.servers.endpoints(name, {})
    return { ...this.browserOf(name), game: this.running.release.game, transport: { endpoints } }
  }
}

export const teamOf = ({ players }: Page): number => players.find(({ self }) => self)!.team!

export const codeOf = (page: Page): string => {
  let found = ""
  page.offerCode(({ code }) => found = code!)
  return found
}

/** Without a thread, whose answers virtual time would not wait for. */
const databaseIn = (file: string): Layer.Layer<never> =>
  Layer.scoped(
    PlayerDatabase,
    Effect.gen(function*() {
      const { operations } = StatementOperations.open(file, true, `PRAGMA synchronous = off; ${createPlayerTables}`)
      yield* Effect.addFinalizer(() => Effect.sync(operations.close))
      const attempt = <A>(run: () => A): Effect.Effect<A, ClusterStorageError> =>
        Effect.try({
          try: run,
          catch: (error) => new ClusterStorageError({ reason: "away", detail: problemOf(file, error) })
        })
      return {
        read: (statement) => attempt(() => operations.read(statement)),
        write: (statements) => attempt(() => operations.write(statements))
      }
    })
  )

const servicesOf = (game: AnyGame, file: string): Layer.Layer<never> =>
  PlayersStored.layer(game, "test", () => Effect.die("no database")).pipe(
    Layer.provide([databaseIn(file), Layer.fresh(Supervisor.layer)])
  )

interface StageOptions extends Pick<Options, "limitMs" | "nodes" | "seed"> {
  readonly hooks?: ServerHooks
  /** The default is a server's usual limit. Each party waits in a room of its own. */
  readonly roomsMax?: number
}

export const staged = async (
  game: AnyGame,
  tell: (stage: Stage) => Promise<void>,
  { hooks = usualHooks, roomsMax = ofServer.rooms, ...options }: StageOptions = {}
): Promise<void> => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-players-"))
  const file = join(directory, "players.sqlite")
  const replays = game.replays === undefined ? Layer.empty : memoryDatabase().services
  const servicesFor = (rules: AnyGame): Layer.Layer<never> => Layer.merge(servicesOf(rules, file), replays)
  const release = { roomsMax, services: servicesFor(game) }
  await story(
    "runners",
    game,
    hooks,
    (running, world, logs) => tell(new Stage(running, world, logs, file, servicesFor)),
    {
      release,
      ...options
    }
  )
    .finally(() => rmSync(directory, { recursive: true }))
}
