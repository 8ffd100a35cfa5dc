/** What can be ordered through a room: moderation, recovery and a restart. */
import type { Measure } from "../../protocol/Moderation.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import type { Room } from "./Room.ts"
import type { NodeInTab } from "./tab/NodeInTab.ts"
import type { NodeRequest } from "./Transport.ts"

interface Target extends Pick<Room, "connection" | "id" | "moderation" | "players" | "subscribe"> {
  readonly client: Client
  checkOpen(): void
  request(path: string, init: NodeRequest): Promise<Response>
}

/** The view that shows an order's effect follows the answer closely, unless a later order has undone it. */
const shownWithinMs = 2_000

const restartAgainMs = 500
const restartTries = 20

export class Orders {
  private recovering: Promise<void> | null = null

  constructor(private readonly room: Target, private readonly tabOf: () => NodeInTab | undefined) {}

  readonly lock = async (on = true): Promise<void> => {
    if (typeof on !== "boolean") throw new ClientError("invalid", "lock() takes true or false.")
    const { room } = this
    const tab = this.tabOf()
    await this.send("api/moderate", JSON.stringify({ room: room.id, measure: { _tag: "lock", on } }))
    if (tab?.party.people.some(({ isModerator, isSelf }) => isModerator && isSelf)) {
      const { isDone, text } = await tab.lock(on)
      if (!isDone) throw new ClientError("invalid", text)
    }
    await this.until(() => room.moderation.isLocked === on, shownWithinMs)
  }

  readonly remove = async (seat: number): Promise<void> => {
    if (typeof seat !== "number") throw new ClientError("invalid", "remove() takes the number of a seat.")
    const isEmpty = (): boolean => !this.room.players.some((player) => player.seat === seat)
    if (isEmpty()) throw new ClientError("invalid", `Seat ${seat} is empty.`)
    await this.moderate({ _tag: "remove", seat }, isEmpty)
  }

  readonly recover = (): Promise<void> => {
    this.recovering ??= this.send("api/recover").finally(() => this.recovering = null)
    return this.recovering
  }

  readonly restart = async (): Promise<void> => {
    const { room } = this
    room.checkOpen()
    if (room.connection.fault?.canRestart !== true) {
      throw new ClientError("invalid", "Only a player can start again, after an error in a game that no server hosts.")
    }
    for (let left = restartTries; left > 0; left--) {
      room.client.connection.send({ _tag: "restart" })
      const isOver = await this.until(() => room.connection.fault === undefined, restartAgainMs)
      room.checkOpen()
      if (isOver) return
    }
    throw new ClientError("refused", "The game could not be started again.")
  }

  private async moderate(measure: Measure, isShown: () => boolean): Promise<void> {
    const { room } = this
    await this.send("api/moderate", JSON.stringify({ room: room.id, measure }))
    await this.until(isShown, shownWithinMs)
  }

  private async until(holds: () => boolean, withinMs: number): Promise<boolean> {
    const { room } = this
    const stops: Array<() => void> = []
    const hasHeld = holds() ||
      await new Promise<boolean>((resolve) =>
        stops.push(
          room.subscribe(() => holds() && resolve(true)),
          room.client.clock.after(withinMs, () => resolve(false))
        )
      )
    for (const stop of stops) stop()
    return hasHeld
  }

  private async send(path: string, body?: string): Promise<void> {
    this.room.checkOpen()
    const response = await this.room.request(path, { method: "POST", body }).catch((error: unknown) => {
      throw error instanceof ClientError ? error : new ClientError("unreachable", "The node did not answer.")
    })
    if (!response.ok) throw new ClientError("invalid", (await response.text()).trim())
  }
}
