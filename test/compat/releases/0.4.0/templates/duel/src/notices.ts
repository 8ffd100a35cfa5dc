/** Tells the player what the network has done to the match. */
import { type ClientError, type ConnectionState, type Reload, reloadForUpdate, type Room } from "hostless/client"

const statusTexts: Record<string, string> = { waiting: "Waiting for a host…", reconnecting: "Reconnecting…" }

const updates: Record<Reload, string> = {
  reloading: "The game was updated. Reloading…",
  waiting: "The game was updated. Waiting for the new version to load…",
  stopped: "The game was updated, but the new version did not load. Reload this page in a few minutes."
}

export const updating = "The game is being updated. Your match is saved, and continues here afterwards."

/** The error's text. If the game was updated, it also reloads the page, which then returns to the same seat. */
export const handleError = (error: ClientError) => error.isOutdated ? updates[reloadForUpdate()] : error.message

const statusOf = ({ error, host, hostPlayer, isSaved, majority, status }: ConnectionState) => {
  if (error !== null) return handleError(error)
  if (majority !== null) return `Paused until ${majority.needed} of ${majority.of} devices are back`
  return status === "connected"
    ? `Host: ${hostPlayer ?? host}${isSaved || import.meta.env.DEV ? "" : " (not saved)"}`
    : statusTexts[status] ?? "Disconnected"
}

export const showNotices = (room: Room, status: HTMLElement, notice: HTMLElement) => {
  let connection: ConnectionState | null = null
  const update = () => {
    if (connection === room.connection) return
    connection = room.connection
    status.textContent = statusOf(connection)
    status.dataset.state = connection.status
  }
  room.subscribe(update)
  update()

  let timer: ReturnType<typeof setTimeout> | undefined
  room.onRollback(({ seconds }) => {
    notice.textContent = `The last ${
      Math.ceil(seconds)
    } s of play were undone, because the game also went on without you.`
    clearTimeout(timer)
    timer = setTimeout(() => notice.textContent = "", 10_000)
  })
}
