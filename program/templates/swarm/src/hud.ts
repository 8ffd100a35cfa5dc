/** The text around the canvas: the leaderboard, the player's size and position, and the screens between lives. */
import type { GameRoom } from "hostless/client"
import type game from "../game.ts"
import { isAlive, isStingable, rules } from "../physics.ts"
import type { PrivateView } from "../schemas.ts"
import { hueOf, nameOf } from "./names.ts"

export type SeaRoom = GameRoom<typeof game>

export const element = (id: string) => document.getElementById(id)!

const write = (id: string, text: string | number) => {
  if (element(id).textContent !== `${text}`) element(id).textContent = `${text}`
}

const showForm = (id: string, isShown: boolean) => {
  const form = element(id)
  if (form.hidden !== isShown) return
  form.hidden = !isShown
  // On a phone, this would open the keyboard over the form.
  if (isShown && !matchMedia("(pointer: coarse)").matches) form.querySelector<HTMLElement>("input, button")!.focus()
}

/** Lists the ten largest shoals, and always your own. */
const showScores = ({ players, privateView: seen, seat, view }: SeaRoom) => {
  const rows = view.leaders.map((leader, index) => ({ ...leader, rank: index + 1 }))
  if (seen && seen.rank > rows.length) rows.push({ ...seen.me, rank: seen.rank })
  element("scores").replaceChildren(...rows.map(({ fish, id, rank }) => {
    const row = Object.assign(document.createElement("li"), { value: rank, className: id === seat ? "self" : "" })
    row.dataset.seat = `${id}`
    row.style.setProperty("--hue", `${hueOf(id)}`)
    row.append(
      Object.assign(document.createElement("span"), { textContent: nameOf(id, players) }),
      Object.assign(document.createElement("b"), { textContent: `${fish}` })
    )
    return row
  }))
}

const newsOf = (before: PrivateView, { me, rank }: PrivateView) => {
  if (me.catches > before.me.catches) return "You caught a shoal!"
  if (rank === 1 && before.rank !== 1) return "Yours is the largest shoal!"
  return isStingable(me) && before.me.best <= rules.stungAboveFish ? "Jellyfish can sting you now" : null
}

export const showHud = (room: SeaRoom) => {
  let before = room.privateView
  let timer: ReturnType<typeof setTimeout> | undefined

  const update = () => {
    const { connection, players, privateView: seen, seat, view } = room
    // A player who joins a suspended room gets a seat only when the game continues, but can start it again.
    showForm("join", seat === null && !connection.fault?.canRestart && !connection.isSuperseded)
    showForm("caught", seen !== null && !isAlive(seen.me))
    element("hud").hidden = seen === null || !isAlive(seen.me)
    showScores(room)
    const news = before && seen && newsOf(before, seen)
    before = seen
    if (news) {
      write("banner", news)
      clearTimeout(timer)
      timer = setTimeout(() => write("banner", ""), 2500)
    }
    if (seen === null) return
    const { best, catches, caughtBy, fish, x, y } = seen.me
    for (const [id, value] of Object.entries({ best, catches, fish })) write(id, value)
    write("rank", seen.rank > 0 ? `Rank ${seen.rank} of ${view.count}` : "")
    if (caughtBy !== null) write("hunter", `Caught by ${nameOf(caughtBy, players)}`)
    const dot = element("map").querySelector("i")!
    Object.assign(dot.style, { left: `${100 * x / rules.size}%`, top: `${100 * y / rules.size}%` })
  }
  // The views change 20 times a second, which is more than the text needs.
  setInterval(update, 150)
}
