/** What the owner of a node can order through a room: moderation and recovery. */
import type { Measure } from "../protocol/Moderation.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import type { Room } from "./Room.ts"
import type { NodeRequest } from "./Transport.ts"

interface Target extends Pick<Room, "id" | "moderation" | "players" | "subscribe"> {
  readonly client: Client
  checkOpen(): void
  request(path: string, init: NodeRequest): Promise<Response>
}

/** The view that shows an order's effect follows the answer closely, unless a later order has undone it. */
const shownWithinMs = 2_000

export class Orders {
  private recovering: Promise<void> | null = null

  constructor(private readonly room: Target) {}

  readonly lock = async (on = true): Promise<void> => {
    if (typeof on !== "boolean") throw new ClientError("invalid", "lock() takes true or false.")
    await this.moderate({ _tag: "lock", on }, () => this.room.moderation.isLocked === on)
  }

  readonly remove = async (seat: number): Promise<void> => {
    if (typeof seat !== "number") throw new ClientError("invalid", "remove() takes the number of a seat.")
    const isEmpty = (): boolean => !this.room.players.some((player) => player.seat === seat)
    if (isEmpty()) throw new ClientError("invalid", `Seat ${seat} is empty.`)
    await this.moderate({ _tag: "remove", seat }, isEmpty)
  }

  readonly recover = (): Promise<void> =>
    this.recovering ??= this.send("api/recover").finally(() => this.recovering = null)

  private async moderate(measure: Measure, isShown: () => boolean): Promise<void> {
    const { room } = this
    await this.send("api/moderate", JSON.stringify({ room: room.id, measure }))
    const stops: Array<() => void> = []
    await new Promise<void>((resolve) => {
      if (isShown()) resolve()
      else stops.push(room.subscribe(() => isShown() && resolve()), room.client.clock.after(shownWithinMs, resolve))
    })
    for (const stop of stops) stop()
  }

  private async send(path: string, body?: string): Promise<void> {
    this.room.checkOpen()
    const response = await this.room.request(path, { method: "POST", body }).catch((error: unknown) => {
      throw error instanceof ClientError ? error : new ClientError("unreachable", "The node did not answer.")
    })
    if (!response.ok) throw new ClientError("invalid", (await response.text()).trim())
  }
}
