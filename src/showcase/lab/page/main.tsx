/** The entry point of the lab's page. */
import { flushSync } from "react-dom"
import { createRoot } from "react-dom/client"
import "../../page/styles/base.css"
import * as Address from "./Address.ts"
import { pressByKey } from "./controls.tsx"
import { openFile } from "./Files.tsx"
import "./chapter.css"
import { Guide } from "./Guide.ts"
import "./lab.css"
import { Lab } from "./Lab.tsx"
import { Player } from "./Player.ts"

const player = new Player()
const guide = new Guide(player)
Address.follow(guide)
addEventListener("hashchange", () => {
  flushSync(() => Address.follow(guide))
  scrollTo(0, 0)
  Address.showSection()
})
addEventListener("keydown", pressByKey)
addEventListener("dragover", (event) => event.preventDefault())
addEventListener("drop", (event) => [event.preventDefault(), openFile(player, event.dataTransfer?.files[0])])
requestAnimationFrame(function frame(nowMs) {
  requestAnimationFrame(frame)
  player.frame(nowMs)
})
flushSync(() => createRoot(document.getElementById("lab")!).render(<Lab guide={guide} />))
Address.showSection()
// Service workers need HTTPS or localhost. Elsewhere the lab still works, but cannot be reloaded offline.
navigator.serviceWorker?.register("offline.js").catch(() => {})
