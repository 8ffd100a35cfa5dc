import type { Room } from "hostless/client"

declare const room: Room
declare const show: (message: string) => void

room.subscribe(({ connection: { fault, isWeak, status } }) => {
  show(fault?.message ?? (status !== "connected" ? status : isWeak ? "Weak connection" : ""))
})
room.onError(({ message }) => show(message))
room.onRollback(({ seconds }) => show(`The last ${Math.ceil(seconds)} s of play were undone.`))
