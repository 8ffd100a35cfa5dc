import { connect, type Room } from "hostless/client"
import type { AnyGame } from "hostless/games"

declare const game: AnyGame
declare const room: Room
declare const show: (message: string) => void

room.subscribe(({ connection: { fault, isWeak, queue, status } }) => {
  if (queue) return show(`You are number ${queue.place} in the queue.`)
  show(fault?.message ?? (status !== "connected" ? status : isWeak ? "Weak connection" : ""))
})
room.onError(({ message }) => show(message))
room.onRollback(({ seconds }) => show(`The last ${Math.ceil(seconds)} s of play were undone.`))

await connect({ game, onQueue: (queue) => show(queue ? `You are number ${queue.place} in the queue.` : "Connecting…") })
