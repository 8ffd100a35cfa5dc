/** The players' pages, which behave like an app's: they wait during an update, and reload when they are outdated. */
import type { ClientError, Room } from "../../../src/browser/client/index.ts"
import { roomName } from "../harness/Running.ts"
import type { Stage } from "../ways.ts"
import { type Edition, firstEdition, gameOf } from "./game.ts"

interface Page {
  readonly edition: Edition
  readonly loading: AbortController
  room?: Room
  failedAtMs?: number
}

const retryAfterMs = 1_000

export class Pages {
  /** The edition that a reload gets. */
  published = firstEdition
  readonly rooms = new Map([["Ada", roomName], ["Bo", roomName], ["Cy", "den"]])
  /** The players who have left their rooms. Between tabs they watch the first room, so that their nodes keep running. */
  readonly away = new Set<string>()
  /** The players who have been told that their room cannot be migrated. */
  readonly warned = new Set<string>()
  private readonly pages = new Map<string, Page>()

  constructor(private readonly stage: Stage) {}

  get playing(): ReadonlyArray<string> {
    return [...this.rooms.keys()].filter((player) => !this.away.has(player))
  }

  statusOf(player: string): string {
    return this.pages.get(player)?.room?.connection.status ?? "loading"
  }

  /** Resolves once the page shows its room, or has failed to. */
  async open(player: string, edition = this.published): Promise<void> {
    const { mode, running, world } = this.stage
    this.close(player)
    const page: Page = { edition, loading: new AbortController() }
    this.pages.set(player, page)
    const notice = ({ reason }: ClientError): void => void (reason === "migration" && this.warned.add(player))
    world.log(`story: ${player} loads ${edition.name}`)
    try {
      page.room = await running.join(player, {
        game: gameOf(mode, edition),
        ...this.away.has(player) ? { room: roomName, spectate: true } : { room: this.rooms.get(player)! },
        ...mode.engine === "tabs"
          ? { onStatus: ({ migrationFailure }) => void (migrationFailure && this.warned.add(player)) }
          : { onUpdating: (failure) => failure && notice(failure), signal: page.loading.signal }
      })
      page.room.onError(notice)
    } catch (error) {
      world.log(`story: ${player} cannot load ${edition.name}: ${error}`)
      notice(error as ClientError)
      page.failedAtMs = world.nowMs
    }
  }

  close(player: string): void {
    this.stage.running.close(player)
    const page = this.pages.get(player)
    if (page?.room === undefined) page?.loading.abort()
    this.pages.delete(player)
  }

  /** Reloads the pages that will not recover by themselves. */
  refresh(): void {
    for (const [player, { edition, failedAtMs = Infinity, room }] of Array.from(this.pages)) {
      const isWithdrawn = room === undefined && edition.version > this.published.version
      const isOver = ["outdated", "closed"].includes(this.statusOf(player))
      if (isWithdrawn || isOver || this.stage.world.nowMs >= failedAtMs + retryAfterMs) void this.open(player)
    }
  }
}
