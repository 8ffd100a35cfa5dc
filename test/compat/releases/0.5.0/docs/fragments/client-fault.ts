import type { Room } from "hostless/client"

declare const room: Room
declare const banner: HTMLElement
declare const button: HTMLButtonElement

room.subscribe(({ connection: { fault } }) => {
  banner.textContent = fault?.message ?? ""
  button.hidden = fault?.canRestart !== true
})
button.onclick = () => room.restart()
