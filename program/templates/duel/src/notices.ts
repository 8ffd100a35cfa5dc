/** Tells the player what the network, or an error in the rules, has done to the match. */
import {
  type ClientError,
  type ConnectionState,
  type Download,
  type QueuePlace,
  type Reload,
  reloadForUpdate,
  type Room
} from "hostless/client"

const statusTexts: Record<string, string> = {
  waiting: "Waiting for a host…",
  reconnecting: "Reconnecting…",
  suspended: "Paused"
}

const updates: Record<Reload, string> = {
  reloading: "The game was updated. Reloading…",
  waiting: "The game was updated. Waiting for the new version to load…",
  stopped: "The game was updated, but the new version did not load. Reload this page in a few minutes."
}

export const updating = "The game is being updated. Your match is saved, and continues here afterwards."

export const queued = (queue: QueuePlace | null) => {
  if (queue === null) return "Connecting…"
  const seconds = Math.ceil(queue.waitMs / 1000)
  return `Many players are joining. You are number ${queue.place} in the queue, about ${seconds} s to go.`
}

export const loading = ({ receivedBytes, totalBytes }: Download) =>
  `Loading the game… ${Math.floor(100 * receivedBytes / totalBytes)}%`

/** The error's text. If the game was updated, it also reloads the page, which then returns to the same seat. */
export const handleError = (error: ClientError) => error.isOutdated ? updates[reloadForUpdate()] : error.message

const statusOf = ({ error, host, hostPlayer, isSaved, isWeak, majority, queue, status }: ConnectionState) => {
  if (error !== null) return handleError(error)
  if (queue !== undefined) return queued(queue)
  if (majority !== null) return `Paused until ${majority.needed} of ${majority.of} devices are back`
  if (isWeak && status === "connected") return "Weak connection"
  return status === "connected"
    ? `Host: ${hostPlayer ?? host}${isSaved || import.meta.env.DEV ? "" : " (not saved)"}`
    : statusTexts[status] ?? "Disconnected"
}

/** Where no server hosts the game, a player can give up a game whose rules have failed. */
const showFaults = (room: Room, panel: HTMLElement) => {
  const [text, button] = [panel.querySelector("p")!, panel.querySelector("button")!]
  button.addEventListener("click", () => room.restart().catch((error) => text.textContent = error.message))
  let message = ""
  room.subscribe(({ connection: { fault } }) => {
    panel.hidden = fault === undefined
    button.hidden = !fault?.canRestart
    if (message !== (fault?.message ?? "")) text.textContent = message = fault?.message ?? ""
  })
}

/** Offers to take back a seat that has moved to another device or tab. */
const showElsewhere = (room: Room, panel: HTMLElement) => {
  const [text, button] = [panel.querySelector("p")!, panel.querySelector("button")!]
  button.addEventListener("click", () => room.playHere!().catch((error) => text.textContent = error.message))
  room.subscribe(({ connection: { isSuperseded } }) => {
    if (panel.hidden && isSuperseded) text.textContent = "You are playing on another device or tab."
    panel.hidden = !isSuperseded
  })
}

export const showNotices = (room: Room, status: HTMLElement, notice: HTMLElement) => {
  let connection: ConnectionState | null = null
  let seat = room.seat
  const update = () => {
    // Getting a seat also clears the error of an earlier attempt.
    if (connection === room.connection && seat === room.seat) return
    seat = room.seat
    connection = room.connection
    status.textContent = statusOf(connection)
    status.dataset.state = connection.status
  }
  room.subscribe(update)
  update()
  showFaults(room, document.getElementById("fault")!)
  showElsewhere(room, document.getElementById("elsewhere")!)

  let timer: ReturnType<typeof setTimeout> | undefined
  room.onRollback(({ seconds }) => {
    notice.textContent = `The last ${
      Math.ceil(seconds)
    } s of play were undone, because the game also went on without you.`
    clearTimeout(timer)
    timer = setTimeout(() => notice.textContent = "", 10_000)
  })
}
